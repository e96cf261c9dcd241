package dev.workhorse.internal.transaction;

import com.zaxxer.hikari.HikariDataSource;
import dev.workhorse.CoreDatabase;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThat;

class DatabaseGuardIntegrationTests {

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.create();

	@Test
	void jobDatabaseIsKnownByItsOwnNameAndByThatInItsUrl() {
		// Like a pooler's alias, the escaped name differs from what the server reports.
		String name = database.jdbc().queryForObject("select current_database()", String.class);
		String alias = "%" + Integer.toHexString(name.charAt(0)) + name.substring(1);
		try (HikariDataSource pool = database.database()
			.newDataSource((config) -> config.setJdbcUrl(database.database().jdbcUrl().replace(name, alias)))) {
			DatabaseGuard guard = new DatabaseGuard(pool, DatabaseGuard.Mode.FIXED);
			assertThat(guard.storeDatabaseNames()).containsExactlyInAnyOrder(name, alias);
		}
	}

}
