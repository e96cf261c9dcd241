package dev.workhorse.internal.operations.attention;

import java.time.Instant;
import java.util.Locale;
import java.util.Optional;

import dev.workhorse.operations.ErrorGroup;
import dev.workhorse.operations.Issue;
import dev.workhorse.operations.Jobs;
import dev.workhorse.operations.LingeringHandler;
import dev.workhorse.operations.QueuePause;
import dev.workhorse.operations.UnhandledType;
import dev.workhorse.operations.VacuumBlocker;
import dev.workhorse.recurring.RecurringJob;
import org.jspecify.annotations.Nullable;

/**
 * An {@link Issue}. Each kind has a factory, which gives it its severity and its words.
 *
 * @param kind what is wrong
 * @param isError whether work fails or has stopped unintentionally
 * @param summary the words for people
 * @param jobs how many jobs it affects
 * @param isCapped whether counting stopped early
 * @param since when it began
 * @param queue the affected queue
 * @param type the affected job type
 * @param source what it was derived from
 */
record FoundIssue(String kind, boolean isError, String summary, long jobs, boolean isCapped, @Nullable Instant since,
		@Nullable String queue, @Nullable String type, @Nullable Object source) implements Issue {

	static Issue failed(ErrorGroup group, boolean capped) {
		return of("failed", "failed", group, capped);
	}

	static Issue retrying(ErrorGroup group, boolean capped) {
		String state = (group.highestAttempt() == 0) ? "postponed" : "being retried";
		return of("retrying", ((group.jobs() == 1) ? "is " : "are ") + state, group, capped);
	}

	private static Issue of(String kind, String verb, ErrorGroup group, boolean capped) {
		return new FoundIssue(kind, true, "%s × %s %s".formatted(count(group.jobs(), capped), group.type(), verb),
				group.jobs(), capped, group.firstAt(), null, group.type(), group);
	}

	static Issue unhandled(UnhandledType type, boolean capped) {
		return new FoundIssue("unhandled", true, "No handler for " + type.type(), type.jobs(), capped, null,
				type.queue(), type.type(), type);
	}

	// A pause that no operator asked for is an outage in progress.
	static Issue paused(QueuePause pause, long ready) {
		return new FoundIssue("paused", !pause.source().equals("operator"), pause.queue() + " is paused", ready,
				ready >= Jobs.COUNT_LIMIT, pause.pausedAt(), pause.queue(), null, pause);
	}

	static Issue late(String queue, long ready, boolean capped, Instant readySince) {
		return new FoundIssue("late", false, queue + " is late", ready, capped, readySince, queue, null, null);
	}

	static Issue stuckWorkflows(long workflows, boolean capped) {
		String summary = count(workflows, capped) + ((workflows == 1) ? " workflow is stuck" : " workflows are stuck");
		return new FoundIssue("stuck-workflows", true, summary, workflows, capped, null, null, null, null);
	}

	static Issue recurring(RecurringJob job) {
		boolean failing = job.unsuccessfulSince() != null;
		return new FoundIssue("recurring", true, job.name() + ((failing) ? " has not succeeded" : " is overdue"), 1,
				false, (failing) ? job.unsuccessfulSince() : job.nextTimes().stream().findFirst().orElse(null),
				job.queue(), job.type(), job);
	}

	static Issue lingering(LingeringHandler handler) {
		return new FoundIssue("lingering-handler", false, "A handler for %s has not returned".formatted(handler.type()),
				1, false, handler.since(), handler.queue(), handler.type(), handler);
	}

	static Issue vacuum(VacuumBlocker blocker) {
		return new FoundIssue("vacuum", false, "Vacuum is held back", 0, false, blocker.since(), null, null, blocker);
	}

	private static String count(long count, boolean capped) {
		return String.format(Locale.ENGLISH, "%,d%s", count, (capped) ? "+" : "");
	}

	@Override
	public <T> Optional<T> details(Class<T> type) {
		return Optional.ofNullable(this.source).filter(type::isInstance).map(type::cast);
	}

	// The source may hold an error message.
	@Override
	public String toString() {
		return this.summary;
	}

}
