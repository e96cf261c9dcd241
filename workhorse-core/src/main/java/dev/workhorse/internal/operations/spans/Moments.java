package dev.workhorse.internal.operations.spans;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

import org.jspecify.annotations.Nullable;

/**
 * Gives each moment the start and number of its attempt, where another row has them.
 */
final class Moments {

	/**
	 * After an operator's retry, fences run this far ahead of the clock.
	 */
	private static final Duration RETRY_MARGIN = Duration.ofMillis(101);

	/**
	 * A fence exceeds the time of its claim by one for each claim in that microsecond.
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

	// A job's last attempt has an event and an outcome. A retry keeps the outcome's
	// start.
	private static boolean hasStartOf(Moment event, Moment next) {
		if (next.is("retried") || next.is("failed")) {
			return event.is("attempt-failed");
		}
		return (next.is("superseded") || next.is("cancelled")) && event.at().equals(next.at())
				&& (event.is("lease-expired") || (event.is("attempt-failed") && event.dueAt() == null));
	}

	// The earliest releases counted their fences, and a wait that was suspended again has
	// the fence of a later claim.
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

	// A suspended attempt continues under its number.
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
