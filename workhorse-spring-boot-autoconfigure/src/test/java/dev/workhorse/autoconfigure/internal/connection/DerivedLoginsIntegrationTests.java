package dev.workhorse.autoconfigure.internal.connection;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.function.BooleanSupplier;

import javax.sql.DataSource;

import com.zaxxer.hikari.HikariDataSource;
import dev.workhorse.autoconfigure.TestJobStore;
import dev.workhorse.internal.loop.SharedThreads;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.TestDatabase;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.scheduling.concurrent.CustomizableThreadFactory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatRuntimeException;

/**
 * The pools that Workhorse derives log in when and how the application's pool does.
 */
@NullMarked
@Tag(Kind.EXHAUSTIVE)
class DerivedLoginsIntegrationTests {

	private static final ThreadLocal<String> identity = new ThreadLocal<>();

	@AutoClose
	private static final TestDatabase database = TestJobStore.migratedDatabase();

	@AutoClose
	private final HikariDataSource application = new HikariDataSource();

	@ParameterizedTest
	@CsvSource({ "'jdbc:postgresql://${DB_HOST}:${DB_PORT}/shop', org.postgresql.Driver",
			"'${JDBC_URL}', org.postgresql.Driver", "'jdbc:${DB_KIND}:shop', " })
	void urlThatNoDriverAcceptsIsRefusedOnlyWhenThePoolConnects(String url, @Nullable String driver) {
		this.application.setJdbcUrl(url);
		if (driver != null) {
			this.application.setDriverClassName(driver);
		}
		try (WorkerDataSource worker = derive()) {
			assertThatRuntimeException().isThrownBy(worker::getConnection).withMessageContaining(url);
		}
	}

	@Test
	void loginHasTheIdentityThatThePoolsThreadFactorySets() throws SQLException {
		this.application.setThreadFactory((task) -> SharedThreads.newThread("shop", () -> {
			identity.set("shop");
			task.run();
		}));
		assertThatBothPoolsLogInIf(() -> "shop".equals(identity.get()));
	}

	@Test
	void loginRunsInTheThreadsOfThePoolsFactory() throws SQLException {
		this.application.setThreadFactory(new CustomizableThreadFactory("vault-"));
		assertThatBothPoolsLogInIf(() -> Thread.currentThread().getName().startsWith("vault-"));
	}

	private void assertThatBothPoolsLogInIf(BooleanSupplier identified) throws SQLException {
		this.application.setDataSource(new DelegatingDataSource(database.dataSource()) {

			@Override
			public Connection getConnection() throws SQLException {
				if (!identified.getAsBoolean()) {
					throw new SQLException("No identity for the login", "28000");
				}
				return database.newConnection();
			}

		});
		try (WorkerDataSource worker = derive()) {
			for (DataSource pool : List.of(worker, Objects.requireNonNull(worker.sparePool()))) {
				try (Connection connection = pool.getConnection()) {
					assertThat(connection.getCatalog()).isEqualTo(database.name());
				}
			}
		}
	}

	private WorkerDataSource derive() {
		return Objects.requireNonNull(
				WorkerPoolFactory.derive(this.application, WorkerConnectionsIntegrationTests.worker(true, 2)));
	}

}
