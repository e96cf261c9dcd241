package dev.workhorse.internal.transaction;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

import com.zaxxer.hikari.HikariDataSource;
import dev.workhorse.CoreDatabase;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.EnqueueRequest;
import dev.workhorse.Queue;
import dev.workhorse.conductor.EmitOptions;
import dev.workhorse.conductor.InvokeOptions;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.internal.operations.reports.Internals;
import dev.workhorse.observation.WorkhorseListener;
import dev.workhorse.operations.Audit;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.Polling;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Requests made in the callbacks of a transaction. The pool has one connection, which the
 * thread holds until the last callback has returned.
 */
@Tag(Kind.EXHAUSTIVE)
class AfterTransactionIntegrationTests {

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.create();

	private final String name = database.unique("after");

	@BeforeAll
	static void createTable() {
		database.jdbc().execute("create table business (name text primary key)");
	}

	static Stream<Arguments> requests() {
		return Arrays.stream(Request.values())
			.flatMap((request) -> Arrays.stream(Setting.values()).map((setting) -> Arguments.of(request, setting)));
	}

	@ParameterizedTest
	@MethodSource("requests")
	void requestAfterTheCommitCommitsByItself(Request request, Setting setting) {
		try (HikariDataSource pool = setting.pool()) {
			Workhorse workhorse = Workhorse.builder(pool).build();
			setting.transaction(pool).executeWithoutResult((status) -> register(new TransactionSynchronization() {

				@Override
				public void afterCommit() {
					request.make(workhorse, AfterTransactionIntegrationTests.this.name);
					assertThat(request.isStored(AfterTransactionIntegrationTests.this.name)).isEqualTo(setting.told);
				}

			}));
			assertThat(request.isStored(this.name)).isTrue();
		}
	}

	@ParameterizedTest
	@MethodSource("requests")
	void requestAfterTheCompletionCommitsByItself(Request request, Setting setting) {
		try (HikariDataSource pool = setting.pool()) {
			Workhorse workhorse = Workhorse.builder(pool).build();
			List<Boolean> stored = new CopyOnWriteArrayList<>();
			setting.transaction(pool).executeWithoutResult((status) -> {
				register(new TransactionSynchronization() {

					@Override
					public void afterCompletion(int completion) {
						request.make(workhorse, AfterTransactionIntegrationTests.this.name);
						stored.add(request.isStored(AfterTransactionIntegrationTests.this.name));
					}

				});
				status.setRollbackOnly();
			});
			assertThat(stored).containsExactly(true);
		}
	}

	@ParameterizedTest
	@MethodSource("requests")
	void requestBeforeTheCommitBelongsToTheTransaction(Request request, Setting setting) {
		try (HikariDataSource pool = setting.pool()) {
			Workhorse workhorse = Workhorse.builder(pool).build();
			List<Boolean> stored = new CopyOnWriteArrayList<>();
			setting.transaction(pool).executeWithoutResult((status) -> {
				register(new TransactionSynchronization() {

					@Override
					public void beforeCompletion() {
						request.make(workhorse, AfterTransactionIntegrationTests.this.name);
						stored.add(request.isStored(AfterTransactionIntegrationTests.this.name));
					}

				});
				status.setRollbackOnly();
			});
			assertThat(stored).containsExactly(false);
			assertThat(request.isStored(this.name)).isFalse();
		}
	}

	@ParameterizedTest
	@EnumSource(Setting.class)
	void requestAfterTheCommitIsCountedAndWakesTheWorker(Setting setting) {
		List<String> counted = new CopyOnWriteArrayList<>();
		AtomicInteger ran = new AtomicInteger();
		try (HikariDataSource pool = setting.pool()) {
			Workhorse node = Workhorse.builder(pool)
				.workerDataSource(database.dataSource())
				.pollInterval(Duration.ofMinutes(1))
				.handler(HandlerDefinition.of(this.name, String.class, (payload, job) -> ran.incrementAndGet()))
				.listener(new WorkhorseListener() {

					@Override
					public void onEnqueue(EnqueueDecided decided) {
						counted.add(decided.type());
					}

				})
				.build();
			node.start();
			try {
				// the first look for jobs is over
				Polling.await("polled").until(() -> Internals.of(node).workerStatus().sincePoll() != null);
				setting.transaction(pool)
					.executeWithoutResult(
							(status) -> register(new AfterCommit(() -> node.queue().enqueue(this.name, 1))));
				assertThat(counted).containsExactly(this.name);
				Polling.await("ran").until(() -> ran.get() == 1);
			}
			finally {
				node.stop(Duration.ofSeconds(10));
			}
		}
	}

	@ParameterizedTest
	@EnumSource(Setting.class)
	void listenerThatEnqueuesWhenItIsToldOfATransactionsJobBreaksNothing(Setting setting) {
		try (HikariDataSource pool = setting.pool()) {
			Workhorse[] workhorse = new Workhorse[1];
			workhorse[0] = Workhorse.builder(pool).listener(new WorkhorseListener() {

				@Override
				public void onEnqueue(EnqueueDecided decided) {
					if (decided.type().equals(AfterTransactionIntegrationTests.this.name)) {
						workhorse[0].queue().enqueue(decided.type() + "-follows", 1);
					}
				}

			}).build();
			setting.transaction(pool).executeWithoutResult((status) -> {
				workhorse[0].queue().enqueue(this.name, 1);
				workhorse[0].queue().enqueue(this.name, 2);
			});
			assertThat(database.count("job where type = '" + this.name + "-follows'")).isEqualTo(2);
		}
	}

	@Test
	void jobIsCountedAlthoughAnotherCallbackFails() {
		List<String> counted = new CopyOnWriteArrayList<>();
		Workhorse workhorse = database.builder().listener(new WorkhorseListener() {

			@Override
			public void onEnqueue(EnqueueDecided decided) {
				counted.add(decided.type());
			}

		}).build();
		try {
			database.transaction().executeWithoutResult((status) -> {
				register(new AfterCommit(() -> {
					throw new IllegalStateException("in the first callback");
				}));
				workhorse.queue().enqueue(this.name, 1);
			});
		}
		catch (IllegalStateException ex) {
			assertThat(ex).hasMessage("in the first callback");
		}
		assertThat(counted).containsExactly(this.name);
	}

	@ParameterizedTest
	@EnumSource(Setting.class)
	void transactionBegunInACallbackIsJoined(Setting setting) {
		try (HikariDataSource pool = database.database().newDataSource((config) -> {
			config.setAutoCommit(setting.autoCommit);
			config.setMaximumPoolSize(2);
		})) {
			Queue queue = Workhorse.builder(pool).build().queue();
			TransactionTemplate inner = setting.transaction(pool);
			inner.setPropagationBehavior(TransactionDefinition.PROPAGATION_REQUIRES_NEW);
			setting.transaction(pool)
				.executeWithoutResult((status) -> register(new AfterCommit(() -> inner.executeWithoutResult((begun) -> {
					queue.enqueue(this.name, 1);
					begun.setRollbackOnly();
				}))));
			assertThat(database.count("job where type = '" + this.name + "'")).isZero();
		}
	}

	@Test
	void stateOfTheHeldConnectionIsAsItWas() {
		try (HikariDataSource pool = Setting.WITHOUT_AUTO_COMMIT.pool()) {
			Queue queue = Workhorse.builder(pool).build().queue();
			TransactionTemplate strict = Setting.WITHOUT_AUTO_COMMIT.transaction(pool);
			strict.setIsolationLevel(TransactionDefinition.ISOLATION_SERIALIZABLE);
			strict.setReadOnly(true);
			strict.executeWithoutResult((status) -> register(new AfterCommit(() -> {
				queue.enqueue(this.name, 1);
				assertThat(new JdbcTemplate(pool).queryForObject("show transaction_isolation", String.class))
					.isEqualTo("serializable");
			})));
			assertThat(database.count("job where type = '" + this.name + "'")).isOne();
		}
	}

	@Test
	void failedStatementOfACallbackDoesNotHurtTheRequest() {
		try (HikariDataSource pool = Setting.WITHOUT_AUTO_COMMIT.pool()) {
			Queue queue = Workhorse.builder(pool).build().queue();
			Setting.WITHOUT_AUTO_COMMIT.transaction(pool)
				.executeWithoutResult((status) -> register(new AfterCommit(() -> {
					try {
						new JdbcTemplate(pool).execute("select 1 / 0");
					}
					catch (RuntimeException ex) {
						queue.enqueue(this.name, 1);
					}
				})));
			assertThat(database.count("job where type = '" + this.name + "'")).isOne();
		}
	}

	private static void register(TransactionSynchronization synchronization) {
		TransactionSynchronizationManager.registerSynchronization(synchronization);
	}

	private record AfterCommit(Runnable action) implements TransactionSynchronization {

		@Override
		public void afterCommit() {
			this.action.run();
		}

	}

	/**
	 * How pool and transaction manager are set up.
	 */
	enum Setting {

		WITH_AUTO_COMMIT(true, true), WITHOUT_AUTO_COMMIT(false, true), WITH_AUTO_COMMIT_NOT_TOLD(true, false),
		WITHOUT_AUTO_COMMIT_NOT_TOLD(false, false);

		private final boolean autoCommit;

		/** Whether the transaction manager tells the job store of the end. */
		private final boolean told;

		Setting(boolean autoCommit, boolean told) {
			this.autoCommit = autoCommit;
			this.told = told;
		}

		private HikariDataSource pool() {
			return database.database().newDataSource((config) -> {
				config.setAutoCommit(this.autoCommit);
				config.setMaximumPoolSize(1);
				config.setConnectionTimeout(5_000);
			});
		}

		private TransactionTemplate transaction(HikariDataSource pool) {
			DataSourceTransactionManager manager = new DataSourceTransactionManager(pool);
			if (this.told) {
				manager.addListener(Workhorse.transactionListener());
			}
			return new TransactionTemplate(manager);
		}

	}

	/**
	 * What is requested, with a name of its own each time.
	 */
	@SuppressWarnings("ImmutableEnumChecker") // functions do not change
	enum Request {

		ENQUEUE("job where type = '%s'",
				(workhorse, name) -> workhorse.queue().enqueue(name, 1, EnqueueOptions.idempotencyKey(name))),

		ENQUEUE_ALL("job where type = '%s'",
				(workhorse, name) -> workhorse.queue()
					.enqueueAll(List.of(new EnqueueRequest(name, 1, EnqueueOptions.idempotencyKey(name))))),

		INVOKE("job where type = '%s'",
				(workhorse, name) -> workhorse.conductor().invoke(name, 1, InvokeOptions.dedupeKey(name))),

		EMIT("event where name = '%s'",
				(workhorse, name) -> workhorse.conductor().emit(name, 1, EmitOptions.dedupeKey(name))),

		OPERATION("queue_control where queue = '%s'", (workhorse, name) -> {
			workhorse.jobs().pause(name, new Audit("ada", "test"));
			assertThat(Internals.of(workhorse).jobs().pausedQueues()).extracting("queue").contains(name);
			assertThat(workhorse.jobs().find(UUID.randomUUID())).isEmpty();
		});

		private final String rows;

		private final BiConsumer<Workhorse, String> request;

		Request(String rows, BiConsumer<Workhorse, String> request) {
			this.rows = rows;
			this.request = request;
		}

		void make(Workhorse workhorse, String name) {
			this.request.accept(workhorse, name);
		}

		boolean isStored(String name) {
			return database.count(this.rows.formatted(name)) == 1;
		}

	}

}
