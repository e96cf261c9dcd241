package dev.workhorse.internal.operations.spans;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

import org.jspecify.annotations.Nullable;

/**
 * Fills in the missing start time and attempt number of each {@link Moment} (a state
 * change of a job). They are derived from a neighboring moment, or from the claim's
 * fencing token (fence), which is the time of the claim in microseconds.
 */
final class Moments {

	/**
	 * A claim's fencing token is normally the time of the claim in microseconds. After an
	 * operator has retried a job, its tokens can be ahead of the clock by this much, so
	 * for this long they cannot be read as times.
	 */
	private static final Duration MAX_TOKEN_SKEW_AFTER_RETRY = Duration.ofMillis(101);

	/**
	 * How far a claim's fencing token (fence), read as a time, may be later than the
	 * claim. The token is the claim time in microseconds, plus one for each further claim
	 * in the same microsecond.
	 */
	private static final Duration MAX_FENCING_TOKEN_SKEW = Duration.ofMillis(1);

	private Moments() {
	}

	/**
	 * Return the given state changes of a job, with missing start times and attempt
	 * numbers filled in where they can be derived.
	 */
	static List<Moment> fillInStartsAndAttempts(List<Moment> stored) {
		List<Moment> moments = new ArrayList<>();
		Instant fencesMatchClockFrom = stored.get(0).at();
		for (Moment moment : stored) {
			int last = moments.size() - 1;
			Moment before = (last < 0) ? moment : moments.get(last);
			if (nextMomentHasStartTimeOf(before, moment)) {
				moments.set(last, before.withAttemptAndStart(before.attempt(),
						(before.startedAt() != null) ? before.startedAt() : moment.startedAt()));
				moments.add(moment.withAttemptAndStart(null, null));
			}
			else {
				moments
					.add(moment.withAttemptAndStart(moment.attempt(), attemptStartTime(moment, fencesMatchClockFrom)));
			}
			if (moment.hasKind("retried")) {
				fencesMatchClockFrom = moment.at().plus(MAX_TOKEN_SKEW_AFTER_RETRY);
			}
		}
		fillInAttemptsOfSuspensions(moments);
		return moments;
	}

	// Whether two consecutive rows describe the end of the same attempt, so that the
	// start time in the second row belongs to the first. A job's last attempt is recorded
	// twice: as an event, and as the job's outcome. If an operator has retried the job,
	// the "retried" row has the start time of that outcome.
	private static boolean nextMomentHasStartTimeOf(Moment event, Moment next) {
		if (next.hasKind("retried") || next.hasKind("failed")) {
			return event.hasKind("attempt-failed");
		}
		return (next.hasKind("superseded") || next.hasKind("cancelled")) && event.at().equals(next.at())
				&& (event.hasKind("lease-expired") || (event.hasKind("attempt-failed") && event.dueAt() == null));
	}

	// Returns when the attempt started, or null if that is unknown. Without a stored
	// start time, the claim's fencing token (fence) is read as a time, if that time is
	// plausible. It may not be: the earliest releases used counters as fences, and if a
	// job resumed and then suspended again for the same wait, that wait has the fence of
	// the later claim.
	private static @Nullable Instant attemptStartTime(Moment moment, Instant fencesMatchClockFrom) {
		Instant fence = moment.fencedAt();
		if (moment.startedAt() != null || fence == null) {
			return moment.startedAt();
		}
		if (fence.isBefore(fencesMatchClockFrom) || fence.isAfter(moment.at().plus(MAX_FENCING_TOKEN_SKEW))) {
			return null;
		}
		return (fence.isAfter(moment.at())) ? moment.at() : fence;
	}

	// Fills in the attempt number where a job was suspended for a wait. It is the number
	// of the next attempt that ended, because a suspended attempt resumes under the same
	// number.
	private static void fillInAttemptsOfSuspensions(List<Moment> moments) {
		Integer attempt = null;
		for (int i = moments.size() - 1; i >= 0; i--) {
			Moment moment = moments.get(i);
			if (moment.attempt() != null) {
				attempt = moment.attempt();
			}
			else if ("suspended".equals(moment.handlerCallOutcome())) {
				moments.set(i, moment.withAttemptAndStart(attempt, moment.startedAt()));
			}
		}
	}

}
