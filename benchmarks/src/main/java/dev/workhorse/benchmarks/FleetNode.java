package dev.workhorse.benchmarks;

/**
 * A started node of any {@link JobSystem}.
 */
interface FleetNode extends AutoCloseable {

	/**
	 * Enqueue a job outside a transaction, unless a job has the key already.
	 */
	void enqueue(String key, Payload payload);

	/**
	 * Insert a row of {@link Orders} in a transaction, and enqueue a job for that row.
	 */
	void enqueueInTransaction(String key, Payload payload);

	/**
	 * Stop the node, but leave its pools open.
	 */
	@Override
	void close();

}
