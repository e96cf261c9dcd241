package dev.workhorse.autoconfigure.actuate;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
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
record Refusal(int status, String error, String message) {

	private static final ObjectMapper mapper = JsonMapper.builder().build();

	static Refusal badRequest(InvalidEndpointRequestException ex) {
		return badRequest(Objects.requireNonNullElse(ex.getReason(), "Invalid request"));
	}

	static Refusal badRequest(String message) {
		return new Refusal(400, "Bad Request", message);
	}

	static InvalidEndpointRequestException of(String parameter, String problem) {
		String message = PrintableText.of("'%s' %s".formatted(parameter, problem));
		return new InvalidEndpointRequestException(message, message);
	}

	Map<String, Object> body() {
		return Map.of("timestamp", Instant.now().toString(), "status", this.status, "error", this.error, "message",
				this.message);
	}

	byte[] json() {
		return mapper.valueToTree(body()).toString().getBytes(StandardCharsets.UTF_8);
	}

}
