package dev.workhorse.internal.operations.recovery;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.UUID;

import dev.workhorse.internal.sql.SqlArrays;

import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;

/**
 * Passes job ids to a statement, and reads them from its first column.
 */
final class JobIds {

	private JobIds() {
	}

	static MapSqlParameterSource of(List<UUID> jobIds) {
		return new MapSqlParameterSource("ids", SqlArrays.uuid(jobIds));
	}

	static UUID read(ResultSet row, int index) throws SQLException {
		return row.getObject(1, UUID.class);
	}

}
