package dev.workhorse.docs;

import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;

import dev.workhorse.JobStoreException;
import dev.workhorse.JobType;
import dev.workhorse.autoconfigure.TestJobStore;
import dev.workhorse.docs.SpreadJobs.Newsletter;
import dev.workhorse.docs.SpreadJobs.Scan;
import dev.workhorse.handler.JobHandler;
import dev.workhorse.internal.operations.reports.Internals;
import dev.workhorse.operations.JobDetails;
import dev.workhorse.operations.JobState;
import dev.workhorse.recurring.Recurring;
import dev.workhorse.recurring.RecurringJob;
import dev.workhorse.runtime.JobStore;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.Polling;
import dev.workhorse.testsupport.TestDatabase;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.mock.env.MockEnvironment;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Follows the page on spreading one workload, with its properties, on three databases.
 */
@Tag(Kind.SCHEMA)
class SpreadDocsIntegrationTests {

	/** Their stores are scans0 to scans3. */
	private static final List<String> PARCELS = List.of("P5", "P1", "P4", "P0");

	@AutoClose
	private static final TestDatabase main = TestJobStore.migratedDatabase();

	@AutoClose
	private static final TestDatabase a = TestJobStore.emptyDatabase();

	@AutoClose
	private static final TestDatabase b = TestJobStore.emptyDatabase();

	private static ConfigurableApplicationContext context;

	private static Workhorse workhorse;

	private static SpreadJobs jobs;

	@BeforeAll
	static void start() {
		String page = Book.read(Book.root().resolve("docs/operating/scaling.md"));
		context = new SpringApplicationBuilder(Application.class).web(WebApplicationType.NONE)
			.properties(TestJobStore.properties(main))
			.properties(page.lines().filter((line) -> line.startsWith("jobs.")).toArray(String[]::new))
			.properties("JOBS_A_URL=" + a.jdbcUrl(), "JOBS_B_URL=" + b.jdbcUrl(), "spring.flyway.enabled=false",
					"spring.liquibase.enabled=false", "spring.data.jpa.repositories.enabled=false",
					"spring.main.banner-mode=off", "workhorse.worker.queues.mail.rate-limit=1",
					"workhorse.worker.queues.mail.rate-period=1h", "workhorse.worker.queues.single.total-concurrency=1")
			.run();
		workhorse = context.getBean(Workhorse.class);
		jobs = context.getBean(SpreadJobs.class);
	}

	@AfterAll
	static void stop() {
		context.close();
	}

	@Test
	void lineOfTheOnlyStoreCanBeRemovedForAMove() {
		MockEnvironment environment = new MockEnvironment().withProperty("jobs.servers.a.jdbc-url", a.jdbcUrl());
		try (SpreadStores stores = new SpreadStores(environment)) {
			assertThat(stores.all()).map(JobStore::name).containsExactly("main");
		}
	}

	@Test
	void hashIsFixed() {
		assertThat(PARCELS).map(SpreadJobs::storeOf).containsExactly("scans0", "scans1", "scans2", "scans3");
		// the check value of CRC-32, 0xCBF43926, is negative as an int
		assertThat(SpreadJobs.storeOf("123456789")).isEqualTo("scans2");
	}

	@Test
	void repeatFindsItsJobInTheStoreOfItsParcel() {
		for (int store = 0; store < 4; store++) {
			Scan scan = new Scan("repeated-" + store, PARCELS.get(store));
			UUID job = jobs.track(scan);
			assertThat(finished("scans" + store, job).result()).isEqualTo("\"scans" + store + "\"");
			assertThat(jobs.track(scan)).isEqualTo(job);
			assertThat(new JdbcTemplate(((store < 2) ? a : b).dataSource())
				.queryForList("select id from jobs_scans" + store + ".job", UUID.class)).contains(job);
		}
	}

	@Test
	void keyIsAcceptedAgainInAnotherStore() {
		Scan scan = new Scan("twice", PARCELS.get(0));
		assertThat(List.of(jobs.track(scan), jobs.track(new Scan("twice", PARCELS.get(1))),
				workhorse.queue().enqueue(scan)))
			.doesNotHaveDuplicates();
	}

	@Test
	void handlerEnqueuesInItsOwnStoreUnlessItRoutes() {
		Scan scan = new Scan("from a handler", PARCELS.get(3));
		UUID first = jobs.track(scan);
		finished("scans0", workhorse.inStore("scans0", () -> workhorse.queue().enqueue("forward", (Object) scan.id())));
		List<UUID> answers = context.getBean(Handlers.class).answers;
		assertThat(finished("scans0", answers.get(0)).id()).isNotEqualTo(first);
		assertThat(answers.get(1)).isEqualTo(first);
	}

	@Test
	void onlyTheMainStoreJoinsTheTransactionOfTheData() {
		Scan scan = new Scan("in a transaction", PARCELS.get(0));
		UUID job = context.getBean(TransactionTemplate.class).execute((transaction) -> {
			assertThatExceptionOfType(JobStoreException.class).isThrownBy(() -> jobs.track(scan));
			transaction.setRollbackOnly();
			return workhorse.queue().enqueue(scan);
		});
		assertThat(workhorse.jobs().find(job)).isEmpty();
	}

	@Test
	void transactionalHandlerSucceedsOnlyInTheMainStore() {
		assertThat(finished("main", workhorse.queue().enqueue("book")).state()).isEqualTo(JobState.SUCCEEDED);
		UUID job = workhorse.inStore("scans0", () -> workhorse.queue().enqueue("book"));
		assertThat(finished("scans0", job).state()).isEqualTo(JobState.FAILED);
	}

	@Test
	void eachStoreHasItsOwnRate() {
		assertThat(List.of(finished("mail", jobs.send(new Newsletter(1, 1))),
				finished("main", workhorse.queue().enqueue(new Newsletter(1, 2)))))
			.as("two starts at a rate of one an hour")
			.extracting(JobDetails::state)
			.containsOnly(JobState.SUCCEEDED);
	}

	@Test
	void eachStoreHasItsOwnTotalConcurrency() {
		UUID waiting = workhorse.inStore("scans0", () -> workhorse.queue().enqueue(new Meeting(1)));
		workhorse.inStore("scans1", () -> workhorse.queue().enqueue(new Meeting(2)));
		assertThat(finished("scans0", waiting).state()).as("two handlers at a limit of one")
			.isEqualTo(JobState.SUCCEEDED);
	}

	@Test
	void scheduleIsInEveryStoreUnlessItNamesOne() {
		Polling.await("the schedules").untilAsserted(() -> {
			assertThat(schedules("main")).containsExactlyInAnyOrder("everywhere", "once");
			assertThat(List.of("mail", "scans0", "scans3"))
				.allSatisfy((store) -> assertThat(schedules(store)).containsExactly("everywhere"));
		});
	}

	private static List<String> schedules(String store) {
		return workhorse.inStore(store, () -> workhorse.recurringJobs().list(null, 10))
			.items()
			.stream()
			.map(RecurringJob::name)
			.toList();
	}

	private static JobDetails finished(String store, UUID job) {
		return Polling.await("the end of the job")
			.until(() -> workhorse.inStore(store, () -> workhorse.jobs().find(job)).orElseThrow(),
					(found) -> found.state().isFinished());
	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@Import({ SpreadStores.class, SpreadJobs.class, Handlers.class })
	static class Application {

	}

	@JobType(value = "meet", queue = "single")
	record Meeting(int guest) {
	}

	static class Handlers {

		final List<UUID> answers = new CopyOnWriteArrayList<>();

		private final CountDownLatch meeting = new CountDownLatch(2);

		@JobHandler
		String track(Scan scan) {
			return Internals.of(workhorse).currentStore().orElseThrow();
		}

		@JobHandler
		void send(Newsletter mail) {
		}

		@JobHandler("forward")
		void forward(String id) {
			Scan scan = new Scan(id, PARCELS.get(3));
			this.answers.addAll(List.of(workhorse.queue().enqueue(scan), jobs.track(scan)));
		}

		@JobHandler(value = "book", transactional = true, maxAttempts = 1)
		void book() {
		}

		@JobHandler
		void meet(Meeting meeting) throws InterruptedException {
			this.meeting.countDown();
			this.meeting.await();
		}

		@JobHandler("everywhere")
		@Recurring(cron = "0 0 3 1 1 *")
		void everywhere() {
		}

		@JobHandler("once")
		@Recurring(cron = "0 0 3 1 1 *", store = "main")
		void once() {
		}

	}

}
