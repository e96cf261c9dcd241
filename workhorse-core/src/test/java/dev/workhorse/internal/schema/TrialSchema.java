package dev.workhorse.internal.schema;

import java.nio.file.Path;
import java.util.List;

import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.JdbcTemplate;

/**
 * A schema that is built from the files of a checkout, in a database that is thrown away.
 */
final class TrialSchema {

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
		try {
			this.jdbc.execute(SchemaScripts.withPlainIndexes(sql.replace("${schema}", this.name)));
		}
		catch (DataAccessException ex) {
			// Spring's own message has the whole script.
			String place = file.endsWith(UnreleasedUpgrade.FUNCTIONS) ? "your change in db/functions"
					: this.sources.nameOf(file);
			throw new IllegalStateException("Correct %s: %s".formatted(place, ex.getMostSpecificCause().getMessage()),
					ex);
		}
	}

	List<String> changedFunctions() {
		return StoredFunction.changed(this.sources.functions(), this.jdbc, this.name);
	}

}
