package dev.workhorse.internal.operations.attention;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

import dev.workhorse.internal.sql.SqlStatement;
import dev.workhorse.internal.transaction.CallerTransaction;
import org.jspecify.annotations.Nullable;

import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;

/**
 * Names the stack frames (places) at which slow handlers wait, as the heartbeats of their
 * nodes have stored them. The frames are read once, when the first issue needs them.
 */
final class SlowHandlerFrames {

	/**
	 * Finds the stack frames at which slow handlers are waiting.
	 */
	private static final SqlStatement FIND_PLACES = SqlStatement.load(SlowHandlerFrames.class, "find-places.sql");

	private static final int MAX_FRAMES_IN_MESSAGE = 3;

	private final CallerTransaction transaction;

	private @Nullable List<StackFrameCount> frameCounts;

	SlowHandlerFrames(CallerTransaction transaction) {
		this.transaction = transaction;
	}

	/**
	 * Describe the stack frames at which most of a queue's slow handlers are waiting.
	 * @param type {@code null} for all types of the queue
	 * @return a sentence that ends with a space, or an empty string if no frames are
	 * known
	 */
	String describeFrames(String queue, @Nullable String type) {
		Map<String, Long> jobs = loadFrameCountsOnce().stream()
			.filter((place) -> place.queue().equals(queue) && (type == null || place.type().equals(type)))
			.collect(Collectors.groupingBy(StackFrameCount::frames, TreeMap::new,
					Collectors.summingLong(StackFrameCount::jobs)));
		String named = jobs.entrySet()
			.stream()
			.sorted(Map.Entry.comparingByValue(Comparator.reverseOrder()))
			.limit(MAX_FRAMES_IN_MESSAGE)
			.map((place) -> place.getValue() + " × " + place.getKey())
			.collect(Collectors.joining("; "));
		return (named.isEmpty()) ? "" : "The handlers are at: " + named + ". ";
	}

	private List<StackFrameCount> loadFrameCountsOnce() {
		if (this.frameCounts == null) {
			this.frameCounts = this.transaction.query(FIND_PLACES, new MapSqlParameterSource(),
					(row, index) -> new StackFrameCount(row.getString("queue"), row.getString("type"),
							row.getString("place"), row.getLong("jobs")));
		}
		return this.frameCounts;
	}

	private record StackFrameCount(String queue, String type, String frames, long jobs) {
	}

}
