package dev.workhorse.internal.history;

import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.workhorse.internal.json.JsonText;
import org.jspecify.annotations.Nullable;

/**
 * How often each class of errors has occurred. Not thread-safe.
 */
final class ErrorCounts {

	/**
	 * The max number of error classes that are counted by name. Must match the limit in
	 * {@code sum_errors.sql}.
	 */
	static final int MAX_ERROR_NAMES = 10;

	private static final String OTHER_ERRORS_KEY = "";

	private final Map<String, Long> counts = new HashMap<>();

	void count(String error) {
		boolean fits = this.counts.size() < MAX_ERROR_NAMES || this.counts.containsKey(error);
		this.counts.merge((fits) ? error : OTHER_ERRORS_KEY, 1L, Long::sum);
	}

	void add(ErrorCounts other) {
		other.counts.forEach((error, times) -> this.counts.merge(error, times, Long::sum));
	}

	void addStored(@Nullable String json) {
		if (json != null) {
			JsonText.read(json)
				.properties()
				.forEach((error) -> this.counts.merge(error.getKey(), error.getValue().asLong(), Long::sum));
		}
	}

	@Nullable String toJson() {
		if (this.counts.isEmpty()) {
			return null;
		}
		ObjectNode json = JsonNodeFactory.instance.objectNode();
		this.counts.forEach(json::put);
		return json.toString();
	}

	Map<String, Long> mostFrequent() {
		Map<String, Long> frequent = new LinkedHashMap<>();
		this.counts.entrySet()
			.stream()
			.filter((error) -> !error.getKey().equals(OTHER_ERRORS_KEY))
			.sorted(Map.Entry.<String, Long>comparingByValue().reversed().thenComparing(Map.Entry.comparingByKey()))
			.limit(MAX_ERROR_NAMES)
			.forEach((error) -> frequent.put(error.getKey(), error.getValue()));
		return Collections.unmodifiableMap(frequent);
	}

	long others() {
		return total(this.counts) - total(mostFrequent());
	}

	private static long total(Map<String, Long> counts) {
		return counts.values().stream().mapToLong(Long::longValue).sum();
	}

}
