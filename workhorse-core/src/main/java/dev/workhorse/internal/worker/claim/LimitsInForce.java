package dev.workhorse.internal.worker.claim;

import java.util.function.Function;

import dev.workhorse.PrintableText;
import dev.workhorse.operations.QueueLimits;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The limits that a dispatcher obeys, with the claimer that enforces them. An override
 * takes effect between claims, so that no claim mixes old and new limits.
 */
public final class LimitsInForce {

	private static final Logger logger = LoggerFactory.getLogger(LimitsInForce.class);

	private final String queue;

	private final QueueSettings configured;

	private final Function<QueueSettings, JobClaimer> claimers;

	/** Null until the first poll. */
	private volatile @Nullable QueueSettings wanted;

	private volatile QueueSettings settings;

	private volatile JobClaimer claimer;

	public LimitsInForce(String queue, QueueSettings configured, Function<QueueSettings, JobClaimer> claimers) {
		this.queue = queue;
		this.configured = configured;
		this.settings = configured;
		this.claimers = claimers;
		this.claimer = claimers.apply(configured);
	}

	/**
	 * Whether a poll has read the overrides. A new node claims nothing before that, so
	 * that it never exceeds one.
	 */
	public boolean areKnown() {
		return this.wanted != null;
	}

	/**
	 * Whether the latest override is in force.
	 */
	public boolean areCurrent() {
		return this.settings.equals(this.wanted);
	}

	public int slots() {
		return this.settings.concurrency();
	}

	public JobClaimer claimer() {
		return this.claimer;
	}

	/**
	 * Note the override that a poll has read.
	 * @return whether it is new
	 */
	public boolean override(QueueLimits limits) {
		QueueSettings next = this.configured.overriddenBy(limits);
		boolean changed = !next.equals(this.wanted);
		this.wanted = next;
		return changed;
	}

	/**
	 * Put the latest override in force. Call it between claims.
	 * @return whether the limits have changed
	 */
	public boolean apply() {
		QueueSettings next = this.wanted;
		if (next == null || next.equals(this.settings)) {
			return false;
		}
		this.claimer.lateStarts().store(this.queue);
		this.claimer = this.claimers.apply(next);
		this.settings = next;
		logger.info("Queue {} now runs with limits {} (configured: {})", PrintableText.of(this.queue), next,
				this.configured);
		return true;
	}

}
