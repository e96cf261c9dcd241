package dev.workhorse.internal.schema;

import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import dev.workhorse.testsupport.TestDatabase;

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
	 * Use one of the schemas of {@link #database}.
	 */
	TrialSchema(SchemaSources sources, JdbcTemplate jdbc, String name) {
		this.sources = sources;
		this.jdbc = jdbc;
		this.name = name;
	}

	/**
	 * Copy a database in which the schemas {@code workhorse} and
	 * {@link FunctionUpgrade#SCHEMA} have the last released version.
	 */
	static TestDatabase database(SchemaSources sources) {
		List<Path> scripts = sources.scripts(sources.version() - ((sources.isReleased()) ? 0 : 1));
		int content = scripts.stream().map(SchemaSources::read).toList().hashCode();
		return TestDatabase.create("trial_" + Integer.toHexString(content), (dataSource) -> {
			JdbcTemplate jdbc = new JdbcTemplate(dataSource);
			for (String name : List.of("workhorse", FunctionUpgrade.SCHEMA)) {
				jdbc.execute("create schema " + name);
				TrialSchema schema = new TrialSchema(sources, jdbc, name);
				scripts.forEach((file) -> schema.apply(file, SchemaSources.read(file)));
			}
		});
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
