package dev.workhorse.internal.durable;

import java.util.List;
import java.util.Map;

import dev.workhorse.internal.sql.DatabaseFailure;
import dev.workhorse.internal.sql.SchemaJdbc;
import dev.workhorse.internal.sql.SqlArrays;
import dev.workhorse.internal.sql.SqlStatement;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;

/**
 * Stores the values of several handlers' effects with one round trip and one commit.
 */
final class EffectGroups {

	static final int MAX_SIZE = 100;

	/** Keeps the statement of a full group within a few megabytes. */
	static final int MAX_VALUE_LENGTH = 8 * 1024;

	private static final Logger logger = LoggerFactory.getLogger(EffectGroups.class);

	private static final SqlStatement COMMIT_EFFECTS = SqlStatement.load(EffectGroups.class, "commit-effects.sql");

	/** The SQL type of each parameter in {@link Step#values}. */
	private static final Map<String, String> COLUMN_TYPES = Map.of("job_id", "uuid", "fence", "bigint", "name", "text",
			"seq", "integer", "value", "text", "value_text", "text");

	private EffectGroups() {
	}

	/**
	 * Whether an effect stores a step's value that is small enough for a group.
	 */
	static boolean canInclude(Effect effect) {
		Step step = effect.step();
		return step != null && String.valueOf(step.value()).length() <= MAX_VALUE_LENGTH;
	}

	/**
	 * Store effects, except those whose job is locked or whose lease is lost.
	 * @return the indexes of the committed effects; none if the database refuses a value
	 */
	static List<Integer> store(SchemaJdbc jdbc, List<Effect> effects) {
		MapSqlParameterSource columns = new MapSqlParameterSource();
		COLUMN_TYPES.forEach((name, type) -> columns.addValue(name,
				SqlArrays.of(type, effects, (effect) -> effect.values().getValue(name))));
		try {
			return jdbc.query(COMMIT_EFFECTS, columns, (row, index) -> row.getInt("place") - 1);
		}
		catch (RuntimeException ex) {
			if (!DatabaseFailure.isValueRejected(ex)) {
				throw ex;
			}
			logger.debug("The database refused a value among {} effects; storing them one by one", effects.size());
			return List.of();
		}
	}

}
