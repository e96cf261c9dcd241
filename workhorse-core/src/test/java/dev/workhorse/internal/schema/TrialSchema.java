package dev.workhorse.internal.schema;

import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.JdbcTemplate;

/**
 * A schema that is built from the files of a checkout, in a database that is thrown away.
 */
final class TrialSchema {

	private static final Pattern FUNCTION = Pattern.compile("create or replace function \\S+?\\.(\\w+)");

	private final SchemaSources sources;

	private final JdbcTemplate jdbc;

	private final String name;

	/**
	 * Create the schema at a released version.
	 */
	TrialSchema(SchemaSources sources, JdbcTemplate jdbc, String name, int version) {
		this.sources = sources;
		this.jdbc = jdbc;
		this.name = name;
		jdbc.execute("create schema " + name);
		sources.scripts(version).forEach((file) -> apply(file, SchemaSources.read(file)));
	}

	void apply(Path file, String sql) {
		if (!file.endsWith(UnreleasedUpgrade.FUNCTIONS)) {
			execute(sql, this.sources.nameOf(file));
			return;
		}
		for (String statement : sql.split("(?m)^(?=create or replace function )", -1)) {
			Matcher function = FUNCTION.matcher(statement);
			execute(statement,
					((function.lookingAt()) ? function.group(1) + ".sql" : "your change") + " in db/functions");
		}
	}

	private void execute(String sql, String place) {
		try {
			this.jdbc.execute(SchemaScripts.withNonConcurrentIndexes(sql.replace("${schema}", this.name)));
		}
		catch (DataAccessException ex) {
			// Spring's own message has the whole script.
			throw new IllegalStateException("Correct %s: %s".formatted(place, ex.getMostSpecificCause().getMessage()),
					ex);
		}
	}

	List<String> changedFunctions() {
		return StoredFunction.changed(this.sources.functions(), this.jdbc, this.name);
	}

}
