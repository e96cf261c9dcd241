package dev.workhorse.testsupport;

import java.util.ServiceLoader;
import java.util.function.Consumer;

import javax.sql.DataSource;

import org.springframework.jdbc.core.JdbcTemplate;

/**
 * A service through which another module runs the core's tests on its own kind of
 * database.
 */
public interface DatabaseVariant {

	/** The variant on the class path, or plain PostgreSQL. */
	DatabaseVariant CURRENT = ServiceLoader.load(DatabaseVariant.class)
		.findFirst()
		.orElse((migration) -> TestDatabase.create("core", migration));

	TestDatabase create(Consumer<DataSource> migration);

	/**
	 * Returns the template for a test's own SQL.
	 */
	default JdbcTemplate jdbc(TestDatabase database) {
		return new JdbcTemplate(database.dataSource());
	}

	default void drop(TestDatabase database) {
		database.close();
	}

}
