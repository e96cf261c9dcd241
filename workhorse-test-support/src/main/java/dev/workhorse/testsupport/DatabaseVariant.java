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

	/**
	 * Returns the variant on the class path, or plain PostgreSQL.
	 */
	static DatabaseVariant find() {
		return ServiceLoader.load(DatabaseVariant.class).findFirst().orElseGet(PlainDatabases::new);
	}

	TestDatabase create(Consumer<DataSource> migration);

	/**
	 * Returns a database that an earlier class may have used.
	 */
	default TestDatabase borrow(Consumer<DataSource> migration) {
		return create(migration);
	}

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
