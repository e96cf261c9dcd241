package dev.workhorse.benchmarks;

import java.util.Locale;

import javax.sql.DataSource;

/**
 * The systems that {@code requests}, {@code steady} and {@code fleet} compare.
 */
enum JobSystem {

	WORKHORSE("Workhorse"), JOBRUNR("JobRunr"), DBOS("DBOS"), DB_SCHEDULER("db-scheduler");

	private final String title;

	JobSystem(String title) {
		this.title = title;
	}

	String title() {
		return this.title;
	}

	/**
	 * Create the system's tables, or empty them.
	 */
	void reset(BenchmarkDatabase database) {
		switch (this) {
			case WORKHORSE -> database.truncate();
			case JOBRUNR -> new JobRunrContender(database, database.dataSource()).truncate();
			case DBOS -> DbosNode.reset(database);
			case DB_SCHEDULER -> DbSchedulerNode.reset(database);
		}
	}

	/**
	 * Start a node that enqueues jobs and runs none.
	 */
	FleetNode startWebNode(BenchmarkDatabase database, DataSource pool) {
		return switch (this) {
			case WORKHORSE -> WorkhorseNode.web(pool, QueueLimit.NONE);
			case JOBRUNR -> JobRunrNode.web(database, pool);
			case DBOS -> DbosNode.web(pool);
			case DB_SCHEDULER -> DbSchedulerNode.web(pool);
		};
	}

	/**
	 * Return the system's word for {@code --case}.
	 */
	@Override
	public String toString() {
		return this.title.toLowerCase(Locale.ROOT);
	}

}
