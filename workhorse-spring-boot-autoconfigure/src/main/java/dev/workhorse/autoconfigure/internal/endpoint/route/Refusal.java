package dev.workhorse.autoconfigure.internal.endpoint.route;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.workhorse.PrintableText;

import org.springframework.boot.actuate.endpoint.InvalidEndpointRequestException;

/**
 * The response to a refused request, in the form of Spring Boot's error responses.
 *
 * @param status the HTTP status
 * @param error the name of the status
 * @param message the cause
 */
public record Refusal(int status, String error, String message) {

	/** The response if the node cannot connect to the job database. */
	public static final Refusal NO_CONNECTION = new Refusal(503, "Service Unavailable",
			"This node got no database connection. If the database is up, all connections of the node's pool are "
					+ "probably in use, as by handlers that hang. Use another node, or restart this one.");

	/** The response if the connection to the job database breaks during a request. */
	public static final Refusal LOST_CONNECTION = new Refusal(503, "Service Unavailable",
			"This node lost its database connection during the request. Try again when the database is back. "
					+ "An action may have taken effect, so check that before you repeat it.");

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
