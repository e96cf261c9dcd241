package dev.workhorse.chaos;

import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

import com.zaxxer.hikari.HikariDataSource;
import dev.workhorse.Invariants;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.ChildJvm;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.OwnPostgresServer;
import dev.workhorse.testsupport.Polling;
import dev.workhorse.testsupport.PostgresServer;
import dev.workhorse.testsupport.TestSeed;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import org.springframework.jdbc.core.JdbcTemplate;

/**
 * Tests that a synchronous standby takes over under load with everything that was
 * acknowledged. {@code -Dworkhorse.failover.rounds=20} repeats it.
 */
@Tag(Kind.PROCESS)
class FailoverIntegrationTests {

	private static final int TURNS_PER_ROUND = 2;

	private static final int JOBS_AFTERWARDS = 200;

	private static final String DONE_SINCE = """
			select
			  count(*) as jobs,
			  date_part('epoch', min(created_at) - cast(? as timestamptz)) as accepted,
			  date_part('epoch', min(finished_at) - cast(? as timestamptz)) as done
			from stored
			where created_at > ?
			  and state = 'succeeded'
			""";

	static IntStream rounds() {
		return IntStream.rangeClosed(1, Integer.getInteger("workhorse.failover.rounds", 1));
	}

	@ParameterizedTest
	@MethodSource("rounds")
	void synchronousStandbyTakesOverWithEverythingThatWasAcknowledged(int round) throws Exception {
		try (OwnPostgresServer primary = PostgresServer.startOwn(Map.of("fsync", "off"));
				OwnPostgresServer standby = primary.startStandby();
				HikariDataSource pool = Pools.pool(primary.jdbcUrlOfPrimary(standby), Nature.WILD, 20)) {
			JdbcTemplate jdbc = new JdbcTemplate(pool);
			Workhorse.builder(pool).build().prepareSchema();
			Evidence.createTables(pool);
			jdbc.execute("alter system set synchronous_standby_names = '*'");
			jdbc.execute("select pg_reload_conf()");
			try (ChildJvm one = ChaosWorker.start(pool.getJdbcUrl(), "one", Nature.WILD, Pools.SEPARATE);
					ChildJvm two = ChaosWorker.start(pool.getJdbcUrl(), "two", Nature.WILD,
							Pools.SHARED_WITHOUT_AUTO_COMMIT)) {
				List.of(one, two).forEach((node) -> node.awaitLine("working"));
				Callers callers = new Callers(Traffic.all(), Duration.ofMillis(5));
				callers.start(pool, 6, TestSeed.or(0) + round);
				// a copy needs a dead letter of an earlier call
				callers.startSteady(CopyTraffic.class, Duration.ofMillis(400), pool, TestSeed.or(0) + round);
				callers.awaitEachKind();
				// each round interrupts other traffic
				callers.awaitTurns(TURNS_PER_ROUND * round);
				primary.kill();
				int before = callers.requests().count();
				standby.promote();
				OffsetDateTime promoted = Instant.now().atOffset(ZoneOffset.UTC);
				Map<String, Object> first = awaitJobs(jdbc, promoted, 1);
				System.out.printf("Failover %d after %d requests: first job accepted after %.1f s, done after %.1f s%n",
						round, before, (Double) first.get("accepted"), (Double) first.get("done"));
				callers.awaitEachKind();
				awaitJobs(jdbc, promoted, JOBS_AFTERWARDS);
				callers.awaitEachSituation(jdbc);
				callers.stop();
				Evidence.awaitEnd(jdbc);
				System.out.println("Situations: " + callers.situations(jdbc));
				Invariants.check(pool);
				callers.requests().store(pool);
				callers.check(pool);
			}
		}
	}

	private static Map<String, Object> awaitJobs(JdbcTemplate jdbc, OffsetDateTime promoted, int jobs) {
		return Polling.await("work goes on").pollInterval(Evidence.POLL_INTERVAL).until(() -> {
			try {
				return jdbc.queryForMap(DONE_SINCE, promoted, promoted, promoted);
			}
			catch (RuntimeException ex) {
				return Map.of("jobs", 0L, "exception", ex);
			}
		}, (counts) -> (Long) counts.get("jobs") >= jobs);
	}

}
