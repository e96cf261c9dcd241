package dev.workhorse.benchmarks;

import java.time.Duration;

import dev.workhorse.runtime.WorkhorseBuilder;

/**
 * The limits that a queue can have, each set so that it seldom holds a job back.
 */
enum QueueLimit {

	NONE("none"), TOTAL("total-concurrency"), PER_KEY("concurrency-per-key"), ORDERED("ordered"), RATE("rate-limit"),
	RATE_PER_KEY("rate-limit-per-key");

	private static final int MAX_RUNNING = 1_000;

	private static final int STARTS = 1_000_000;

	private final String property;

	QueueLimit(String property) {
		this.property = property;
	}

	WorkhorseBuilder set(WorkhorseBuilder builder, String queue) {
		return switch (this) {
			case NONE -> builder;
			case TOTAL -> builder.limitTotal(queue, MAX_RUNNING);
			case PER_KEY -> builder.limitPerKey(queue, 1);
			case ORDERED -> builder.ordered(queue);
			case RATE -> builder.limitRate(queue, STARTS, Duration.ofSeconds(1));
			case RATE_PER_KEY -> builder.limitRatePerKey(queue, STARTS, Duration.ofSeconds(1));
		};
	}

	String cell() {
		return (this == NONE) ? this.property : "`" + this.property + "`";
	}

	@Override
	public String toString() {
		return this.property;
	}

}
