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
 * Finds out in one statement which kinds of rows need a clean-up, so that maintenance can
 * skip the others.
 */
final class DueCleanUps {

	private static final SqlStatement FIND_DUE_KINDS = SqlStatement.load(DueCleanUps.class, "find-due-kinds.sql");

	private DueCleanUps() {
	}

	/**
	 * Return the kinds of data, such as events or succeeded jobs, that may have a row
	 * whose retention is over.
	 * @param retentions the fixed retentions, by the kind's name in the statement
	 */
	static Set<String> findDueKinds(SchemaJdbc jdbc, Map<String, Duration> retentions) {
		return Set
			.copyOf(jdbc.query(FIND_DUE_KINDS, retentionsParameter(retentions), (row, index) -> row.getString("kind")));
	}

	private static MapSqlParameterSource retentionsParameter(Map<String, Duration> retentions) {
		ObjectNode millis = JsonNodeFactory.instance.objectNode();
		retentions.forEach((kind, retention) -> millis.put(kind, retention.toMillis()));
		return new MapSqlParameterSource("retentions_ms", millis.toString());
	}

}
