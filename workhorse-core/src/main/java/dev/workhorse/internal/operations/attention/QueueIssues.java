package dev.workhorse.internal.operations.attention;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

import dev.workhorse.internal.operations.query.Pauses;
import dev.workhorse.internal.sql.SqlArrays;
import dev.workhorse.internal.sql.SqlStatement;
import dev.workhorse.internal.sql.SqlValues;
import dev.workhorse.internal.transaction.CallerTransaction;
import dev.workhorse.operations.Excerpt;
import dev.workhorse.operations.Issue;
import dev.workhorse.operations.JobState;
import dev.workhorse.operations.Jobs;
import dev.workhorse.operations.QueueCount;
import dev.workhorse.operations.QueuePause;
import dev.workhorse.operations.UnhandledType;
import org.jspecify.annotations.Nullable;

import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;

/**
 * Finds the queues whose due jobs do not start. A queue is reported as late only if it is
 * not paused, and only for the jobs that have a handler.
 */
final class QueueIssues {

	private static final SqlStatement FIND_LINGERS = SqlStatement.load(QueueIssues.class, "find-lingers.sql");

	private static final SqlStatement FIND_HANDLED_READY = SqlStatement.load(QueueIssues.class,
			"find-handled-ready.sql");

	private static final Duration LATE = Duration.ofSeconds(10);

	private final CallerTransaction transaction;

	private final Jobs jobs;

	QueueIssues(CallerTransaction transaction, Jobs jobs) {
		this.transaction = transaction;
		this.jobs = jobs;
	}

	Excerpt<Issue> find(Signs signs) {
		List<QueuePause> pauses = (signs.pauses()) ? new Pauses(this.transaction).withoutErrors() : List.of();
		List<UnhandledType> unhandled = (signs.ready()) ? this.jobs.unhandledTypes() : List.of();
		Map<String, Instant> late = new HashMap<>((signs.ready()) ? this.jobs.oldestReady() : Map.of());
		pauses.forEach((pause) -> late.remove(pause.queue()));
		late.values().removeIf((since) -> !since.isBefore(signs.now().minus(LATE)));
		Map<String, Handled> handled = findHandled(late.keySet(), unhandled);
		handled.forEach((queue, some) -> late.computeIfPresent(queue, (same, since) -> some.readySince()));
		keepLate(late, signs.now().minus(LATE));
		boolean allWell = pauses.isEmpty() && unhandled.isEmpty() && late.isEmpty();
		Map<String, Long> ready = (signs.ready() && !allWell) ? countReady() : Map.of();
		boolean capped = ready.values().stream().mapToLong(Long::longValue).sum() >= Jobs.COUNT_LIMIT;
		List<Issue> issues = new ArrayList<>();
		pauses.forEach((pause) -> issues.add(paused(pause, ready.getOrDefault(pause.queue(), 0L))));
		issues.addAll(unhandled(unhandled, capped));
		LateCauses causes = new LateCauses(this.transaction, this.jobs, late.keySet());
		late.forEach((queue, since) -> {
			long all = ready.getOrDefault(queue, 0L);
			Handled some = handled.get(queue);
			issues.add(FoundIssue.warning("late", queue + " is late", causes.nextStep(queue))
				.affecting((some != null) ? some.jobs() : all, all >= Jobs.COUNT_LIMIT)
				.at(queue, null, since));
		});
		return new Excerpt<>(issues, handled.values().stream().anyMatch(Handled::capped));
	}

	// A pause that no operator asked for is an outage in progress.
	private static Issue paused(QueuePause pause, long ready) {
		String summary = pause.queue() + " is paused";
		FoundIssue issue = (pause.source().equals("operator"))
				? FoundIssue.warning("paused", summary, "Resume the queue when its jobs may run again.") : FoundIssue
					.error("paused", summary, "Repair what its jobs fail on. The queue then resumes by itself.");
		return issue.affecting(ready, ready >= Jobs.COUNT_LIMIT).at(pause.queue(), null, pause.pausedAt()).from(pause);
	}

	private List<Issue> unhandled(List<UnhandledType> types, boolean capped) {
		if (types.isEmpty()) {
			return List.of();
		}
		MissingHandlers handlers = new MissingHandlers(this.jobs.workers());
		return types.stream()
			.<Issue>map(
					(type) -> FoundIssue.error("unhandled", "No handler for " + type.type(), handlers.nextStep(type))
						.affecting(type.jobs(), capped)
						.at(type.queue(), type.type(), null)
						.from(type))
			.toList();
	}

	/**
	 * Look past the unhandled jobs in those of the given queues that have some.
	 */
	private Map<String, Handled> findHandled(Set<String> queues, List<UnhandledType> unhandled) {
		List<String> mixed = unhandled.stream().map(UnhandledType::queue).distinct().filter(queues::contains).toList();
		if (mixed.isEmpty()) {
			return Map.of();
		}
		MapSqlParameterSource values = new MapSqlParameterSource("queues", SqlArrays.text(mixed))
			.addValue("unhandled_queues", SqlArrays.of("text", unhandled, UnhandledType::queue))
			.addValue("unhandled_types", SqlArrays.of("text", unhandled, UnhandledType::type))
			.addValue("max_rows", Jobs.COUNT_LIMIT);
		return this.transaction
			.queryMany(FIND_HANDLED_READY, values,
					(row, index) -> Map.entry(row.getString("queue"),
							new Handled(row.getLong("jobs"), SqlValues.instantOrNull(row, "ready_since"),
									row.getBoolean("capped"))))
			.stream()
			.collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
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

	private record Handled(long jobs, @Nullable Instant readySince, boolean capped) {
	}

}
