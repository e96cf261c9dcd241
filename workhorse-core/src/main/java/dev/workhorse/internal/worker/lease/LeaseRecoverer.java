package dev.workhorse.internal.worker.lease;

import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

import dev.workhorse.internal.durable.Lease;
import dev.workhorse.internal.loop.NodeClock;
import dev.workhorse.internal.mode.RunMode;
import dev.workhorse.internal.observation.Listeners;
import dev.workhorse.internal.worker.lease.PostgresLeases.ExpiredLease;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes jobs ready again whose leases are over.
 */
public final class LeaseRecoverer {

	private static final Logger logger = LoggerFactory.getLogger(LeaseRecoverer.class);

	private final PostgresLeases leases;

	private final Heartbeat heartbeat;

	private final Listeners listeners;

	private final RunMode mode;

	/** The leases that were expired at the last look, with the time of the first one. */
	private Map<Lease, Long> suspects = Map.of();

	public LeaseRecoverer(PostgresLeases leases, Heartbeat heartbeat, Listeners listeners, RunMode mode) {
		this.leases = leases;
		this.heartbeat = heartbeat;
		this.listeners = listeners;
		this.mode = mode;
	}

	public Duration lease() {
		return this.heartbeat.lease();
	}

	/**
	 * Recover jobs.
	 * @param anyExpired whether any lease is over, or the node of a lingering handler is
	 * dead
	 * @return the queues of the jobs
	 */
	public Set<String> recover(boolean anyExpired) {
		long now = NodeClock.nanos();
		List<ExpiredLease> found = (anyExpired && this.heartbeat.isSteady()) ? this.leases.findExpired() : List.of();
		if (!this.heartbeat.isSteady()) {
			// the search waited for a database that was away
			found = List.of();
		}
		Map<Lease, Long> seen = new HashMap<>();
		found.forEach((expired) -> seen.put(expired.lease(), this.suspects.getOrDefault(expired.lease(), now)));
		this.suspects = seen;
		// a live node is late to renew a row that another transaction had locked
		long patience = 2 * this.heartbeat.interval().toNanos();
		List<Lease> lost = found.stream()
			.filter(this::mayJudge)
			.filter((expired) -> !expired.workerAlive() || now - seen.getOrDefault(expired.lease(), now) > patience)
			.map(ExpiredLease::lease)
			.toList();
		List<String> queues = (lost.isEmpty()) ? List.of() : this.leases.recover(lost, this.listeners::tellAttemptLost);
		if (!queues.isEmpty()) {
			logger.info("Recovered jobs with expired leases: {}", queues.size());
		}
		Set<String> freed = new HashSet<>(queues);
		if (anyExpired && this.heartbeat.isSteady() && this.mode.noticesOutages()) {
			freed.addAll(this.leases.removeDeadHandlers());
		}
		return freed;
	}

	// After an outage, a worker's lease looks expired until it has renewed it.
	private boolean mayJudge(ExpiredLease expired) {
		return this.mode.noticesOutages() || !expired.workerKnown();
	}

}
