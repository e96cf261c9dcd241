package dev.workhorse.testsupport.releasing;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;

/**
 * The two operations of Maven Central's Publisher API that {@code .ci/publish} uses, on
 * loopback.
 */
final class MockPortal implements AutoCloseable {

	static final String USERNAME = "owner";

	/**
	 * So long that {@code base64} wraps the token.
	 */
	static final String PASSWORD = "to ken$\"".repeat(10);

	/**
	 * Instead of a state, the request for it fails.
	 */
	static final String OUTAGE = "outage";

	final List<String> requests = new CopyOnWriteArrayList<>();

	/**
	 * The uploaded files, with one character for each byte.
	 */
	final Map<String, String> bundle = new ConcurrentHashMap<>();

	/**
	 * The next states of the deployment. After them it stays in validation.
	 */
	final Queue<String> states = new ConcurrentLinkedQueue<>();

	volatile String deployment = "28a1-77f0";

	private final HttpServer server;

	MockPortal() throws IOException {
		this.server = HttpServer.create(new InetSocketAddress(InetAddress.getByAddress(new byte[] { 127, 0, 0, 1 }), 0),
				0);
		this.server.createContext("/", this::answer);
		this.server.start();
	}

	String address() {
		return "127.0.0.1:" + this.server.getAddress().getPort();
	}

	private void answer(HttpExchange exchange) throws IOException {
		String request = exchange.getRequestMethod() + " " + exchange.getRequestURI();
		String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.ISO_8859_1);
		this.requests.add(request);
		String token = Base64.getEncoder().encodeToString((USERNAME + ":" + PASSWORD).getBytes(StandardCharsets.UTF_8));
		if (!("Bearer " + token).equals(exchange.getRequestHeaders().getFirst("Authorization"))) {
			send(exchange, 401, "Unknown token");
		}
		else if (request.startsWith("POST /api/v1/publisher/upload?") && body.contains("; name=\"bundle\"")) {
			unzip(body.substring(body.indexOf("\r\n\r\n") + 4));
			send(exchange, 201, this.deployment);
		}
		else if (request.equals("POST /api/v1/publisher/status?id=" + this.deployment)) {
			String state = Objects.requireNonNullElse(this.states.poll(), "VALIDATING");
			String errors = state.equals("FAILED") ? "\"pkg\": [\"Namespace is not allowed\"]" : "";
			send(exchange, state.equals(OUTAGE) ? 503 : 200,
					"{\"deploymentState\": \"%s\", \"errors\": {%s}}".formatted(state, errors));
		}
		else {
			send(exchange, 404, "Unknown operation");
		}
	}

	private void unzip(String part) throws IOException {
		try (ZipInputStream zip = new ZipInputStream(
				new ByteArrayInputStream(part.getBytes(StandardCharsets.ISO_8859_1)))) {
			for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
				this.bundle.put(entry.getName(), new String(zip.readAllBytes(), StandardCharsets.ISO_8859_1));
			}
		}
	}

	private static void send(HttpExchange exchange, int status, String text) throws IOException {
		try (exchange) {
			exchange.sendResponseHeaders(status, 0);
			exchange.getResponseBody().write(text.getBytes(StandardCharsets.UTF_8));
		}
	}

	@Override
	public void close() {
		this.server.stop(0);
	}

}
