package dev.workhorse.racing;

import java.util.UUID;

/**
 * One run of a handler for one job.
 */
final class Run {

	final UUID job;

	final Work work;

	final long start = Time.now();

	volatile long end = Time.NEVER;

	/** Whether the handler did its work, instead of failing or leaving for a wait. */
	volatile boolean completed;

	Run(UUID job, Work work) {
		this.job = job;
		this.work = work;
	}

	@Override
	public String toString() {
		return "handler runs work %d until %s%s".formatted(this.work.number(), Time.format(this.end),
				(this.completed) ? " and completes it" : "");
	}

}
