package dev.workhorse.internal.worker.lease;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

import dev.workhorse.internal.durable.Lease;
import dev.workhorse.internal.loop.NodeClock;
import dev.workhorse.internal.observation.Listeners;
import dev.workhorse.internal.worker.lease.PostgresLeases.ExpiredLease;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes jobs ready again whose leases have expired.
 */
public final class LeaseRecoverer {

	private static final Logger logger = LoggerFactory.getLogger(LeaseRecoverer.class);

	private final PostgresLeases leases;

	private final Heartbeat heartbeat;

	private final Listeners listeners;

	/**
	 * The expired leases that the last search found, with the time when each was first
	 * found.
	 */
	private Map<Lease, Long> firstSeenExpiredAt = Map.of();

	public LeaseRecoverer(PostgresLeases leases, Heartbeat heartbeat, Listeners listeners) {
		this.leases = leases;
		this.heartbeat = heartbeat;
		this.listeners = listeners;
	}

	public Duration lease() {
		return this.heartbeat.lease();
	}

	/**
	 * Make the jobs whose leases have expired ready again. Also stop counting the
	 * lingering handlers (handlers that still run after their attempt has ended) of dead
	 * nodes against limits.
	 * @param anyExpired whether any lease has expired, or the node of a lingering handler
	 * is dead
	 * @return the queues in which jobs may now be claimed
	 */
	public Set<String> recover(boolean anyExpired) {
		long now = NodeClock.nanos();
		List<ExpiredLease> found = (anyExpired && this.heartbeat.hasBeatenForWholeLease()) ? this.leases.findExpired()
				: List.of();
		if (!this.heartbeat.hasBeatenForWholeLease()) {
			// Discard what the query found. It may have been blocked during a database
			// outage, after which all leases look expired.
			found = List.of();
		}
		Map<Lease, Long> seen = new HashMap<>();
		found.forEach(
				(expired) -> seen.put(expired.lease(), this.firstSeenExpiredAt.getOrDefault(expired.lease(), now)));
		this.firstSeenExpiredAt = seen;
		// If the job's node is still alive, wait two more heartbeat intervals before
		// taking the job away. That node cannot renew a lease while another transaction
		// has locked the job's row.
		long patience = 2 * this.heartbeat.interval().toNanos();
		List<Lease> lost = found.stream()
			.filter(this::mayRecover)
			.filter((expired) -> !expired.workerAlive() || now - seen.getOrDefault(expired.lease(), now) > patience)
			.map(ExpiredLease::lease)
			.toList();
		List<String> queues = new ArrayList<>(this.heartbeat.recoverLostClaims(this.listeners::tellAttemptLost));
		if (!lost.isEmpty()) {
			queues.addAll(this.leases.recover(lost, this.listeners::tellAttemptLost));
		}
		if (!queues.isEmpty()) {
			logger.info("Recovered jobs with expired leases: {}", queues.size());
		}
		Set<String> freed = new HashSet<>(queues);
		if (anyExpired && this.heartbeat.hasBeatenForWholeLease() && this.heartbeat.detectsDatabaseOutages()) {
			freed.addAll(this.leases.removeHandlersOfDeadNodes());
		}
		return freed;
	}

	// After a database outage, a worker's lease looks expired until the worker has
	// renewed it. A node that sends no heartbeats can miss an outage, so it recovers only
	// the jobs of nodes that are not registered as workers.
	private boolean mayRecover(ExpiredLease expired) {
		return this.heartbeat.detectsDatabaseOutages() || !expired.workerKnown();
	}

}
