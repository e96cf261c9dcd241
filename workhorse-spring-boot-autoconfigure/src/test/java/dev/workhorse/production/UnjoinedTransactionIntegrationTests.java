package dev.workhorse.production;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;

import javax.sql.DataSource;

import com.zaxxer.hikari.HikariDataSource;
import dev.workhorse.Queue;
import dev.workhorse.autoconfigure.TestJobStore;
import dev.workhorse.autoconfigure.WorkhorseDataSource;
import dev.workhorse.conductor.Conductor;
import dev.workhorse.handler.JobContext;
import dev.workhorse.handler.JobHandler;
import dev.workhorse.operations.Jobs;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.Polling;
import dev.workhorse.testsupport.StatementCounter;
import dev.workhorse.testsupport.TestDatabase;
import dev.workhorse.workflow.Workflows;
import jakarta.persistence.EntityManagerFactory;
import org.hibernate.jpa.HibernatePersistenceProvider;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.logging.LogLevel;
import org.springframework.boot.logging.LoggingSystem;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.orm.jpa.LocalContainerEntityManagerFactoryBean;
import org.springframework.orm.jpa.SharedEntityManagerCreator;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * Tests which transactions raise the warning {@code unjoined-transaction}, and follows
 * the advice for each wrong wiring.
 */
@Tag(Kind.EXHAUSTIVE)
@ExtendWith(OutputCaptureExtension.class)
class UnjoinedTransactionIntegrationTests {

	private static final String WARNING = "could not join";

	@AutoClose
	private final TestDatabase database = TestJobStore.migratedDatabase();

	private final JdbcTemplate jdbc = new JdbcTemplate(this.database.dataSource());

	private final ApplicationContextRunner application = TestJobStore.application(this.database);

	@Test
	void secondPoolWarnsOnceAndIsListedForItsNode(CapturedOutput output) {
		withManager(this.database.dataSource()).run((context) -> {
			assertJobSurvives(context);
			assertJobSurvives(context);
			assertThat(output).containsOnlyOnce(WARNING).contains("through another DataSource");
			context.stop();
			context.start();
			Polling.await("the node's report")
				.until(() -> this.jdbc.queryForList("select unnest(warning_names) from workhorse.node_setup",
						String.class), (names) -> names.contains("unjoined-transaction"));
		});
	}

	@Test
	void otherAddressOfTheServerWarns(CapturedOutput output) {
		String url = this.database.jdbcUrl().replaceFirst("//([^/]*)/", "//$1,$1/");
		withManager(this.database.newDataSource((pool) -> pool.setJdbcUrl(url))).run(this::assertJobSurvives);
		assertThat(output).containsOnlyOnce(WARNING);
	}

	@Test
	void wrapperOfTheJobPoolWarnsEvenIfItsManagerIsNoBean(CapturedOutput output) {
		this.application.run((context) -> {
			TransactionTemplate transaction = transactionOn(
					new DelegatingDataSource(context.getBean(DataSource.class)));
			transaction.setName("Orders.place");
			transaction.executeWithoutResult((status) -> context.getBean(Conductor.class).emit("ordered", 1));
		});
		assertThat(output).containsOnlyOnce(WARNING + " the transaction Orders.place");
	}

	@Test
	void secondDatabaseIsQuietAndGetsNoStatement(CapturedOutput output) {
		try (TestDatabase other = TestJobStore.emptyDatabase()) {
			StatementCounter counter = StatementCounter.on(other.dataSource());
			withManager(counter.dataSource()).run((context) -> transaction(context).executeWithoutResult((status) -> {
				// This binds a connection to the job database, but begins no transaction.
				this.jdbc.execute("select 1");
				enqueue(context);
			}));
			assertThat(counter.sql()).isEmpty();
		}
		assertThat(output).doesNotContain(WARNING);
	}

	@Test
	void lazyPoolIsJudgedByItsUrlWithoutAConnection(CapturedOutput output) {
		this.application.run((context) -> {
			for (String other : List.of("jdbc:postgresql://localhost:1/reports", "jdbc:h2:mem:reports")) {
				AtomicInteger tries = new AtomicInteger();
				enqueueInUnusedTransaction(context, new DriverManagerDataSource(other) {

					@Override
					public Connection getConnection() throws SQLException {
						throw new SQLException("Refused try " + tries.incrementAndGet());
					}

				});
				assertThat(tries).hasValue(0);
			}
			assertThat(output).doesNotContain(WARNING);
			try (HikariDataSource pool = new HikariDataSource()) {
				pool.setJdbcUrl(this.database.jdbcUrl());
				enqueueInUnusedTransaction(context, pool);
				assertThat(pool.isRunning()).isFalse();
			}
			assertThat(output).containsOnlyOnce(WARNING);
		});
	}

	@Test
	void lazyPoolOfAWrappingDriverIsJudgedByItsConnection(CapturedOutput output) {
		DataSource target = this.database.dataSource();
		this.application.run((context) -> enqueueInUnusedTransaction(context,
				new DriverManagerDataSource("jdbc:tc:postgresql:17:///") {

					@Override
					public Connection getConnection() throws SQLException {
						return target.getConnection();
					}

				}));
		assertThat(output).containsOnlyOnce(WARNING);
	}

	private static void enqueueInUnusedTransaction(ApplicationContext context, DataSource target) {
		transactionOn(lazy(target)).executeWithoutResult((status) -> enqueue(context));
	}

	private static DataSource lazy(DataSource target) {
		LazyConnectionDataSourceProxy lazy = new LazyConnectionDataSourceProxy();
		lazy.setDefaultAutoCommit(true);
		lazy.setDefaultTransactionIsolation(Connection.TRANSACTION_READ_COMMITTED);
		lazy.setTargetDataSource(target);
		return lazy;
	}

	@Test
	void lazyDataSourceWithoutAUrlConnectsOnceAtTheEndAndMayFail(CapturedOutput output) {
		AtomicInteger tries = new AtomicInteger();
		DataSource lazy = lazy(new DelegatingDataSource() {

			@Override
			public Connection getConnection() throws SQLException {
				throw new SQLException("Refused try " + tries.incrementAndGet());
			}

		});
		withManager(lazy).run((context) -> {
			transaction(context).executeWithoutResult((status) -> {
				enqueue(context);
				assertThat(tries).hasValue(0);
			});
			assertJobSurvives(context);
		});
		assertThat(tries).hasValue(1);
		assertThat(output).doesNotContain(WARNING, "Refused try");
	}

	@Test
	void callsThatNoRollbackConcernsAreQuiet(CapturedOutput output) {
		for (ApplicationContextRunner wiring : List.of(withManager(this.database.dataSource()),
				withJpa("dataSource"))) {
			wiring.run((context) -> {
				TransactionTemplate readOnly = transaction(context);
				readOnly.setReadOnly(true);
				UUID job = readOnly.execute((status) -> enqueue(context));
				TransactionTemplate outside = transaction(context);
				outside.setPropagationBehavior(TransactionDefinition.PROPAGATION_NOT_SUPPORTED);
				transaction(context).executeWithoutResult((status) -> {
					assertThat(context.getBean(Jobs.class).find(job)).isPresent();
					outside.executeWithoutResult((none) -> enqueue(context));
					TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {

						@Override
						public void afterCommit() {
							enqueue(context);
						}

						@Override
						public void afterCompletion(int outcome) {
							enqueue(context);
						}

					});
				});
			});
		}
		assertThat(this.jdbc.queryForObject("select count(*) from workhorse.job", Integer.class)).isEqualTo(8);
		assertThat(output).doesNotContain(WARNING);
	}

	@Test
	void loggerThatTheWarningNamesAcceptsIt(CapturedOutput output) {
		String logger = "dev.workhorse.setup.unjoined-transaction";
		LoggingSystem logging = LoggingSystem.get(getClass().getClassLoader());
		withManager(this.database.dataSource()).run(this::assertJobSurvives);
		logging.setLogLevel(logger, LogLevel.ERROR);
		try {
			withManager(this.database.dataSource()).run(this::assertJobSurvives);
		}
		finally {
			logging.setLogLevel(logger, null);
		}
		assertThat(output).containsOnlyOnce("set logging.level." + logger + "=error");
	}

	@ParameterizedTest
	@ValueSource(strings = { "dataSource", "vendorAdapter" })
	void jpaThatHidesItsConnectionWarnsOnce(String missing, CapturedOutput output) {
		withJpa(missing).run((context) -> {
			assertJobSurvives(context);
			assertJobSurvives(context);
		});
		assertThat(output).containsOnlyOnce(WARNING).contains("JPA hides its connection");
	}

	@Test
	void adviceForHandBuiltJpaLeadsToOneBooking(CapturedOutput output) {
		String advice = "call setDataSource and setJpaVendorAdapter";
		withJpa("dataSource").withBean(JpaBookings.class)
			.run((context) -> assertThat(context).getFailure().rootCause().hasMessageContaining(advice));
		withJpa("vendorAdapter").withBean(JpaBookings.class)
			.run((context) -> assertThatThrownBy(() -> book(context)).hasMessageContaining(advice));
		withJpa("nothing").withBean(JpaBookings.class).run(this::assertBooksOnce);
		assertThat(output).doesNotContain(WARNING);
	}

	@Test
	void adviceForASecondPoolLeadsToOneBooking(CapturedOutput output) {
		ApplicationContextRunner module = withManager(this.database.dataSource()).withBean(JdbcBookings.class,
				this.jdbc);
		module.run((context) -> assertThat(context).getFailure()
			.rootCause()
			.hasMessageContaining("mark that one with @WorkhorseDataSource"));
		module.withBean(MarkedPool.class, this.database.dataSource()).run(this::assertBooksOnce);
		assertThat(output).doesNotContain(WARNING);
	}

	private ApplicationContextRunner withManager(DataSource dataSource) {
		return this.application.withBean("transactionManager", JdbcTransactionManager.class,
				() -> new JdbcTransactionManager(dataSource));
	}

	/**
	 * The manual's JPA, without one of its settings.
	 */
	private ApplicationContextRunner withJpa(String missing) {
		BeanPostProcessor removal = new BeanPostProcessor() {

			@Override
			public Object postProcessBeforeInitialization(Object bean, String name) {
				if (bean instanceof LocalContainerEntityManagerFactoryBean factory) {
					if (missing.equals("dataSource")) {
						factory.setDataSource(null);
					}
					else if (missing.equals("vendorAdapter")) {
						factory.setJpaVendorAdapter(null);
						factory.setPersistenceProvider(new HibernatePersistenceProvider());
					}
				}
				return bean;
			}

		};
		return this.application.withUserConfiguration(TenantJpaConfiguration.class)
			.withBean(BeanPostProcessor.class, () -> removal);
	}

	private void assertJobSurvives(ApplicationContext context) {
		assertThatExceptionOfType(AssertionError.class).isThrownBy(() -> checkWiring(context))
			.withMessageContaining("the job after a rollback");
	}

	private void assertBooksOnce(ApplicationContext context) {
		checkWiring(context);
		this.jdbc.execute(LedgerEntry.TABLES);
		book(context);
		assertThat(this.jdbc.queryForList("select text from ledger", String.class)).containsExactly("attempt 2");
	}

	private static void checkWiring(ApplicationContext context) {
		new JobWiringIntegrationTests().rollbackLeavesNoJob("transactionManager", context);
	}

	private static void book(ApplicationContext context) {
		context.getBean(Workflows.class)
			.await(context.getBean(Queue.class).enqueue("book"), Void.class, Polling.TIMEOUT);
	}

	private static UUID enqueue(ApplicationContext context) {
		return context.getBean(Queue.class).enqueue("unhandled");
	}

	private static TransactionTemplate transaction(ApplicationContext context) {
		return new TransactionTemplate(context.getBean(PlatformTransactionManager.class));
	}

	private static TransactionTemplate transactionOn(DataSource dataSource) {
		return new TransactionTemplate(new JdbcTransactionManager(dataSource));
	}

	private static void failFirstAttempt(JobContext job) {
		if (job.attempt() == 1) {
			throw new IllegalStateException("The bank is closed");
		}
	}

	record JpaBookings(EntityManagerFactory factory, ApplicationContext context) {

		@JobHandler(value = "book", transactional = true, maxAttempts = 2, retryPolicy = "fixed:10ms")
		void book(JobContext job) {
			transaction(this.context)
				.executeWithoutResult((status) -> SharedEntityManagerCreator.createSharedEntityManager(this.factory)
					.persist(new LedgerEntry("attempt " + job.attempt())));
			failFirstAttempt(job);
		}

	}

	record JdbcBookings(JdbcTemplate jdbc) {

		@JobHandler(value = "book", transactional = true, retryPolicy = "fixed:10ms")
		void book(JobContext job) {
			this.jdbc.update("insert into ledger (text) values (?)", "attempt " + job.attempt());
			failFirstAttempt(job);
		}

	}

	record MarkedPool(DataSource pool) {

		@Bean(defaultCandidate = false, destroyMethod = "")
		@WorkhorseDataSource
		DataSource modulePool() {
			return this.pool;
		}

	}

}
