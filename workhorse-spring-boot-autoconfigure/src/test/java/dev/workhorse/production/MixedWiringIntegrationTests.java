package dev.workhorse.production;

import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;

import javax.sql.DataSource;

import dev.workhorse.JobStoreException;
import dev.workhorse.Queue;
import dev.workhorse.autoconfigure.TestJobStore;
import dev.workhorse.autoconfigure.WorkhorseDataSource;
import dev.workhorse.conductor.Conductor;
import dev.workhorse.handler.JobContext;
import dev.workhorse.handler.JobHandler;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.Jobs;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.Polling;
import dev.workhorse.testsupport.TestDatabase;
import dev.workhorse.workflow.Workflows;
import jakarta.persistence.EntityManagerFactory;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.hibernate.jpa.HibernatePersistenceProvider;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Primary;
import org.springframework.context.annotation.Scope;
import org.springframework.context.annotation.ScopedProxyMode;
import org.springframework.context.support.SimpleThreadScope;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.orm.jpa.LocalContainerEntityManagerFactoryBean;
import org.springframework.orm.jpa.SharedEntityManagerCreator;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * Wirings in which a transaction does not show the {@code DataSource} of the jobs. Each
 * is made right or refused, and the cure of each refusal works.
 */
@Tag(Kind.EXHAUSTIVE)
class MixedWiringIntegrationTests {

	private static final String JPA_CURE = "call setDataSource with the DataSource of its database, and setJpaVendorAdapter";

	@AutoClose
	private final TestDatabase database = TestJobStore.migratedDatabase();

	private final JdbcTemplate jdbc = new JdbcTemplate(this.database.dataSource());

	private final ApplicationContextRunner application = TestJobStore.application(this.database);

	@ParameterizedTest
	@ValueSource(strings = { "dataSource", "vendorAdapter" })
	void writeInJpaThatHidesItsConnectionIsRefused(String missing) {
		withJpa(missing).run((context) -> {
			TransactionTemplate unrelated = new TransactionTemplate(
					new JdbcTransactionManager(new DelegatingDataSource(this.database.dataSource())));
			unrelated.setReadOnly(true);
			transaction(context).executeWithoutResult((status) -> {
				List<ThrowingCallable> writes = List.of(() -> enqueue(context),
						() -> context.getBean(Conductor.class).emit("ordered", 1),
						() -> context.getBean(Jobs.class).pause("default", new Audit("ada", "test")),
						() -> unrelated.execute((inner) -> enqueue(context)));
				writes.forEach((write) -> assertThatExceptionOfType(JobStoreException.class).isThrownBy(write)
					.withMessageContainingAll("'transactionManager'", JPA_CURE));
			});
		});
		assertThat(jobCount()).isZero();
	}

	@Test
	void jpaThatHidesAConnectionToAnotherDatabaseIsLeftAlone() {
		try (TestDatabase other = TestJobStore.emptyDatabase()) {
			withJpa("vendorAdapter")
				.withBean("otherDatabase", BeanPostProcessor.class,
						() -> beforeJpaIsBuilt((factory) -> factory.setDataSource(other.dataSource())))
				.run((context) -> transaction(context).executeWithoutResult((status) -> {
					// Like a mapper or a message client, this binds a resource of its
					// own.
					TransactionSynchronizationManager.bindResource("client", "session");
					try {
						enqueue(context);
					}
					finally {
						TransactionSynchronizationManager.unbindResource("client");
					}
				}));
		}
		assertThat(jobCount()).isOne();
	}

	@Test
	void callsThatNoRollbackConcernsCommitByThemselves() {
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
		assertThat(jobCount()).isEqualTo(8);
	}

	@Test
	void adviceForHandBuiltJpaLeadsToOneBooking() {
		String advice = "call setDataSource and setJpaVendorAdapter";
		withJpa("dataSource").withBean(JpaBookings.class)
			.run((context) -> assertThat(context).getFailure().rootCause().hasMessageContaining(advice));
		withJpa("vendorAdapter").withBean(JpaBookings.class)
			.run((context) -> assertThatThrownBy(() -> book(context)).hasMessageContaining(advice));
		withJpa("nothing").withBean(JpaBookings.class).run(this::assertBooksOnce);
	}

	@Test
	void hiddenJpaDoesNotCommitBesideAHandler() {
		this.jdbc.execute(LedgerEntry.TABLES);
		withJpa("dataSource").withUserConfiguration(BillingConfiguration.class)
			.withBean(JpaBookings.class)
			.run((context) -> assertThatThrownBy(() -> book(context)).hasMessageContainingAll("'book'", JPA_CURE));
		assertThat(bookings()).isEmpty();
	}

	@Test
	void adviceForASecondPoolLeadsToOneBooking() {
		ApplicationContextRunner module = withManager(this.database.dataSource()).withBean(JdbcBookings.class,
				this.jdbc);
		module.run((context) -> assertThat(context).getFailure()
			.rootCause()
			.hasMessageContaining("mark that one with @WorkhorseDataSource"));
		module.withBean(MarkedPool.class, this.database.dataSource()).run(this::assertBooksOnce);
	}

	@Test
	void handlerWithPlainTransactionalDoesNotCommitThroughASecondPool() {
		this.jdbc.execute(LedgerEntry.TABLES);
		this.application.withBean(TwoManagers.class, this.database.dataSource())
			.withBean(DeclaredBookings.class, this.jdbc)
			.run((context) -> {
				assertThatThrownBy(() -> book(context)).hasMessageContainingAll("'book'", "second pool", "'second'");
				assertThat(bookings()).isEmpty();
				run(context, "book.on-second");
				assertThat(bookings()).containsExactly("attempt 2");
			});
	}

	@Test
	void scopedDataSourceStartsOnlyBehindTheWrapper() {
		ApplicationContextRunner scoped = this.application
			.withInitializer((context) -> context.getBeanFactory().registerScope("refresh", new SimpleThreadScope()))
			.withPropertyValues("app.url=" + this.database.jdbcUrl())
			.withUserConfiguration(ScopedPool.class);
		scoped.run((context) -> assertThat(context).getFailure()
			.hasMessageContainingAll("'pool' is a scoped bean", "new DelegatingDataSource(pool)"));
		scoped.withUserConfiguration(Wrapper.class).run(this::assertRollbackLeavesNoJob);
	}

	private ApplicationContextRunner withManager(DataSource dataSource) {
		return this.application.withBean("transactionManager", JdbcTransactionManager.class,
				() -> new JdbcTransactionManager(dataSource));
	}

	/**
	 * The manual's JPA, without one of its settings.
	 */
	private ApplicationContextRunner withJpa(String missing) {
		return this.application.withUserConfiguration(TenantJpaConfiguration.class)
			.withBean(BeanPostProcessor.class, () -> beforeJpaIsBuilt((factory) -> {
				if (missing.equals("dataSource")) {
					factory.setDataSource(null);
				}
				else if (missing.equals("vendorAdapter")) {
					factory.setJpaVendorAdapter(null);
					factory.setPersistenceProvider(new HibernatePersistenceProvider());
				}
			}));
	}

	private static BeanPostProcessor beforeJpaIsBuilt(Consumer<LocalContainerEntityManagerFactoryBean> change) {
		return new BeanPostProcessor() {

			@Override
			public Object postProcessBeforeInitialization(Object bean, String name) {
				if (bean instanceof LocalContainerEntityManagerFactoryBean factory) {
					change.accept(factory);
				}
				return bean;
			}

		};
	}

	private void assertBooksOnce(ApplicationContext context) {
		assertRollbackLeavesNoJob(context);
		this.jdbc.execute(LedgerEntry.TABLES);
		book(context);
		assertThat(bookings()).containsExactly("attempt 2");
	}

	private void assertRollbackLeavesNoJob(ApplicationContext context) {
		UUID job = transaction(context).execute((status) -> {
			status.setRollbackOnly();
			return enqueue(context);
		});
		assertThat(context.getBean(Jobs.class).find(job)).isEmpty();
	}

	private List<String> bookings() {
		return this.jdbc.queryForList("select text from ledger", String.class);
	}

	private int jobCount() {
		return this.jdbc.queryForObject("select count(*) from workhorse.job", Integer.class);
	}

	private static void book(ApplicationContext context) {
		run(context, "book");
	}

	private static void run(ApplicationContext context, String type) {
		context.getBean(Workflows.class).await(context.getBean(Queue.class).enqueue(type), Void.class, Polling.TIMEOUT);
	}

	private static UUID enqueue(ApplicationContext context) {
		return context.getBean(Queue.class).enqueue("unhandled");
	}

	private static TransactionTemplate transaction(ApplicationContext context) {
		return new TransactionTemplate(context.getBean(PlatformTransactionManager.class));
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

	static class DeclaredBookings {

		private final JdbcTemplate jdbc;

		@Autowired
		@Qualifier("second")
		PlatformTransactionManager second;

		DeclaredBookings(JdbcTemplate jdbc) {
			this.jdbc = jdbc;
		}

		@JobHandler(value = "book", maxAttempts = 2, retryPolicy = "fixed:10ms")
		@Transactional
		void book(JobContext job) {
			new TransactionTemplate(this.second).executeWithoutResult(
					(status) -> this.jdbc.update("insert into ledger (text) values (?)", "attempt " + job.attempt()));
			failFirstAttempt(job);
		}

		@JobHandler(value = "book.on-second", maxAttempts = 2, retryPolicy = "fixed:10ms")
		@Transactional("second")
		void bookOnSecond(JobContext job) {
			book(job);
		}

	}

	@EnableTransactionManagement
	record TwoManagers(DataSource pool) {

		@Bean
		@Primary
		JdbcTransactionManager transactionManager(DataSource dataSource) {
			return new JdbcTransactionManager(dataSource);
		}

		@Bean
		JdbcTransactionManager second() {
			return new JdbcTransactionManager(this.pool);
		}

	}

	static class ScopedPool {

		@Bean
		@Scope(scopeName = "refresh", proxyMode = ScopedProxyMode.TARGET_CLASS)
		DataSource pool(@Value("${app.url}") String url) {
			return new DriverManagerDataSource(url);
		}

	}

	static class Wrapper {

		@Bean
		@Primary
		DataSource dataSource(@Qualifier("pool") DataSource pool) {
			return new DelegatingDataSource(pool);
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
