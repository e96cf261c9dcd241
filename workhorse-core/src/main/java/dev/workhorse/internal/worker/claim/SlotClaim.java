package dev.workhorse.internal.worker.claim;

import java.time.Duration;
import java.util.List;

import dev.workhorse.internal.worker.attempt.ClaimedJob;

/**
 * The result of claiming jobs for a queue's free handler threads (slots).
 *
 * @param jobs the claimed jobs
 * @param untilNext if fewer jobs were claimed than threads are free, how long to wait
 * before claiming again unless woken
 */
public record SlotClaim(List<ClaimedJob> jobs, Duration untilNext) {

	/**
	 * A long wait before the next claim. It is used when nothing is expected to become
	 * claimable, because a notification or a poll ends the wait early if something does.
	 */
	public static final Duration UNTIL_WOKEN = Duration.ofMinutes(1);

	static final SlotClaim NOTHING = new SlotClaim(List.of(), UNTIL_WOKEN);

}
