package dev.workhorse.internal.maintenance;

import java.time.Duration;
import java.util.Map;
import java.util.Set;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.workhorse.internal.sql.SchemaJdbc;
import dev.workhorse.internal.sql.SqlStatement;

import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;

/**
 * Finds the kinds of row that are worth a clean-up, all in one statement.
 */
final class DueCleanUps {

	private static final SqlStatement FIND_DUE_KINDS = SqlStatement.load(DueCleanUps.class, "find-due-kinds.sql");

	private DueCleanUps() {
	}

	/**
	 * Find those kinds of which a row may have outlived its retention.
	 * @param retentions by the name that the statement has for each kind
	 */
	static Set<String> among(SchemaJdbc jdbc, Map<String, Duration> retentions) {
		return Set.copyOf(jdbc.query(FIND_DUE_KINDS, parameter(retentions), (row, index) -> row.getString("kind")));
	}

	/**
	 * Write retentions as the parameter {@code retentions_ms}.
	 */
	static MapSqlParameterSource parameter(Map<String, Duration> retentions) {
		ObjectNode millis = JsonNodeFactory.instance.objectNode();
		retentions.forEach((kind, retention) -> millis.put(kind, retention.toMillis()));
		return new MapSqlParameterSource("retentions_ms", millis.toString());
	}

}
