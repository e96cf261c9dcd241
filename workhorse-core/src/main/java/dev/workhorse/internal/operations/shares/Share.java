package dev.workhorse.internal.operations.shares;

import java.util.UUID;

/**
 * The part of a sample that has one job type, concurrency key or node.
 *
 * @param name the type, key or node; mask a key before you show it
 * @param jobs how many jobs or failures it has
 * @param jobId its newest job, which can stand for a masked key
 * @param queue the queue of that job
 */
public record Share(String name, long jobs, UUID jobId, String queue) {

	// A concurrency key must never reach a log.
	@Override
	public String toString() {
		return this.jobs + " like " + this.jobId;
	}

}
