package dev.workhorse.chaos;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;

import javax.sql.DataSource;

import com.zaxxer.hikari.HikariDataSource;
import dev.workhorse.DeadAttempts;
import dev.workhorse.Invariants;
import dev.workhorse.internal.worker.claim.ClaimSwitches;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.OwnPostgresServer;
import dev.workhorse.testsupport.Polling;
import dev.workhorse.testsupport.PostgresServer;
import dev.workhorse.testsupport.TcpProxy;
import dev.workhorse.testsupport.TestDatabase;
import dev.workhorse.testsupport.TestSeed;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.jdbc.core.JdbcTemplate;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that promises are kept whatever breaks: nodes, connections and the database.
 * {@link Traffic} has a class for each feature that is covered. Short by default;
 * {@code -Dworkhorse.chaos.duration=10m} makes it long, and {@link TestSeed} decides the
 * order of the faults.
 * <p>
 * It leaves out JPA, Spring Boot, several stores, operators' pauses of queues, purges,
 * deadlines, {@code awaitEvent}, {@code followUp}, declared schedules and upgrades.
 */
@Tag(Kind.PROCESS)
class ChaosIntegrationTests {

	private static final Duration DURATION = Duration
		.parse("PT" + System.getProperty("workhorse.chaos.duration", "12s"));

	private static final int REQUESTS = 1_700;

	private static final int MIN_ABORTS_AND_RELEASES = 3;

	private static final int DEAD_ATTEMPTS = 20_000;

	private static final List<String> TIMED_QUEUES = List.of("limited", "exclusive", "rated", "ordered",
			"ordered-event", "recurring", "retried", "bulk", "charges", BurstTraffic.KIND, AbortTraffic.KIND,
			OwnLimitsTraffic.KIND);

	/** What is paused while it logs in must not keep the server from stopping. */
	private static final Map<String, String> CONFIG = Map.of("fsync", "off", "authentication_timeout", "5s",
			"max_prepared_transactions", "1");

	@ParameterizedTest(name = "old snapshot: {0}")
	@ValueSource(booleans = { false, true })
	void everyPromiseIsKeptWhateverBreaks(boolean oldSnapshot, @TempDir Path directory) throws Exception {
		long seed = TestSeed.or(1) + ((oldSnapshot) ? 1 : 0);
		try (OwnPostgresServer own = PostgresServer.startOwn(CONFIG);
				TestDatabase database = TestDatabase.createOn(own.server(), "chaos", (dataSource) -> {
					Workhorse.builder(dataSource).build().prepareSchema();
					Evidence.createTables(dataSource);
				});
				TcpProxy proxy = TcpProxy.inFrontOf(database.jdbcUrl())) {
			JdbcTemplate direct = new JdbcTemplate(database.dataSource());
			System.out.printf("Chaos for %s with seed %d on PostgreSQL %s%n", DURATION, seed,
					direct.queryForObject("show server_version", String.class));
			if (oldSnapshot) {
				// unlike a session's snapshot, it outlasts a crash of the server
				direct.execute("begin; select pg_current_xact_id(); prepare transaction 'report'");
				DeadAttempts.add(direct, DEAD_ATTEMPTS);
			}
			ClaimSwitches switches = ClaimSwitches.logIn(direct);
			Faults faults = new Faults(new Random(seed), own, proxy, database.jdbcUrl(), directory);
			try {
				faults.nodes().forEach((node) -> node.awaitLine("working"));
				FullPoolTraffic purchases = new FullPoolTraffic(directory);
				Callers callers = new Callers(Stream.concat(Stream.of(purchases), Traffic.all().stream()).toList(),
						Duration.ofMillis(5));
				for (boolean autoCommit : List.of(true, false)) {
					callers.start(pool(database, proxy, autoCommit), 4, seed);
				}
				DataSource steady = pool(database, proxy, true);
				callers.startSteady(AbortTraffic.class, Duration.ofMillis(200), steady, seed);
				callers.startSteady(BurstTraffic.class, Duration.ofMillis(300), steady, seed);
				callers.startSteady(CopyTraffic.class, Duration.ofMillis(400), steady, seed);
				callers.startSteady(WhileUnfinishedTraffic.class, Duration.ofMillis(400), steady, seed);
				callers.startSteady(PausedTraffic.class, Duration.ofMillis(400), steady, seed);
				callers.startSteady(BusyTraffic.class, Duration.ofMillis(100), steady, seed);
				// later, an outage can take all calls of a kind
				callers.awaitEachKind();
				// races need no faults, but many requests
				Polling.await("many requests").until(() -> callers.requests().count() > REQUESTS);
				// under an old snapshot, claims store no results
				Polling.await("a claim that stores a result")
					.until(() -> oldSnapshot || BusyTraffic.carriedResults(direct) > 0);
				callers.slowDownDuring(() -> System.out
					.println("Before the faults: " + AbortTraffic.awaitCounts(direct, MIN_ABORTS_AND_RELEASES)));
				faults.inject(DURATION, callers);
				killUntilATakeover(direct, faults, callers);
				// on a busy machine, nodes are often late with their heartbeats, and
				// their handlers do not count
				Polling.await("handlers that count")
					.pollInterval(Evidence.POLL_INTERVAL)
					.ignoreExceptionsMatching(Outages::explain)
					.until(() -> queuesWithEvidence(direct), (queues) -> queues.containsAll(TIMED_QUEUES));
				// under an old snapshot, nodes use only the round robin
				Polling.await("switches between claims")
					.pollInterval(Evidence.POLL_INTERVAL)
					.ignoreExceptionsMatching(Outages::explain)
					.until(() -> switches.missingOf(ClaimSwitches.PER_KEY),
							(missing) -> oldSnapshot || missing.isEmpty());
				callers.awaitEachSituation(direct);
				callers.stop();
				Evidence.awaitEnd(direct);
				faults.close();
				report(direct, faults, callers);
				System.out.println("Switches between claims: " + switches);
				System.out.println("On the small pool: " + purchases.counts());
				Invariants.check(database.dataSource());
				callers.requests().store(database.dataSource());
				setAsideGivenUp(direct);
				callers.check(database.dataSource());
				checkThatItWasChaos(direct, faults);
				if (oldSnapshot) {
					assertThat(DeadAttempts.areKept(direct, DEAD_ATTEMPTS)).as("the old snapshot was held").isTrue();
				}
			}
			finally {
				faults.close();
				if (oldSnapshot) {
					direct.execute("rollback prepared 'report'");
				}
			}
		}
	}

	private static void killUntilATakeover(JdbcTemplate jdbc, Faults faults, Callers callers) {
		Polling.await("a takeover").ignoreExceptionsMatching(Outages::explain).until(() -> {
			if (jdbc.queryForList("select from workhorse.job_event where kind = 'lease-expired' limit 1").isEmpty()) {
				faults.repeatKill(callers);
				return false;
			}
			return true;
		});
	}

	private static DataSource pool(TestDatabase database, TcpProxy proxy, boolean autoCommit) {
		HikariDataSource pool = database.newDataSource((config) -> {
			config.setJdbcUrl(proxy.jdbcUrl(database.jdbcUrl()));
			config.setConnectionTimeout(Nature.WILD.connectionTimeout().toMillis());
			config.setAutoCommit(autoCommit);
		});
		return pool;
	}

	/**
	 * A job that three nodes have died with is given up, guilty or not. Nothing can be
	 * said then about what else was asked for its subject.
	 */
	private static void setAsideGivenUp(JdbcTemplate direct) {
		direct.execute("""
				create table given_up as
				select distinct job.payload ->> 'subject' as subject
				from workhorse.job
				join workhorse.job_outcome on job_outcome.job_id = job.id
				where job_outcome.error ->> 'type' = 'node-died'
				  and (
				    select count(*) from workhorse.job_event where job_event.job_id = job.id and kind = 'lease-expired'
				  ) >= 3
				""");
		System.out.println("Given up: " + direct.queryForList("select subject from given_up", String.class));
		for (String table : List.of("request", "note", "effect")) {
			direct.update("delete from %s where subject in (select subject from given_up)".formatted(table));
		}
		direct.update("""
				delete from posting
				where job_id in (
				  select id from workhorse.job where payload ->> 'subject' in (select subject from given_up)
				)
				""");
		direct.update("""
				delete from workhorse.job_run
				where job_id in (
				  select id from workhorse.job where payload ->> 'subject' in (select subject from given_up)
				)
				""");
		direct.update("delete from workhorse.job where payload ->> 'subject' in (select subject from given_up)");
	}

	private static void report(JdbcTemplate jdbc, Faults faults, Callers callers) {
		System.out.println("Injected: " + faults);
		System.out.println("Asked for: " + callers.requests());
		System.out.println("Results stored by claims: " + BusyTraffic.carriedResults(jdbc));
		System.out.println("By operators: " + AbortTraffic.counts(jdbc));
		System.out.println("Starts in the slot of a released handler: " + AbortTraffic.startsInReleasedSlots(jdbc));
		System.out.println("Situations: " + callers.situations(jdbc));
		System.out.println("Stored: " + jdbc.queryForMap(
				"""
						select
						  (select count(*) from workhorse.job) as jobs,
						  (select array_agg(node || ': ' || runs) from (select node, count(*) as runs from effect group by node) as counted) as runs,
						  (select max(attempt) from workhorse.job_outcome) as most_attempts,
						  (select array_agg(queue || ': ' || count) from (select queue, count(*) from counted group by queue) as queues) as counted_handlers,
						  (select count(*) from workhorse.job_event where kind = 'retried') as retries,
						  (select count(*) from workhorse.job_event where kind = 'attempt-failed') as failures,
						  (select count(*) from workhorse.job_event where kind = 'lease-expired') as expired_leases
						"""));
	}

	private static List<String> queuesWithEvidence(JdbcTemplate jdbc) {
		return jdbc.queryForList("select distinct queue from counted", String.class);
	}

	/**
	 * A run in which nothing was taken over would prove nothing.
	 */
	private static void checkThatItWasChaos(JdbcTemplate jdbc, Faults faults) {
		Map<String, Object> counts = jdbc.queryForMap("""
				select
				  (select count(*) from stored where not erased) as jobs,
				  (select count(*) from effect) as runs,
				  (select count(*) from workhorse.job_event where kind = 'lease-expired') as takeovers
				""");
		assertThat(queuesWithEvidence(jdbc)).containsExactlyInAnyOrderElementsOf(TIMED_QUEUES);
		assertThat(faults.counts()).as("kinds of faults").containsOnlyKeys(Faults.Kind.values());
		assertThat((Long) counts.get("takeovers")).as("jobs taken over: %s", counts)
			.isGreaterThanOrEqualTo((faults.counts().get(Faults.Kind.KILL) + 1) / 2);
		assertThat((Long) counts.get("runs")).as("runs: %s", counts).isGreaterThan((Long) counts.get("jobs"));
	}

}
