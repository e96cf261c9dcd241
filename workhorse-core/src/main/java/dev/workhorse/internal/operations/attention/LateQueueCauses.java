package dev.workhorse.internal.operations.attention;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;

import dev.workhorse.internal.sql.SqlArrays;
import dev.workhorse.internal.sql.SqlStatement;
import dev.workhorse.internal.transaction.CallerTransaction;
import dev.workhorse.operations.JobHold;
import dev.workhorse.operations.Jobs;
import dev.workhorse.operations.QueueLimits;
import org.jspecify.annotations.Nullable;

import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;

/**
 * Chooses the advice for each queue whose due jobs start late, from the reason why the
 * queue's first ready job is blocked.
 */
final class LateQueueCauses {

	private static final SqlStatement FIND_FIRST_READY = SqlStatement.load(LateQueueCauses.class,
			"find-first-ready.sql");

	static final int MAX_QUEUES_EXAMINED = 20;

	private final Map<String, List<JobHold>> blockedReasonsByQueue = new HashMap<>();

	private final Jobs jobs;

	/**
	 * Read why the first ready job of each given queue is blocked.
	 * @param oldest the job to examine instead of the first ready one, for the queues in
	 * which some ready jobs do not count as late
	 */
	LateQueueCauses(CallerTransaction transaction, Jobs jobs, Collection<String> queues, Map<String, UUID> oldest) {
		this.jobs = jobs;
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

	String nextStep(String queue) {
		return blockedReasons(queue).stream()
			.map((reason) -> nextStep(queue, reason))
			.filter(Objects::nonNull)
			.findFirst()
			.orElse(NextStep.LATE.text());
	}

	// The advice never names a concurrency key, because a key may be personal data.
	private @Nullable String nextStep(String queue, JobHold reason) {
		return switch (reason.kind()) {
			case "rate-limit" -> adviceForExhaustedRate(reason, this.jobs.limits(queue).effective().rate());
			case "rate-limit-per-key" ->
				adviceForExhaustedRate(reason, this.jobs.limits(queue).effective().ratePerKey());
			case "total-concurrency", "concurrency-per-key" ->
				NextStep.LIMIT_REACHED.text(reason.kind(), reason.limit());
			case "ordered" -> NextStep.ORDERED.text(reason.jobId());
			default -> null;
		};
	}

	// The rate is null if it was removed after the blocked reason was read.
	private static @Nullable String adviceForExhaustedRate(JobHold reason, QueueLimits.@Nullable Rate rate) {
		return (rate != null) ? NextStep.RATE_USED_UP.text(reason.kind(), rate.starts(),
				rate.period().toString().substring("PT".length()).toLowerCase(Locale.ROOT)) : null;
	}

}
