package dev.workhorse.benchmarks;

import java.util.List;

/**
 * A node of any {@link JobSystem}, at the best settings we found for a distant database.
 */
interface DistantNode extends AutoCloseable {

	/**
	 * Enqueue a job outside a transaction.
	 */
	void enqueue(Payload payload);

	/**
	 * Insert a row of {@link Orders} in a transaction, and enqueue a job for that row.
	 */
	void enqueueInTransaction(Payload payload);

	/**
	 * Store a backlog before the start.
	 */
	void enqueueAll(List<Payload> payloads);

	void start();

	/**
	 * Stop the node, but leave its pools open.
	 */
	@Override
	void close();

}
