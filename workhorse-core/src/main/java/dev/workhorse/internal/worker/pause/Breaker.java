package dev.workhorse.internal.worker.pause;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

import dev.workhorse.internal.loop.NodeClock;
import org.jspecify.annotations.Nullable;

/**
 * This node's part of the breaker of one queue in one store. It counts failures in a row,
 * mirrors the stored state as of the last poll, and returns to full concurrency in steps.
 * A node without a threshold never opens the breaker, but obeys and probes it.
 */
public final class Breaker {

	/**
	 * After the breaker has closed, one slot is added so often, and one for each success.
	 */
	public static final Duration STEP = Duration.ofSeconds(1);

	private final int threshold;

	private final AtomicInteger failures = new AtomicInteger();

	/** The exception that reached the threshold, until the opening is stored. */
	private final AtomicReference<@Nullable String> trippedBy = new AtomicReference<>();

	private final AtomicInteger successesSinceClosing = new AtomicInteger();

	private volatile Runnable recall = () -> {
	};

	private volatile boolean open;

	private volatile boolean probeDue;

	private volatile boolean recovering;

	private volatile long closedAt = NodeClock.nanos();

	/**
	 * Create a closed breaker.
	 * @param threshold how many failures in a row open it, 0 for never
	 */
	Breaker(int threshold) {
		this.threshold = threshold;
	}

	/**
	 * Set how to release the jobs that are claimed ahead, and wake the queue's
	 * dispatcher.
	 */
	public void onRecall(Runnable recall) {
		this.recall = recall;
	}

	void recall() {
		this.recall.run();
	}

	void onSuccess() {
		if (this.failures.get() > 0) {
			this.failures.set(0);
		}
		if (this.recovering) {
			this.successesSinceClosing.incrementAndGet();
		}
	}

	/**
	 * Count a failure, unless its attempt was claimed before the breaker last closed.
	 */
	void onFailure(String errorType, Duration sinceClaim) {
		boolean counts = this.threshold > 0 && !this.open && sinceClaim.compareTo(sinceClosing()) <= 0;
		if (counts && this.failures.incrementAndGet() >= this.threshold) {
			this.trippedBy.set(errorType);
			recall();
		}
	}

	/**
	 * Store the opening, if the threshold was reached.
	 * @param store is given the reason; if it throws, the next call tries again
	 */
	void storeOpening(Consumer<String> store) {
		String errorType = this.trippedBy.get();
		if (errorType != null) {
			store.accept("%d failures in a row, the last with %s".formatted(this.threshold, errorType));
			this.failures.set(0);
			this.trippedBy.set(null);
		}
	}

	/**
	 * Take over the stored state.
	 */
	void update(boolean open, boolean probeDue) {
		if (this.open && !open) {
			this.closedAt = NodeClock.nanos();
			this.failures.set(0);
			this.successesSinceClosing.set(0);
			this.recovering = true;
		}
		this.open = open;
		this.probeDue = probeDue;
	}

	public boolean isOpen() {
		return this.open;
	}

	/**
	 * Whether it is neither open, about to open, nor recovering.
	 */
	public boolean isAtRest() {
		return !this.open && this.trippedBy.get() == null && !this.recovering;
	}

	public boolean isProbeDue() {
		return this.probeDue;
	}

	/**
	 * Try no further probe until the next poll says so.
	 */
	public void onProbeTaken() {
		this.probeDue = false;
	}

	/**
	 * How many of the queue's slots this node may use.
	 */
	public int slots(int concurrency) {
		if (!this.recovering || this.open) {
			return concurrency;
		}
		long slots = 1 + this.successesSinceClosing.get() + sinceClosing().dividedBy(STEP);
		if (slots >= concurrency) {
			this.recovering = false;
		}
		return (int) Math.min(slots, concurrency);
	}

	private Duration sinceClosing() {
		return Duration.ofNanos(NodeClock.nanos() - this.closedAt);
	}

}
