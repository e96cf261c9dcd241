package dev.workhorse.internal.storeddata;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import dev.workhorse.payload.internal.TypeIds;
import org.jspecify.annotations.Nullable;

/**
 * Compares stored JSON with the JSON of the value that was read from it. A member that
 * appears again has not been dropped: a serializer or a getter computes it.
 */
final class DroppedNames {

	private static final JsonFactory FACTORY = JsonFactory.builder()
		.streamReadConstraints(StreamReadConstraints.builder().maxNameLength(Integer.MAX_VALUE).build())
		.build();

	private DroppedNames() {
	}

	/**
	 * Return those of the names that the rewritten JSON has less often in some place, or
	 * with fewer elements.
	 */
	static Set<String> among(Set<String> names, String stored, String rewritten) {
		try {
			Map<Place, Integer> kept = count(names, TypeIds.restoreTypeIdNames(rewritten));
			return count(names, stored).entrySet()
				.stream()
				.filter((entry) -> entry.getValue() > kept.getOrDefault(entry.getKey(), 0))
				.map((entry) -> entry.getKey().name())
				.collect(Collectors.toSet());
		}
		catch (IOException ex) {
			// Text that is not JSON, such as NaN, shows nothing to be kept.
			return names;
		}
	}

	private static Map<Place, Integer> count(Set<String> names, String json) throws IOException {
		Map<Place, Integer> counts = new HashMap<>();
		Deque<Place> containers = new ArrayDeque<>();
		Place place = new Place(0, "");
		try (JsonParser parser = FACTORY.createParser(json)) {
			for (JsonToken token = parser.nextToken(); token != null; token = parser.nextToken()) {
				if (token == JsonToken.FIELD_NAME) {
					count(names, containers.peek(), counts);
					place = containers.element().member(parser.currentName());
				}
				else if (token.isStructEnd()) {
					place = containers.pop();
				}
				else {
					count(names, place, counts);
					if (token.isStructStart()) {
						containers.push(place);
					}
				}
			}
		}
		return counts;
	}

	private static void count(Set<String> names, @Nullable Place place, Map<Place, Integer> counts) {
		if (place != null && names.contains(place.name())) {
			counts.merge(place, 1, Integer::sum);
		}
	}

	/**
	 * A member's place in the JSON. The elements of an array share the array's place.
	 *
	 * @param owner a hash of the names that lead to the member's object
	 * @param name the member's name
	 */
	private record Place(long owner, String name) {

		Place member(String member) {
			return new Place((this.owner + this.name.hashCode() + 1) * 0x9E3779B97F4A7C15L, member);
		}

	}

}
