package dev.workhorse.benchmarks;

import java.time.Duration;

/**
 * A contender that accepts single jobs in each way that an application sends them.
 */
interface SteadyContender extends Contender {

	/**
	 * Accept a job on the running node, in a transaction of {@link Orders}.
	 */
	void enqueueInTransaction(String key, Payload payload);

	/**
	 * Accept a job on another node, which has its own pool and no worker.
	 */
	void enqueueOnWebNode(String key, Payload payload);

	/**
	 * Remove the finished jobs, and vacuum their tables once.
	 * @return the server's processor time for that
	 */
	Duration cleanUp();

}
