package dev.workhorse.chaos;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import dev.workhorse.CoreDatabase;
import dev.workhorse.testsupport.ChildJvm;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.Polling;
import dev.workhorse.testsupport.TestSeed;
import dev.workhorse.testsupport.TestSize;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import org.springframework.jdbc.core.JdbcTemplate;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests with two nodes that are restarted one after the other while jobs come in.
 */
@Tag(Kind.PROCESS)
class RollingRestartIntegrationTests {

	private static final int RESTARTS = TestSize.of(2, 4);

	/** What never ends an attempt before its time. */
	private static final List<Traffic> TRAFFIC = List.of(new PlainTraffic(), new IdempotentTraffic(),
			new DebouncedTraffic(), new ThrottledTraffic(), new EventTraffic(), new PostingTraffic(),
			new BusyTraffic());

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.create();

	@Test
	void restartsCostNoAttemptAndDelayNobody() throws Exception {
		// seen elsewhere: jobrunr/jobrunr#1528; spring-batch#5312; dolphinscheduler#1506
		Evidence.createTables(database.dataSource());
		List<ChildJvm> all = new ArrayList<>();
		try {
			ChildJvm[] nodes = { start(all), start(all) };
			for (ChildJvm node : nodes) {
				node.awaitLine("working");
			}
			Callers callers = new Callers(TRAFFIC, Duration.ofMillis(10));
			callers.start(database.dataSource(), 2, TestSeed.or(1));
			Polling.await("a claim that stores a result").until(() -> BusyTraffic.carriedResults(database.jdbc()) > 0);
			for (int restart = 0; restart < RESTARTS; restart++) {
				ChildJvm old = nodes[restart % 2];
				old.terminate();
				assertThat(old.exitCode()).isEqualTo(143);
				ChildJvm next = start(all);
				nodes[restart % 2] = next;
				// at the full rate, jobs pile up for as long as a JVM takes to start
				callers.slowDownDuring(() -> next.awaitLine("working"));
				callers.awaitEachKind();
			}
			callers.stop();
			Polling.await("end of all jobs").until(() -> database.count("job_run") == 0);
			System.out.println("Rolling restart: " + callers.requests() + ", results stored by claims: "
					+ BusyTraffic.carriedResults(database.jdbc()));
			callers.requests().store(database.dataSource());
			callers.check(database.dataSource());
		}
		finally {
			all.forEach(ChildJvm::close);
		}
		checkJobs(database.jdbc());
		assertThat(all).allSatisfy(
				(node) -> assertThat(node.lines()).noneMatch((line) -> line.contains("closed") || line.contains("WARN")
						|| line.contains("ERROR") || line.contains("Exception") || line.startsWith("lost ")));
		assertThat(all.subList(0, RESTARTS)).allSatisfy((node) -> assertThat(node.lines()).contains("stopped"));
	}

	private static ChildJvm start(List<ChildJvm> all) {
		ChildJvm node = ChaosWorker.start(database.database().jdbcUrl(), "node-" + (all.size() + 1), Nature.CALM,
				Pools.SEPARATE);
		all.add(node);
		return node;
	}

	private static void checkJobs(JdbcTemplate jdbc) {
		assertThat(jdbc.queryForList("""
				select format('%s: %s, attempt %s', job_id, state, attempt)
				from workhorse.job_outcome
				where state <> 'succeeded' or attempt <> 1
				""", String.class)).isEmpty();
		assertThat(jdbc.queryForList("select kind from workhorse.job_event where kind <> 'attempt-released'",
				String.class))
			.isEmpty();
		assertThat(jdbc.queryForObject("select count(*) from effect", Long.class))
			.isEqualTo(database.count("job_outcome"));
	}

}
