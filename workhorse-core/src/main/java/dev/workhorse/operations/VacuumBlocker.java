package dev.workhorse.operations;

import java.time.Instant;

/**
 * Keeps PostgreSQL's vacuum from removing the dead rows of the job tables, which then
 * grow. Do not implement this interface: later versions may add methods.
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
