package dev.workhorse.operations;

import java.time.Instant;

/**
 * A session, standby, replication slot or prepared transaction that keeps PostgreSQL's
 * vacuum from removing the dead rows of the job tables, which then grow. Do not implement
 * this interface: later versions may add methods.
 * <p>
 * Finding a blocker needs no extra privileges, but no blocker is reported without access
 * to {@code pg_stat_activity} and the similar views.
 * <p>
 * Once an old snapshot keeps the dead rows of 2,000 ended attempts, nodes skip those
 * rows: each search for work continues from where the previous one stopped. A job that is
 * committed between 250 ms and 10 seconds after its due time is then found within 2
 * seconds, and a job that is committed even later is found by the next full scan. In a
 * queue with limits, a notification makes that full scan happen sooner.
 * <p>
 * Besides the cases that the manual lists, this work still reads the dead rows:
 * <ul>
 * <li>claims in a queue with a concurrency limit across all nodes, while an old job runs
 * <li>claims in a backlog that mixes jobs with and without a concurrency key
 * <li>claims of a priority that the node has not seen before
 * <li>claims of jobs that wait for a handler that has outlived its attempt
 * <li>cancelling child jobs, and heartbeats
 * <li>polls, for one lease duration after a node has died
 * </ul>
 * <p>
 * Replacing a job, cancelling it and {@code runNow} also read the dead rows if the tables
 * were nearly empty when they were last analyzed.
 */
public interface VacuumBlocker {

	/**
	 * Return the kind of blocker.
	 * @return {@code session}, {@code standby}, {@code slot} or
	 * {@code prepared-transaction}; later releases may add others
	 */
	String kind();

	/**
	 * Return a text that identifies the blocker in PostgreSQL's views.
	 * @return for example {@code session 4711 (user reports, application psql)}
	 */
	String description();

	/**
	 * Return when the blocker began to block vacuum. If PostgreSQL does not show when its
	 * transaction began, the time is accurate to a minute and at most about two hours
	 * ago.
	 * @return the time
	 */
	Instant since();

}
