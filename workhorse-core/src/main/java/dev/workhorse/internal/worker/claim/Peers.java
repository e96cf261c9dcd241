package dev.workhorse.internal.worker.claim;

import java.time.Duration;
import java.util.function.BooleanSupplier;

import dev.workhorse.internal.loop.NodeClock;

/**
 * Tracks whether the other nodes of a limited queue differ from this one. While they are
 * like itself, a job that its own claim could not start cannot start elsewhere either, so
 * it need not notify them. Used by the dispatcher's thread only.
 */
final class Peers {

	/** A node that has joined since then finds its first jobs by polling. */
	private static final long VALID = Duration.ofSeconds(1).toNanos();

	private final BooleanSupplier question;

	private long askedAt = NodeClock.nanos() - VALID;

	private boolean differ;

	Peers(BooleanSupplier question) {
		this.question = question;
	}

	boolean differ() {
		long now = NodeClock.nanos();
		if (now - this.askedAt >= VALID) {
			this.differ = this.question.getAsBoolean();
			this.askedAt = now;
		}
		return this.differ;
	}

}
