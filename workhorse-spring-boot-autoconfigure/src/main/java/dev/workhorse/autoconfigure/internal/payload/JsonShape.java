package dev.workhorse.autoconfigure.internal.payload;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonStreamContext;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import dev.workhorse.payload.PayloadException;

/**
 * Summarizes the structure of a JSON document by counting the strings, numbers and
 * booleans under each path of member names. The values themselves and their order are
 * ignored, because a deserializer may normalize them.
 */
final class JsonShape {

	static final JsonFactory PARSER_FACTORY = JsonFactory.builder()
		.streamReadConstraints(StreamReadConstraints.builder().maxNameLength(Integer.MAX_VALUE).build())
		.build();

	/**
	 * The number of values by path and kind. Paths are stored as hashes, because together
	 * they can be far longer than the JSON.
	 */
	private final Map<PathAndKind, Integer> valueCounts = new HashMap<>();

	private final Set<String> propertyNames = new HashSet<>();

	private int blankStringCount;

	JsonShape(String json) {
		Deque<Long> objects = new ArrayDeque<>();
		long path = 0;
		try (JsonParser parser = PARSER_FACTORY.createParser(json)) {
			for (JsonToken token = parser.nextToken(); token != null; token = parser.nextToken()) {
				recordPropertyName(parser, token);
				switch (token) {
					case START_OBJECT -> objects.push(path);
					case END_OBJECT -> path = objects.pop();
					case FIELD_NAME -> path = childPathHash(objects.element(), parser.currentName());
					case VALUE_STRING -> countText(path, parser.getText());
					case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT -> countValue(path, "number");
					case VALUE_TRUE, VALUE_FALSE -> countValue(path, "boolean");
					default -> {
						// Nothing to count: array elements use the path of their array,
						// and null does not count as a value.
					}
				}
			}
		}
		catch (IOException ex) {
			throw new PayloadException("The text is not JSON; store valid JSON", ex);
		}
	}

	// Records the name of a JSON property, unless its value is an empty array. An empty
	// array does not show that the mapper knows the property: it also writes one for a
	// list that it failed to fill.
	private void recordPropertyName(JsonParser parser, JsonToken token) {
		if (token.isScalarValue() || token == JsonToken.END_OBJECT) {
			JsonStreamContext owner = parser.getParsingContext();
			while (owner.inArray()) {
				owner = owner.getParent();
			}
			if (owner.inObject()) {
				this.propertyNames.add(owner.getCurrentName());
			}
		}
	}

	// Counts a string value. Blank strings go into a separate total, so that they are
	// never reported as missing: many applications read them as null, which loses no
	// data.
	private void countText(long path, String text) {
		if (text.isBlank()) {
			this.blankStringCount++;
		}
		else {
			countValue(path, "text");
		}
	}

	private void countValue(long path, String kind) {
		this.valueCounts.merge(new PathAndKind(path, kind), 1, Integer::sum);
	}

	private static long childPathHash(long path, String name) {
		return (path + name.hashCode() + 1) * 0x9E3779B97F4A7C15L;
	}

	/**
	 * Return the names of all members, except those whose value is an empty array.
	 */
	Set<String> propertyNames() {
		return this.propertyNames;
	}

	int valueCount() {
		return this.blankStringCount + this.valueCounts.values().stream().mapToInt(Integer::intValue).sum();
	}

	/**
	 * Count the values of this JSON that the other JSON lacks, or has as another kind,
	 * such as a string instead of a number.
	 */
	int countValuesMissingFrom(JsonShape other) {
		return this.valueCounts.entrySet()
			.stream()
			.mapToInt((entry) -> Math.max(0, entry.getValue() - other.valueCounts.getOrDefault(entry.getKey(), 0)))
			.sum();
	}

	/**
	 * Return whether the other JSON has one of this JSON's values as another kind, such
	 * as a string instead of a number.
	 */
	boolean hasValueKindChangedIn(JsonShape other) {
		Set<Long> paths = other.valueCounts.keySet().stream().map(PathAndKind::path).collect(Collectors.toSet());
		return this.valueCounts.keySet()
			.stream()
			.anyMatch((entry) -> paths.contains(entry.path()) && !other.valueCounts.containsKey(entry));
	}

	/**
	 * The hash of a value's path in the JSON, and its JSON type, such as string or
	 * number.
	 */
	private record PathAndKind(long path, String kind) {
	}

}
