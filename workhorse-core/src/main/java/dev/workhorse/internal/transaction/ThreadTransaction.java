package dev.workhorse.internal.transaction;

import java.sql.Connection;
import java.util.function.Function;

import dev.workhorse.internal.sql.SchemaJdbc;

import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

/**
 * Runs queries in one open transaction of this thread, even while it is suspended.
 */
public final class ThreadTransaction implements Queries {

	private final Transaction transaction;

	private final SchemaJdbc jdbc;

	ThreadTransaction(Transaction transaction, SchemaJdbc jdbc) {
		this.transaction = transaction;
		this.jdbc = jdbc;
	}

	@Override
	public <T> T execute(Function<Session, T> call) {
		return this.transaction.connection.use((connection) -> call.apply(new Session(connection,
				this.jdbc.on(new SingleConnectionDataSource(connection, false)), this.transaction)));
	}

	public boolean isConnectionClosed() {
		try {
			return this.transaction.connection.use(Connection::isClosed);
		}
		catch (DataAccessException ex) {
			return true;
		}
	}

}
