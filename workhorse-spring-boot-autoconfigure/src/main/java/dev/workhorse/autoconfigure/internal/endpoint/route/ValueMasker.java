package dev.workhorse.autoconfigure.internal.endpoint.route;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.actuate.endpoint.SanitizableData;
import org.springframework.boot.actuate.endpoint.Sanitizer;
import org.springframework.boot.actuate.endpoint.SanitizingFunction;

/**
 * Masks the application data in jobs: payloads, results and exception messages. The data
 * is shown only to callers who may see it. Even then, each value first passes through the
 * application's {@link SanitizingFunction}s, which get the value's path as the key, such
 * as {@code payload.card.number}.
 */
public final class ValueMasker {

	private static final ObjectMapper mapper = JsonMapper
		.builder(JsonFactory.builder()
			.streamReadConstraints(StreamReadConstraints.builder()
				.maxNameLength(Integer.MAX_VALUE)
				.maxStringLength(Integer.MAX_VALUE)
				.build())
			.build())
		.enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
		.build();

	/**
	 * The maximum nesting depth of a shown value. Jackson 3 writes at most 500 levels,
	 * including those of the response around the value.
	 */
	private static final int MAX_DEPTH = 490;

	private final Sanitizer sanitizer;

	private final boolean showsValues;

	public ValueMasker(Iterable<SanitizingFunction> sanitizingFunctions, boolean showsValues) {
		this.sanitizer = new Sanitizer(sanitizingFunctions);
		this.showsValues = showsValues;
	}

	public @Nullable Object maskJson(String path, @Nullable String json) {
		if (json == null || !this.showsValues) {
			return maskText(path, json);
		}
		return sanitized(path, parse(json), 0);
	}

	/**
	 * Mask the sensitive values in an event filter, which maps JSON pointers to the
	 * values that an awaited event must have. The value of a pointer such as
	 * {@code /card/number} is passed to the application's sanitizing functions as
	 * {@code payload.card.number}.
	 */
	public @Nullable Object maskEventFilter(@Nullable String json) {
		Object filter = maskJson("filter", json);
		if (!(filter instanceof Map<?, ?> conditions)) {
			return filter;
		}
		Map<String, @Nullable Object> result = new LinkedHashMap<>();
		conditions.forEach((key, stored) -> {
			// Of a value that is awaited in several forms, the first is the mapper's.
			String pointer = key.toString().replaceFirst("^any:", "");
			Object value = (!pointer.equals(key) && stored instanceof List<?> forms) ? forms.get(0) : stored;
			result.put(pointer,
					sanitized("payload" + pointer.replaceAll("/(\\d+)(?=/|$)", "[$1]").replace('/', '.'), value, 1));
		});
		return result;
	}

	public @Nullable Object maskText(String path, @Nullable String value) {
		return (value != null) ? this.sanitizer.sanitize(new SanitizableData(null, path, value), this.showsValues)
				: null;
	}

	public boolean showsValues() {
		return this.showsValues;
	}

	public boolean isUnmasked(String path, Object value) {
		return this.showsValues && value.equals(sanitized(path, value, 0));
	}

	/**
	 * Whether the caller may see every value in the given JSON text.
	 */
	public boolean isJsonUnmasked(String path, String json) {
		if (!this.showsValues) {
			return false;
		}
		Object value = parse(json);
		return Objects.equals(value, sanitized(path, value, 0));
	}

	/**
	 * Parse stored JSON without masking it.
	 */
	public static @Nullable Object parse(String json) {
		try {
			return mapper.readValue(json, Object.class);
		}
		catch (JsonProcessingException ex) {
			throw new IllegalStateException("Could not parse stored JSON", ex);
		}
	}

	private @Nullable Object sanitized(String path, @Nullable Object value, int depth) {
		if (depth == MAX_DEPTH && (value instanceof Map || value instanceof List)) {
			return "(not shown: deeper than %d levels)".formatted(MAX_DEPTH);
		}
		if (value instanceof Map<?, ?> map) {
			Map<String, @Nullable Object> result = new LinkedHashMap<>();
			map.forEach((name, member) -> result.put(String.valueOf(name),
					sanitized(path + "." + name, member, depth + 1)));
			return result;
		}
		if (value instanceof List<?> list) {
			List<@Nullable Object> result = new ArrayList<>();
			for (int i = 0; i < list.size(); i++) {
				result.add(sanitized(path + "[" + i + "]", list.get(i), depth + 1));
			}
			return result;
		}
		return this.sanitizer.sanitize(new SanitizableData(null, path, value), true);
	}

}
