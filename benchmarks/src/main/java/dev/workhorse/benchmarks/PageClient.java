package dev.workhorse.benchmarks;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Sends HTTP requests to the endpoint as the page's {@code api.js} does.
 */
final class PageClient {

	/** As long as the page waits for an action. */
	private static final Duration TIMEOUT = Duration.ofMinutes(5);

	private static final JsonMapper JSON = new JsonMapper();

	private final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

	private final URI endpoint;

	PageClient(URI endpoint) {
		this.endpoint = endpoint;
	}

	JsonNode get(String path) {
		return send(request(path).build()).join();
	}

	/**
	 * Send requests concurrently, and return their answers in the same order.
	 */
	List<JsonNode> getAll(List<String> paths) {
		List<CompletableFuture<JsonNode>> sent = paths.stream().map((path) -> send(request(path).build())).toList();
		return sent.stream().map(CompletableFuture::join).toList();
	}

	JsonNode post(String path, Map<String, String> body) {
		// The page asks for a token each time, although this application has none.
		get("page/csrf");
		return send(request(path).header("Content-Type", "application/json")
			.POST(BodyPublishers.ofString(JSON.writeValueAsString(body)))
			.build()).join();
	}

	private HttpRequest.Builder request(String path) {
		return HttpRequest.newBuilder(this.endpoint.resolve(path))
			.header("Accept", "application/json")
			.timeout(TIMEOUT);
	}

	private CompletableFuture<JsonNode> send(HttpRequest request) {
		return this.http.sendAsync(request, BodyHandlers.ofString()).thenApply(PageClient::content);
	}

	private static JsonNode content(HttpResponse<String> response) {
		if (response.statusCode() / 100 != 2) {
			throw new IllegalStateException("%s was answered with %d: %s".formatted(response.request(),
					response.statusCode(), response.body()));
		}
		return JSON.readTree(response.body());
	}

}
