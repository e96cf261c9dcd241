package dev.workhorse.internal.worker.pause;

import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

import dev.workhorse.internal.loop.NodeClock;
import org.jspecify.annotations.Nullable;

/**
 * This node's view of the circuit breaker of one queue in one job store. It counts
 * failures in a row, mirrors the stored state as of the last poll, and returns to full
 * concurrency in steps. A node without a threshold never opens the breaker, but still
 * obeys an open one and runs its trial jobs (probes).
 */
public final class Breaker {

	/**
	 * After the breaker has closed, the concurrency grows by one job after each such
	 * interval, and by one for each success.
	 */
	public static final Duration RAMP_UP_INTERVAL = Duration.ofSeconds(1);

	private final int failuresToOpen;

	private final boolean requiresSuccessInFailedPhase;

	private final AtomicInteger consecutiveFailures = new AtomicInteger();

	/**
	 * The current series of consecutive failures: for each phase (a job type and how far
	 * its handler had got), one job that failed in it.
	 */
	private final Map<Phase, UUID> failedJobByPhase = new ConcurrentHashMap<>();

	/**
	 * Why the breaker must open. Set when the failures reach the threshold, and cleared
	 * once the database has stored that the breaker is open.
	 */
	private final AtomicReference<@Nullable Opening> unstoredOpening = new AtomicReference<>();

	private final AtomicInteger successesSinceClosing = new AtomicInteger();

	private volatile Runnable revokePrefetchAction = () -> {
	};

	private final AtomicReference<State> state = new AtomicReference<>(State.CLOSED);

	private volatile boolean probeDue;

	/**
	 * The trial job (probe) that this node last left to another node.
	 */
	private volatile @Nullable DeferredProbe deferredProbe;

	/**
	 * The id of this node's latest trial job (probe) if that job had failed before the
	 * trial, and otherwise {@code null}.
	 */
	private volatile @Nullable UUID previouslyFailedProbeJob;

	private volatile long closedAt = NodeClock.nanos();

	/**
	 * Create a closed breaker.
	 * @param threshold how many failures in a row open it, 0 for never
	 * @param strict whether a success counts only if a job of the same type has failed at
	 * the same stage of its handler
	 */
	public Breaker(int threshold, boolean strict) {
		this.failuresToOpen = threshold;
		this.requiresSuccessInFailedPhase = strict;
	}

	/**
	 * Whether this circuit breaker is strict: a success counts only if a job of the same
	 * type has failed after the same number of sleeps and waits.
	 */
	public boolean requiresSuccessInFailedPhase() {
		return this.requiresSuccessInFailedPhase;
	}

	/**
	 * Set the action that puts the queue's prefetched jobs back into the queue, and wakes
	 * the queue's dispatcher.
	 */
	public void setRevokePrefetchAction(Runnable revocation) {
		this.revokePrefetchAction = revocation;
	}

	void revokePrefetchedJobs() {
		this.revokePrefetchAction.run();
	}

	/**
	 * Whether a successful handler call shows that the cause of the failures is gone.
	 * Normally every success does. If the circuit breaker is configured as strict, it
	 * does so only if a job of the same type has failed after the same number of sleeps
	 * and waits, or no failure is known.
	 */
	boolean successShowsRecovery(Phase call, Collection<Phase> failed) {
		return !this.requiresSuccessInFailedPhase || failed.isEmpty() || failed.contains(call);
	}

	/**
	 * Count a successful handler call. It ends the series of failures if it shows that
	 * their cause is gone, and speeds up the return to full concurrency.
	 */
	public void onSuccess(Phase call) {
		if (this.consecutiveFailures.get() > 0 && successShowsRecovery(call, this.failedJobByPhase.keySet())) {
			forgetFailures();
		}
		if (this.state.get() == State.RECOVERING) {
			this.successesSinceClosing.incrementAndGet();
		}
	}

	/**
	 * Count a failure, unless its attempt was claimed before the breaker last closed.
	 * This method does not access the database. If the breaker must open,
	 * {@link QueuePauses#storeBreakerOpening} stores that later.
	 */
	public void onFailure(Phase call, UUID jobId, String errorType, Duration sinceClaim) {
		if (this.failuresToOpen == 0 || isOpen() || sinceClaim.compareTo(timeSinceClosing()) > 0) {
			return;
		}
		this.failedJobByPhase.put(call, jobId);
		if (this.consecutiveFailures.incrementAndGet() >= this.failuresToOpen) {
			String reason = "%d failures in a row, the last with %s".formatted(this.failuresToOpen, errorType);
			this.unstoredOpening.set(new Opening(reason, List.copyOf(this.failedJobByPhase.values())));
			revokePrefetchedJobs();
		}
	}

	private void forgetFailures() {
		this.consecutiveFailures.set(0);
		this.failedJobByPhase.clear();
	}

	/**
	 * If the failures have reached the threshold, store in the database that the breaker
	 * is open.
	 * @param store writes to the database; if it throws, the next call tries again
	 */
	void storeOpening(Consumer<Opening> store) {
		Opening due = this.unstoredOpening.get();
		if (due != null) {
			store.accept(due);
			forgetFailures();
			this.unstoredOpening.set(null);
		}
	}

	/**
	 * Update this node's view of the breaker with the state that a poll has read from the
	 * database.
	 */
	void update(boolean open, boolean probeDue) {
		if (open) {
			this.state.set(State.OPEN);
		}
		else if (isOpen()) {
			this.closedAt = NodeClock.nanos();
			forgetFailures();
			this.successesSinceClosing.set(0);
			this.state.set(State.RECOVERING);
		}
		this.probeDue = probeDue;
	}

	public boolean isOpen() {
		return this.state.get() == State.OPEN;
	}

	/**
	 * Whether the breaker is closed, has finished recovering, and is not about to open.
	 */
	public boolean isFullyClosed() {
		return this.unstoredOpening.get() == null && this.state.get() == State.CLOSED;
	}

	/**
	 * Whether the open circuit breaker may let a trial job (probe) run now.
	 */
	public boolean isProbeDue() {
		return this.probeDue;
	}

	/**
	 * Start no further trial job (probe) until a poll reports that one is due.
	 */
	public void clearProbeDue() {
		this.probeDue = false;
	}

	/**
	 * Remember whether a trial job (probe) had already failed before this trial. The
	 * database cannot tell later, because it lists every trial job as failed as soon as
	 * the trial starts.
	 */
	public void onProbeStarted(UUID jobId, Collection<UUID> failedJobs) {
		this.previouslyFailedProbeJob = (failedJobs.contains(jobId)) ? jobId : null;
	}

	/**
	 * Whether this job is the node's latest trial job (probe), and had already failed
	 * before that trial.
	 */
	boolean probeJobHadFailedBefore(UUID probe) {
		return probe.equals(this.previouslyFailedProbeJob);
	}

	/**
	 * Return since when this node has been leaving the breaker's next trial job (probe)
	 * to another node. That time can be long after the trial was planned, if the previous
	 * trial job was slow.
	 */
	public Instant probeDeferredSince(Instant planned, Instant now) {
		DeferredProbe probe = this.deferredProbe;
		if (probe == null || !probe.planned().equals(planned)) {
			probe = new DeferredProbe(planned, now);
			this.deferredProbe = probe;
		}
		return probe.since();
	}

	/**
	 * How many jobs of the queue this node may run at once: the full concurrency, or
	 * fewer while it ramps up after the breaker has closed.
	 */
	public int allowedConcurrency(int concurrency) {
		if (this.state.get() != State.RECOVERING) {
			return concurrency;
		}
		long slots = 1 + this.successesSinceClosing.get() + timeSinceClosing().dividedBy(RAMP_UP_INTERVAL);
		if (slots >= concurrency) {
			// Change the state only if it is still RECOVERING, because a poll may have
			// opened the breaker again meanwhile.
			this.state.compareAndSet(State.RECOVERING, State.CLOSED);
		}
		return (int) Math.min(slots, concurrency);
	}

	private Duration timeSinceClosing() {
		return Duration.ofNanos(NodeClock.nanos() - this.closedAt);
	}

	private enum State {

		/** Jobs run at full concurrency. Enough failures in a row open the breaker. */
		CLOSED,

		/**
		 * The queue is paused on all nodes. Only single trial jobs (probes) run, until
		 * one succeeds.
		 */
		OPEN,

		/**
		 * The pause is over, and concurrency grows step by step until it is full. Enough
		 * failures in a row open the breaker again.
		 */
		RECOVERING

	}

	/**
	 * A trial job (probe) of the circuit breaker that this node is leaving to another
	 * node: when it was planned, and since when this node has held back.
	 */
	private record DeferredProbe(Instant planned, Instant since) {

	}

	/**
	 * Why the breaker opens.
	 *
	 * @param reason the text for operators
	 * @param failedJobs one failed job for each job type and stage of its handler
	 */
	record Opening(String reason, List<UUID> failedJobs) {

	}

}
