package dev.workhorse.internal.sql;

import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.dao.DataAccessResourceFailureException;
import org.springframework.transaction.TransactionSystemException;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link ConnectionFailures}.
 */
class ConnectionFailuresTests {

	private final SQLException broken = new SQLException("An I/O error occurred", "08006");

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			08003 | true  | true  | the connection is closed
			08006 | true  | true  | the connection is broken
			08007 | true  | true  | the result of the commit is unknown
			25P03 | true  | true  | idle_in_transaction_session_timeout
			25P04 | true  | true  | transaction_timeout
			57P01 | true  | true  | the session is terminated
			57P02 | true  | true  | another session has crashed
			57P04 | true  | true  | the database is dropped
			57P05 | true  | true  | idle_session_timeout
			08001 | false | true  | no server answers
			08004 | false | true  | the server rejects the connection
			08P01 | false | true  | a pooler has no server
			57P03 | false | true  | the server is starting
			57014 | false | false | the statement is cancelled
			25P02 | false | false | the transaction is aborted
			25006 | false | false | the transaction is read-only
			40P01 | false | false | deadlock
			      | false | false | no state
			""")
	void stateSaysWhatBecameOfTheConnection(@Nullable String state, boolean lost, boolean lostOrRefused, String text) {
		Throwable failure = new DataAccessResourceFailureException("Failed", new SQLException(text, state));
		assertThat(ConnectionFailures.wasLost(failure)).isEqualTo(lost);
		assertThat(ConnectionFailures.wasLostOrRefused(failure)).isEqualTo(lostOrRefused);
	}

	@Test
	void failedRollbackDoesNotHideTheLoss() {
		TransactionSystemException rollback = new TransactionSystemException("JDBC rollback failed",
				new SQLException("Connection is closed"));
		assertThat(ConnectionFailures.wasLost(rollback)).isFalse();
		rollback.initApplicationException(this.broken);
		assertThat(ConnectionFailures.wasLost(rollback)).isTrue();
		assertThat(ConnectionFailures.wasLostOrRefused(rollback)).isTrue();
	}

	@Test
	void timeoutOfThePoolIsARefusalEvenIfItQuotesALoss() {
		SQLException timeout = new SQLTransientConnectionException("timed out", "08006", this.broken);
		assertThat(ConnectionFailures.wasLost(timeout)).isFalse();
		assertThat(ConnectionFailures.wasLostOrRefused(timeout)).isTrue();
	}

}
