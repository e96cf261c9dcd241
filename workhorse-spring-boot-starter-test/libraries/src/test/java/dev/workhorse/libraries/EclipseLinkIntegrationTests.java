package dev.workhorse.libraries;

import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Consumer;

import javax.sql.DataSource;

import dev.workhorse.Queue;
import dev.workhorse.autoconfigure.WorkhorseAutoConfiguration;
import dev.workhorse.handler.JobContext;
import dev.workhorse.handler.JobHandler;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.Polling;
import dev.workhorse.testsupport.TestDatabase;
import dev.workhorse.workflow.Workflows;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.Id;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.orm.jpa.LocalContainerEntityManagerFactoryBean;
import org.springframework.orm.jpa.SharedEntityManagerCreator;
import org.springframework.orm.jpa.persistenceunit.PersistenceManagedTypes;
import org.springframework.orm.jpa.vendor.EclipseLinkJpaVendorAdapter;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.event.TransactionPhase;
import org.springframework.transaction.event.TransactionalEventListener;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * EclipseLink returns its connection to the pool before Spring calls the listeners of a
 * transaction.
 */
@Tag(Kind.COMPATIBILITY)
class EclipseLinkIntegrationTests {

	private static TestDatabase database;

	private static AnnotationConfigApplicationContext context;

	private final JdbcTemplate jdbc = new JdbcTemplate(database.dataSource());

	@BeforeAll
	static void start() {
		database = TestDatabase.create("purchases",
				(dataSource) -> new JdbcTemplate(dataSource).execute("create table purchase (name text primary key)"));
		context = new AnnotationConfigApplicationContext();
		TestPropertyValues
			.of("spring.datasource.url=" + database.jdbcUrl(), "spring.datasource.username=" + database.username(),
					"spring.datasource.password=" + database.password())
			.applyTo(context);
		context.register(Shop.class);
		context.refresh();
	}

	@AfterAll
	static void stop() {
		context.close();
		database.close();
	}

	@Test
	void listenersEnqueueAfterACommit() {
		inTransaction(false, "committed", (status) -> buy("committed"));
		assertThat(jobsOf("committed")).containsExactlyInAnyOrder("inside", "after-commit", "after-completion");
	}

	@Test
	void listenersEnqueueAfterARollbackThatTakesItsOwnJobBack() {
		inTransaction(false, "undone", (status) -> {
			buy("undone");
			status.setRollbackOnly();
		});
		assertThat(jobsOf("undone")).containsExactlyInAnyOrder("after-rollback", "after-completion");
	}

	@Test
	void listenersEnqueueAfterATransactionThatUsedNoConnection() {
		inTransaction(false, "unused", (status) -> {
		});
		assertThat(jobsOf("unused")).containsExactlyInAnyOrder("after-commit", "after-completion");
	}

	@Test
	void listenersEnqueueAfterAReadOnlyTransaction() {
		inTransaction(true, "read",
				(status) -> context.getBean(Listeners.class).entities().find(Purchase.class, "read"));
		assertThat(jobsOf("read")).containsExactlyInAnyOrder("after-commit", "after-completion");
	}

	@Test
	void transactionalHandlerCommitsOnceAndItsListenersEnqueue() {
		UUID job = context.getBean(Queue.class).enqueue("buy");
		context.getBean(Workflows.class).await(job, Void.class, Polling.TIMEOUT);
		assertThat(this.jdbc.queryForList("select name from purchase where name like 'attempt%'", String.class))
			.containsExactly("attempt-2");
		Polling.await("the listeners' jobs").until(() -> jobsOf("attempt-2"), (types) -> types.size() == 2);
		assertThat(jobsOf("attempt-1")).containsExactlyInAnyOrder("after-rollback", "after-completion");
	}

	private static void inTransaction(boolean readOnly, String name, Consumer<TransactionStatus> work) {
		TransactionTemplate transaction = new TransactionTemplate(context.getBean(JpaTransactionManager.class));
		transaction.setReadOnly(readOnly);
		transaction.executeWithoutResult((status) -> {
			context.publishEvent(new Bought(name));
			work.accept(status);
		});
	}

	private static void buy(String name) {
		context.getBean(Listeners.class).entities().persist(new Purchase(name));
		context.getBean(Queue.class).enqueue("inside", new Bought(name));
	}

	private List<String> jobsOf(String name) {
		return this.jdbc.queryForList("select type from workhorse.job where cast(payload as jsonb) ->> 'name' = ?",
				String.class, name);
	}

	record Bought(String name) {
	}

	@Entity(name = "Purchase")
	public static class Purchase {

		@Id
		String name;

		protected Purchase() {
		}

		Purchase(String name) {
			this.name = name;
		}

	}

	record Listeners(Queue queue, EntityManager entities) {

		@TransactionalEventListener
		void afterCommit(Bought event) {
			this.queue.enqueue("after-commit", event);
		}

		@TransactionalEventListener(phase = TransactionPhase.AFTER_ROLLBACK)
		void afterRollback(Bought event) {
			this.queue.enqueue("after-rollback", event);
		}

		@TransactionalEventListener(phase = TransactionPhase.AFTER_COMPLETION)
		void afterCompletion(Bought event) {
			this.queue.enqueue("after-completion", event);
		}

		@JobHandler(value = "buy", transactional = true, maxAttempts = 2, retryPolicy = "fixed:10ms")
		void buy(JobContext job) {
			String name = "attempt-" + job.attempt();
			this.entities.persist(new Purchase(name));
			context.publishEvent(new Bought(name));
			if (job.attempt() == 1) {
				throw new IllegalStateException("The shop is closed");
			}
		}

	}

	@EnableTransactionManagement
	@ImportAutoConfiguration({ DataSourceAutoConfiguration.class, WorkhorseAutoConfiguration.class })
	static class Shop {

		@Bean
		LocalContainerEntityManagerFactoryBean entityManagerFactory(DataSource dataSource) {
			LocalContainerEntityManagerFactoryBean factory = new LocalContainerEntityManagerFactoryBean();
			factory.setDataSource(dataSource);
			factory.setJpaVendorAdapter(new EclipseLinkJpaVendorAdapter());
			factory.setManagedTypes(PersistenceManagedTypes.of(Purchase.class.getName()));
			factory.setJpaPropertyMap(Map.of("eclipselink.weaving", "false"));
			return factory;
		}

		@Bean
		JpaTransactionManager transactionManager(EntityManagerFactory factory) {
			return new JpaTransactionManager(factory);
		}

		@Bean
		Listeners listeners(Queue queue, EntityManagerFactory factory) {
			return new Listeners(queue, SharedEntityManagerCreator.createSharedEntityManager(factory));
		}

	}

}
