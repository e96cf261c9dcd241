package dev.workhorse.production;

import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

import javax.sql.DataSource;

import dev.workhorse.JobStoreException;
import dev.workhorse.Queue;
import dev.workhorse.autoconfigure.ExtrasOnRequest;
import dev.workhorse.autoconfigure.TestJobStore;
import dev.workhorse.handler.JobContext;
import dev.workhorse.handler.JobHandler;
import dev.workhorse.operations.JobDetails;
import dev.workhorse.operations.JobState;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.TestDatabase;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Primary;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.orm.jpa.SharedEntityManagerCreator;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Beside JPA's manager {@code main}, an application has JDBC managers on the same pool,
 * on a second pool and on another database. Each handler fails its first attempt.
 */
@Tag(Kind.EXHAUSTIVE)
class SeveralManagersIntegrationTests {

	private static final String ONE_MANAGER = "use the JpaTransactionManager for both";

	@AutoClose
	private static final TestDatabase database = TestJobStore.migratedDatabase();

	@AutoClose
	private static final TestDatabase unrelated = TestJobStore.emptyDatabase();

	private static final JdbcTemplate observer = new JdbcTemplate(database.dataSource());

	private static final AtomicReference<Consumer<JobContext>> work = new AtomicReference<>();

	@AutoClose
	private static ConfigurableApplicationContext context;

	private final String mailType = "mail." + UUID.randomUUID();

	@BeforeAll
	static void start() {
		observer.execute("create table booking (id serial)");
		observer.execute(LedgerEntry.TABLES);
		new JdbcTemplate(unrelated.dataSource()).execute("create table booking (id serial)");
		context = new SpringApplicationBuilder(Application.class).web(WebApplicationType.NONE)
			.properties(TestJobStore.properties(database))
			.properties(ExtrasOnRequest.JPA)
			.properties("spring.flyway.enabled=false", "spring.liquibase.enabled=false",
					"spring.jpa.hibernate.ddl-auto=none", "spring.data.jpa.repositories.enabled=false",
					"spring.main.banner-mode=off")
			.run();
	}

	@BeforeEach
	void forgetEarlierTests() {
		observer.execute("delete from booking; delete from ledger; insert into ledger values (0, 'old')");
	}

	@ParameterizedTest
	@CsvSource({ "transactional, true", "transactional, false", "main, true", "main, false" })
	void handlerInJpaCallsAModuleOnlyThroughTheSameManager(String handler, boolean readOnly) {
		TransactionTemplate module = transaction("same");
		module.setReadOnly(readOnly);
		Consumer<JobContext> booking = (job) -> {
			book("main");
			module.executeWithoutResult((status) -> jdbc("main").execute("select 1"));
		};
		assertRefused(run(handler, booking), "'same'", "'main'", ONE_MANAGER);
		module.setTransactionManager(context.getBean("main", PlatformTransactionManager.class));
		assertBookedOnce(run(handler, booking));
	}

	@Test
	void jobIsNotStoredInAJpaTransactionThatASecondManagerWouldEnd() {
		List<Runnable> orders = List.of(() -> in("same", this::mail), () -> {
			mail();
			in("same", () -> book("main"));
		});
		for (Runnable order : orders) {
			assertThatExceptionOfType(JobStoreException.class).isThrownBy(() -> in("main", order))
				.withMessageContainingAll("'same'", "'main'", ONE_MANAGER);
		}
		assertThat(mails()).isZero();
		assertThat(bookings()).isZero();
		in("main", () -> in("main", this::mail));
		in("same", this::mail);
		assertThat(mails()).isEqualTo(2);
	}

	@Test
	void secondManagerIsLeftAloneInAJpaTransactionWithoutJobs() {
		in("main", () -> in("same", () -> book("main")));
		assertThat(bookings()).isOne();
	}

	@ParameterizedTest
	@ValueSource(strings = { "transactional", "main" })
	void callbackBeforeTheHandlersCommitCannotCommitThroughASecondPool(String handler) {
		assertRefused(run(handler,
				(job) -> TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {

					@Override
					public void beforeCommit(boolean readOnly) {
						in("second", () -> book("second"));
					}

				})), "second pool", "'second'");
	}

	@ParameterizedTest
	@ValueSource(strings = { "main", "third" })
	void handlerOnASecondPoolCommitsThroughAnotherOnlyOnPurpose(String other) {
		Runnable booking = () -> in(other, () -> book(other));
		assertRefused(run("second", (job) -> booking.run()), "'%s'".formatted(other),
				"REQUIRES_NEW with the transaction manager 'second'");
		TransactionTemplate apart = transaction("second");
		apart.setPropagationBehavior(TransactionDefinition.PROPAGATION_REQUIRES_NEW);
		assertThat(run("second", (job) -> apart.executeWithoutResult((status) -> booking.run())).state())
			.isEqualTo(JobState.SUCCEEDED);
		assertThat(bookings()).isEqualTo(2);
	}

	@Test
	void enqueueOfAServiceJoinsTheHandlerOnASecondPool() {
		assertBookedOnce(run("second", (job) -> {
			book("second");
			in("main", this::mail);
		}));
		assertThat(mails()).isOne();
	}

	@Test
	void effectOfAHandlerOnASecondPoolWritesOnlyInATransactionOfItsOwn() {
		assertRefused(run("second", (job) -> job.effect("book", Integer.class, () -> book("second"))),
				"after the effect");
		assertBookedOnce(run("second", (job) -> job.effect("book", Integer.class,
				() -> transaction("main").execute((status) -> book("main")))));
	}

	@ParameterizedTest
	@CsvSource({ "transactional, persist", "transactional, merge", "transactional, remove", "main, persist" })
	void effectMustNotWriteAnEntityInTheHandlersTransaction(String handler, String call) {
		EntityManager entities = entities();
		assertRefused(run(handler, (job) -> {
			LedgerEntry old = entities.find(LedgerEntry.class, 0L);
			job.effect("charge", String.class, () -> transaction("main").execute((status) -> {
				old.text = "changed";
				switch (call) {
					case "persist" -> entities.persist(new LedgerEntry("new"));
					case "merge" -> entities.merge(old);
					default -> entities.remove(old);
				}
				return "paid";
			}));
		}), "effect 'charge'", "after the effect");
		assertThat(entries()).containsExactly("old");
	}

	@ParameterizedTest
	@ValueSource(strings = { "transactional", "main" })
	void effectMayReadEntitiesAndSaveThemInATransactionOfItsOwn(String handler) {
		EntityManager entities = entities();
		TransactionTemplate apart = transaction("main");
		apart.setPropagationBehavior(TransactionDefinition.PROPAGATION_REQUIRES_NEW);
		JobDetails done = run(handler, (job) -> {
			entities.find(LedgerEntry.class, 0L).text = "before";
			String read = job.effect("charge", String.class, () -> {
				apart.executeWithoutResult((status) -> entities.persist(new LedgerEntry("apart")));
				return transaction("main")
					.execute((status) -> entities.createQuery("select text from ledger where id = 0", String.class)
						.getSingleResult());
			});
			entities.persist(new LedgerEntry("after " + read));
		});
		assertThat(done.state()).isEqualTo(JobState.SUCCEEDED);
		assertThat(entries()).containsExactlyInAnyOrder("before", "apart", "after before");
	}

	@Test
	void queryInAnEffectKeepsTheTimeoutOfItsTransaction() {
		TransactionTemplate limited = transaction("main");
		limited.setPropagationBehavior(TransactionDefinition.PROPAGATION_REQUIRES_NEW);
		limited.setTimeout(600);
		AtomicReference<Object> timeout = new AtomicReference<>();
		run("main", (job) -> limited.execute((status) -> job.effect("ask", Boolean.class, () -> {
			timeout.set(entities().createQuery("from ledger").getHints().get("jakarta.persistence.query.timeout"));
			return true;
		})));
		assertThat(timeout.get()).isNotNull();
	}

	@Test
	void handlerOnAnotherDatabaseIsLeftAlone() {
		JobDetails done = run("other", (job) -> {
			job.effect("book", Integer.class, () -> book("other"));
			in("main", () -> book("main"));
		});
		assertThat(done.state()).isEqualTo(JobState.SUCCEEDED);
		assertThat(bookings()).isEqualTo(2);
	}

	private void assertRefused(JobDetails job, String... words) {
		assertThat(job.state()).isEqualTo(JobState.FAILED);
		assertThat(job.errors()).anySatisfy((error) -> assertThat(error.message()).contains(words));
		assertThat(bookings()).isZero();
	}

	private void assertBookedOnce(JobDetails job) {
		assertThat(job.state()).isEqualTo(JobState.SUCCEEDED);
		assertThat(bookings()).isOne();
	}

	private JobDetails run(String handler, Consumer<JobContext> code) {
		work.set(code);
		return TestJobStore.awaitFinished(context, context.getBean(Queue.class).enqueue(handler));
	}

	private void mail() {
		context.getBean(Queue.class).enqueue(this.mailType);
	}

	private int mails() {
		return observer.queryForObject("select count(*) from workhorse.job where type = ?", Integer.class,
				this.mailType);
	}

	private static EntityManager entities() {
		return SharedEntityManagerCreator.createSharedEntityManager(context.getBean(EntityManagerFactory.class));
	}

	private static List<String> entries() {
		return observer.queryForList("select text from ledger", String.class);
	}

	private static int bookings() {
		return observer.queryForObject("select count(*) from booking", Integer.class);
	}

	private static int book(String manager) {
		return jdbc(manager).update("insert into booking default values");
	}

	private static JdbcTemplate jdbc(String manager) {
		return new JdbcTemplate((context.getBean(manager) instanceof JdbcTransactionManager jdbc) ? jdbc.getDataSource()
				: context.getBean(DataSource.class));
	}

	private static void in(String manager, Runnable code) {
		transaction(manager).executeWithoutResult((status) -> code.run());
	}

	private static TransactionTemplate transaction(String manager) {
		return new TransactionTemplate(context.getBean(manager, PlatformTransactionManager.class));
	}

	@EnableAutoConfiguration
	@Import(Handlers.class)
	static class Application {

		@Bean
		@Primary
		JpaTransactionManager main(EntityManagerFactory factory) {
			return new JpaTransactionManager(factory);
		}

		@Bean
		JdbcTransactionManager same(DataSource dataSource) {
			return new JdbcTransactionManager(dataSource);
		}

		@Bean
		JdbcTransactionManager second() {
			return new JdbcTransactionManager(database.newDataSource((pool) -> pool.setMaximumPoolSize(2)));
		}

		@Bean
		JdbcTransactionManager third() {
			return new JdbcTransactionManager(database.newDataSource((pool) -> pool.setAutoCommit(false)));
		}

		@Bean
		JdbcTransactionManager other() {
			return new JdbcTransactionManager(unrelated.dataSource());
		}

	}

	static class Handlers {

		@JobHandler(value = "transactional", transactional = true, maxAttempts = 2, retryPolicy = "fixed:10ms")
		void handle(JobContext job) {
			work.get().accept(job);
			if (job.attempt() == 1) {
				throw new IllegalStateException("The bank is closed");
			}
		}

		@JobHandler(value = "main", maxAttempts = 2, retryPolicy = "fixed:10ms")
		@Transactional
		void onMain(JobContext job) {
			handle(job);
		}

		@JobHandler(value = "second", maxAttempts = 2, retryPolicy = "fixed:10ms")
		@Transactional("second")
		void onSecond(JobContext job) {
			handle(job);
		}

		@JobHandler(value = "other", maxAttempts = 2, retryPolicy = "fixed:10ms")
		@Transactional("other")
		void onOther(JobContext job) {
			handle(job);
		}

	}

}
