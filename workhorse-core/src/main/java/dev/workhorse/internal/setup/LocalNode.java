package dev.workhorse.internal.setup;

import java.util.List;
import java.util.Map;

import javax.sql.DataSource;

/**
 * Tells the starter how this node is set up, after all properties and customizers have
 * been applied. No method accesses a database.
 */
public interface LocalNode {

	String name();

	/**
	 * Whether the node is set up to run jobs.
	 */
	boolean runsJobs();

	/**
	 * List the node's handlers.
	 * @throws IllegalStateException if the node is not started
	 */
	List<Handler> handlers();

	/**
	 * Return how many jobs of each queue the node runs at once.
	 * @throws IllegalStateException if the node is not started
	 */
	Map<String, Integer> concurrencyByQueue();

	/**
	 * Return the pools of the current job store.
	 */
	Pools pools();

	/**
	 * Return the schema of the current job store.
	 */
	String schema();

	FirstMinute firstMinute();

	/**
	 * A handler of this node.
	 *
	 * @param type its job type
	 * @param transactional whether the worker begins a transaction for it
	 */
	record Handler(String type, boolean transactional) {
	}

	/**
	 * The pools through which this node reaches a job store.
	 *
	 * @param application the pool as the application has declared it
	 * @param connections supplies that pool's connections with auto-commit on, or spare
	 * ones for an operator's call
	 * @param own the worker's pool and the spare one, as far as they exist
	 */
	record Pools(DataSource application, DataSource connections, List<DataSource> own) {
	}

}
