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
import dev.workhorse.internal.transaction.OperatorCalls;
import dev.workhorse.operations.Jobs;
import dev.workhorse.operations.LiveKey;
import dev.workhorse.runtime.Workhorse;
import org.jspecify.annotations.Nullable;

import org.springframework.util.StringUtils;

/**
 * Answers the questions of the page that an operation of the endpoint cannot.
 */
public final class PageAnswers {

	/** Where the page asks for the digest of a key. */
	public static final String DIGEST = "digest";

	/** Where the page asks for the token that Spring Security wants with each action. */
	public static final String CSRF = "csrf";

	/**
	 * Does nothing. The page posts to it to learn whether the security rules let the user
	 * act.
	 */
	public static final String ACCESS = "access";

	/** Carries the URL-encoded body of a digest request for users who may not post. */
	public static final String LOOKUP_HEADER = "Workhorse-Key-Lookup";

	private static final ObjectMapper mapper = JsonMapper.builder().build();

	private final Jobs jobs;

	private final Workhorse workhorse;

	public PageAnswers(Jobs jobs, Workhorse workhorse) {
		this.workhorse = workhorse;
		this.jobs = jobs;
	}

	/**
	 * Hash a key that somebody has typed in. It comes in the body of a {@code POST}, so
	 * that it is in no address and no log. The endpoint has no such operation, since one
	 * with a body would need write access.
	 * @param store the job store, if the application declares any
	 * @param body a JSON object with the {@code scope}, or the job type, and the
	 * {@code key}
	 * @return a JSON object with the {@code digest}, or with an {@code error}
	 */
	public byte[] digest(@Nullable String store, byte[] body) {
		if (!this.workhorse.hasStores()) {
			return digest(body);
		}
		if (store == null) {
			return json(Map.of("error", "'store' must name one of the job stores that /stores lists"));
		}
		try {
			return this.workhorse.inStore(store, () -> digest(body));
		}
		catch (JobStoreException ex) {
			return json(Map.of("error", String.valueOf(ex.getMessage())));
		}
	}

	private byte[] digest(byte[] body) {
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
		List<LiveKey> live = this.jobs.findKeys(scope, key);
		return (!live.isEmpty()) ? live.get(0).digest() : this.jobs.explain(scope, key).digest();
	}

	public byte[] digestOfHeader(@Nullable String store, String header) {
		try {
			return digest(store,
					StringUtils.uriDecode(header, StandardCharsets.UTF_8).getBytes(StandardCharsets.UTF_8));
		}
		catch (IllegalArgumentException ex) {
			return json(Map.of("error", LOOKUP_HEADER + " must be URL-encoded JSON"));
		}
	}

	public static byte[] csrf(String header, String token) {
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
