package dev.workhorse.internal.worker.claim;

import java.time.Duration;
import java.util.List;

import dev.workhorse.internal.worker.attempt.ClaimedJob;

/**
 * The answer to a claim for free slots.
 *
 * @param jobs the jobs
 * @param untilNext if there are fewer than there are free slots, how long to wait before
 * claiming again unless woken
 */
public record SlotClaim(List<ClaimedJob> jobs, Duration untilNext) {

	/** The wait of a dispatcher that relies on wake-ups and polls. */
	public static final Duration UNTIL_WOKEN = Duration.ofMinutes(1);

	static final SlotClaim NOTHING = new SlotClaim(List.of(), UNTIL_WOKEN);

}
