package dev.workhorse.autoconfigure.internal.connection;

import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Predicate;

import dev.workhorse.Queue;
import dev.workhorse.autoconfigure.ExtrasOnRequest;
import dev.workhorse.observation.WorkhorseListener;
import dev.workhorse.testsupport.Kind;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.Id;
import jakarta.persistence.PostPersist;
import jakarta.persistence.Table;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.hibernate.autoconfigure.HibernateJpaAutoConfiguration;
import org.springframework.context.annotation.Import;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.event.TransactionPhase;
import org.springframework.transaction.event.TransactionalEventListener;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Requests made by listeners that a transaction calls when it ends, while its thread
 * holds the only connection of the pool.
 */
class AfterCommitIntegrationTests {

	@ParameterizedTest
	@CsvSource({ "true, true, HOLD", "true, false, HOLD", "true, true, RELEASE_AFTER_TRANSACTION",
			"true, false, RELEASE_AFTER_TRANSACTION", "false, true, HOLD", "false, false, HOLD" })
	@Tag(Kind.EXHAUSTIVE)
	void requestAfterTheEndIsStoredWhenTheCallReturnsAndOneBeforeItWithTheTransaction(boolean jpa, boolean autoCommit,
			String hibernate) {
		try (TransactionalApplication application = start((jpa) ? JpaShop.class : JdbcShop.class, autoCommit,
				hibernate)) {
			PlatformTransactionManager manager = application.bean(PlatformTransactionManager.class);
			assertThat(manager instanceof JpaTransactionManager).isEqualTo(jpa);
			Listeners listeners = application.bean(Listeners.class);
			List<UUID> counted = application.bean(Counter.class).jobs;
			listeners.stored = application::isJobStored;
			TransactionTemplate transaction = new TransactionTemplate(manager);
			transaction.executeWithoutResult((status) -> application.context().publishEvent("committed"));
			assertThat(listeners.seen).containsExactlyInAnyOrder("BEFORE_COMMIT false", "AFTER_COMMIT true",
					"AFTER_COMPLETION true");
			assertThat(listeners.jobs).allMatch(application::isJobStored).containsExactlyInAnyOrderElementsOf(counted);
			listeners.seen.clear();
			transaction.executeWithoutResult((status) -> {
				application.context().publishEvent("rolled back");
				status.setRollbackOnly();
			});
			assertThat(listeners.seen).containsExactlyInAnyOrder("AFTER_ROLLBACK true", "AFTER_COMPLETION true");
			assertThat(listeners.jobs).containsExactlyInAnyOrderElementsOf(counted);
		}
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void requestOfAnEntityThatIsFlushedByTheCommitBelongsToTheTransaction(boolean autoCommit) {
		try (TransactionalApplication application = start(JpaShop.class, autoCommit, "HOLD")) {
			List<UUID> jobs = new ArrayList<>();
			ShopOrder.persisted = (id) -> {
				jobs.add(application.bean(Queue.class).enqueue("persisted", id));
				assertThat(jobs).noneMatch(application::isJobStored);
			};
			new TransactionTemplate(application.bean(PlatformTransactionManager.class)).executeWithoutResult(
					(status) -> application.bean(EntityManager.class).persist(new ShopOrder("flushed")));
			assertThat(application.isOrderStored("flushed")).isTrue();
			assertThat(jobs).singleElement().matches(application::isJobStored);
		}
	}

	private static TransactionalApplication start(Class<?> shop, boolean autoCommit, String hibernate) {
		return TransactionalApplication.start(shop, ExtrasOnRequest.JPA,
				"spring.datasource.hikari.auto-commit=" + autoCommit, "spring.datasource.hikari.maximum-pool-size=1",
				"spring.datasource.hikari.connection-timeout=10000",
				"spring.jpa.properties.hibernate.connection.handling_mode=DELAYED_ACQUISITION_AND_" + hibernate);
	}

	@SpringBootConfiguration(proxyBeanMethods = false)
	@EnableAutoConfiguration(exclude = HibernateJpaAutoConfiguration.class)
	@Import({ Listeners.class, Counter.class })
	static class JdbcShop {

	}

	@SpringBootConfiguration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@Import({ Listeners.class, Counter.class })
	static class JpaShop {

	}

	static class Listeners {

		private final List<String> seen = new ArrayList<>();

		private final List<UUID> jobs = new ArrayList<>();

		private final Queue queue;

		private Predicate<UUID> stored = (job) -> false;

		Listeners(Queue queue) {
			this.queue = queue;
		}

		@TransactionalEventListener(phase = TransactionPhase.BEFORE_COMMIT)
		void beforeCommit(String event) {
			enqueue(TransactionPhase.BEFORE_COMMIT);
		}

		@TransactionalEventListener
		void afterCommit(String event) {
			enqueue(TransactionPhase.AFTER_COMMIT);
		}

		@TransactionalEventListener(phase = TransactionPhase.AFTER_ROLLBACK)
		void afterRollback(String event) {
			enqueue(TransactionPhase.AFTER_ROLLBACK);
		}

		@TransactionalEventListener(phase = TransactionPhase.AFTER_COMPLETION)
		void afterCompletion(String event) {
			enqueue(TransactionPhase.AFTER_COMPLETION);
		}

		private void enqueue(TransactionPhase phase) {
			UUID job = this.queue.enqueue("event", phase.name());
			this.jobs.add(job);
			this.seen.add(phase + " " + this.stored.test(job));
		}

	}

	static class Counter implements WorkhorseListener {

		private final List<UUID> jobs = new ArrayList<>();

		@Override
		public void onEnqueue(EnqueueDecided decided) {
			this.jobs.add(decided.jobId());
		}

	}

	@Entity
	@Table(name = "orders")
	static class ShopOrder {

		private static Consumer<String> persisted = (id) -> {
		};

		@Id
		private String id;

		ShopOrder() {
		}

		ShopOrder(String id) {
			this.id = id;
		}

		@PostPersist
		void persisted() {
			persisted.accept(this.id);
		}

	}

}
