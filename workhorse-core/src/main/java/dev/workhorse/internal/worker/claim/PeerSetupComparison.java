package dev.workhorse.internal.worker.claim;

import java.time.Duration;
import java.util.function.BooleanSupplier;

import dev.workhorse.internal.loop.NodeClock;

/**
 * Tracks whether other nodes of a limited queue differ from this node in their limits or
 * job types. If none does, a job that this node's claim could not start cannot start
 * elsewhere either, so the other nodes need no notification. Used by the dispatcher's
 * thread only.
 */
final class PeerSetupComparison {

	/**
	 * How long the result of comparing this node with the other nodes is cached. A node
	 * that joins meanwhile may get no notification, and then finds its first jobs by
	 * polling.
	 */
	private static final long CACHE_NANOS = Duration.ofSeconds(1).toNanos();

	private final BooleanSupplier otherNodesDifferQuery;

	private long lastQueriedAt = NodeClock.nanos() - CACHE_NANOS;

	private boolean otherNodesDiffer;

	PeerSetupComparison(BooleanSupplier query) {
		this.otherNodesDifferQuery = query;
	}

	boolean otherNodesDiffer() {
		long now = NodeClock.nanos();
		if (now - this.lastQueriedAt >= CACHE_NANOS) {
			this.otherNodesDiffer = this.otherNodesDifferQuery.getAsBoolean();
			this.lastQueriedAt = now;
		}
		return this.otherNodesDiffer;
	}

}
