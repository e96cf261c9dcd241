package dev.workhorse.autoconfigure.internal.handler;

import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;

import javax.sql.DataSource;

import dev.workhorse.Queue;
import dev.workhorse.autoconfigure.TestJobStore;
import dev.workhorse.autoconfigure.WorkhorseAutoConfiguration;
import dev.workhorse.autoconfigure.WorkhorseCustomizer;
import dev.workhorse.autoconfigure.internal.startup.StartupException;
import dev.workhorse.handler.JobContext;
import dev.workhorse.handler.JobHandler;
import dev.workhorse.operations.JobState;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.runtime.WorkhorseBuilder;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.StatementCounter;
import dev.workhorse.testsupport.TestDatabase;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.JdbcTemplateAutoConfiguration;
import org.springframework.boot.test.context.assertj.AssertableApplicationContext;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.transaction.autoconfigure.TransactionManagerCustomizationAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Primary;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionTimedOutException;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.annotation.Isolation;
import org.springframework.transaction.annotation.Transactional;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Which transaction manager the transactional handlers of an application use.
 */
class TransactionalHandlerIntegrationTests {

	@AutoClose
	private static final TestDatabase database = TestJobStore.migratedDatabase();

	@BeforeAll
	static void createTable() {
		new JdbcTemplate(database.dataSource()).execute("create table effect (job_id uuid not null)");
	}

	@Test
	void handlerItsTransactionalMethodsAndItsSuccessAreOneTransaction() {
		TestJobStore.application(database).withUserConfiguration(Annotations.class, Effects.class).run((context) -> {
			assertThat(effectsWithin(context, "effect.write")).isEqualTo(2);
			assertThat(effectsWithin(context, "effect.plain")).as("a handler that is not transactional").isZero();
		});
	}

	@Test
	void withoutAnyTransactionManagerTheJobStoreMakesOne() {
		bare().withUserConfiguration(Effects.class)
			.run((context) -> assertThat(effectsWithin(context, "effect.write")).isEqualTo(2));
	}

	@Test
	void theOneOfTheJobStoreIsChosenAmongOthers() {
		bare().withUserConfiguration(OtherManager.class, OwnManager.class, Effects.class)
			.run((context) -> assertThat(effectsWithin(context, "effect.write")).isEqualTo(2));
	}

	@Test
	@Tag(Kind.EXHAUSTIVE)
	void managersOfSomethingElseEndTheStart() {
		bare().withUserConfiguration(OtherManager.class, Effects.class)
			.run((context) -> assertThat(context).getFailure()
				.rootCause()
				.isInstanceOf(StartupException.class)
				.hasMessageContaining("these manage something else: [other]"));
	}

	@Test
	@Tag(Kind.EXHAUSTIVE)
	void severalOfTheJobStoreEndTheStart() {
		bare().withUserConfiguration(OwnManager.class, SecondManager.class, Effects.class)
			.run((context) -> assertThat(context).getFailure()
				.rootCause()
				.isInstanceOf(StartupException.class)
				.hasMessageContaining("there are several and none is primary: [own, second]")
				.hasMessageContaining("@Primary"));
	}

	@Test
	void primaryOneOfSeveralIsChosen() {
		bare().withUserConfiguration(OwnManager.class, PrimaryManager.class, Annotations.class, Effects.class)
			.run((context) -> assertThat(effectsWithin(context, "effect.write")).isEqualTo(2));
	}

	@Test
	@Tag(Kind.EXHAUSTIVE)
	void withoutTransactionalHandlersNothingIsLookedFor() {
		bare().withUserConfiguration(OwnManager.class, SecondManager.class)
			.run((context) -> assertThat(context).hasNotFailed());
	}

	@Test
	@Tag(Kind.EXHAUSTIVE)
	void defaultTimeoutLimitsTheJobsTransactionButNotOneWithItsOwnTimeout() {
		TestJobStore.application(database)
			.withConfiguration(AutoConfigurations.of(TransactionManagerCustomizationAutoConfiguration.class))
			.withUserConfiguration(Timeouts.class)
			.withPropertyValues("spring.transaction.default-timeout=0s")
			.run((context) -> {
				Queue queue = context.getBean(Queue.class);
				assertThat(TestJobStore.awaitFinished(context, queue.enqueue("timeout.joined")).errors())
					.extracting((error) -> error.type())
					.containsExactly(TransactionTimedOutException.class.getName());
				assertThat(TestJobStore.awaitFinished(context, queue.enqueue("timeout.own")).state())
					.isEqualTo(JobState.SUCCEEDED);
			});
	}

	@Test
	@Tag(Kind.EXHAUSTIVE)
	void commitOfAnAnnotatedHandlerCostsNoStatement() {
		List<String> statements = new CopyOnWriteArrayList<>();
		Thread test = Thread.currentThread();
		StatementCounter counter = StatementCounter.on(database.dataSource(), (sql) -> {
			if (test.equals(Thread.currentThread())) {
				statements.add(sql);
			}
		});
		TestJobStore.application(database)
			.withBean(DataSource.class, counter::dataSource)
			.withBean(WorkhorseCustomizer.class, () -> WorkhorseBuilder::manual)
			.withBean(Annotated.class)
			.run((context) -> {
				Workhorse node = context.getBean(Workhorse.class);
				UUID job = node.queue().enqueue("annotated");
				statements.clear();
				node.run(job);
				assertThat(statements).containsExactly("select 'work'");
				assertThat(node.jobs().find(job).orElseThrow().state()).isEqualTo(JobState.SUCCEEDED);
			});
	}

	@Test
	@Tag(Kind.EXHAUSTIVE)
	void isolationIsRefusedUntilTheHandlerBeginsItsOwnTransaction() {
		ApplicationContextRunner application = bare().withUserConfiguration(OwnManager.class, OtherManager.class,
				Annotations.class);
		application.withBean("ledger", SerializableAndTransactional.class)
			.run((context) -> assertThat(context).getFailure()
				.hasMessageContainingAll("bean 'ledger'", "[isolation]", "remove transactional = true"));
		application.withBean(OnlySerializable.class).run((context) -> {
			UUID job = context.getBean(Queue.class).enqueue("isolation");
			assertThat(TestJobStore.awaitFinished(context, job).result()).isEqualTo("\"serializable\"");
		});
	}

	@Test
	@Tag(Kind.EXHAUSTIVE)
	void isolationOfAnotherDataSourceIsAccepted() {
		DataSource reports = new DriverManagerDataSource(database.jdbcUrl());
		bare().withUserConfiguration(OwnManager.class, Annotations.class)
			.withBean("reports", PlatformTransactionManager.class, () -> new JdbcTransactionManager(reports))
			.withBean(SerializableReport.class)
			.run((context) -> assertThat(context).hasNotFailed());
	}

	private static ApplicationContextRunner bare() {
		return new ApplicationContextRunner()
			.withConfiguration(AutoConfigurations.of(DataSourceAutoConfiguration.class,
					JdbcTemplateAutoConfiguration.class, WorkhorseAutoConfiguration.class))
			.withPropertyValues(TestJobStore.properties(database));
	}

	/**
	 * How many effects were committed by the transaction that stored the success.
	 */
	private static int effectsWithin(AssertableApplicationContext context, String type) {
		UUID job = context.getBean(Queue.class).enqueue(type, "x");
		assertThat(TestJobStore.awaitFinished(context, job).state()).isEqualTo(JobState.SUCCEEDED);
		Integer count = new JdbcTemplate(database.dataSource()).queryForObject("""
				select count(*)
				from effect
				join workhorse.job_outcome using (job_id)
				where job_id = ?
				  and effect.xmin::text = job_outcome.xmin::text
				""", Integer.class, job);
		return (count != null) ? count : -1;
	}

	@Configuration(proxyBeanMethods = false)
	@EnableTransactionManagement
	static class Annotations {

	}

	@Configuration(proxyBeanMethods = false)
	@Import(Inner.class)
	static class Effects {

		private final JdbcTemplate jdbc;

		private final Inner inner;

		Effects(JdbcTemplate jdbc, Inner inner) {
			this.jdbc = jdbc;
			this.inner = inner;
		}

		@JobHandler(value = "effect.write", transactional = true)
		void write(JobContext job) {
			this.jdbc.update("insert into effect values (?)", job.jobId());
			this.inner.write(job);
		}

		@JobHandler("effect.plain")
		void plain(JobContext job) {
			this.jdbc.update("insert into effect values (?)", job.jobId());
		}

	}

	@Configuration(proxyBeanMethods = false)
	static class Timeouts {

		private final JdbcTemplate jdbc;

		Timeouts(JdbcTemplate jdbc) {
			this.jdbc = jdbc;
		}

		@JobHandler(value = "timeout.joined", transactional = true, executionTimeout = "1h", maxAttempts = 1)
		@Transactional(timeout = 3_600)
		void joined() {
			own();
		}

		@JobHandler(value = "timeout.own", maxAttempts = 1)
		@Transactional(timeout = 3_600)
		void own() {
			this.jdbc.execute("select 1");
		}

	}

	static class Annotated {

		private final JdbcTemplate jdbc;

		Annotated(JdbcTemplate jdbc) {
			this.jdbc = jdbc;
		}

		@JobHandler("annotated")
		@Transactional
		void handle() {
			this.jdbc.execute("select 'work'");
		}

	}

	static class SerializableAndTransactional {

		@JobHandler(value = "isolation", transactional = true)
		@Transactional(transactionManager = "own", isolation = Isolation.SERIALIZABLE)
		void handle() {
		}

	}

	static class OnlySerializable {

		private final JdbcTemplate jdbc;

		OnlySerializable(JdbcTemplate jdbc) {
			this.jdbc = jdbc;
		}

		@JobHandler("isolation")
		@Transactional(transactionManager = "own", isolation = Isolation.SERIALIZABLE)
		String handle() {
			return this.jdbc.queryForObject("show transaction_isolation", String.class);
		}

	}

	static class SerializableReport {

		@JobHandler(value = "report", transactional = true)
		@Transactional(transactionManager = "reports", isolation = Isolation.SERIALIZABLE)
		void handle() {
		}

	}

	static class Inner {

		private final JdbcTemplate jdbc;

		Inner(JdbcTemplate jdbc) {
			this.jdbc = jdbc;
		}

		@Transactional
		void write(JobContext job) {
			this.jdbc.update("insert into effect values (?)", job.jobId());
		}

	}

	@Configuration(proxyBeanMethods = false)
	static class OwnManager {

		@Bean
		PlatformTransactionManager own(DataSource dataSource) {
			return new JdbcTransactionManager(dataSource);
		}

	}

	@Configuration(proxyBeanMethods = false)
	static class SecondManager {

		@Bean
		PlatformTransactionManager second(DataSource dataSource) {
			return new JdbcTransactionManager(dataSource);
		}

	}

	@Configuration(proxyBeanMethods = false)
	static class PrimaryManager {

		@Bean
		@Primary
		PlatformTransactionManager primary(DataSource dataSource) {
			return new JdbcTransactionManager(dataSource);
		}

	}

	@Configuration(proxyBeanMethods = false)
	static class OtherManager {

		@Bean
		PlatformTransactionManager other() {
			return new JdbcTransactionManager(new DriverManagerDataSource("jdbc:postgresql://localhost:1/nowhere"));
		}

	}

}
