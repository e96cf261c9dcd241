package dev.workhorse.internal.worker.poll;

import java.sql.Array;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import dev.workhorse.internal.sql.SqlValues;
import org.jspecify.annotations.Nullable;

/**
 * The queues that have filled a batch of due jobs, and so may have many more.
 *
 * @param priorities the highest priority of the backlog, by queue
 * @param reached the due time up to which their jobs have been made ready
 */
record DueBacklog(Map<String, Integer> priorities, Instant reached) {

	/**
	 * Read the columns of {@code due-backlog.part.sql}.
	 * @return the backlog, {@code null} if the batch was not full
	 */
	static @Nullable DueBacklog read(ResultSet row) throws SQLException {
		Array priorities = row.getArray("backlog_priorities");
		if (priorities == null) {
			return null;
		}
		return new DueBacklog(largestGroups(SqlValues.texts(row, "backlog_queues"), (Integer[]) priorities.getArray()),
				SqlValues.instant(row, "backlog_reached"));
	}

	// A queue with a few jobs amid another's backlog has none of its own, so its later
	// jobs must not be skipped.
	private static Map<String, Integer> largestGroups(List<String> queues, Integer[] priorities) {
		Map<Group, Integer> sizes = new HashMap<>();
		for (int job = 0; job < queues.size(); job++) {
			sizes.merge(new Group(queues.get(job), priorities[job]), 1, Integer::sum);
		}
		int largest = Collections.max(sizes.values());
		Map<String, Integer> byQueue = new HashMap<>();
		sizes.forEach((group, size) -> {
			if (2 * size >= largest) {
				byQueue.merge(group.queue(), group.priority(), Math::max);
			}
		});
		return Map.copyOf(byQueue);
	}

	/**
	 * Add the backlog that a scan past this one has found.
	 */
	DueBacklog followedBy(DueBacklog next) {
		Map<String, Integer> both = new HashMap<>(this.priorities);
		both.putAll(next.priorities);
		return new DueBacklog(Map.copyOf(both), next.reached);
	}

	private record Group(String queue, int priority) {
	}

}
