package dev.workhorse.autoconfigure.internal.endpoint.web;

import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;

import org.junit.jupiter.api.Test;

import org.springframework.transaction.TransactionSystemException;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link LostConnections}.
 */
class LostConnectionsTests {

	private final SQLException broken = new SQLException("An I/O error occurred", "08006");

	@Test
	void failedRollbackDoesNotHideTheLoss() {
		TransactionSystemException rollback = new TransactionSystemException("JDBC rollback failed",
				new SQLException("Connection is closed"));
		assertThat(LostConnections.isCauseOf(rollback)).isFalse();
		rollback.initApplicationException(this.broken);
		assertThat(LostConnections.isCauseOf(rollback)).isTrue();
	}

	@Test
	void timeoutOfThePoolIsNoLossEvenIfItQuotesOne() {
		assertThat(LostConnections.isCauseOf(new SQLTransientConnectionException("timed out", "08006", this.broken)))
			.isFalse();
	}

}
