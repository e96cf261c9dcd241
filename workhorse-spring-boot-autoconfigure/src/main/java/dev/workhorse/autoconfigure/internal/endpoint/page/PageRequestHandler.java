package dev.workhorse.autoconfigure.internal.endpoint.page;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.workhorse.InvalidRequestException;
import dev.workhorse.JobStoreException;
import dev.workhorse.internal.operations.reports.Internals;
import dev.workhorse.internal.transaction.OperatorCalls;
import dev.workhorse.operations.LiveKey;
import dev.workhorse.runtime.Workhorse;
import org.jspecify.annotations.Nullable;

import org.springframework.util.StringUtils;

/**
 * Handles the requests of the operator page that cannot be actuator operations: key
 * digests, the CSRF token and the access check.
 */
public final class PageRequestHandler {

	/**
	 * The path at which the operator page requests the digest (shortened hash) of an
	 * idempotency key or other job key.
	 */
	public static final String KEY_DIGEST_PATH = "digest";

	/**
	 * The path at which the operator page requests Spring Security's CSRF token, which
	 * each action must send.
	 */
	public static final String CSRF_TOKEN_PATH = "csrf";

	/**
	 * A path that does nothing. The operator page posts to it to learn whether the
	 * security rules allow the user to run actions.
	 */
	public static final String ACCESS_CHECK_PATH = "access";

	/**
	 * The header that carries the URL-encoded JSON body of a request for a key's digest
	 * (its shortened hash), for users who are not allowed to send a {@code POST}.
	 */
	public static final String LOOKUP_HEADER = "Workhorse-Key-Lookup";

	private static final ObjectMapper mapper = JsonMapper.builder().build();

	private final Workhorse workhorse;

	public PageRequestHandler(Workhorse workhorse) {
		this.workhorse = workhorse;
	}

	/**
	 * Compute the digest (shortened hash) of a job key that a user has entered. The key
	 * arrives in the body of a {@code POST}, so that it appears in no URL and no access
	 * log. This is not an actuator operation, because an operation with a body would need
	 * write access.
	 * @param store the job store, if the application declares any
	 * @param body a JSON object with the {@code scope}, or the job type, and the
	 * {@code key}
	 * @return a JSON object with the {@code digest}, or with an {@code error}
	 */
	public byte[] keyDigestResponse(@Nullable String store, byte[] body) {
		if (!Internals.of(this.workhorse).hasStores()) {
			return keyDigestResponse(body);
		}
		if (store == null) {
			return json(Map.of("error", "'store' must name one of the job stores that /stores lists"));
		}
		try {
			return this.workhorse.inStore(store, () -> keyDigestResponse(body));
		}
		catch (JobStoreException ex) {
			return json(Map.of("error", String.valueOf(ex.getMessage())));
		}
	}

	private byte[] keyDigestResponse(byte[] body) {
		try {
			JsonNode request = mapper.readTree(body);
			String scope = request.path("scope").asText("");
			String key = request.path("key").asText("");
			return json(Map.of("digest", OperatorCalls.run(() -> findDigest(scope, key))));
		}
		catch (InvalidRequestException | JsonProcessingException ex) {
			return json(Map.of("error", String.valueOf(ex.getMessage())));
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	private String findDigest(String scope, String key) {
		List<LiveKey> live = this.workhorse.jobs().findKeys(scope, key);
		return (!live.isEmpty()) ? live.get(0).digest() : this.workhorse.jobs().explain(scope, key).digest();
	}

	public byte[] keyDigestResponseFromHeader(@Nullable String store, String header) {
		try {
			return keyDigestResponse(store,
					StringUtils.uriDecode(header, StandardCharsets.UTF_8).getBytes(StandardCharsets.UTF_8));
		}
		catch (IllegalArgumentException ex) {
			return json(Map.of("error", LOOKUP_HEADER + " must be URL-encoded JSON"));
		}
	}

	public static byte[] csrfTokenResponse(String header, String token) {
		return json(Map.of("header", header, "token", token));
	}

	private static byte[] json(Map<String, String> content) {
		try {
			return mapper.writeValueAsBytes(content);
		}
		catch (JsonProcessingException ex) {
			throw new UncheckedIOException(ex);
		}
	}

}
