package dev.workhorse.model;

import java.time.Duration;
import java.util.Random;

import dev.workhorse.runtime.WorkhorseBuilder;

/** The limits of a queue. Zero means no limit; rates are per {@code minutes}. */
record QueueKind(boolean ordered, int total, int perKey, int rate, int ratePerKey, int minutes) {

	/** How many handlers each node runs for each queue. */
	static final int SLOTS = 2;

	static QueueKind draw(Random random) {
		boolean ordered = random.nextInt(3) == 0;
		return new QueueKind(ordered, limit(random, 4, 4), (ordered) ? 1 : limit(random, 4, 2), limit(random, 6, 3),
				limit(random, 7, 2), 2 + random.nextInt(3));
	}

	private static int limit(Random random, int oneIn, int max) {
		return (random.nextInt(oneIn) == 0) ? 1 + random.nextInt(max) : 0;
	}

	QueueKind withRate(int starts, int minutes) {
		return new QueueKind(this.ordered, this.total, this.perKey, (this.rate > 0) ? starts : 0,
				(this.ratePerKey > 0) ? starts : 0, minutes);
	}

	boolean hasLimits() {
		return this.total > 0 || this.perKey > 0 || hasRate();
	}

	boolean hasRate() {
		return this.rate > 0 || this.ratePerKey > 0;
	}

	boolean isRoundRobin() {
		return this.perKey > 0 || this.ratePerKey > 0;
	}

	void configure(WorkhorseBuilder builder, String queue) {
		builder.workOn(queue, SLOTS);
		if (this.ordered) {
			builder.ordered(queue);
		}
		else if (this.perKey > 0) {
			builder.limitPerKey(queue, this.perKey);
		}
		if (this.total > 0) {
			builder.limitTotal(queue, this.total);
		}
		if (this.rate > 0) {
			builder.limitRate(queue, this.rate, Duration.ofMinutes(this.minutes));
		}
		if (this.ratePerKey > 0) {
			builder.limitRatePerKey(queue, this.ratePerKey, Duration.ofMinutes(this.minutes));
		}
	}

}
