package dev.workhorse.internal.operations.spans;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

import org.jspecify.annotations.Nullable;

/**
 * Fills in the start time and attempt number of each {@link Moment}, where they can be
 * derived from a fence or from another row.
 */
final class Moments {

	/**
	 * After an operator's retry, a job's fences can be this far ahead of the clock, so
	 * they do not show the time of a claim.
	 */
	private static final Duration RETRY_MARGIN = Duration.ofMillis(101);

	/**
	 * How far a fence may exceed the time of its claim. A fence is the claim time in
	 * microseconds, plus one for each further claim in the same microsecond.
	 */
	private static final Duration FENCE_DRIFT = Duration.ofMillis(1);

	private Moments() {
	}

	static List<Moment> complete(List<Moment> stored) {
		List<Moment> moments = new ArrayList<>();
		Instant fencesMatchClockFrom = stored.get(0).at();
		for (Moment moment : stored) {
			int last = moments.size() - 1;
			Moment before = (last < 0) ? moment : moments.get(last);
			if (hasStartOf(before, moment)) {
				moments.set(last, before.with(before.attempt(),
						(before.startedAt() != null) ? before.startedAt() : moment.startedAt()));
				moments.add(moment.with(null, null));
			}
			else {
				moments.add(moment.with(moment.attempt(), start(moment, fencesMatchClockFrom)));
			}
			if (moment.is("retried")) {
				fencesMatchClockFrom = moment.at().plus(RETRY_MARGIN);
			}
		}
		numberSuspensions(moments);
		return moments;
	}

	// Whether the next moment carries the start time of the attempt that this event
	// ended. A job's last attempt has both an event and an outcome, and an operator's
	// retry keeps the outcome's start time.
	private static boolean hasStartOf(Moment event, Moment next) {
		if (next.is("retried") || next.is("failed")) {
			return event.is("attempt-failed");
		}
		return (next.is("superseded") || next.is("cancelled")) && event.at().equals(next.at())
				&& (event.is("lease-expired") || (event.is("attempt-failed") && event.dueAt() == null));
	}

	// Uses the fence as the start time only if that time is plausible. The earliest
	// releases used counters as fences, and a wait that was suspended again has the fence
	// of a later claim.
	private static @Nullable Instant start(Moment moment, Instant fencesMatchClockFrom) {
		Instant fence = moment.fencedAt();
		if (moment.startedAt() != null || fence == null) {
			return moment.startedAt();
		}
		if (fence.isBefore(fencesMatchClockFrom) || fence.isAfter(moment.at().plus(FENCE_DRIFT))) {
			return null;
		}
		return (fence.isAfter(moment.at())) ? moment.at() : fence;
	}

	// Gives each suspension the number of the next attempt that ended, because a
	// suspended attempt resumes under the same number.
	private static void numberSuspensions(List<Moment> moments) {
		Integer attempt = null;
		for (int i = moments.size() - 1; i >= 0; i--) {
			Moment moment = moments.get(i);
			if (moment.attempt() != null) {
				attempt = moment.attempt();
			}
			else if ("suspended".equals(moment.ending())) {
				moments.set(i, moment.with(attempt, moment.startedAt()));
			}
		}
	}

}
