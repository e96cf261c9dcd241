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
 * This node's view of the circuit breaker of one queue in one store. It counts failures
 * in a row, mirrors the stored state as of the last poll, and returns to full concurrency
 * in steps. A node without a threshold never opens the breaker, but still obeys an open
 * one and runs probes.
 */
public final class Breaker {

	/**
	 * During recovery, one slot is added after each such interval, and one for each
	 * success.
	 */
	public static final Duration STEP = Duration.ofSeconds(1);

	private final int threshold;

	private final boolean strict;

	private final AtomicInteger failures = new AtomicInteger();

	/** The phases of the failures in a row, with one job for each. */
	private final Map<Phase, UUID> failed = new ConcurrentHashMap<>();

	/** Set from the failure that reaches the threshold until the opening is stored. */
	private final AtomicReference<@Nullable Opening> opening = new AtomicReference<>();

	private final AtomicInteger successesSinceClosing = new AtomicInteger();

	private volatile Runnable revocation = () -> {
	};

	private final AtomicReference<State> state = new AtomicReference<>(State.CLOSED);

	private volatile boolean probeDue;

	private volatile @Nullable DeferredProbe deferred;

	/** This node's latest probe, if that job had failed before. */
	private volatile @Nullable UUID failedProbe;

	private volatile long closedAt = NodeClock.nanos();

	/**
	 * Create a closed breaker.
	 * @param threshold how many failures in a row open it, 0 for never
	 * @param strict whether a success counts only in a phase that has failed
	 */
	public Breaker(int threshold, boolean strict) {
		this.threshold = threshold;
		this.strict = strict;
	}

	public boolean isStrict() {
		return this.strict;
	}

	/**
	 * Set the action that releases the jobs that are claimed ahead, and wakes the queue's
	 * dispatcher.
	 */
	public void onClaimsAheadRevoked(Runnable revocation) {
		this.revocation = revocation;
	}

	void revokeClaimsAhead() {
		this.revocation.run();
	}

	/**
	 * Whether a successful call shows that the failures are over.
	 */
	boolean showsRecovery(Phase call, Collection<Phase> failed) {
		return !this.strict || failed.isEmpty() || failed.contains(call);
	}

	public void onSuccess(Phase call) {
		if (this.failures.get() > 0 && showsRecovery(call, this.failed.keySet())) {
			forgetFailures();
		}
		if (this.state.get() == State.RECOVERING) {
			this.successesSinceClosing.incrementAndGet();
		}
	}

	/**
	 * Count a failure, unless its attempt was claimed before the breaker last closed.
	 * This never waits for the database: {@link QueuePauses#storeOpening} follows.
	 */
	public void onFailure(Phase call, UUID jobId, String errorType, Duration sinceClaim) {
		if (this.threshold == 0 || isOpen() || sinceClaim.compareTo(sinceClosing()) > 0) {
			return;
		}
		this.failed.put(call, jobId);
		if (this.failures.incrementAndGet() >= this.threshold) {
			String reason = "%d failures in a row, the last with %s".formatted(this.threshold, errorType);
			this.opening.set(new Opening(reason, List.copyOf(this.failed.values())));
			revokeClaimsAhead();
		}
	}

	private void forgetFailures() {
		this.failures.set(0);
		this.failed.clear();
	}

	/**
	 * Store the opening, if the threshold was reached.
	 * @param store stores it; if it throws, the next call tries again
	 */
	void storeOpening(Consumer<Opening> store) {
		Opening due = this.opening.get();
		if (due != null) {
			store.accept(due);
			forgetFailures();
			this.opening.set(null);
		}
	}

	/**
	 * Adopt the stored state that a poll has read.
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
		return this.opening.get() == null && this.state.get() == State.CLOSED;
	}

	public boolean isProbeDue() {
		return this.probeDue;
	}

	/**
	 * Start no further probe until a poll reports that one is due.
	 */
	public void onProbeTaken() {
		this.probeDue = false;
	}

	/**
	 * Remember whether the probing job had failed before this probe. The database cannot
	 * tell later, because it lists every probing job as failed as soon as the probe
	 * starts.
	 */
	public void onProbeStarted(UUID jobId, Collection<UUID> failedJobs) {
		this.failedProbe = (failedJobs.contains(jobId)) ? jobId : null;
	}

	boolean hadFailed(UUID probe) {
		return probe.equals(this.failedProbe);
	}

	/**
	 * Return when this node first deferred the planned probe to another node. That time
	 * can be long after the planned one, if the previous probe was slow.
	 */
	public Instant deferringSince(Instant planned, Instant now) {
		DeferredProbe probe = this.deferred;
		if (probe == null || !probe.planned().equals(planned)) {
			probe = new DeferredProbe(planned, now);
			this.deferred = probe;
		}
		return probe.since();
	}

	/**
	 * How many of the queue's slots this node may use.
	 */
	public int slots(int concurrency) {
		if (this.state.get() != State.RECOVERING) {
			return concurrency;
		}
		long slots = 1 + this.successesSinceClosing.get() + sinceClosing().dividedBy(STEP);
		if (slots >= concurrency) {
			// A poll may have opened the breaker again meanwhile.
			this.state.compareAndSet(State.RECOVERING, State.CLOSED);
		}
		return (int) Math.min(slots, concurrency);
	}

	private Duration sinceClosing() {
		return Duration.ofNanos(NodeClock.nanos() - this.closedAt);
	}

	private enum State {

		/** Jobs run at full concurrency. Enough failures in a row open the breaker. */
		CLOSED,

		/** The queue is paused on all nodes. Only probes run, until one succeeds. */
		OPEN,

		/**
		 * The pause is over, and concurrency grows step by step until it is full. Enough
		 * failures in a row open the breaker again.
		 */
		RECOVERING

	}

	private record DeferredProbe(Instant planned, Instant since) {

	}

	/**
	 * Why the breaker opens.
	 *
	 * @param reason the text for operators
	 * @param failedJobs one job for each phase that failed
	 */
	record Opening(String reason, List<UUID> failedJobs) {

	}

}
