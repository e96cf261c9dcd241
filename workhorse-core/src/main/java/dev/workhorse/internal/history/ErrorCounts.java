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

	private final Map<String, Long> countsByError = new HashMap<>();

	void count(String error) {
		boolean fits = this.countsByError.size() < MAX_ERROR_NAMES || this.countsByError.containsKey(error);
		this.countsByError.merge((fits) ? error : OTHER_ERRORS_KEY, 1L, Long::sum);
	}

	void add(ErrorCounts other) {
		other.countsByError.forEach((error, times) -> this.countsByError.merge(error, times, Long::sum));
	}

	void addStored(@Nullable String json) {
		if (json != null) {
			JsonText.read(json)
				.properties()
				.forEach((error) -> this.countsByError.merge(error.getKey(), error.getValue().asLong(), Long::sum));
		}
	}

	@Nullable String toJson() {
		if (this.countsByError.isEmpty()) {
			return null;
		}
		ObjectNode json = JsonNodeFactory.instance.objectNode();
		this.countsByError.forEach(json::put);
		return json.toString();
	}

	Map<String, Long> mostFrequent() {
		Map<String, Long> frequent = new LinkedHashMap<>();
		this.countsByError.entrySet()
			.stream()
			.filter((error) -> !error.getKey().equals(OTHER_ERRORS_KEY))
			.sorted(Map.Entry.<String, Long>comparingByValue().reversed().thenComparing(Map.Entry.comparingByKey()))
			.limit(MAX_ERROR_NAMES)
			.forEach((error) -> frequent.put(error.getKey(), error.getValue()));
		return Collections.unmodifiableMap(frequent);
	}

	long otherErrorCount() {
		return total(this.countsByError) - total(mostFrequent());
	}

	private static long total(Map<String, Long> countsByError) {
		return countsByError.values().stream().mapToLong(Long::longValue).sum();
	}

}
