package dev.workhorse.test;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;

import javax.sql.DataSource;

import dev.workhorse.Queue;
import dev.workhorse.autoconfigure.WorkhorseCustomizer;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.ChildJvm;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.Polling;
import dev.workhorse.testsupport.TestDatabase;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceTransactionManagerAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.test.annotation.DirtiesContext;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Compares crash tests with a real worker that gets {@code kill -9} at the same points.
 * That worker runs a job for each point at once, so one kill serves them all.
 */
@Tag(Kind.PROCESS)
@SpringBootTest(classes = KilledWorkerIntegrationTests.Application.class)
@AutoConfigureWorkhorse
@DirtiesContext
class KilledWorkerIntegrationTests {

	@AutoClose
	private static final TestDatabase database = TestDatabase.create("entries",
			(dataSource) -> new JdbcTemplate(dataSource).execute(KilledHandlers.TABLES));

	private final JdbcTemplate jdbc = new JdbcTemplate(database.dataSource());

	@Autowired
	private JobTester jobs;

	@Autowired
	private Queue queue;

	@Autowired
	private KilledHandlers handlers;

	@Test
	void crashTestsAndKilledWorkersEndAlikeAtEveryPoint() {
		Map<Integer, Ending> tested = new TreeMap<>();
		List<String> types = this.handlers.all().stream().map(HandlerDefinition::type).toList();
		for (String type : types) {
			int first = types.indexOf(type) * KilledWorker.POINTS_PER_HANDLER;
			List<ReachedCrashPoint> points = crashTest(type, first).stream()
				.filter((point) -> point.jobType().equals(type))
				.toList();
			assertThat(done(first)).as("%s without a crash", type).isOne();
			for (int trial = first + 1; trial <= first + points.size(); trial++) {
				List<ReachedCrashPoint> passed = crashTest(type, trial);
				tested.put(trial, new Ending(type, passed.get(passed.size() - 1).event(), done(trial)));
			}
		}
		assertThat(tested.values().stream().filter((ending) -> ending.done() != 1).map(Ending::type).distinct())
			.containsExactlyElementsOf(types.stream().filter((type) -> type.startsWith("wrong")).toList());
		this.jdbc.update("delete from entry");
		assertThat(killAndRecover(tested)).containsExactlyEntriesOf(tested);
	}

	private List<ReachedCrashPoint> crashTest(String type, int trial) {
		CrashRun run = new CrashRun(getClass(), (passed) -> passed.size() == trial % KilledWorker.POINTS_PER_HANDLER);
		this.queue.enqueue(type, trial);
		run.runWithHookInstalled(this.jobs::runDue);
		return run.passedPoints();
	}

	private Map<Integer, Ending> killAndRecover(Map<Integer, Ending> trials) {
		DataSource pool = database.dataSource();
		AtomicReference<Queue> ownQueue = new AtomicReference<>();
		// On the pool itself, the provider's writes would join the handler's transaction.
		DataSource provider = new DelegatingDataSource(pool);
		Workhorse survivor = Workhorse.builder(pool)
			.workOn("default", 4)
			.lease(Duration.ofSeconds(6))
			.handlers(() -> all(new KilledHandlers(pool, provider, ownQueue::get)))
			.build();
		survivor.prepareSchema();
		ownQueue.set(survivor.queue());
		trials.forEach((trial, ending) -> survivor.queue().enqueue(ending.type(), trial));
		Map<Integer, String> points = new TreeMap<>();
		try (ChildJvm worker = ChildJvm.of(KilledWorker.class)
			.args(database.jdbcUrl(), String.valueOf(trials.size()))
			.start()) {
			trials.keySet()
				.forEach((trial) -> points.put(trial, worker.awaitLine("halted " + trial + ": ").split(": ", 2)[1]));
			worker.kill9();
			assertThat(worker.exitCode()).isEqualTo(137);
		}
		// instead of waiting for the leases
		this.jdbc.update("update workhorse.worker set alive_until = now() - interval '1 minute'");
		this.jdbc
			.update("update workhorse.job_run set lease_until = now() - interval '1 minute' where worker is not null");
		survivor.start();
		try {
			Polling.await("the end of all jobs").until(() -> survivor.jobs().countLive().isEmpty());
		}
		finally {
			survivor.stop(Duration.ZERO);
		}
		Map<Integer, Ending> endings = new TreeMap<>();
		points.forEach((trial, point) -> endings.put(trial, new Ending(trials.get(trial).type(), point, done(trial))));
		return endings;
	}

	private int done(int trial) {
		return this.jdbc.queryForObject("select count(*) from entry where trial = ? and text = 'done'", Integer.class,
				trial);
	}

	private static List<HandlerDefinition> all(KilledHandlers handlers) {
		return Stream.concat(handlers.all().stream(), Stream.of(handlers.follower())).toList();
	}

	/**
	 * How often a handler's work was done, after it had died at a point.
	 */
	private record Ending(String type, String point, int done) {

		Ending {
			// the worker calls steps through a proxy, which hides the method's name
			point = point.replaceAll(" of \\w+\\(\\)", "");
		}

	}

	@Configuration(proxyBeanMethods = false)
	@ImportAutoConfiguration(DataSourceTransactionManagerAutoConfiguration.class)
	static class Application {

		@Bean
		DataSource dataSource() {
			return new DelegatingDataSource(database.dataSource());
		}

		@Bean
		KilledHandlers handlers(DataSource dataSource, ObjectProvider<Queue> queue) {
			return new KilledHandlers(dataSource, database.dataSource(), queue::getObject);
		}

		@Bean
		WorkhorseCustomizer definitions(KilledHandlers handlers) {
			return (builder) -> all(handlers).forEach(builder::handler);
		}

	}

}
