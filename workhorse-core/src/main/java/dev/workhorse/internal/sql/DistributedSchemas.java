package dev.workhorse.internal.sql;

import java.util.Optional;
import java.util.ServiceLoader;

import javax.sql.DataSource;

import org.springframework.jdbc.core.JdbcTemplate;

/**
 * The service interface through which the optional module {@code workhorse-citus}
 * supports job stores in schemas that the PostgreSQL extension Citus distributes.
 */
public interface DistributedSchemas {

	/**
	 * The implementation on the class path, if there is one.
	 */
	Optional<DistributedSchemas> INSTALLED = ServiceLoader
		.load(DistributedSchemas.class, DistributedSchemas.class.getClassLoader())
		.findFirst();

	/**
	 * Create the {@link StatementForm} that decides whether one job store's statements
	 * are sent as plain SQL or as function calls on Citus. The store need not be
	 * distributed or exist yet.
	 */
	StatementForm formFor(String schema);

	/**
	 * Prepare the transaction in which a job store is about to be created in a schema
	 * that Citus distributes.
	 */
	void beforeCreation(JdbcTemplate transaction);

	/**
	 * Create the functions and triggers that this release needs in a distributed store.
	 */
	void migrate(DataSource dataSource, String schema);

	/**
	 * Check that Workhorse's SQL statements can run in a job store that Citus
	 * distributes.
	 */
	void validate(DataSource dataSource, String schema);

}
