package dev.workhorse.internal.worker.lease;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.Predicate;

import dev.workhorse.internal.worker.attempt.Attempt;
import dev.workhorse.internal.worker.attempt.ClaimedJob;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a job that kills its JVM from turning other jobs into dead letters. A job that
 * was running during two node crashes never runs on this node at the same time as another
 * job that was running during a crash. After only one crash, jobs still run together,
 * because most nodes die for other reasons.
 * <p>
 * A job that has to wait keeps its lease, but no thread. When it may run, it is put back
 * into its queue and claimed again, so that all limits apply. Heartbeats put it back too,
 * so that other nodes can run it. A job does not wait if its deadline is near, or if a
 * caller awaits its result, because that caller may be the handler that it would wait
 * for.
 */
public final class CrashQuarantine {

	/**
	 * The longest time, counted from its claim, for which a job that is suspected of
	 * crashing nodes keeps other suspected jobs from starting.
	 */
	static final Duration MAX_QUARANTINE_DURATION = Duration.ofMinutes(10);

	private static final Logger logger = LoggerFactory.getLogger(CrashQuarantine.class);

	/**
	 * The attempts that were allowed to start although their jobs are suspected of
	 * crashing nodes. Each stays in the list until its result is stored, because a crash
	 * would lose the result.
	 */
	private final List<Attempt> runningSuspects = new ArrayList<>();

	/**
	 * The attempts that may not start yet, because their jobs are suspected of crashing
	 * nodes.
	 */
	private final List<Attempt> waitingSuspects = new ArrayList<>();

	/**
	 * Whether an attempt may begin now. If its job was running when a node crashed, first
	 * store that the attempt begins. The database counts a further crash against the job
	 * only from then on.
	 * @param awaited whether a caller on this node waits for the result of a job
	 */
	public boolean admit(Attempt attempt, PostgresLeases leases, Predicate<UUID> awaited) {
		if (!isSuspectedOfCrashing(attempt)) {
			return true;
		}
		if (!tryAdmit(attempt, awaited)) {
			return false;
		}
		if (leases.tryStoreAttemptStart(attempt.lease())) {
			// This node may not live long enough to log the issue about the job.
			if (isOneCrashFromFailing(attempt)) {
				logger.warn("Starting job {} of type {}, which was in two node crashes. If this node dies too, "
						+ "check whether the job exhausts its memory.", attempt.jobId(), attempt.job().type());
			}
			return true;
		}
		attempt.release();
		return false;
	}

	// Whether the job was running when a node crashed, and could crash this node too. A
	// job without attempts left, or with too many crashes, cannot: it fails without a
	// call of its handler.
	private static boolean isSuspectedOfCrashing(Attempt attempt) {
		int crashes = attempt.job().crashes();
		return crashes > 0 && crashes < ClaimedJob.MAX_CRASHES && attempt.attempt() <= attempt.maxAttempts();
	}

	private static boolean isOneCrashFromFailing(Attempt attempt) {
		return attempt.job().crashes() == ClaimedJob.MAX_CRASHES - 1;
	}

	/**
	 * Return whether an attempt whose job is suspected of crashing nodes may start now,
	 * and add it to the running or the waiting ones accordingly.
	 */
	private synchronized boolean tryAdmit(Attempt attempt, Predicate<UUID> awaited) {
		dropEndedOrExpiredAttempts();
		boolean free = (isOneCrashFromFailing(attempt)) ? this.runningSuspects.isEmpty()
				: this.runningSuspects.stream().noneMatch(CrashQuarantine::isOneCrashFromFailing);
		if (!free && !attempt.isOverdueIn(MAX_QUARANTINE_DURATION) && !awaited.test(attempt.jobId())) {
			this.waitingSuspects.add(attempt);
			return false;
		}
		attempt.ownership().onRecordedOrLost(() -> nextAttemptsToRelease().forEach(Attempt::release));
		this.runningSuspects.add(attempt);
		return true;
	}

	/**
	 * Called when a caller begins to wait for a job's result. If the job is being kept
	 * from starting because it may crash the node, put it back into its queue.
	 */
	public void onAwaited(UUID jobId) {
		waitingAttemptsOf(jobId).forEach(Attempt::release);
	}

	private synchronized List<Attempt> waitingAttemptsOf(UUID jobId) {
		return this.waitingSuspects.stream().filter((attempt) -> attempt.jobId().equals(jobId)).toList();
	}

	/**
	 * Return the attempts that were kept from starting because they may crash the node,
	 * and can now go back into their queues. Returns none while another such attempt
	 * runs.
	 */
	private synchronized List<Attempt> nextAttemptsToRelease() {
		dropEndedOrExpiredAttempts();
		if (!this.runningSuspects.isEmpty() || this.waitingSuspects.isEmpty()) {
			return List.of();
		}
		Attempt first = this.waitingSuspects.get(0);
		return (isOneCrashFromFailing(first)) ? List.of(first)
				: this.waitingSuspects.stream().filter((attempt) -> !isOneCrashFromFailing(attempt)).toList();
	}

	private void dropEndedOrExpiredAttempts() {
		this.runningSuspects.removeIf((attempt) -> attempt.ownership().isRecordedOrLost()
				|| attempt.sinceClaim().compareTo(MAX_QUARANTINE_DURATION) > 0);
		this.waitingSuspects.removeIf((attempt) -> attempt.stage().hasEnded());
	}

}
