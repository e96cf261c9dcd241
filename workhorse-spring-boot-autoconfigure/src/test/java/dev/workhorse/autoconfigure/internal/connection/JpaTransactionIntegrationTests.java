package dev.workhorse.autoconfigure.internal.connection;

import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

import javax.sql.DataSource;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import dev.workhorse.ConcurrencyKey;
import dev.workhorse.EnqueueIdempotencyConflictException;
import dev.workhorse.EnqueueOutcome;
import dev.workhorse.JobKey;
import dev.workhorse.Queue;
import dev.workhorse.ReadOnlyTransactionException;
import dev.workhorse.autoconfigure.ExtrasOnRequest;
import dev.workhorse.internal.api.PayloadType;
import dev.workhorse.internal.json.ReadBack;
import dev.workhorse.payload.Jackson2PayloadCodec;
import dev.workhorse.payload.PayloadCodec;
import dev.workhorse.testsupport.Kind;
import jakarta.persistence.CollectionTable;
import jakarta.persistence.ElementCollection;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.Id;
import jakarta.persistence.JoinColumn;
import jakarta.persistence.Table;
import org.hibernate.proxy.HibernateProxy;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * An entity and a job in one JPA transaction.
 */
class JpaTransactionIntegrationTests {

	@AutoClose
	private static final TransactionalApplication application = TransactionalApplication.start(Shop.class,
			ExtrasOnRequest.JPA);

	private static final Orders orders = application.bean(Orders.class);

	@BeforeAll
	static void checkTransactionManager() {
		assertThat(application.bean(PlatformTransactionManager.class)).isInstanceOf(JpaTransactionManager.class);
	}

	@Test
	void entityAndJobCommitTogether() {
		UUID job = orders.place("committed", 1);
		assertThat(application.isOrderStored("committed")).isTrue();
		assertThat(application.isJobStored(job)).isTrue();
	}

	@Test
	void jobIsInvisibleUntilTheCommitOfTheEntity() {
		UUID job = orders.placeAnd("invisible", 1, (id) -> assertThat(application.isJobStored(id)).isFalse());
		assertThat(application.isJobStored(job)).isTrue();
	}

	@Test
	void rollbackKeepsNeitherAndFreesTheKey() {
		AtomicReference<UUID> job = new AtomicReference<>();
		assertThatExceptionOfType(IllegalStateException.class).isThrownBy(() -> orders.placeAnd("failed", 1, (id) -> {
			job.set(id);
			throw new IllegalStateException("after both writes");
		}));
		assertThat(application.isOrderStored("failed")).isFalse();
		assertThat(application.isJobStored(job.get())).isFalse();
		assertThat(application.bean(Queue.class)
			.enqueueWithResult("invoice.send", 2, TransactionalApplication.options("failed"))
			.outcome()).isEqualTo(EnqueueOutcome.ACCEPTED);
	}

	@Test
	void entityThatFailsAtTheFlushTakesTheJobWithIt() {
		orders.place("twice", 1);
		AtomicReference<UUID> job = new AtomicReference<>();
		assertThatExceptionOfType(RuntimeException.class)
			.isThrownBy(() -> orders.placeAgain("twice", "other key", job));
		assertThat(application.isJobStored(job.get())).isFalse();
	}

	@Test
	void replayInAJpaTransactionReturnsTheOriginalJob() {
		UUID original = TransactionalApplication.requestInvoice(application.bean(Queue.class), "replayed", 1);
		assertThat(orders.place("replayed", 1)).isEqualTo(original);
		assertThat(application.isOrderStored("replayed")).isTrue();
	}

	@Test
	void caughtConflictLetsTheOuterTransactionCommit() {
		UUID original = TransactionalApplication.requestInvoice(application.bean(Queue.class), "conflict", 1);
		assertThat(orders.placeDespiteConflict("conflict", 2)).isEqualTo(original);
		assertThat(application.isOrderStored("conflict")).isTrue();
	}

	@Test
	void readOnlyJpaTransactionIsRefused() {
		assertThatExceptionOfType(ReadOnlyTransactionException.class).isThrownBy(() -> orders.placeReadOnly("read"));
	}

	@Test
	void innerTransactionCommitsItsJobAlthoughTheOuterRollsBack() {
		// Hibernate has no savepoints, so this is all the nesting there is
		TransactionTemplate outer = new TransactionTemplate(application.bean(PlatformTransactionManager.class));
		TransactionTemplate inner = new TransactionTemplate(application.bean(PlatformTransactionManager.class));
		inner.setPropagationBehavior(TransactionDefinition.PROPAGATION_REQUIRES_NEW);
		List<UUID> jobs = new ArrayList<>();
		outer.executeWithoutResult((status) -> {
			jobs.add(orders.place("outer", 1));
			jobs.add(inner.execute((own) -> orders.place("inner", 1)));
			status.setRollbackOnly();
		});
		assertThat(application.isOrderStored("outer")).isFalse();
		assertThat(application.isJobStored(jobs.get(0))).isFalse();
		assertThat(application.isOrderStored("inner")).isTrue();
		assertThat(application.isJobStored(jobs.get(1))).isTrue();
	}

	@Test
	@Tag(Kind.EXHAUSTIVE)
	void entityAndJobAreOneTransactionWhereHibernateReleasesConnectionsAfterEach() {
		try (TransactionalApplication other = TransactionalApplication.start(Shop.class, ExtrasOnRequest.JPA,
				"spring.jpa.properties.hibernate.connection"
						+ ".handling_mode=DELAYED_ACQUISITION_AND_RELEASE_AFTER_TRANSACTION")) {
			UUID committed = other.bean(Orders.class).place("committed", 1);
			assertThat(other.isOrderStored("committed")).isTrue();
			assertThat(other.isJobStored(committed)).isTrue();
			AtomicReference<UUID> failed = new AtomicReference<>();
			assertThatExceptionOfType(IllegalStateException.class)
				.isThrownBy(() -> other.bean(Orders.class).placeAnd("failed", 1, (id) -> {
					failed.set(id);
					throw new IllegalStateException("after both writes");
				}));
			assertThat(other.isOrderStored("failed")).isFalse();
			assertThat(other.isJobStored(failed.get())).isFalse();
		}
	}

	@Test
	void proxyOfAnEntityIsTheSameRequestAsTheEntity() {
		Queue queue = application.bean(Queue.class);
		for (String id : List.of("first proxy", "second proxy")) {
			orders.place(id, 1);
			UUID job = queue.enqueue("order.index", new OrderEntity(id));
			new TransactionTemplate(application.bean(PlatformTransactionManager.class))
				.executeWithoutResult((status) -> {
					OrderEntity proxy = application.bean(EntityManager.class).getReference(OrderEntity.class, id);
					assertThat(proxy).isInstanceOf(HibernateProxy.class);
					assertThat(PayloadType.concurrencyKey(proxy)).isEqualTo(id);
					assertThat(queue.enqueue("order.index", proxy)).isEqualTo(job);
				});
		}
	}

	@ParameterizedTest
	@ValueSource(ints = { 2, 3 })
	void proxyIsReadBackAsItsEntity(int jackson) {
		PayloadCodec codec = (jackson != 2) ? application.bean(PayloadCodec.class) : new Jackson2PayloadCodec();
		String id = "tagged " + jackson;
		orders.place(id, 1);
		new JdbcTemplate(application.bean(DataSource.class))
			.execute("create table if not exists order_tags (id text, tags text)");
		new TransactionTemplate(application.bean(PlatformTransactionManager.class)).executeWithoutResult((status) -> {
			TaggedOrder proxy = application.bean(EntityManager.class).getReference(TaggedOrder.class, id);
			assertThat(proxy).isInstanceOf(HibernateProxy.class);
			proxy.getTags().add("gift");
			String json = new ReadBack(codec).exactJson(proxy, codec.write(proxy), null, () -> false);
			assertThat(json).contains(id, "[\"gift\"]");
			status.setRollbackOnly();
		});
	}

	@SpringBootConfiguration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class Shop {

		@Bean
		Orders orders(EntityManager entities, Queue queue) {
			return new Orders(entities, queue);
		}

	}

	static class Orders {

		private final EntityManager entities;

		private final Queue queue;

		Orders(EntityManager entities, Queue queue) {
			this.entities = entities;
			this.queue = queue;
		}

		@Transactional
		UUID place(String id, int amount) {
			this.entities.persist(new OrderEntity(id));
			return TransactionalApplication.requestInvoice(this.queue, id, amount);
		}

		@Transactional
		UUID placeAnd(String id, int amount, Consumer<UUID> then) {
			UUID job = place(id, amount);
			this.entities.flush();
			then.accept(job);
			return job;
		}

		@Transactional
		void placeAgain(String id, String key, AtomicReference<UUID> job) {
			this.entities.persist(new OrderEntity(id));
			job.set(TransactionalApplication.requestInvoice(this.queue, key, 1));
		}

		@Transactional
		UUID placeDespiteConflict(String id, int amount) {
			try {
				return place(id, amount);
			}
			catch (EnqueueIdempotencyConflictException ex) {
				return ex.existingJobId();
			}
		}

		@Transactional(readOnly = true)
		void placeReadOnly(String id) {
			TransactionalApplication.requestInvoice(this.queue, id, 1);
		}

	}

	@Entity
	@Table(name = "orders")
	public static class OrderEntity {

		@Id
		@JobKey
		@ConcurrencyKey
		private String id;

		OrderEntity() {
		}

		OrderEntity(String id) {
			this.id = id;
		}

		public String getId() {
			return this.id;
		}

	}

	@Entity
	@Table(name = "orders")
	@JsonIgnoreProperties("hibernateLazyInitializer")
	public static class TaggedOrder {

		@Id
		private String id;

		@ElementCollection
		@CollectionTable(name = "order_tags", joinColumns = @JoinColumn(name = "id"))
		private List<String> tags = new ArrayList<>();

		public String getId() {
			return this.id;
		}

		public List<String> getTags() {
			return this.tags;
		}

		public void setTags(List<String> tags) {
			this.tags = tags;
		}

	}

}
