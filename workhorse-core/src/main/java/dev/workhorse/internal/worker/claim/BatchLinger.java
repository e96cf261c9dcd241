package dev.workhorse.internal.worker.claim;

import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

import dev.workhorse.handler.Batching;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.internal.loop.NodeClock;
import dev.workhorse.internal.sql.SchemaJdbc;

/**
 * Delays claims so that batches can fill (the batch linger). Keeps a job type out of a
 * queue's claims until a full batch is ready, or its oldest job has waited for the
 * configured time. Used by the dispatcher's thread only.
 */
final class BatchLinger {

	/**
	 * How long to stop checking whether batches are full, once a check has run into a
	 * backlog of other job types. Behind such a backlog, jobs wait anyway and the checks
	 * are costly.
	 */
	private static final Duration CHECK_PAUSE_DURING_BACKLOG = Duration.ofMillis(250);

	private final SchemaJdbc jdbc;

	private final String queue;

	private final Claimable allTypesClaimable;

	private final List<HandlerDefinition> handlersWithLinger;

	private long skipChecksUntil = NodeClock.nanos();

	BatchLinger(SchemaJdbc jdbc, String queue, Map<String, HandlerDefinition> handlers) {
		this.jdbc = jdbc;
		this.queue = queue;
		this.allTypesClaimable = new Claimable(handlers.keySet(), Integer.MAX_VALUE, SlotClaim.UNTIL_WOKEN);
		this.handlersWithLinger = handlers.values()
			.stream()
			.filter((handler) -> handler.batching() != null && !handler.batching().linger().isZero())
			.toList();
	}

	/**
	 * Return how many jobs can wait for their batches to fill. One more of any type would
	 * make its batch full.
	 */
	int maxWaitingJobs() {
		return this.handlersWithLinger.stream()
			.mapToInt((handler) -> Objects.requireNonNull(handler.batching()).size() - 1)
			.sum();
	}

	Claimable findClaimableTypes() {
		if (this.handlersWithLinger.isEmpty() || NodeClock.nanos() - this.skipChecksUntil < 0) {
			return this.allTypesClaimable;
		}
		Set<String> types = new HashSet<>(this.allTypesClaimable.types());
		int maxJobs = Integer.MAX_VALUE;
		Duration untilNext = SlotClaim.UNTIL_WOKEN;
		for (HandlerDefinition handler : this.handlersWithLinger) {
			BatchCandidates ready = BatchCandidates.find(this.jdbc, this.queue, this.allTypesClaimable.types(),
					handler);
			if (ready.cutShort()) {
				this.skipChecksUntil = NodeClock.nanos() + CHECK_PAUSE_DURING_BACKLOG.toNanos();
				return this.allTypesClaimable;
			}
			Batching batching = Objects.requireNonNull(handler.batching());
			Duration left = batching.linger().minus(ready.longestWait());
			if (ready.maxSizes().size() == batching.size() || left.compareTo(Duration.ZERO) <= 0) {
				// Claim at most one full batch. A larger claim would also take jobs that
				// should wait for the next batch to fill.
				maxJobs = Math.min(maxJobs, batching.size());
			}
			else {
				types.remove(handler.type());
				if (!ready.maxSizes().isEmpty() && left.compareTo(untilNext) < 0) {
					untilNext = left;
				}
			}
		}
		return new Claimable(types, maxJobs, untilNext);
	}

	/**
	 * The jobs that the next claim may take.
	 *
	 * @param types the job types
	 * @param maxJobs how many jobs to claim at most
	 * @param untilNext how long until another type may be claimed
	 */
	record Claimable(Set<String> types, int maxJobs, Duration untilNext) {

		/**
		 * Shorten the wait before the next claim: to zero if this claim took
		 * {@code maxJobs} jobs, since more may be ready, and otherwise to at most the
		 * time until a job type that waits for a full batch may be claimed.
		 */
		SlotClaim adjust(SlotClaim claim) {
			Duration wait = (claim.jobs().size() == this.maxJobs) ? Duration.ZERO : this.untilNext;
			return (wait.compareTo(claim.untilNext()) < 0) ? new SlotClaim(claim.jobs(), wait) : claim;
		}

	}

}
