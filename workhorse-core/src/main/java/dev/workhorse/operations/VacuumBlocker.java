package dev.workhorse.operations;

import java.time.Instant;

/**
 * Keeps PostgreSQL's vacuum from removing the dead rows of the job tables, which then
 * grow. Do not implement this interface: later versions may add methods.
 * <p>
 * Finding it needs no extra rights, but none is reported without access to {@code
 * pg_stat_activity} and the similar views.
 * <p>
 * Once a snapshot keeps the rows of 2,000 ended attempts, nodes look for work from where
 * they last read. A job that is committed between 250 ms and 10 seconds after its due
 * time is then found within 2 seconds, and an older one by the next sweep. In a queue
 * with limits, a notification brings that sweep forward.
 * <p>
 * Some work still reads the dead rows, in addition to what the manual lists: claims with
 * a total limit while an old job runs, claims in a backlog of jobs with and without a
 * concurrency key, claims of a priority that the node has not seen, claims behind a
 * lingering handler, cancelling children, heartbeats, and polls for one lease after a
 * node has died. So do replacing, cancelling and running a job now, if the tables were
 * nearly empty when they were last analyzed.
 */
public interface VacuumBlocker {

	/**
	 * Return what holds vacuum back.
	 * @return {@code session}, {@code standby}, {@code slot} or
	 * {@code prepared-transaction}; later releases may add others
	 */
	String kind();

	/**
	 * Return what identifies it in PostgreSQL's views.
	 * @return for example {@code session 4711 (user reports, application psql)}
	 */
	String description();

	/**
	 * Return since when it holds vacuum back. If PostgreSQL does not show when its
	 * transaction began, this is accurate to a minute and at most about two hours ago.
	 * @return the time
	 */
	Instant since();

}
