package dev.workhorse.autoconfigure.internal.handler;

import java.time.Duration;
import java.util.List;
import java.util.UUID;

import com.example.mail.Mails;
import com.zaxxer.hikari.HikariDataSource;
import com.zaxxer.hikari.HikariPoolMXBean;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.Queue;
import dev.workhorse.RetryPolicy;
import dev.workhorse.autoconfigure.ExtrasOnRequest;
import dev.workhorse.autoconfigure.TestJobStore;
import dev.workhorse.handler.JobContext;
import dev.workhorse.handler.JobHandler;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.BulkAction;
import dev.workhorse.operations.JobDetails;
import dev.workhorse.operations.JobSearch;
import dev.workhorse.operations.JobState;
import dev.workhorse.operations.Jobs;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.Polling;
import dev.workhorse.testsupport.TestDatabase;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import jakarta.persistence.Version;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.transaction.PlatformTransactionManager;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Entities and the success of the job that wrote them in one JPA transaction.
 */
@Tag(Kind.EXHAUSTIVE)
class JpaTransactionalHandlerIntegrationTests {

	@AutoClose
	private static final TestDatabase database = TestJobStore.migratedDatabase();

	private static ConfigurableApplicationContext context;

	private static JdbcTemplate jdbc;

	@BeforeAll
	static void start() {
		jdbc = new JdbcTemplate(database.dataSource());
		context = start(database);
		assertThat(context.getBean(PlatformTransactionManager.class)).isInstanceOf(JpaTransactionManager.class);
	}

	private static ConfigurableApplicationContext start(TestDatabase database, String... properties) {
		new JdbcTemplate(database.dataSource())
			.execute("create table counter (name text primary key, value int not null, version int not null)");
		return new SpringApplicationBuilder(Application.class).web(WebApplicationType.NONE)
			.properties(TestJobStore.properties(database))
			.properties(ExtrasOnRequest.JPA)
			.properties("spring.flyway.enabled=false", "spring.liquibase.enabled=false",
					"spring.jpa.hibernate.ddl-auto=none", "spring.data.jpa.repositories.enabled=false",
					"spring.main.banner-mode=off")
			.properties(properties)
			.run();
	}

	@AfterAll
	static void stop() {
		context.close();
	}

	@Test
	void entityAndSuccessAreOneTransaction() {
		JobDetails done = run("counter.add", "together");
		assertThat(done.attempt()).isOne();
		assertThat(isOneTransaction(jdbc, done)).isTrue();
	}

	@Test
	void staleVersionFailsTheAttemptAndTheNextOneIsTheOnlyOneThatCounts() {
		run("counter.add", "contended");
		JobDetails done = run("counter.contend", "contended");
		assertThat(done.errors()).singleElement()
			.satisfies((error) -> assertThat(error.type()).contains("OptimisticLocking"));
		assertThat(values("contended")).containsExactly(1 + 100 + 1);
	}

	@Test
	void entityThatFailsAtTheFlushFailsTheAttempt() {
		run("counter.add", "twice");
		JobDetails done = run("counter.duplicate", "twice");
		assertThat(done.errors()).singleElement()
			.satisfies((error) -> assertThat(error.message()).contains("counter_pkey"));
		assertThat(values("twice")).containsExactly(1);
		assertThat(values("twice again")).containsExactly(7);
	}

	@ParameterizedTest
	@ValueSource(strings = { "IMMEDIATE_ACQUISITION_AND_HOLD", "DELAYED_ACQUISITION_AND_HOLD",
			"DELAYED_ACQUISITION_AND_RELEASE_AFTER_TRANSACTION" })
	void handlerAndItsSuccessAreOneTransactionHoweverHibernateHandlesConnections(String mode) {
		try (TestDatabase other = TestJobStore.migratedDatabase();
				ConfigurableApplicationContext context = start(other,
						"spring.jpa.properties.hibernate.connection.handling_mode=" + mode)) {
			JobDetails done = run(context, "counter.add", "together");
			assertThat(done.errors()).isEmpty();
			assertThat(isOneTransaction(new JdbcTemplate(other.dataSource()), done)).isTrue();
		}
	}

	@Test
	void abortedHandlerLosesItsEntityAndReleasedOneItsConnection() {
		try (TestDatabase other = TestJobStore.migratedDatabase();
				ConfigurableApplicationContext context = start(other, "workhorse.worker.lease=3s",
						"workhorse.worker.queues.default.concurrency=1")) {
			Mails provider = context.getBean(Counters.class).provider;
			Jobs jobs = context.getBean(Jobs.class);
			HikariPoolMXBean pool = context.getBean(HikariDataSource.class).getHikariPoolMXBean();
			Audit audit = new Audit("ada", "it hangs");
			UUID job = context.getBean(Queue.class).enqueue("counter.mail", "together");
			Polling.await("the handler").until(() -> provider.waiting() == 1);
			provider.recover();

			jobs.completeBulk(jobs.prepareBulk(BulkAction.abort(), JobSearch.all()).id(), audit);
			jobs.releaseLingeringHandlers(job, audit);

			JobDetails done = TestJobStore.awaitFinished(context, job);
			assertThat(isOneTransaction(new JdbcTemplate(other.dataSource()), done)).isTrue();
			Polling.await("the connection").until(() -> pool.getActiveConnections() == 0);
			provider.close();
			Polling.await("the handler's return").until(() -> jobs.issues().items().isEmpty());
			assertThat(new JdbcTemplate(other.dataSource()).queryForList("select value from counter", Integer.class))
				.containsExactly(1);
		}
	}

	private static JobDetails run(String type, String name) {
		return run(context, type, name);
	}

	private static JobDetails run(ConfigurableApplicationContext context, String type, String name) {
		UUID job = context.getBean(Queue.class)
			.enqueue(type, name, EnqueueOptions.defaults().retryPolicy(RetryPolicy.fixed(Duration.ofMillis(1))));
		JobDetails done = TestJobStore.awaitFinished(context, job);
		assertThat(done.state()).isEqualTo(JobState.SUCCEEDED);
		return TestJobStore.find(context, job).orElseThrow();
	}

	private static boolean isOneTransaction(JdbcTemplate jdbc, JobDetails done) {
		return Boolean.TRUE.equals(jdbc.queryForObject("""
				select counter.xmin::text = job_outcome.xmin::text
				from counter, workhorse.job_outcome
				where name = 'together' and job_id = ?
				""", Boolean.class, done.id()));
	}

	private static List<Integer> values(String name) {
		return jdbc.queryForList("select value from counter where name = ?", Integer.class, name);
	}

	@SpringBootConfiguration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@Import(Counters.class)
	static class Application {

	}

	static class Counters {

		private final EntityManager entityManager;

		private final Mails provider = new Mails();

		Counters(EntityManager entityManager) {
			this.entityManager = entityManager;
		}

		@JobHandler(value = "counter.add", transactional = true)
		void add(String name) {
			this.entityManager.persist(new Counter(name, 1));
		}

		@JobHandler(value = "counter.mail", transactional = true, maxAttempts = 1)
		void mail(String name) {
			this.entityManager.persist(new Counter(name, 1));
			this.entityManager.flush();
			this.provider.send(name);
		}

		@JobHandler(value = "counter.contend", transactional = true)
		void contend(String name, JobContext job) {
			this.entityManager.find(Counter.class, name).value++;
			if (job.attempt() == 1) {
				jdbc.update("update counter set value = value + 100, version = version + 1 where name = ?", name);
			}
		}

		@JobHandler(value = "counter.duplicate", transactional = true)
		void duplicate(String name, JobContext job) {
			this.entityManager.persist(new Counter((job.attempt() == 1) ? name : name + " again", 7));
		}

	}

	@Entity
	@Table(name = "counter")
	static class Counter {

		@Id
		String name;

		int value;

		@Version
		int version;

		Counter() {
		}

		Counter(String name, int value) {
			this.name = name;
			this.value = value;
		}

	}

}
