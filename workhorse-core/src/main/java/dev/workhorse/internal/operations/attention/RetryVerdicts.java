package dev.workhorse.internal.operations.attention;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

import dev.workhorse.internal.operations.attention.RecentSuccesses.Expected;
import dev.workhorse.internal.operations.query.BlockedReasons;
import dev.workhorse.operations.ErrorGroup;

/**
 * Judges each group of retrying jobs by its attempts and by the recent successes of its
 * type. The successes are read once for all groups.
 */
final class RetryVerdicts {

	/** Postponed work is an error after this time, if its type no longer succeeds. */
	static final Duration LONG_POSTPONED = Duration.ofHours(1);

	/** Fewer jobs with the same error are normal, unless one fails repeatedly. */
	private static final int MANY_RETRYING_JOBS = 10;

	/** A type works if this many of its jobs succeed for each retrying job. */
	private static final int SUCCESSES_FOR_EACH_RETRY = 20;

	/** From this attempt on, a job's failures are no bad luck, even if its type works. */
	private static final int CERTAIN_ATTEMPTS = 5;

	/** The large or repeatedly failing groups whose type succeeds too rarely. */
	private final List<ErrorGroup> withFewSuccesses;

	/** The part of those groups that is long postponed, and has no recent success. */
	private final List<ErrorGroup> withoutSuccess;

	RetryVerdicts(RecentSuccesses successes, List<ErrorGroup> groups, Instant now) {
		this.withFewSuccesses = findFewSuccesses(successes, groups, now);
		List<ErrorGroup> longPostponed = this.withFewSuccesses.stream()
			.filter((group) -> group.highestAttempt() == 0 && group.firstAt().isBefore(now.minus(LONG_POSTPONED)))
			.toList();
		this.withoutSuccess = successes.missingFor(longPostponed,
				(group) -> new Expected(group.type(), 1, group.firstAt()));
	}

	private static List<ErrorGroup> findFewSuccesses(RecentSuccesses successes, List<ErrorGroup> groups, Instant now) {
		List<ErrorGroup> suspect = groups.stream()
			.filter((group) -> group.jobs() >= MANY_RETRYING_JOBS || failsRepeatedly(group))
			.toList();
		List<ErrorGroup> found = new ArrayList<>(successes.missingFor(suspect,
				(group) -> new Expected(group.type(), SUCCESSES_FOR_EACH_RETRY * group.jobs(), group.latestAt())));
		found.removeAll(successes.notStoredYetFor(found, SUCCESSES_FOR_EACH_RETRY, now));
		return found;
	}

	Verdict of(ErrorGroup group) {
		boolean fewSuccesses = this.withFewSuccesses.contains(group);
		if (group.highestAttempt() >= CERTAIN_ATTEMPTS || (group.highestAttempt() > 0 && fewSuccesses)
				|| this.withoutSuccess.contains(group)) {
			return Verdict.BROKEN;
		}
		if (failsRepeatedly(group)) {
			return Verdict.UNLUCKY;
		}
		return (fewSuccesses || group.highestPostponements() >= BlockedReasons.MANY_ATTEMPTS) ? Verdict.POSTPONED
				: Verdict.NORMAL;
	}

	private static boolean failsRepeatedly(ErrorGroup group) {
		return group.highestAttempt() >= BlockedReasons.MANY_ATTEMPTS;
	}

	/**
	 * How serious the retries of a group are.
	 */
	enum Verdict {

		/** The jobs are few, or their type works. This raises no issue. */
		NORMAL,

		/** Many jobs are postponed, or one is postponed repeatedly. This is a warning. */
		POSTPONED,

		/** A job fails repeatedly, although its type works. This is a warning. */
		UNLUCKY,

		/** The work does not get done. This is an error. */
		BROKEN

	}

}
