package dev.workhorse.internal.schema;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;

import javax.sql.DataSource;

import dev.workhorse.RetryPolicy;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.internal.sql.Backend;
import dev.workhorse.operations.JobSearch;
import dev.workhorse.runtime.Loops;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.OwnPostgresServer;
import dev.workhorse.testsupport.Pgpool;
import dev.workhorse.testsupport.Polling;
import dev.workhorse.testsupport.PostgresServer;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Runs a worker behind Pgpool-II, whose standby gets every read that it can balance.
 */
@NullMarked
@Tag(Kind.PROCESS)
@EnabledIf(value = "dev.workhorse.testsupport.Pgpool#isInstalled", disabledReason = "There is no Pgpool-II")
class PgpoolIntegrationTests {

	private static final String SETTINGS = "failover_on_backend_shutdown = off";

	private static final HandlerDefinition IDLE = HandlerDefinition.of("other", String.class, (order, job) -> true);

	@AutoClose
	private final OwnPostgresServer primary = PostgresServer
		.startOwn(Map.of("logging_collector", "on", "log_statement", "all"));

	@AutoClose
	private final OwnPostgresServer standby = this.primary.startStandby();

	private final JdbcTemplate direct = jdbc(this.primary.server().jdbcUrl());

	@Test
	void startNamesTheSettingThatWouldDetachThePrimary(@TempDir Path directory) throws IOException {
		try (Pgpool pgpool = start(directory, "")) {
			DataSource pooled = new DriverManagerDataSource(pgpool.jdbcUrl(this.primary.server().jdbcUrl()));
			assertThatExceptionOfType(SchemaException.class).isThrownBy(() -> start(pooled, IDLE))
				.withMessageContaining(SETTINGS);
		}
	}

	@Test
	void portShowsThePoolerIfThePrimaryIsItsLastBackend(@TempDir Path directory) throws IOException {
		try (Pgpool pgpool = new Pgpool(directory, this.standby.server(), this.primary.server(),
				"load_balance_mode = off")) {
			DataSource pooled = new DriverManagerDataSource(pgpool.jdbcUrl(this.primary.server().jdbcUrl()));
			// Pgpool-II uses its first backend until it has found the primary.
			Polling.await("equal process ids").until(() -> new JdbcTemplate(pooled).execute(Backend::isDirect));
			assertThatExceptionOfType(SchemaException.class).isThrownBy(() -> PgpoolCheck.refuseIfUnsafe(pooled));
		}
	}

	@Test
	void sessionThatIsOlderThanItsClientShowsThePooler(@TempDir Path directory) throws IOException {
		try (Pgpool pgpool = start(directory, "num_init_children = 1\nload_balance_mode = off")) {
			// Pgpool-II reuses no session of the database postgres.
			this.direct.execute("create database shop");
			Polling.await("the standby")
				.ignoreExceptions()
				.until(() -> jdbc(this.standby.server().jdbcUrl("shop")).queryForObject("select true", Boolean.class));
			DataSource pooled = new DriverManagerDataSource(pgpool.jdbcUrl(this.primary.server().jdbcUrl("shop")));
			assertThat(new JdbcTemplate(pooled).execute(Backend::isDirect)).as("by the process id").isTrue();
			// Without replication, the port proves nothing.
			new JdbcTemplate(new DriverManagerDataSource(this.standby.server().jdbcUrl()))
				.execute("select pg_promote()");
			Polling.await("the end of replication")
				.until(() -> this.direct.queryForList("select 1 from pg_stat_replication").isEmpty());
			PgpoolCheck.refuseIfUnsafe(pooled, Duration.ofDays(1));
			assertThatExceptionOfType(SchemaException.class)
				.isThrownBy(() -> PgpoolCheck.refuseIfUnsafe(pooled, Duration.ZERO));
		}
	}

	@Test
	void plainServerIsNotAskedForPgpool() {
		// Liquibase finds out by an error that its tables are absent.
		Workhorse.builder(this.direct.getDataSource()).build().prepareSchema();
		int beforeTheStart = log(this.primary).length();
		start(this.direct.getDataSource(), IDLE).stop(Duration.ZERO);
		assertThat(log(this.primary).substring(beforeTheStart)).contains("workhorse.")
			.doesNotContain("pgpool", "ERROR:");
	}

	@Test
	void primaryStaysAttachedWhenATakeoverEndsAHandlersSession(@TempDir Path directory) throws IOException {
		CompletableFuture<Integer> session = new CompletableFuture<>();
		CompletableFuture<Boolean> testEnded = new CompletableFuture<>();
		try (Pgpool pgpool = start(directory, SETTINGS)) {
			String url = pgpool.jdbcUrl(this.primary.server().jdbcUrl());
			DataSource pooled = new DriverManagerDataSource(url);
			Workhorse node = start(pooled, HandlerDefinition.of("book", String.class, (order, job) -> {
				if (job.attempt() > 1) {
					return true;
				}
				session.complete(new JdbcTemplate(pooled).queryForObject("select pg_backend_pid()", Integer.class));
				return testEnded.join();
			}).inTransaction());
			Workhorse other = start(pooled, IDLE);
			try {
				UUID job = node.queue().enqueue("book", "order");
				Polling.await("the handler").until(session::isDone);
				Polling.await("the session's end").until(() -> {
					this.direct.update(
							"update workhorse.job_run set lease_until = now() - interval '1 hour' where state = 'running' and attempt = 1");
					Loops.of(other).poll();
					return this.direct.queryForList("select 1 from pg_stat_activity where pid = ?", session.join())
						.isEmpty();
				});
				testEnded.complete(true);
				assertThat(awaitEnd(job)).isEqualTo("succeeded");
				assertThat(jdbc(url).queryForObject("select pg_is_in_recovery()", Boolean.class)).isFalse();
			}
			finally {
				testEnded.complete(true);
				node.stop(Duration.ZERO);
				other.stop(Duration.ZERO);
			}
		}
	}

	@Test
	void effectRunsOnceAlthoughTheStandbyLags(@TempDir Path directory) throws IOException {
		AtomicInteger charges = new AtomicInteger();
		try (Pgpool pgpool = start(directory, SETTINGS)) {
			DataSource pooled = new DriverManagerDataSource(pgpool.jdbcUrl(this.primary.server().jdbcUrl()));
			Workhorse node = start(pooled, HandlerDefinition.of("book", String.class, (order, job) -> {
				job.effect("charge", Integer.class, charges::incrementAndGet);
				if (job.attempt() == 1) {
					throw new IllegalStateException("The warehouse is down");
				}
				return true;
			}));
			try {
				JdbcTemplate replica = jdbc(this.standby.server().jdbcUrl());
				String position = this.direct.queryForObject("select pg_current_wal_lsn()", String.class);
				Polling.await("the standby")
					.until(() -> replica.queryForObject("select pg_last_wal_replay_lsn() >= cast(? as pg_lsn)",
							Boolean.class, position));
				replica.execute("select pg_wal_replay_pause()");
				assertThat(awaitEnd(node.queue().enqueue("book", "order"))).isEqualTo("succeeded");
				assertThat(charges).hasValue(1);
				assertThat(node.jobs().stream(JobSearch.all())).hasSize(1);
				assertThat(log(this.standby)).contains("pg_wal_replay_pause").doesNotContain("workhorse.");
			}
			finally {
				node.stop(Duration.ZERO);
			}
		}
	}

	private Pgpool start(Path directory, String settings) throws IOException {
		return new Pgpool(directory, this.primary.server(), this.standby.server(), settings);
	}

	private static Workhorse start(DataSource pooled, HandlerDefinition handler) {
		Workhorse node = Workhorse.builder(pooled)
			.handler(handler.retryPolicy(RetryPolicy.fixed(Duration.ofMillis(1))))
			.build();
		node.prepareSchema();
		node.start();
		return node;
	}

	private String awaitEnd(UUID job) {
		return Polling.await("the job's end")
			.until(() -> this.direct.queryForList("select state from workhorse.job_outcome where job_id = ?",
					String.class, job), (states) -> !states.isEmpty())
			.get(0);
	}

	private static String log(OwnPostgresServer server) {
		return jdbc(server.server().jdbcUrl()).queryForObject("select pg_read_file(pg_current_logfile())",
				String.class);
	}

	private static JdbcTemplate jdbc(String url) {
		return new JdbcTemplate(new DriverManagerDataSource(url));
	}

}
