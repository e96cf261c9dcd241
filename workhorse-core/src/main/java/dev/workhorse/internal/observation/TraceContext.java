package dev.workhorse.internal.observation;

import java.util.Map;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.workhorse.Bounds;
import org.jspecify.annotations.Nullable;

/**
 * The form in which the context of a trace is stored with a job.
 */
public final class TraceContext {

	/** Baggage may be long, and would be stored with every job. */
	private static final int MOST_CHARACTERS = 4_096;

	private static final ObjectMapper mapper = JsonMapper.builder().build();

	private TraceContext() {
	}

	/**
	 * Write a context. Fields that are too long together with those before them, or that
	 * cannot be stored, are left out.
	 * @param fields its fields
	 * @return the JSON text, or {@code null} if nothing is left
	 */
	public static @Nullable String write(Map<String, String> fields) {
		ObjectNode stored = mapper.createObjectNode();
		int length = 0;
		for (Map.Entry<String, String> field : fields.entrySet()) {
			String value = field.getValue();
			int longer = length + field.getKey().length() + value.length();
			if (longer <= MOST_CHARACTERS && value.indexOf('\0') < 0 && Bounds.unpairedSurrogate(value) < 0) {
				stored.put(field.getKey(), value);
				length = longer;
			}
		}
		return (stored.isEmpty()) ? null : stored.toString();
	}

	/**
	 * Read a context.
	 * @param json the stored text
	 * @return its fields
	 */
	public static Map<String, String> read(@Nullable String json) {
		if (json == null) {
			return Map.of();
		}
		try {
			return mapper.readValue(json, new TypeReference<>() {
			});
		}
		catch (JsonProcessingException ex) {
			throw new IllegalStateException("Could not parse stored JSON", ex);
		}
	}

}
