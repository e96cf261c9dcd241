package dev.workhorse.internal.operations.attention;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

import dev.workhorse.internal.operations.attention.RecentSuccesses.ExpectedSuccesses;
import dev.workhorse.internal.operations.query.BlockedReasons;
import dev.workhorse.internal.view.ErrorGroup;

/**
 * Decides how serious each group of retrying jobs (those with the same type and error)
 * is, from their attempt counts and from how many jobs of that type have succeeded
 * recently. The successes are read once for all groups.
 */
final class RetryVerdicts {

	/**
	 * Jobs that have been postponed for longer than this are reported as an error, unless
	 * jobs of their type still succeed.
	 */
	static final Duration LONG_POSTPONEMENT = Duration.ofHours(1);

	/**
	 * The number of retrying jobs with the same error from which the group is examined. A
	 * smaller group is normal, unless one of its jobs fails repeatedly.
	 */
	private static final int MANY_RETRYING_JOBS = 10;

	/**
	 * A job type counts as healthy if at least this many of its jobs have recently
	 * succeeded for each job that is retrying.
	 */
	private static final int MIN_SUCCESSES_PER_RETRYING_JOB = 20;

	/**
	 * The error groups that have many jobs, none of which has failed repeatedly, and
	 * whose job type has too few recent successes.
	 */
	private final List<ErrorGroup> groupsWithFewSuccesses;

	/**
	 * The groups in {@link #groupsWithFewSuccesses} whose jobs have only been postponed,
	 * for a long time, and whose job type has no recent success.
	 */
	private final List<ErrorGroup> postponedGroupsWithoutSuccess;

	RetryVerdicts(RecentSuccesses successes, List<ErrorGroup> groups, Instant now) {
		this.groupsWithFewSuccesses = findGroupsWithFewSuccesses(successes, groups, now);
		List<ErrorGroup> longPostponed = this.groupsWithFewSuccesses.stream()
			.filter((group) -> group.highestAttempt() == 0 && group.firstAt().isBefore(now.minus(LONG_POSTPONEMENT)))
			.toList();
		this.postponedGroupsWithoutSuccess = successes.withTooFewSuccesses(longPostponed,
				(group) -> new ExpectedSuccesses(group.type(), 1, group.firstAt()));
	}

	private static List<ErrorGroup> findGroupsWithFewSuccesses(RecentSuccesses successes, List<ErrorGroup> groups,
			Instant now) {
		List<ErrorGroup> suspect = groups.stream()
			.filter((group) -> group.jobs() >= MANY_RETRYING_JOBS && !failsRepeatedly(group))
			.toList();
		List<ErrorGroup> found = new ArrayList<>(
				successes.withTooFewSuccesses(suspect, (group) -> new ExpectedSuccesses(group.type(),
						MIN_SUCCESSES_PER_RETRYING_JOB * group.jobs(), group.latestAt())));
		found.removeAll(successes.newGroupsWithEnoughSuccesses(found, MIN_SUCCESSES_PER_RETRYING_JOB, now));
		return found;
	}

	Verdict of(ErrorGroup group) {
		boolean fewSuccesses = this.groupsWithFewSuccesses.contains(group);
		if (failsRepeatedly(group) || (group.highestAttempt() > 0 && fewSuccesses)
				|| this.postponedGroupsWithoutSuccess.contains(group)) {
			return Verdict.BROKEN;
		}
		return (fewSuccesses || group.highestPostponements() >= BlockedReasons.ATTEMPTS_NEEDING_ATTENTION)
				? Verdict.POSTPONED : Verdict.NORMAL;
	}

	// Each postponement gives a job a new due time. So if there are few jobs, which run
	// between their pauses, none of them is ever due for long.
	static boolean hasPostponedJobsSince(List<ErrorGroup> groups, String type, Instant time) {
		return groups.stream()
			.anyMatch((group) -> group.type().equals(type) && group.highestPostponements() > 0
					&& group.firstAt().isBefore(time));
	}

	private static boolean failsRepeatedly(ErrorGroup group) {
		return group.highestAttempt() >= BlockedReasons.ATTEMPTS_NEEDING_ATTENTION;
	}

	/**
	 * How serious the retries of a group are.
	 */
	enum Verdict {

		/**
		 * Only a few jobs are retrying, or enough other jobs of their type succeed. This
		 * raises no issue.
		 */
		NORMAL,

		/** Many jobs are postponed, or one is postponed repeatedly. This is a warning. */
		POSTPONED,

		/**
		 * A job fails repeatedly, or too few jobs of the type succeed. This is an error.
		 */
		BROKEN

	}

}
