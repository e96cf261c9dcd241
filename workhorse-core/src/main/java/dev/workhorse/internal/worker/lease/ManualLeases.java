package dev.workhorse.internal.worker.lease;

import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;

import javax.sql.DataSource;

import dev.workhorse.internal.loop.Loop;
import dev.workhorse.internal.worker.attempt.Attempt;
import dev.workhorse.internal.worker.attempt.Ending;
import dev.workhorse.internal.worker.recording.OwnedAttempts;
import org.jspecify.annotations.Nullable;

import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import org.springframework.transaction.TransactionException;

/**
 * Takes the place of the heartbeat on a node in manual mode, which runs jobs on the
 * caller's thread and does not register as a worker. It renews the leases of long-running
 * handlers, and lets polls recover expired leases. Its thread ends when no job runs.
 */
public final class ManualLeases extends Loop {

	private final Heartbeat heartbeat;

	private final PostgresLeases leases;

	private final OwnedAttempts ownedAttempts;

	/**
	 * A lock that keeps this loop from renewing a lease while {@link #recoverCrashed()}
	 * expires that lease and recovers its job.
	 */
	private final Object renewalLock = new Object();

	/**
	 * The source of the worker's connections if handlers use it too, otherwise {@code
	 * null}.
	 */
	private @Nullable DataSource sharedPool;

	/**
	 * How many callers are running a job on their own thread right now; guarded by this
	 * object's monitor.
	 */
	private int activeRuns;

	/**
	 * Create the lease renewer for a node that runs jobs on the caller's thread and sends
	 * no heartbeats.
	 */
	public ManualLeases(Heartbeat heartbeat, PostgresLeases leases, OwnedAttempts owned) {
		super("lease-renewer");
		this.heartbeat = heartbeat;
		this.leases = leases;
		this.ownedAttempts = owned;
	}

	/**
	 * Prepare this node for running its first job on a caller's thread.
	 * @param sharedPool the source of the worker's connections, if handlers use it too
	 */
	public void prepareForFirstRun(@Nullable DataSource sharedPool) {
		this.sharedPool = sharedPool;
		this.heartbeat.assumeBeatenForWholeLease();
	}

	/**
	 * Call {@code run}, which polls, claims and runs one job on the caller's thread, and
	 * keep renewing the job's lease until it returns.
	 */
	public <T> T runWithLeaseRenewal(Supplier<T> run) {
		boolean othersRun = beginRun();
		try {
			if (othersRun) {
				// Renew the leases of the jobs that other threads are running. A test may
				// have moved the clock forward, and the coming poll must not recover
				// those jobs as expired.
				renewLeasesOlderThan(Duration.ZERO);
			}
			this.heartbeat.assumeHeartbeatSucceeded();
			return run.get();
		}
		catch (DataAccessException | TransactionException ex) {
			this.heartbeat.assumeOutage();
			throw ex;
		}
		finally {
			endRun();
		}
	}

	/**
	 * If the job was running when a node crashed, store that its new attempt begins. Only
	 * then does the database count a further crash against the job.
	 */
	public void storeStartIfPreviouslyCrashed(Attempt attempt) {
		if (attempt.job().crashes() > 0) {
			this.leases.tryStoreAttemptStart(attempt.lease());
		}
	}

	/**
	 * Recover the jobs that a crash test has just killed on this thread, as another node
	 * would once their leases have expired.
	 * @return whether any of them runs again
	 */
	public boolean recoverCrashed() {
		boolean runsAgain = false;
		for (Attempt attempt : this.ownedAttempts.all()) {
			if (attempt.hasCrashedOnThisThread()) {
				attempt.steps().effects().storeDeferredEffects();
				synchronized (this.renewalLock) {
					this.leases.expire(attempt.lease());
					runsAgain |= !this.leases.recover(List.of(attempt.lease())).isEmpty();
				}
				this.ownedAttempts.onLeaseLost(attempt, Ending.Kind.LOST);
			}
		}
		return runsAgain;
	}

	private synchronized boolean beginRun() {
		if (!isRunning()) {
			start(this.heartbeat.interval());
		}
		return this.activeRuns++ > 0;
	}

	private synchronized void endRun() {
		this.activeRuns--;
	}

	private synchronized boolean stopIfIdle() {
		if (this.activeRuns == 0) {
			stop();
		}
		return this.activeRuns == 0;
	}

	@Override
	protected Duration round() {
		if (!stopIfIdle() && !sharesSingleConnection()) {
			renewLeasesOlderThan(this.heartbeat.interval());
		}
		return this.heartbeat.interval();
	}

	// Whether the worker and the handlers share one single connection. Leases are not
	// renewed then, because the renewal would become part of the handler's transaction.
	private boolean sharesSingleConnection() {
		try {
			return this.sharedPool != null && this.sharedPool.isWrapperFor(SingleConnectionDataSource.class);
		}
		catch (SQLException | RuntimeException ex) {
			return false;
		}
	}

	private void renewLeasesOlderThan(Duration minAge) {
		List<Attempt> running = this.ownedAttempts.all()
			.stream()
			.filter((attempt) -> attempt.thread().isRunningHandler() && attempt.sinceClaim().compareTo(minAge) >= 0)
			.toList();
		if (!running.isEmpty()) {
			synchronized (this.renewalLock) {
				this.leases.renew(running);
			}
		}
	}

}
