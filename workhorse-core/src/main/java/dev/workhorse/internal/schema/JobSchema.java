package dev.workhorse.internal.schema;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;

import javax.sql.DataSource;

import org.jspecify.annotations.Nullable;

import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.util.ClassUtils;

/**
 * The schema that holds the jobs, and the server it lies on.
 */
public final class JobSchema {

	/** The version of the schema this code works with. */
	public static final int VERSION = 2;

	private static final int OLDEST_POSTGRESQL = 15;

	/**
	 * Finds a table in a schema where Workhorse has never been: every version has the
	 * function. Liquibase's own tables may be there without it. Catalogs can be read
	 * without a right to the schema.
	 */
	private static final String FIND_FOREIGN_TABLE = """
			select relname
			from pg_class
			where relnamespace = to_regnamespace(?)
			  and relkind in ('r', 'p')
			  and relname not in ('databasechangelog', 'databasechangeloglock')
			  and not exists (
			    select
			    from pg_proc
			    where pronamespace = pg_class.relnamespace
			      and proname = 'schema_version'
			  )
			order by relname
			limit 1
			""";

	private final DataSource dataSource;

	private final String name;

	/**
	 * Create a schema that may not exist yet.
	 * @param dataSource the job store
	 * @param name the name of the schema, a plain identifier
	 */
	public JobSchema(DataSource dataSource, String name) {
		this.dataSource = dataSource;
		this.name = name;
	}

	/**
	 * Create the schema or bring it up to date, all of it or nothing.
	 * @throws SchemaException if that is not possible
	 */
	public void migrate() {
		// asked here, as the migrator itself cannot be loaded without Liquibase
		if (!ClassUtils.isPresent("liquibase.integration.spring.SpringLiquibase", getClass().getClassLoader())) {
			throw new SchemaException(
					("Schema '%s' cannot be created or updated without Liquibase, which is not on the "
							+ "class path; add org.liquibase:liquibase-core, or apply dev/workhorse/db/changelog.sql from the "
							+ "workhorse-core jar yourself, with ${schema} replaced by %1$s, and set workhorse.schema.mode=validate")
						.formatted(this.name),
					null);
		}
		checkServer();
		new SchemaMigrator(this.dataSource, this.name, VERSION).migrate();
	}

	/**
	 * Check the server and the schema.
	 * @throws SchemaException if the server is no supported PostgreSQL, or the schema is
	 * absent or older than this version of Workhorse
	 */
	public void validate() {
		checkServer();
		Integer found = version();
		if (found == null || found < VERSION) {
			throw new SchemaException(
					("Schema '%s' is %s, but version %d is needed; set workhorse.schema.mode=migrate, "
							+ "or apply the documented SQL of this version yourself")
						.formatted(this.name, (found != null) ? "of version " + found : "absent", VERSION),
					null);
		}
	}

	@Nullable Integer version() {
		try {
			return version(new JdbcTemplate(this.dataSource), this.name);
		}
		catch (DataAccessException ex) {
			throw new SchemaException("Cannot read the version of schema '%s': %s; check the connection"
				.formatted(this.name, ex.getMessage()), ex);
		}
	}

	/**
	 * The version of a schema, {@code null} if it is absent.
	 */
	static @Nullable Integer version(JdbcTemplate jdbc, String name) {
		checkOwner(jdbc, name);
		String function = name + ".schema_version()";
		return (isTrue(jdbc, "select to_regprocedure(?) is not null", function))
				? jdbc.queryForObject("select " + function, Integer.class) : null;
	}

	static boolean isTrue(JdbcTemplate jdbc, String query, Object... values) {
		return Boolean.TRUE.equals(jdbc.queryForObject(query, Boolean.class, values));
	}

	/**
	 * Refuse a schema that another application has filled.
	 */
	private static void checkOwner(JdbcTemplate jdbc, String name) {
		List<String> found = jdbc.queryForList(FIND_FOREIGN_TABLE, String.class, name);
		if (!found.isEmpty()) {
			throw new SchemaException(("Schema '%s' belongs to another application: it has a table '%s', and none of "
					+ "Workhorse; set workhorse.schema.name to a name that is free, such as %1$s_jobs")
				.formatted(name, found.get(0)), null);
		}
	}

	private void checkServer() {
		try (Connection connection = this.dataSource.getConnection()) {
			String product = connection.getMetaData().getDatabaseProductName();
			int version = connection.getMetaData().getDatabaseMajorVersion();
			if (!"PostgreSQL".equals(product) || version < OLDEST_POSTGRESQL) {
				throw new SchemaException(
						("Jobs are kept in PostgreSQL %d or later, but the DataSource leads to %s %d; "
								+ "point spring.datasource.url at a PostgreSQL database")
							.formatted(OLDEST_POSTGRESQL, product, version),
						null);
			}
		}
		catch (SQLException ex) {
			throw new SchemaException(("Cannot connect to the database that keeps the jobs: %s; check that "
					+ "PostgreSQL is running and that spring.datasource.url, username and password are right")
				.formatted(ex.getMessage()), ex);
		}
	}

}
