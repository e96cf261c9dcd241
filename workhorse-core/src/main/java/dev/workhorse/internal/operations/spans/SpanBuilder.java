package dev.workhorse.internal.operations.spans;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.Set;

import org.jspecify.annotations.Nullable;

/**
 * Divides the life of a job into consecutive time spans, such as scheduled, queued and
 * running. Each state change ({@link Moment}) determines what the job waits for next.
 * From the end of that wait to the next claim, the job is queued. If either time is not
 * stored, the span's kind is unknown.
 */
final class SpanBuilder {

	/**
	 * The kinds of span in which a job waits for a point in time. An operator's "run now"
	 * action ends these waits early.
	 */
	private static final Set<String> TIMED_WAIT_KINDS = Set.of("scheduled", "backoff", "postponed", "sleep");

	private final List<Span> spans = new ArrayList<>();

	private final List<Wait> pendingWaits = new ArrayList<>();

	private final List<Moment> moments;

	private final NavigableSet<Instant> stepTimes;

	private final Moment acceptanceMoment;

	private Instant lastSpanEnd;

	private SpanBuilder(List<Moment> moments, NavigableSet<Instant> stepTimes) {
		this.moments = moments;
		this.stepTimes = stepTimes;
		this.acceptanceMoment = moments.get(0);
		this.lastSpanEnd = this.acceptanceMoment.at();
	}

	/**
	 * Compute the consecutive spans of a job.
	 * @param moments the job's state changes, with its acceptance first and its outcome
	 * or present state last
	 * @param stepTimes the times at which the job stored steps
	 * @param capped whether earlier state changes are missing
	 */
	static List<Span> of(List<Moment> moments, NavigableSet<Instant> stepTimes, boolean capped) {
		SpanBuilder phases = new SpanBuilder(moments, stepTimes);
		phases.addWaitsOfOriginalRequest();
		if (capped) {
			phases.pendingWaits.add(0, new Wait(Span.UNKNOWN_KIND, null, null, false));
		}
		moments.stream().skip(1).filter((moment) -> !moment.hasKind("prerequisites")).forEach(phases::addSpansUpTo);
		return phases.spans;
	}

	/**
	 * Add the waits that the original request specified: its delay and its prerequisites.
	 */
	private void addWaitsOfOriginalRequest() {
		this.pendingWaits.add(initialScheduledWait());
		Moment next = this.moments.get(1);
		if (next.hasKind("prerequisites")) {
			this.pendingWaits.add(new Wait("prerequisites", null, next.dueAt(), next.open()));
		}
	}

	private Wait initialScheduledWait() {
		return new Wait("scheduled", null, this.acceptanceMoment.dueAt(), false);
	}

	private void addSpansUpTo(Moment moment) {
		boolean present = moment.equals(this.moments.get(this.moments.size() - 1)) && moment.open();
		if (present) {
			correctWaitsFromCurrentState(moment);
		}
		if (moment.hasKind("retried")) {
			addSpanUntil("dead-letter", null, moment.at());
		}
		else if (moment.handlerCallOutcome() != null || moment.hasKind(Span.RUNNING_KIND)) {
			addRunEndingAt(moment);
		}
		else {
			if (moment.hasKind("rescheduled")) {
				// Rescheduling overwrote the job's first due time, so the end of the
				// first delay is unknown.
				this.pendingWaits.replaceAll((wait) -> (wait.equals(initialScheduledWait())) ? wait.until(null) : wait);
			}
			addSpanUntil((addWaitsUntil(moment.at(), false)) ? queuedOrUnknownKind(moment.at()) : Span.UNKNOWN_KIND,
					null, moment.at());
		}
		if (present) {
			leaveLastSpanOpen();
		}
		updateWaitsAfter(moment);
	}

	/**
	 * Use an unfinished job's current state to correct the end times of the waits that
	 * have no span yet. That state is reliable even if an earlier release stored the last
	 * result without a due time.
	 */
	private void correctWaitsFromCurrentState(Moment now) {
		Instant due = now.dueAt();
		this.pendingWaits.replaceAll((wait) -> {
			if (now.hasKind("waiting")) {
				return (wait.until() != null || TIMED_WAIT_KINDS.contains(wait.kind())) ? wait
						: new Wait(wait.kind(), wait.name(), null, true);
			}
			boolean lacksEnd = wait.until() == null && !wait.kind().equals("prerequisites");
			return (lacksEnd || wait.kind().equals("backoff")) ? wait.until(due) : wait;
		});
	}

	private void addRunEndingAt(Moment end) {
		Instant start = end.startedAt();
		boolean known = addWaitsUntil((start != null) ? start : end.at(), true);
		if (start != null) {
			Instant since = end.postponedSince();
			if (since != null && !since.isBefore(this.lastSpanEnd) && since.isBefore(start)) {
				addSpanUntil(Span.UNKNOWN_KIND, null, since);
				addSpanUntil("postponements", null, start);
			}
			addSpanUntil((known) ? queuedOrUnknownKind(start) : Span.UNKNOWN_KIND, null, start);
		}
		Instant until = (end.at().isAfter(this.lastSpanEnd)) ? end.at() : this.lastSpanEnd;
		this.spans.add(new Span((start != null) ? Span.RUNNING_KIND : Span.UNKNOWN_KIND, null, end.attempt(),
				this.lastSpanEnd, until, false, end.handlerCallOutcome(), null));
		this.lastSpanEnd = until;
	}

	/**
	 * Add a time span for each of the job's waits that has none yet, such as a delay or a
	 * sleep, up to the given time.
	 * @param ran whether the job is known to have run by then
	 * @return whether the ends of all these waits are known
	 */
	private boolean addWaitsUntil(Instant limit, boolean ran) {
		for (Wait wait : this.pendingWaits) {
			Instant until = wait.until();
			boolean outlasts = wait.open() || (until != null && until.isAfter(limit));
			// If a job ran before its wait ended, the due time must have been changed
			// later, so the wait's real end is unknown. The exception is a suspended job:
			// it can be claimed during its wait, so that it can be failed when its
			// deadline passes.
			if (outlasts && (!ran || wait.isSuspension())) {
				addSpanUntil(wait.kind(), wait.name(), limit);
			}
			else if (outlasts || until == null) {
				return false;
			}
			else {
				addSpanUntil(wait.kind(), wait.name(), until);
			}
		}
		return true;
	}

	/**
	 * Return the kind of the span from the end of the previous span to the given time.
	 * Normally it is "queued". It is unknown if the handler may have run in that time
	 * without leaving a row: repeated postponements share one row, and an operator's
	 * retry or an erasure of the job's data removes the rows of suspensions.
	 */
	private String queuedOrUnknownKind(Instant until) {
		Instant step = this.stepTimes.higher(this.lastSpanEnd);
		boolean hidesRuns = this.acceptanceMoment.hasKind("accepted-and-erased")
				|| (step != null && step.isBefore(until))
				|| this.moments.stream().anyMatch((moment) -> mayHavePostponed(moment, until));
		return (hidesRuns) ? Span.UNKNOWN_KIND : "queued";
	}

	// Whether the job may have been postponed in the span that ends at the given time.
	// postponedSince is the time of the first postponement in a series. It is reset when
	// the handler stores a step, so after a step there may also be postponements before
	// that time.
	private boolean mayHavePostponed(Moment moment, Instant until) {
		Instant since = moment.postponedSince();
		return since != null && !until.isAfter(moment.at())
				&& (until.isAfter(since) || this.stepTimes.floor(since) != null);
	}

	private void updateWaitsAfter(Moment moment) {
		switch (moment.kind()) {
			case "unbegun" -> {
			}
			case "run-now" -> this.pendingWaits.removeIf((wait) -> TIMED_WAIT_KINDS.contains(wait.kind()));
			case "rescheduled", "replaced" -> {
				this.pendingWaits.removeIf((wait) -> TIMED_WAIT_KINDS.contains(wait.kind()));
				this.pendingWaits.add(0, new Wait("scheduled", null, moment.dueAt(), false));
			}
			case "retried" -> {
				this.pendingWaits.clear();
				addWaitsOfOriginalRequest();
			}
			default -> {
				this.pendingWaits.clear();
				if (moment.hasKind("attempt-failed")) {
					this.pendingWaits.add(new Wait("backoff", null, moment.dueAt(), false));
				}
				else if (moment.hasKind("postponed") || "suspended".equals(moment.handlerCallOutcome())) {
					this.pendingWaits.add(new Wait(moment.kind(), moment.name(), moment.dueAt(), moment.open()));
				}
			}
		}
	}

	private void addSpanUntil(String kind, @Nullable String name, Instant until) {
		if (!until.isAfter(this.lastSpanEnd)) {
			return;
		}
		Instant from = this.lastSpanEnd;
		Span last = (this.spans.isEmpty()) ? null : this.spans.get(this.spans.size() - 1);
		if (last != null && last.kind().equals(kind) && last.ending() == null) {
			from = last.from();
			this.spans.remove(this.spans.size() - 1);
		}
		this.spans.add(new Span(kind, name, null, from, until, false, null, null));
		this.lastSpanEnd = until;
	}

	/**
	 * Mark the last span as still in progress, unless it has an outcome or the job is a
	 * dead letter in it.
	 */
	private void leaveLastSpanOpen() {
		int last = this.spans.size() - 1;
		if (last >= 0 && this.spans.get(last).ending() == null && !this.spans.get(last).kind().equals("dead-letter")) {
			this.spans.set(last, this.spans.get(last).asStillOpen());
		}
	}

	/**
	 * A period in which the job waits, and which has not been added to the resulting
	 * spans yet.
	 *
	 * @param kind the kind of its span
	 * @param name the step
	 * @param until when it ends, if that is stored
	 * @param open whether it has no end yet
	 */
	private record Wait(String kind, @Nullable String name, @Nullable Instant until, boolean open) {

		Wait until(@Nullable Instant until) {
			return new Wait(this.kind, this.name, until, false);
		}

		boolean isSuspension() {
			return Set.of("sleep", "signal", "question", "event", "children").contains(this.kind);
		}

	}

}
