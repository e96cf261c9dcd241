package dev.workhorse.compatibility;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.web.client.RestClient;

/**
 * Sends requests, and notes the status of each response and the path and type of each
 * JSON member.
 */
final class Responses {

	/** Members whose values programs compare. */
	private static final Pattern LABEL = Pattern.compile(".*\\.(state|outcome|mode|kind|type)");

	private final Set<String> lines = new TreeSet<>();

	private final List<String> refused = new ArrayList<>();

	private final RestClient client;

	private final Map<String, ?> variables;

	Responses(String url, Map<String, ?> variables) {
		this.client = RestClient.create(url);
		this.variables = variables;
	}

	JsonNode get(String path) {
		return send("GET " + path, this.client.get().uri(path, this.variables));
	}

	JsonNode act(String path, String action) {
		return act(path, action, Map.of());
	}

	JsonNode act(String path, String action, Map<String, ?> arguments) {
		Map<String, Object> body = new HashMap<>(arguments);
		body.putAll(Map.of("action", action, "by", "operator", "reason", "test"));
		return send("POST " + path + " " + action, post(path).body(body));
	}

	RestClient.RequestBodySpec post(String path) {
		return this.client.post().uri(path, this.variables).contentType(MediaType.APPLICATION_JSON);
	}

	JsonNode send(String name, RestClient.RequestHeadersSpec<?> request) {
		return request.accept(MediaType.APPLICATION_JSON).exchange((sent, response) -> {
			JsonNode json = JsonMapper.shared().readTree(response.getBody());
			if (response.getStatusCode().isError()) {
				this.refused.add(name + ": " + json);
			}
			// a route that a release lacks promises nothing
			if (response.getStatusCode() != HttpStatus.NOT_FOUND
					&& response.getStatusCode() != HttpStatus.METHOD_NOT_ALLOWED) {
				this.lines.add(name + ": status " + response.getStatusCode().value());
				add(name + ": $", json);
			}
			return json;
		});
	}

	private void add(String path, JsonNode value) {
		// members for the page promise nothing
		if (value.isMissingNode() || value.isNull() || path.endsWith(".page")) {
			return;
		}
		boolean label = value.isString() && LABEL.matcher(path).matches();
		this.lines.add(path + " " + ((label) ? value : value.getNodeType()));
		if (value.isArray()) {
			value.forEach((item) -> add(path + "[]", item));
		}
		value.properties().forEach((member) -> add(path + "." + member.getKey(), member.getValue()));
	}

	List<String> refused() {
		return this.refused;
	}

	Set<String> lines() {
		return this.lines;
	}

}
