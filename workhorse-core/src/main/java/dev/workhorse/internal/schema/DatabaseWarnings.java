package dev.workhorse.internal.schema;

import java.sql.SQLException;
import java.util.Set;

import javax.sql.DataSource;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.JdbcTemplate;

/**
 * Warns at start of database settings under which only a part of Workhorse works.
 */
public final class DatabaseWarnings {

	private static final Logger logger = LoggerFactory.getLogger(DatabaseWarnings.class);

	private static final String FIND_PUBLISHED_TABLES = """
			select distinct format('%I.%I', schemaname, tablename)
			from pg_publication_tables
			where schemaname = ?
			  and not starts_with(tablename, 'databasechangelog')
			""";

	/**
	 * The SQL states for a replica identity that is missing, or does not fit a
	 * publication.
	 */
	private static final Set<String> UNFIT_IDENTITY = Set.of("55000", "42P10");

	private final JdbcTemplate jdbc;

	private final String schema;

	public DatabaseWarnings(DataSource dataSource, String schema) {
		this.jdbc = new JdbcTemplate(dataSource);
		// a locked table must not hold up the start
		this.jdbc.setQueryTimeout(2);
		this.schema = schema;
	}

	public void log() {
		try {
			checkEncoding();
			this.jdbc.queryForList(FIND_PUBLISHED_TABLES, String.class, this.schema).forEach(this::checkPublished);
		}
		catch (DataAccessException ex) {
			logger.debug("Could not check the settings of the database", ex);
		}
	}

	private void checkEncoding() {
		String encoding = this.jdbc.queryForObject("select current_setting('server_encoding')", String.class);
		if (!"UTF8".equals(encoding) && !"SQL_ASCII".equals(encoding)) {
			logger.warn("The database has the encoding {}, so it refuses payloads, results and names with other "
					+ "characters; use a UTF8 database to store any text", encoding);
		}
	}

	// PostgreSQL checks the replica identity before it looks for rows.
	private void checkPublished(String table) {
		try {
			this.jdbc.execute("delete from " + table + " where false");
		}
		catch (DataAccessException ex) {
			if (!(ex.getRootCause() instanceof SQLException cause)
					|| !UNFIT_IDENTITY.contains(String.valueOf(cause.getSQLState()))) {
				throw ex;
			}
			logger.warn(
					"A publication keeps Workhorse from changing or removing rows of {}: {}; run \"alter table {} "
							+ "replica identity default\", or take the table out of the publication",
					table, cause.getMessage(), table);
		}
	}

}
