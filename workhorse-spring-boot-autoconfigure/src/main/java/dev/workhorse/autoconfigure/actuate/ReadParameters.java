package dev.workhorse.autoconfigure.actuate;

import java.util.List;
import java.util.Map;
import java.util.Set;

import org.springframework.util.ObjectUtils;

/**
 * Refuses filters that a list does not have, because the list would be wrong.
 */
final class ReadParameters {

	private static final List<String> DEAD_LETTERS = List.of("queue", "type", "errorType", "from", "until");

	private static final Map<String, List<String>> FILTERS = Map.ofEntries(
			Map.entry("jobs", List.of("queue", "type", "state", "tag", "from", "until")),
			Map.entry("dead-letters", DEAD_LETTERS), Map.entry("dead-letter-groups", DEAD_LETTERS),
			Map.entry("dead-letter-causes", DEAD_LETTERS), Map.entry("keys", List.of("scope", "digest")),
			Map.entry("recurring-jobs", List.of()), Map.entry("queues", List.of()), Map.entry("nodes", List.of()),
			Map.entry("signal-waits", List.of()), Map.entry("activity", List.of()), Map.entry("retrying", List.of()),
			Map.entry("lingering-handlers", List.of()));

	/** The path, paging, Spring Security's token and the customary cache buster. */
	private static final Set<String> NOT_FILTERS = Set.of("collection", "after", "size", "access_token", "_csrf", "_");

	private ReadParameters() {
	}

	static void check(Map<String, Object> request, boolean hasName) {
		String collection = String.valueOf(request.get("collection"));
		// a filter cannot make a single item wrong, but /keys/{scope} is a list
		if (!FILTERS.containsKey(collection) || (hasName && !collection.equals("keys"))) {
			return;
		}
		List<String> filters = (hasName) ? List.of() : FILTERS.get(collection);
		request.forEach((name, value) -> {
			boolean isFilter = !NOT_FILTERS.contains(name) && !(hasName && name.equals("name"));
			if (isFilter && !ObjectUtils.isEmpty(value) && !filters.contains(name)) {
				throw Refusal.of(name, "is not a filter of this list; "
						+ ((filters.isEmpty()) ? "it has none" : "use " + String.join(", ", filters)));
			}
		});
	}

}
