package dev.workhorse.internal.operations.attention;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

import dev.workhorse.internal.sql.SqlArrays;
import dev.workhorse.internal.sql.SqlStatement;
import dev.workhorse.internal.transaction.CallerTransaction;
import dev.workhorse.internal.view.OperatorJobs;
import dev.workhorse.operations.JobHold;

import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;

/**
 * Finds why the first ready job of each late queue is blocked.
 */
final class LateQueueCauses {

	private static final SqlStatement FIND_FIRST_READY = SqlStatement.load(LateQueueCauses.class,
			"find-first-ready.sql");

	static final int MAX_QUEUES_EXAMINED = 20;

	private final Map<String, List<JobHold>> blockedReasonsByQueue = new HashMap<>();

	/**
	 * Read why the first ready job of each given queue is blocked.
	 * @param oldest the job to examine instead of the first ready one, for the queues in
	 * which some ready jobs do not count as late
	 */
	LateQueueCauses(CallerTransaction transaction, OperatorJobs jobs, Collection<String> queues,
			Map<String, UUID> oldest) {
		if (queues.isEmpty()) {
			return;
		}
		List<Map.Entry<String, UUID>> first = transaction.query(FIND_FIRST_READY,
				new MapSqlParameterSource("queues",
						SqlArrays.text(queues.stream().sorted().limit(MAX_QUEUES_EXAMINED).toList())),
				(row, index) -> Map.entry(row.getString("queue"),
						oldest.getOrDefault(row.getString("queue"), row.getObject("job_id", UUID.class))));
		Map<UUID, List<JobHold>> found = jobs.holds(first.stream().map(Map.Entry::getValue).toList());
		first.forEach(
				(job) -> this.blockedReasonsByQueue.put(job.getKey(), found.getOrDefault(job.getValue(), List.of())));
	}

	List<JobHold> blockedReasons(String queue) {
		return this.blockedReasonsByQueue.getOrDefault(queue, List.of());
	}

	/**
	 * Return the queues that were examined.
	 */
	Set<String> queues() {
		return this.blockedReasonsByQueue.keySet();
	}

}
