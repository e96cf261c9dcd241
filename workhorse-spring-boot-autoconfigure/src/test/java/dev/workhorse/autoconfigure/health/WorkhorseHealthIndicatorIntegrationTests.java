package dev.workhorse.autoconfigure.health;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

import javax.sql.DataSource;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import dev.workhorse.autoconfigure.TestJobStore;
import dev.workhorse.autoconfigure.internal.AllIssues;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.internal.operations.reports.Internals;
import dev.workhorse.internal.schema.JobSchema;
import dev.workhorse.internal.view.UnhandledType;
import dev.workhorse.recurring.Recurrence;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.OwnPostgresServer;
import dev.workhorse.testsupport.Polling;
import dev.workhorse.testsupport.PostgresServer;
import dev.workhorse.testsupport.TcpProxy;
import dev.workhorse.testsupport.TestDatabase;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.Status;
import org.springframework.jdbc.core.JdbcTemplate;

import static org.assertj.core.api.Assertions.assertThat;

class WorkhorseHealthIndicatorIntegrationTests {

	/** Much more than it takes, and less than a pool waits for a connection. */
	private static final Duration PATIENCE = Duration.ofSeconds(15);

	@Test
	@Tag(Kind.PROCESS)
	void isUpWhileTheHeartbeatReachesTheDatabase() {
		try (OwnPostgresServer server = PostgresServer.startOwn(); HikariDataSource dataSource = pool(server)) {
			Workhorse workhorse = workhorse(dataSource, true);
			WorkhorseHealthIndicator indicator = indicator(workhorse);
			workhorse.prepareSchema();
			assertThat(indicator.health()).isEqualTo(Health.outOfService().withDetail("worker", "stopped").build());
			workhorse.start();
			Polling.await("listening").until(() -> Internals.of(workhorse).workerStatus().listening());
			assertThat(indicator.health().getStatus()).isEqualTo(Status.UP);
			Polling.await("looked for jobs").until(() -> Internals.of(workhorse).workerStatus().sincePoll() != null);
			Map<String, Object> details = awaitIssues(indicator::health);
			assertThat(details).containsEntry("worker", "working")
				.containsEntry("wakeUp", "listening")
				.containsEntry("unhandledTypes", List.of())
				.containsEntry("unreadablePayloads", Map.of())
				.containsEntry("schemaVersion", JobSchema.VERSION)
				.containsEntry("queues", Map.of("default", 0))
				.containsEntry("types", Internals.of(workhorse).workerStatus().types());
			assertThat(Duration.parse((String) details.get("sinceLastPoll"))).isLessThan(Duration.ofMinutes(1));
			server.stop();
			Health down = Polling.await("down")
				.until(indicator::health, (health) -> health.getStatus().equals(Status.DOWN));
			assertThat(down.getDetails()).containsEntry("worker", "heartbeat does not reach the database");
			workhorse.stop(Duration.ZERO);
		}
	}

	@Test
	void jobsThatNoNodeHandlesAreShownAndNotCountedEachTime() {
		try (TestDatabase database = TestJobStore.migratedDatabase()) {
			Workhorse workhorse = workhorse(database.dataSource(), true);
			workhorse.start();
			Polling.await("working").until(() -> !Internals.of(workhorse).jobs().workers().isEmpty());
			workhorse.queue().enqueue("of the next version", 1);
			WorkhorseHealthIndicator indicator = indicator(workhorse);
			List<UnhandledType> one = List.of(new UnhandledType("default", "of the next version", 1));
			assertThat(indicator.health().getStatus()).isEqualTo(Status.UP);
			assertThat(awaitIssues(indicator::health)).containsEntry("unhandledTypes", one);
			workhorse.queue().enqueue("of the next version", 2);
			assertThat(indicator.health().getDetails()).containsEntry("unhandledTypes", one);
			assertThat(awaitIssues(() -> indicator(workhorse).health())).containsEntry("unhandledTypes",
					List.of(new UnhandledType("default", "of the next version", 2)));
			workhorse.stop(Duration.ZERO);
		}
	}

	@Test
	void recurringJobsThatNeedSomebodyAreNamed() {
		try (TestDatabase database = TestJobStore.migratedDatabase()) {
			Workhorse workhorse = workhorse(database.dataSource(), true);
			workhorse.start();
			for (String name : List.of("sound", "failing")) {
				workhorse.recurringJobs().put(name, "some", null, Recurrence.cron("@daily"));
			}
			new JdbcTemplate(database.dataSource()).update(
					"update workhorse.recurring_job set unsuccessful_since = '2026-01-01T06:00Z' where name = 'failing'");
			Polling.await("working").until(() -> Internals.of(workhorse).workerStatus().working());
			assertThat(awaitIssues(() -> indicator(workhorse).health())).containsEntry("recurringJobs",
					List.of("failing has not succeeded since 2026-01-01T06:00:00Z"));
			workhorse.stop(Duration.ZERO);
		}
	}

	@Test
	@Tag(Kind.EXHAUSTIVE)
	void overdueRecurringJobIsCalledLateAlsoIfItsLastRunDidNotSucceed() {
		try (TestDatabase database = TestJobStore.migratedDatabase()) {
			Workhorse workhorse = workhorse(database.dataSource(), false);
			workhorse.start();
			workhorse.recurringJobs().put("report", "some", null, Recurrence.cron("@daily"));
			new JdbcTemplate(database.dataSource())
				.update("update workhorse.recurring_job set unsuccessful_since = now(), next_at = '2026-01-01T00:00Z'");
			assertThat(awaitIssues(() -> indicator(workhorse).health())).containsEntry("recurringJobs",
					List.of("report is late; it was due at 2026-01-01T00:00:00Z"));
			workhorse.stop(Duration.ZERO);
		}
	}

	@Test
	void healthAnswersAtOnceWhileTheDatabaseIsAway() {
		try (TestDatabase database = TestJobStore.migratedDatabase();
				TcpProxy proxy = TcpProxy.inFrontOf(database.jdbcUrl());
				HikariDataSource dataSource = database
					.newDataSource((config) -> config.setJdbcUrl(proxy.jdbcUrl(database.jdbcUrl())))) {
			assertThat(dataSource.getConnectionTimeout()).isGreaterThan(PATIENCE.toMillis());
			Workhorse workhorse = workhorse(dataSource, true);
			workhorse.start();
			Polling.await("working").until(() -> !Internals.of(workhorse).jobs().workers().isEmpty());
			proxy.refuse();
			long start = System.nanoTime();
			indicator(workhorse).health();
			assertThat(Duration.ofNanos(System.nanoTime() - start)).isLessThan(PATIENCE);
			proxy.heal();
			workhorse.stop(Duration.ZERO);
		}
	}

	@Test
	void nodeWithoutAWorkerIsUp() {
		try (HikariDataSource dataSource = new HikariDataSource()) {
			Workhorse workhorse = workhorse(dataSource, false);
			assertThat(indicator(workhorse).health()).isEqualTo(Health.up().withDetail("worker", "disabled").build());
		}
	}

	@Test
	void nodeWithoutAWorkerHasTheIssues() {
		try (TestDatabase database = TestJobStore.migratedDatabase()) {
			Workhorse workhorse = workhorse(database.dataSource(), false);
			workhorse.start();
			workhorse.queue().enqueue("some", "x");
			WorkhorseHealthIndicator indicator = indicator(workhorse);

			Polling.await("the issue")
				.until(() -> indicator.health().getDetails().get("issues"), List.of("No handler for some")::equals);

			assertThat(indicator.health().getStatus()).isEqualTo(Status.UP);
			workhorse.stop(Duration.ZERO);
		}
	}

	/**
	 * Return the first details that have the issues. A check waits only a second for
	 * them.
	 */
	private static Map<String, Object> awaitIssues(Supplier<Health> check) {
		return Polling.await("the issues")
			.until(() -> check.get().getDetails(), (details) -> !"not read yet".equals(details.get("issuesAsOf")));
	}

	private static Workhorse workhorse(DataSource dataSource, boolean workerEnabled) {
		return Workhorse.builder(dataSource)
			.workerEnabled(workerEnabled)
			.lease(Duration.ofSeconds(2))
			.handler(HandlerDefinition.of("some", String.class, (payload, job) -> null))
			.build();
	}

	private static HikariDataSource pool(OwnPostgresServer server) {
		HikariConfig config = new HikariConfig();
		config.setJdbcUrl(server.server().jdbcUrl());
		config.setMinimumIdle(0);
		config.setConnectionTimeout(2_000);
		return new HikariDataSource(config);
	}

	private static WorkhorseHealthIndicator indicator(Workhorse workhorse) {
		return new WorkhorseHealthIndicator(new WorkhorseHealth(workhorse, new AllIssues(workhorse)));
	}

}
