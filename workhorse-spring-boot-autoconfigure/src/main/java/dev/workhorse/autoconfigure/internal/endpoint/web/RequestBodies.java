package dev.workhorse.autoconfigure.internal.endpoint.web;

import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.workhorse.autoconfigure.internal.endpoint.route.Refusal;
import dev.workhorse.autoconfigure.internal.endpoint.route.RouteTable;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.actuate.endpoint.InvalidEndpointRequestException;
import org.springframework.boot.actuate.endpoint.web.PathMappedEndpoints;
import org.springframework.util.StringUtils;
import org.springframework.util.function.SingletonSupplier;

/**
 * Checks a request before the actuator reads its body without a limit, and before it
 * merges path, body and query so that the last value of a name wins.
 */
final class RequestBodies {

	static final int MAX_BYTES = 64 * 1024;

	static final Refusal TOO_LARGE = new Refusal(413, "Content Too Large",
			"The request body must be at most " + MAX_BYTES + " bytes");

	/** Carries the URL-encoded {@code q}, which may be a key, past access logs. */
	static final String SEARCH_HEADER = "Workhorse-Search";

	private static final List<String> SELECTORS = List.of("collection", "name");

	private static final ObjectMapper mapper = JsonMapper.builder()
		.enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
		.build();

	private final SingletonSupplier<String> root;

	RequestBodies(Supplier<PathMappedEndpoints> endpoints) {
		this.root = SingletonSupplier.of(() -> endpoints.get().getPath(RouteTable.ENDPOINT) + "/");
	}

	static String decodeSearch(String header) {
		try {
			return URLDecoder.decode(header, StandardCharsets.UTF_8);
		}
		catch (IllegalArgumentException ex) {
			// a percent sign that was meant literally
			return header;
		}
	}

	boolean covers(String path) {
		return (path + "/").startsWith(this.root.obtain());
	}

	/**
	 * Check a request whose body is within the limit.
	 * @param path the decoded path
	 * @param query looks up a query parameter
	 * @return the refusal, or {@code null} if the request may proceed
	 */
	@Nullable Refusal check(String path, Function<String, @Nullable String> query, byte[] body) {
		String[] segments = StringUtils.tokenizeToStringArray((path + "/").substring(this.root.obtain().length()), "/",
				false, true);
		if (segments.length == 0 || segments[0].equals("page")) {
			return null;
		}
		try {
			Map<String, String> members = members(body);
			for (int i = 0; i < Math.min(segments.length, SELECTORS.size()); i++) {
				String selector = SELECTORS.get(i);
				requireSame(selector, segments[i], members.put(selector, segments[i]));
			}
			members.forEach((name, value) -> requireSame(name, value, query.apply(name)));
			return null;
		}
		catch (InvalidEndpointRequestException ex) {
			return Refusal.badRequest(ex);
		}
		catch (JsonProcessingException ex) {
			return Refusal.badRequest("The request body is not valid JSON: " + ex.getOriginalMessage());
		}
	}

	private static Map<String, String> members(byte[] body) throws JsonProcessingException {
		// decodes leniently, because some clients send Latin-1 or a byte order mark
		JsonNode json = mapper.readTree(new String(body, StandardCharsets.UTF_8).replaceFirst("^\\uFEFF", ""));
		if (!json.isObject() && !json.isMissingNode() && !json.isNull()) {
			throw Refusal.of("body", "must be a JSON object");
		}
		Map<String, String> members = new HashMap<>();
		for (Map.Entry<String, JsonNode> member : json.properties()) {
			if (member.getValue().isContainerNode()) {
				throw Refusal.of(member.getKey(), "must be a single value");
			}
			if (!member.getValue().isNull()) {
				members.put(member.getKey(), member.getValue().asText());
			}
		}
		return members;
	}

	private static void requireSame(String name, String value, @Nullable String other) {
		if (other != null && !other.equals(value)) {
			throw Refusal.of(name, "has different values in the path, the query or the body; give it only once");
		}
	}

}
