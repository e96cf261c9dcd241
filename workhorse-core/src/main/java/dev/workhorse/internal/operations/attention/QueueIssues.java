package dev.workhorse.internal.operations.attention;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

import dev.workhorse.internal.sql.SqlStatement;
import dev.workhorse.internal.transaction.CallerTransaction;
import dev.workhorse.operations.Issue;
import dev.workhorse.operations.JobState;
import dev.workhorse.operations.Jobs;
import dev.workhorse.operations.QueueCount;
import dev.workhorse.operations.QueuePause;
import dev.workhorse.operations.UnhandledType;

import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;

/**
 * Finds the queues whose due jobs do not start. A queue is reported as late only if no
 * pause and no missing handler explains that.
 */
final class QueueIssues {

	private static final SqlStatement FIND_LINGERS = SqlStatement.load(QueueIssues.class, "find-lingers.sql");

	private static final Duration LATE = Duration.ofSeconds(10);

	private final CallerTransaction transaction;

	private final Jobs jobs;

	QueueIssues(CallerTransaction transaction, Jobs jobs) {
		this.transaction = transaction;
		this.jobs = jobs;
	}

	List<Issue> find(Signs signs) {
		List<QueuePause> pauses = (signs.pauses()) ? this.jobs.pauses() : List.of();
		List<UnhandledType> unhandled = (signs.ready()) ? this.jobs.unhandledTypes() : List.of();
		Map<String, Instant> late = new HashMap<>((signs.ready()) ? this.jobs.oldestReady() : Map.of());
		pauses.forEach((pause) -> late.remove(pause.queue()));
		unhandled.forEach((type) -> late.remove(type.queue()));
		keepLate(late, signs.now().minus(LATE));
		boolean allWell = pauses.isEmpty() && unhandled.isEmpty() && late.isEmpty();
		Map<String, Long> ready = (signs.ready() && !allWell) ? countReady() : Map.of();
		boolean capped = ready.values().stream().mapToLong(Long::longValue).sum() >= Jobs.COUNT_LIMIT;
		List<Issue> issues = new ArrayList<>();
		pauses.forEach((pause) -> issues.add(FoundIssue.paused(pause, ready.getOrDefault(pause.queue(), 0L))));
		unhandled.forEach((type) -> issues.add(FoundIssue.unhandled(type, capped)));
		late.forEach((queue, since) -> issues.add(FoundIssue.late(queue, ready.getOrDefault(queue, 0L), since)));
		return issues;
	}

	// Jobs that linger for a batch are not late.
	private void keepLate(Map<String, Instant> readySince, Instant threshold) {
		readySince.values().removeIf((since) -> !since.isBefore(threshold));
		if (readySince.isEmpty()) {
			return;
		}
		this.transaction
			.query(FIND_LINGERS, new MapSqlParameterSource(),
					(row, index) -> Map.entry(row.getString("queue"), threshold.minusMillis(row.getLong("linger_ms"))))
			.forEach((allowed) -> readySince.computeIfPresent(allowed.getKey(),
					(queue, since) -> (since.isBefore(allowed.getValue())) ? since : null));
	}

	private Map<String, Long> countReady() {
		return this.jobs.countLive()
			.stream()
			.filter((count) -> count.state() == JobState.READY)
			.collect(Collectors.toMap(QueueCount::queue, QueueCount::jobs));
	}

}
