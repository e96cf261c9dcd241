package dev.workhorse.internal.durable;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;

import javax.sql.DataSource;

import dev.workhorse.CoreDatabase;
import dev.workhorse.RetryPolicy;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.OwnPostgresServer;
import dev.workhorse.testsupport.PgBouncer;
import dev.workhorse.testsupport.Polling;
import dev.workhorse.testsupport.PostgresServer;
import dev.workhorse.testsupport.TcpProxy;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * After a switchover, the application's whole pool stays on a standby that lags, while
 * the worker's pool has found the primary.
 */
@Tag(Kind.PROCESS)
class DemotedPoolIntegrationTests {

	@AutoClose
	private static final OwnPostgresServer primary = PostgresServer.startOwn(Map.of("fsync", "off"));

	@AutoClose
	private static OwnPostgresServer standby;

	@AutoClose
	private final TcpProxy address = TcpProxy.inFrontOf(url(primary));

	private final List<Integer> calls = new CopyOnWriteArrayList<>();

	@BeforeAll
	static void startStandbyThatNeverGetsAJob() {
		Workhorse.builder(connect(url(primary))).build().prepareSchema();
		standby = primary.startStandby();
		new JdbcTemplate(connect(url(standby))).execute("select pg_wal_replay_pause()");
	}

	// Ten values of half a megabyte are not all read with the list of steps.
	@ParameterizedTest
	@ValueSource(ints = { 1, 500_000 })
	void storedEffectsRunOnce(int bytes) {
		assertThatEffectsRunOnce(this.address.jdbcUrl(url(primary)), bytes);
	}

	@Test
	@EnabledIf("dev.workhorse.testsupport.PgBouncer#isInstalled")
	void storedEffectsRunOnceWhilePgBouncerReportsAPrimary() {
		try (PgBouncer pooler = PgBouncer.inFrontOf(this.address.jdbcUrl(url(primary)),
				Map.of("postgres", "postgres"))) {
			assertThatEffectsRunOnce(pooler.jdbcUrl(), 1);
		}
	}

	@Test
	void failureOfATransactionalJobNamesTheStandby() {
		HandlerDefinition handler = addsAnEffectInEachAttempt(1).inTransaction().maxAttempts(1);
		assertThat(runAfterSwitchover(this.address.jdbcUrl(url(primary)), handler)).startsWith("failed")
			.contains("targetServerType=primary");
		assertThat(this.calls).isEmpty();
	}

	private void assertThatEffectsRunOnce(String applicationUrl, int bytes) {
		assertThat(runAfterSwitchover(applicationUrl, addsAnEffectInEachAttempt(bytes))).isEqualTo("succeeded");
		assertThat(this.calls).containsExactly(1, 2, 3, 4, 5, 6, 7, 8, 9, 10);
	}

	/** Return the job's state and error. */
	private String runAfterSwitchover(String applicationUrl, HandlerDefinition handler) {
		JdbcTemplate application = new JdbcTemplate(connect(applicationUrl));
		awaitRole(application, false);
		Workhorse node = Workhorse.builder(application.getDataSource())
			.workerDataSource(connect(url(primary)))
			.codec(CoreDatabase.CODEC)
			.handler(handler)
			.build();
		try {
			node.start();
			this.address.leadTo(url(standby));
			this.address.cut();
			awaitRole(application, true);
			UUID job = Workhorse.builder(connect(url(primary))).build().queue().enqueue("book", "order");
			JdbcTemplate direct = new JdbcTemplate(connect(url(primary)));
			return Polling.await("the job's end")
				.until(() -> direct.queryForList(
						"select concat(state, error) from workhorse.job_outcome where job_id = ?", String.class, job),
						(ends) -> !ends.isEmpty())
				.get(0);
		}
		finally {
			node.stop(Duration.ZERO);
		}
	}

	private HandlerDefinition addsAnEffectInEachAttempt(int bytes) {
		return HandlerDefinition.of("book", String.class, (order, job) -> {
			for (int step = 1; step <= job.attempt(); step++) {
				int call = step;
				assertThat(job.effect("call " + call, String.class, () -> {
					this.calls.add(call);
					return "x".repeat(bytes);
				})).hasSize(bytes);
			}
			if (job.attempt() < 10) {
				throw new IllegalStateException("The warehouse is down");
			}
			return true;
		}).maxAttempts(10).retryPolicy(RetryPolicy.fixed(Duration.ofMillis(1)));
	}

	private static void awaitRole(JdbcTemplate application, boolean isStandby) {
		Polling.await("the server behind the address")
			.ignoreExceptions()
			.until(() -> application.queryForObject("select pg_is_in_recovery() = ?", Boolean.class, isStandby));
	}

	private static String url(OwnPostgresServer server) {
		return server.server().jdbcUrl().replaceFirst("\\?.*", "");
	}

	private static DataSource connect(String url) {
		return new DriverManagerDataSource(url, "postgres", "postgres");
	}

}
