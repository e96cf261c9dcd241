package dev.workhorse.autoconfigure.internal.event;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;

import javax.sql.DataSource;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import dev.workhorse.ConcurrencyKey;
import dev.workhorse.JobKey;
import dev.workhorse.JobStoreException;
import dev.workhorse.autoconfigure.TestJobStore;
import dev.workhorse.docs.TenantStores;
import dev.workhorse.event.DurableEventListener;
import dev.workhorse.handler.JobHandler;
import dev.workhorse.internal.loop.NodeClock;
import dev.workhorse.internal.operations.reports.Internals;
import dev.workhorse.internal.view.WorkerNode;
import dev.workhorse.runtime.Timers;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.Polling;
import dev.workhorse.testsupport.StatementCounter;
import dev.workhorse.testsupport.TestDatabase;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.InitializingBean;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.LazyInitializationBeanFactoryPostProcessor;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.core.ResolvableType;
import org.springframework.core.ResolvableTypeProvider;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/**
 * Tests for events of a node that lacks the beans of their listeners.
 */
class StoredListenersIntegrationTests {

	@AutoClose
	private static final TestDatabase database = TestJobStore.migratedDatabase();

	private final JdbcTemplate jdbc = new JdbcTemplate(database.dataSource());

	private final ApplicationContextRunner worker = TestJobStore.application(database).withBean(Receipts.class);

	private final ApplicationContextRunner web = TestJobStore.application(database)
		.withPropertyValues("workhorse.worker.enabled=false");

	@BeforeEach
	void forget() {
		this.jdbc.execute("truncate workhorse.job, workhorse.job_run, workhorse.job_outcome, workhorse.declaration");
	}

	@Test
	void eventWaitsForAWorkerThatIsDownUnlessItsTransactionRollsBack() {
		startAndStop(this.worker);
		this.web.run((context) -> {
			transaction(context).executeWithoutResult((status) -> {
				context.publishEvent(new Paid("A-1", "acme"));
				status.setRollbackOnly();
			});
			transaction(context).executeWithoutResult((status) -> context.publishEvent(new Paid("A-2", "acme")));
		});
		assertThat(types()).containsExactly("receipt");
		this.worker.withPropertyValues("workhorse.worker.queues.mail.concurrency=1")
			.run((context) -> Polling.await("the receipt")
				.untilAsserted(() -> assertThat(context.getBean(Receipts.class).sent).containsExactly("A-2")));
	}

	@Test
	void nodesWithAndWithoutTheBeanStoreTheSameJobOnce() {
		this.worker.run((withBean) -> this.web.run((withoutBean) -> {
			withBean.publishEvent(new Paid("A-1", "acme"));
			withoutBean.publishEvent(new Paid("A-1", "acme"));
			withoutBean.publishEvent(new Paid("A-2", "acme"));
			withBean.publishEvent(new Paid("A-2", "acme"));
		}));
		assertThat(this.jdbc.queryForList("select concat_ws(' ', type, queue, concurrency_key) from workhorse.job",
				String.class))
			.containsExactly("receipt mail acme", "receipt mail acme");
	}

	@Test
	@Tag(Kind.EXHAUSTIVE)
	void nodeWithSomeOfTheBeansEnqueuesOnceForEachListenerAndKeepsItsOwnQueue() {
		this.web.withBean(Audits.class).withPropertyValues("audits=old").run((web) -> {
			startAndStop(this.worker.withBean(Audits.class).withPropertyValues("audits=new"));
			NodeClock.advance(Duration.ofSeconds(5));
			web.publishEvent(new Paid("A-1", "acme"));
			web.publishEvent(new Viewed());
		});
		assertThat(this.jdbc.queryForList("select type || ' ' || queue from workhorse.job", String.class))
			.containsExactlyInAnyOrder("receipt mail", "audit old");
	}

	@Test
	@Tag(Kind.EXHAUSTIVE)
	void supertypesAndTypeArgumentsMatchAsOnTheWorker() {
		startAndStop(TestJobStore.application(database).withBean(Matching.class));
		this.web.run((context) -> {
			context.publishEvent(new Packed("A-1"));
			context.publishEvent(new Shipped("A-1"));
			context.publishEvent(new Shipped("A-1"));
			context.publishEvent(new Created<>(17));
			context.publishEvent(new Created<>(true));
			assertThatIllegalArgumentException().isThrownBy(() -> context.publishEvent(new Envelope<>("text")))
				.withMessageContainingAll("'envelope'", "ResolvableTypeProvider");
		});
		assertThat(types()).containsExactly("number", "progress", "progress");
	}

	@Test
	void runningNodeLearnsOfANewListenerWithinFiveSeconds() {
		this.web.run((web) -> {
			web.publishEvent(new Paid("before", "acme"));
			startAndStop(this.worker);
			NodeClock.advance(Duration.ofSeconds(5));
			web.publishEvent(new Paid("after", "acme"));
		});
		assertThat(this.jdbc.queryForList("select payload ->> 'order' from workhorse.job", String.class))
			.containsExactly("after");
	}

	@Test
	@Tag(Kind.EXHAUSTIVE)
	void eventsCostNoStatementOfTheirOwn() {
		startAndStop(this.worker);
		Thread publisher = Thread.currentThread();
		List<String> onPublisher = new CopyOnWriteArrayList<>();
		StatementCounter counter = StatementCounter.on(database.dataSource(), (sql) -> {
			if (Thread.currentThread().equals(publisher)) {
				onPublisher.add(sql);
			}
		});
		this.web.withBean(DataSource.class, () -> new DelegatingDataSource(counter.dataSource())).run((context) -> {
			context.publishEvent(new Paid("first", "acme"));
			counter.reset();
			onPublisher.clear();
			NodeClock.advance(Duration.ofSeconds(5));
			for (int i = 0; i < 1_000; i++) {
				context.publishEvent(new Viewed());
			}
			assertThat(onPublisher).isEmpty();
			assertThat(counter.sql()).filteredOn((sql) -> sql.contains("workhorse.declaration")).hasSizeBetween(1, 5);
			context.publishEvent(new Paid("second", "acme"));
			assertThat(onPublisher).hasSize(1);
		});
	}

	@Test
	@Tag(Kind.EXHAUSTIVE)
	void outageFailsOnlyEventsThatHaveOrMayHaveAListener() {
		startAndStop(this.worker);
		AtomicBoolean down = new AtomicBoolean(true);
		DataSource failing = new DelegatingDataSource(database.dataSource()) {

			@Override
			public Connection getConnection() throws SQLException {
				if (down.get()) {
					throw new SQLException("Connection refused", "08001");
				}
				return super.getConnection();
			}

		};
		this.web.withBean(DataSource.class, () -> failing)
			.withPropertyValues("workhorse.schema.mode=none")
			.run((context) -> {
				assertThatExceptionOfType(JobStoreException.class)
					.isThrownBy(() -> context.publishEvent(new Paid("A-1", "acme")))
					.withMessageContaining("publish it again");
				down.set(false);
				context.publishEvent(new Paid("A-1", "acme"));
				down.set(true);
				NodeClock.advance(Duration.ofSeconds(5));
				context.publishEvent(new Viewed());
				assertThatExceptionOfType(RuntimeException.class)
					.isThrownBy(() -> context.publishEvent(new Paid("A-2", "acme")))
					.withStackTraceContaining("Connection refused");
				down.set(false);
			});
		assertThat(types()).containsExactly("receipt");
	}

	@Test
	@Tag(Kind.EXHAUSTIVE)
	void lazyNodesShareEventsFromInitAndDestroyMethods() {
		startAndStop(lazy(this.worker));
		startAndStop(lazy(this.web).withBean("publisher", Publisher.class).withBean(Starter.class));
		assertThat(this.jdbc.queryForList("select payload ->> 'order' from workhorse.job", String.class))
			.containsExactlyInAnyOrder("created", "destroyed");
	}

	@Test
	@Tag(Kind.EXHAUSTIVE)
	void workerOfTheNextReleaseEndsTheListenerAndRunsItsLastJobs() {
		startAndStop(this.worker);
		this.web.run((web) -> {
			web.publishEvent(new Paid("A-1", "acme"));
			this.jdbc.update("update workhorse.declaration set declared_until = now() - interval '11 minutes'");
			TestJobStore.application(database)
				.withBean(LastReceipts.class)
				.withPropertyValues("workhorse.worker.queues.mail.concurrency=1", "workhorse.retention.interval=1s")
				.run((next) -> {
					Polling.await("the last job").until(() -> !next.getBean(LastReceipts.class).sent.isEmpty());
					Polling.await("the end").until(() -> {
						NodeClock.advance(Duration.ofSeconds(1));
						Timers.heartbeat(next.getBean(Workhorse.class));
						return this.jdbc.queryForList("select from workhorse.declaration").isEmpty();
					});
				});
			NodeClock.advance(Duration.ofSeconds(5));
			web.publishEvent(new Paid("A-2", "acme"));
		});
		assertThat(types()).containsExactly("receipt");
	}

	@Test
	@Tag(Kind.EXHAUSTIVE)
	void renamedListenerDoesNotStartBesideTheOldOneUntilItFollowsACure() {
		ApplicationContextRunner renamed = this.web.withBean(RenamedReceipts.class).withPropertyValues("id=renamed");
		this.worker.run((old) -> {
			awaitWorker(old);
			renamed.run((context) -> assertThat(context).getFailure()
				.rootCause()
				.hasMessageContainingAll("'renamed' is new", "set id = \"receipt\"", "@JobHandler(\"receipt\")"));
			renamed.withPropertyValues("id=receipt").run((context) -> context.publishEvent(new Paid("A-1", "acme")));
			assertThat(types()).containsExactly("receipt");
			startAndStop(renamed.withBean(LastReceipts.class));
			startAndStop(renamed.withPropertyValues("id=other", "spring.profiles.active=other"));
			// A listener that is already stored is no rename.
			startAndStop(renamed);
		});
	}

	@Test
	@Tag(Kind.EXHAUSTIVE)
	void listenerMayBeRenamedOnceTheOldWorkersHaveStopped() {
		this.worker.run(StoredListenersIntegrationTests::awaitWorker);
		startAndStop(this.web.withBean(RenamedReceipts.class).withPropertyValues("id=renamed"));
	}

	private static void awaitWorker(ApplicationContext context) {
		Polling.await("the worker")
			.until(() -> Internals.of(context.getBean(Workhorse.class))
				.jobs()
				.workers()
				.stream()
				.anyMatch(WorkerNode::alive));
	}

	@Test
	@Tag(Kind.EXHAUSTIVE)
	void eventGoesToItsStoreEvenIfNoWorkerHasOpenedThatYet() {
		try (TestDatabase globex = TestJobStore.migratedDatabase()) {
			startAndStop(this.worker.withBean(TenantStores.class,
					() -> new TenantStores(Map.of("acme", database.dataSource()))));
			this.web
				.withBean(TenantStores.class,
						() -> new TenantStores(Map.of("acme", database.dataSource(), "globex", globex.dataSource())))
				.run((context) -> {
					for (String store : List.of("acme", "globex")) {
						context.getBean(Workhorse.class).inStore(store, () -> {
							context.publishEvent(new Paid("A-1", store));
							return store;
						});
					}
					context.publishEvent(new Viewed());
					assertThatExceptionOfType(JobStoreException.class)
						.isThrownBy(() -> context.publishEvent(new Paid("A-2", "nobody")))
						.withMessageContaining("set the tenant first");
				});
			String keys = "select concurrency_key from workhorse.job";
			assertThat(this.jdbc.queryForList(keys, String.class)).containsExactly("acme");
			assertThat(new JdbcTemplate(globex.dataSource()).queryForList(keys, String.class))
				.containsExactly("globex");
		}
	}

	private List<String> types() {
		return this.jdbc.queryForList("select type from workhorse.job order by type", String.class);
	}

	private static void startAndStop(ApplicationContextRunner node) {
		node.run((context) -> assertThat(context).hasNotFailed());
	}

	private static ApplicationContextRunner lazy(ApplicationContextRunner node) {
		return node.withInitializer(
				(context) -> context.addBeanFactoryPostProcessor(new LazyInitializationBeanFactoryPostProcessor()));
	}

	private static TransactionTemplate transaction(ApplicationContext context) {
		return new TransactionTemplate(context.getBean(PlatformTransactionManager.class));
	}

	record Paid(@JobKey String order, @ConcurrencyKey String customer) {
	}

	record Viewed() {
	}

	@JsonTypeInfo(use = JsonTypeInfo.Id.CLASS)
	interface Progress {

	}

	record Packed(@JobKey String order) implements Progress {
	}

	record Shipped(@JobKey String order) implements Progress {
	}

	record Envelope<T>(T content) {
	}

	record Created<T>(T value) implements ResolvableTypeProvider {

		@Override
		public ResolvableType getResolvableType() {
			return ResolvableType.forClassWithGenerics(Created.class, this.value.getClass());
		}

	}

	static class Receipts {

		final List<String> sent = new CopyOnWriteArrayList<>();

		@DurableEventListener(id = "receipt", queue = "mail")
		void send(Paid paid) {
			this.sent.add(paid.order());
		}

	}

	static class LastReceipts {

		final List<String> sent = new CopyOnWriteArrayList<>();

		@JobHandler("receipt")
		void send(Paid paid) {
			this.sent.add(paid.order());
		}

	}

	static class RenamedReceipts {

		@DurableEventListener(id = "${id}", queue = "mail")
		void mail(Paid paid) {
		}

	}

	static class Audits {

		@DurableEventListener(id = "audit", queue = "${audits}")
		void record(Paid paid) {
		}

	}

	static class Matching {

		@DurableEventListener(id = "progress")
		void progress(Progress event) {
		}

		@DurableEventListener(id = "number")
		void number(Created<? extends Number> event) {
		}

		@DurableEventListener(id = "text")
		void text(Created<String> event) {
		}

		@DurableEventListener(id = "envelope")
		void envelope(Envelope<String> event) {
		}

	}

	record Publisher(ApplicationEventPublisher events) implements InitializingBean, DisposableBean {

		@Override
		public void afterPropertiesSet() {
			this.events.publishEvent(new Paid("created", "acme"));
		}

		@Override
		public void destroy() {
			this.events.publishEvent(new Paid("destroyed", "acme"));
		}

	}

	/** Stays eager, and so has the publisher created early. */
	record Starter(Publisher publisher) implements SmartInitializingSingleton {

		@Override
		public void afterSingletonsInstantiated() {
		}

	}

}
