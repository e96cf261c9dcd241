package dev.workhorse.autoconfigure.internal.endpoint.route;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.workhorse.internal.api.PrintableText;

import org.springframework.boot.actuate.endpoint.InvalidEndpointRequestException;

/**
 * The response to a refused request, in the form of Spring Boot's error responses.
 *
 * @param status the HTTP status
 * @param error the name of the status
 * @param message the cause
 */
public record Refusal(int status, String error, String message) {

	private static final ObjectMapper mapper = JsonMapper.builder().build();

	public static Refusal badRequest(InvalidEndpointRequestException ex) {
		return badRequest(Objects.requireNonNullElse(ex.getReason(), "Invalid request"));
	}

	public static Refusal badRequest(String message) {
		return new Refusal(400, "Bad Request", message);
	}

	public static InvalidEndpointRequestException of(String parameter, String problem) {
		String message = PrintableText.of("'%s' %s".formatted(parameter, problem));
		return new InvalidEndpointRequestException(message, message);
	}

	/**
	 * Create the body.
	 * @param request the members that describe the request, such as its path
	 */
	public Map<String, Object> body(Map<String, String> request) {
		Map<String, Object> body = new LinkedHashMap<>();
		body.put("timestamp", Instant.now().truncatedTo(ChronoUnit.MILLIS).toString());
		body.put("status", this.status);
		body.put("error", this.error);
		body.put("message", this.message);
		body.putAll(request);
		return body;
	}

	public byte[] json(Map<String, String> request) {
		return mapper.valueToTree(body(request)).toString().getBytes(StandardCharsets.UTF_8);
	}

}
