package dev.workhorse.internal.sql;

import java.util.Optional;
import java.util.ServiceLoader;

import javax.sql.DataSource;

import org.springframework.jdbc.core.JdbcTemplate;

/**
 * The service that {@code workhorse-citus} provides.
 */
public interface DistributedSchemas {

	/** The provider on the class path. */
	Optional<DistributedSchemas> INSTALLED = ServiceLoader
		.load(DistributedSchemas.class, DistributedSchemas.class.getClassLoader())
		.findFirst();

	/**
	 * Create the form for one store, which need not be distributed or exist yet.
	 */
	StatementForm formFor(String schema);

	/**
	 * Set up the transaction that creates a store in a distributed schema.
	 */
	void beforeCreation(JdbcTemplate transaction);

	/**
	 * Add what this release needs to a distributed store.
	 */
	void migrate(DataSource dataSource, String schema);

	/**
	 * Check that statements work in a distributed store.
	 */
	void validate(DataSource dataSource, String schema);

}
