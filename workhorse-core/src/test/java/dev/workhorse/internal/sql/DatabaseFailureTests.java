package dev.workhorse.internal.sql;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.postgresql.util.PSQLException;
import org.postgresql.util.ServerErrorMessage;

import org.springframework.dao.DataAccessResourceFailureException;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link DatabaseFailure}.
 */
class DatabaseFailureTests {

	@ParameterizedTest
	@CsvSource({ "GetNewTransactionId, false", "GetNewMultiXactId, false", "convertJsonbArray, true" })
	void stopBeforeAWraparoundIsNoRejectedValue(String routine, boolean rejected) {
		PSQLException error = new PSQLException(new ServerErrorMessage("SERROR\0C54000\0Mrefused\0R" + routine + "\0"));
		assertThat(DatabaseFailure.isValueRejected(new DataAccessResourceFailureException("failed", error)))
			.isEqualTo(rejected);
	}

}
