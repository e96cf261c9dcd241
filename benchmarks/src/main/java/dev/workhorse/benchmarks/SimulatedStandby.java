package dev.workhorse.benchmarks;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;

import dev.workhorse.testsupport.Polling;
import org.postgresql.PGConnection;
import org.postgresql.replication.LogSequenceNumber;
import org.postgresql.replication.PGReplicationStream;

import org.springframework.jdbc.core.JdbcTemplate;

/**
 * A synchronous standby that confirms the log that it receives, and stores nothing. A
 * commit waits for it in the server, and holds its locks meanwhile.
 */
final class SimulatedStandby implements AutoCloseable {

	private static final String NAME = "standby";

	private final JdbcTemplate primary;

	private final Connection connection;

	private final CompletableFuture<SQLException> end;

	/**
	 * Connect to the given URL, and return once commits wait for this standby.
	 */
	SimulatedStandby(String url, JdbcTemplate primary) throws SQLException {
		this.primary = primary;
		// without a slot, a checkpoint could remove a log file that is not yet sent
		primary.queryForList("select pg_create_physical_replication_slot(?, true)", NAME);
		String position = primary.queryForObject("select pg_current_wal_flush_lsn()", String.class);
		this.connection = DriverManager.getConnection(
				url + "&replication=true&assumeMinServerVersion=9.4&preferQueryMode=simple&ApplicationName=" + NAME);
		PGReplicationStream log = this.connection.unwrap(PGConnection.class)
			.getReplicationAPI()
			.replicationStream()
			.physical()
			.withSlotName(NAME)
			.withStartPosition(LogSequenceNumber.valueOf(Objects.requireNonNull(position)))
			.start();
		confirm(log);
		setSynchronousStandby(NAME);
		this.end = CompletableFuture.supplyAsync(() -> follow(log), (task) -> new Thread(task, NAME).start());
		Polling.await("the standby is synchronous")
			.until(() -> !primary.queryForList("select 1 from pg_stat_replication where sync_state = 'sync'")
				.isEmpty());
	}

	/**
	 * Confirm the log until the connection ends.
	 * @return why it ended
	 */
	private SQLException follow(PGReplicationStream log) {
		try {
			while (log.read() != null) {
				confirm(log);
			}
			return new SQLException("The server ended the replication");
		}
		catch (SQLException ex) {
			return ex;
		}
		finally {
			// or every commit would wait forever
			setSynchronousStandby("");
		}
	}

	private static void confirm(PGReplicationStream log) throws SQLException {
		log.setFlushedLSN(log.getLastReceiveLSN());
		log.forceUpdateStatus();
	}

	private void setSynchronousStandby(String name) {
		this.primary.execute("alter system set synchronous_standby_names = '" + name + "'");
		this.primary.execute("select pg_reload_conf()");
	}

	void checkConnected() {
		if (this.end.isDone()) {
			throw new IllegalStateException("The standby was disconnected, so commits were too fast; measure again",
					this.end.join());
		}
	}

	@Override
	public void close() throws SQLException {
		this.connection.abort(Runnable::run);
		this.end.join();
	}

}
