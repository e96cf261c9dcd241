package dev.workhorse.stores;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

import javax.sql.DataSource;

import dev.workhorse.internal.worker.Logs;
import dev.workhorse.runtime.JobStore;
import dev.workhorse.runtime.StoreStatus;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.Polling;
import dev.workhorse.testsupport.TcpProxy;
import dev.workhorse.testsupport.TestDatabase;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.jdbc.datasource.DriverManagerDataSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Which stores the start of a node waits for.
 */
@Tag(Kind.PROCESS)
class StoreUpgradesIntegrationTests {

	/** The advisory lock of a node that migrates. */
	private static final String MIGRATE = "select pg_advisory_lock(x'776f726b686f7273'::bigint)";

	@AutoClose
	private final TestDatabase current = TestDatabase.create("core",
			(dataSource) -> Workhorse.builder(dataSource).build().prepareSchema());

	@AutoClose
	private final TestDatabase outdated = TestDatabase.create("empty", (dataSource) -> {
	});

	@AutoClose
	private final Logs logs = new Logs();

	@Test
	void startWaitsForTheStoresOfADatabaseThatIsUpgradedButNotForOneThatHangs() throws SQLException {
		try (TcpProxy silent = TcpProxy.inFrontOf(this.current.jdbcUrl())) {
			silent.stall();
			DataSource pool = this.outdated.dataSource();
			// the third store is queued behind the other two
			Workhorse node = node(JobStore.named("a").inDatabase(pool).inSchema("a"),
					JobStore.named("b").inDatabase(pool).inSchema("b"),
					JobStore.named("c").inDatabase(pool).inSchema("c"),
					JobStore.named("down").inDatabase(through(silent, this.current)));
			CompletableFuture<Void> start;
			try (Connection otherNode = this.outdated.newConnection();
					Statement statement = otherNode.createStatement()) {
				statement.execute(MIGRATE);
				start = CompletableFuture.runAsync(node::start);
				Polling.await()
					.until(() -> start.isDone() || isLogged("Waiting for the upgrade of job stores; 3 are left"));
				assertThat(start).isNotDone();
			}
			Polling.await().until(start::isDone);
			assertThat(node.stores()).filteredOn(StoreStatus::isStarting)
				.extracting(StoreStatus::name)
				.containsExactly("down");
			node.stop(Duration.ZERO);
		}
	}

	@Test
	void startEndsIfADatabaseStopsAnsweringDuringItsUpgrade() throws SQLException {
		try (TcpProxy proxy = TcpProxy.inFrontOf(this.outdated.jdbcUrl());
				Connection otherNode = this.outdated.newConnection();
				Statement statement = otherNode.createStatement()) {
			statement.execute(MIGRATE);
			Workhorse node = node(JobStore.named("a").inDatabase(through(proxy, this.outdated)));
			CompletableFuture<Void> start = CompletableFuture.runAsync(node::start);
			Polling.await().until(() -> start.isDone() || isLogged("Waiting for the upgrade"));
			assertThat(start).isNotDone();
			proxy.stall();
			Polling.await().until(start::isDone);
			assertThat(start).isCompleted();
			assertThat(node.stores()).allMatch(StoreStatus::isStarting);
			node.stop(Duration.ZERO);
		}
	}

	private boolean isLogged(String text) {
		return !this.logs.containing(text).isEmpty();
	}

	private Workhorse node(JobStore... stores) {
		return new Tenants(this.current.dataSource(), stores).builder().build();
	}

	private static DataSource through(TcpProxy proxy, TestDatabase database) {
		// without SSL, the driver waits for ever
		return new DriverManagerDataSource(proxy.jdbcUrl(database.jdbcUrl()) + "&sslmode=disable");
	}

}
