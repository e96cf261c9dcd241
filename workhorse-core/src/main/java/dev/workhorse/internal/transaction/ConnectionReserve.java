package dev.workhorse.internal.transaction;

import java.sql.Connection;

import javax.sql.DataSource;

import org.jspecify.annotations.Nullable;

/**
 * Spare connections for {@link OperatorCalls}, with the same login and settings as those
 * of the application's pool. A worker's {@code DataSource} may implement this interface.
 */
public interface ConnectionReserve {

	/**
	 * Take a spare connection if all connections of the application's pool stay in use.
	 * Finding that out can take a second.
	 * @return the connection, or {@code null} if the caller must use the application's
	 * pool
	 */
	@Nullable Connection takeIfExhausted();

	/**
	 * Return the pool of the spare connections, or {@code null} if there is none.
	 */
	@Nullable DataSource sparePool();

}
