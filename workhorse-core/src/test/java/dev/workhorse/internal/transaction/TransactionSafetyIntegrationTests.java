package dev.workhorse.internal.transaction;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

import javax.sql.DataSource;

import dev.workhorse.CoreDatabase;
import dev.workhorse.EnqueueIdempotencyConflictException;
import dev.workhorse.EnqueueKeyBusyException;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.EnqueueRequest;
import dev.workhorse.Queue;
import dev.workhorse.ReadOnlyTransactionException;
import dev.workhorse.RetryPolicy;
import dev.workhorse.StoredState;
import dev.workhorse.conductor.InvokeOptions;
import dev.workhorse.conductor.InvokeOutcome;
import dev.workhorse.conductor.InvokeResult;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.handler.JobContext;
import dev.workhorse.observation.WorkhorseListener;
import dev.workhorse.observation.WorkhorseListener.EnqueueDecided;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.JobState;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.runtime.WorkhorseBuilder;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.Polling;
import dev.workhorse.testsupport.StatementCounter;
import dev.workhorse.testsupport.TestDatabase;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.DefaultTransactionDefinition;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

/**
 * Calls neither commit, block nor burden the caller's transaction.
 */
@Tag(Kind.EXHAUSTIVE)
class TransactionSafetyIntegrationTests {

	private static final Audit AUDIT = new Audit("test", "transactions");

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.create();

	@AutoClose
	private static final TestDatabase unrelated = TestDatabase.create("empty", (dataSource) -> {
	});

	private final String name = database.unique("safety");

	private final List<String> counted = new CopyOnWriteArrayList<>();

	private final Workhorse workhorse = builder().build();

	private final JdbcTransactionManager manager = reporting(database.dataSource());

	private final TransactionTemplate transaction = new TransactionTemplate(this.manager);

	private final TransactionTemplate independent = new TransactionTemplate(this.manager,
			new DefaultTransactionDefinition(TransactionDefinition.PROPAGATION_REQUIRES_NEW));

	private final TransactionTemplate second = new TransactionTemplate(
			reporting(new DelegatingDataSource(database.dataSource())));

	private final TransactionTemplate elsewhere = new TransactionTemplate(reporting(unrelated.dataSource()));

	@Test
	void transactionalHandlerThatFailsTwiceBooksOnce() {
		database.jdbc().execute("create table booking (attempt integer)");
		UUID job = this.workhorse.queue()
			.enqueue(this.name, "x", EnqueueOptions.defaults().retryPolicy(RetryPolicy.fixed(Duration.ofMillis(1))));
		HandlerDefinition handler = HandlerDefinition.of(this.name, String.class, (payload, context) -> {
			database.jdbc().update("insert into booking values (?)", context.attempt());
			this.second.executeWithoutResult((status) -> afterCompletion(() -> this.workhorse.jobs().find(job)));
			if (context.attempt() < 3) {
				throw new IllegalStateException("not yet");
			}
			return null;
		});
		withNode(handler.inTransaction(), (node) -> awaitSuccess(job));
		assertThat(database.jdbc().queryForList("select attempt from booking", Integer.class)).containsExactly(3);
	}

	@Test
	void invokeSupersedesNothingIfTheTransactionThatItJoinsRollsBack() {
		CompletableFuture<JobContext> running = new CompletableFuture<>();
		CompletableFuture<String> finish = new CompletableFuture<>();
		withNode(HandlerDefinition.of(this.name, String.class, (payload, context) -> {
			running.complete(context);
			return finish.get();
		}), (node) -> {
			UUID job = invoke(node).jobId();
			Polling.await().until(running::isDone);
			this.transaction.executeWithoutResult((outer) -> {
				assertThat(this.elsewhere.execute((inner) -> invoke(node)).outcome())
					.isEqualTo(InvokeOutcome.SUPERSEDED);
				outer.setRollbackOnly();
			});
			this.transaction.executeWithoutResult((outer) -> this.second.executeWithoutResult((inner) -> {
				assertThat(invoke(node).outcome()).isEqualTo(InvokeOutcome.SUPERSEDED);
				inner.setRollbackOnly();
			}));
			assertThat(running.join().isSuperseded()).isFalse();
			finish.complete("done");
			awaitSuccess(job);
		});
	}

	@Test
	void readOnlyTransactionStaysReadOnlyInsideOneOnAnotherDatabase() {
		this.transaction.setReadOnly(true);
		assertThatExceptionOfType(ReadOnlyTransactionException.class).isThrownBy(
				() -> this.transaction.execute((outer) -> this.elsewhere.execute((inner) -> invoke(this.workhorse))));
	}

	@Test
	void jobInTheFarFutureIsAcceptedAndCounted() {
		EnqueueOptions options = EnqueueOptions.defaults().runAt(Instant.parse("2999-01-01T00:00:00Z"));
		withNode(HandlerDefinition.of(this.name, String.class, (payload, context) -> null), (node) -> {
			node.queue().enqueue(this.name, "x", options);
			this.transaction.execute((status) -> node.queue().enqueue(this.name, "x", options));
		});
		assertThat(this.counted).hasSize(2);
	}

	@Test
	void failingActionAfterACommitStopsNothing() {
		CallerTransaction caller = new CallerTransaction(database.dataSource(), "workhorse");
		Runnable failing = () -> {
			throw new ArithmeticException();
		};
		caller.afterCommit(failing);
		this.transaction.executeWithoutResult((status) -> {
			caller.afterCommit(failing);
			this.workhorse.queue().enqueue(this.name, "x");
		});
		assertThat(this.counted).containsExactly(this.name);
	}

	@Test
	void requestIsNotCountedIfTheCommitSilentlyRollsBack() {
		this.transaction.executeWithoutResult((status) -> {
			this.workhorse.queue().enqueue(this.name, "x");
			assertThatExceptionOfType(DataAccessException.class)
				.isThrownBy(() -> database.jdbc().execute("select 1 / 0"));
		});
		assertThat(database.count("job where type = '" + this.name + "'")).isZero();
		assertThat(this.counted).isEmpty();
	}

	@Test
	void operationDoesNotWaitForItsOwnThread() {
		UUID job = this.workhorse.queue().enqueue(this.name, "x");
		StoredState.FAILED.bringAbout(database.jdbc(), job);
		this.transaction.executeWithoutResult((outer) -> {
			this.workhorse.jobs().redrive(job, "once", AUDIT);
			this.independent.executeWithoutResult((inner) -> {
				assertThatIllegalStateException().isThrownBy(() -> this.workhorse.jobs().redrive(job, "once", AUDIT))
					.withMessageContainingAll("redrive a job", "this thread has suspended");
				assertThat(this.workhorse.jobs().pause(this.name, AUDIT)).isTrue();
				assertThat(database.jdbc().queryForObject("show lock_timeout", String.class)).isEqualTo("0");
			});
		});
		assertThat(database.count("job where type = '" + this.name + "'")).isEqualTo(2);
	}

	@Test
	void operationWithoutATransactionDoesNotWaitForARequestOfItsOwnThread() {
		UUID job = invoke(this.workhorse).jobId();
		this.independent.setPropagationBehavior(TransactionDefinition.PROPAGATION_NOT_SUPPORTED);
		this.transaction.executeWithoutResult((outer) -> {
			invoke(this.workhorse);
			assertThatIllegalStateException()
				.isThrownBy(() -> this.independent.execute((inner) -> this.workhorse.jobs().cancel(job, AUDIT)))
				.withMessageContaining("this thread has suspended");
		});
	}

	@Test
	void requestDoesNotWaitForAnOperationOfItsOwnThread() {
		UUID job = invoke(this.workhorse).jobId();
		this.transaction.executeWithoutResult((outer) -> {
			this.workhorse.jobs().cancel(job, AUDIT);
			assertThatExceptionOfType(EnqueueKeyBusyException.class)
				.isThrownBy(() -> this.independent.execute((inner) -> invoke(this.workhorse)))
				.withMessageContaining("this thread has suspended");
		});
	}

	@Test
	void caughtBatchConflictsLeaveNoSavepoints() {
		EnqueueOptions key = EnqueueOptions.idempotencyKey(this.name);
		List<EnqueueRequest> batch = List.of(new EnqueueRequest(this.name, 1), new EnqueueRequest(this.name, 2, key));
		this.transaction.executeWithoutResult((status) -> {
			this.workhorse.queue().enqueue(this.name, 1, key);
			for (int i = 0; i < 5; i++) {
				assertThatExceptionOfType(EnqueueIdempotencyConflictException.class)
					.isThrownBy(() -> this.workhorse.queue().enqueueAll(batch));
			}
			// each open subtransaction that has written holds one such lock
			assertThat(database.jdbc()
				.queryForObject(
						"select count(*) from pg_locks where pid = pg_backend_pid() and locktype = 'transactionid'",
						Integer.class))
				.isOne();
		});
	}

	@Test
	void requestAndBatchWithoutKeysTakeOneStatementEach() {
		StatementCounter counter = database.countStatements();
		Queue queue = Workhorse.builder(counter.dataSource()).build().queue();
		new TransactionTemplate(reporting(counter.dataSource())).executeWithoutResult((status) -> {
			queue.enqueue(this.name, 1);
			queue.enqueueAll(List.of(new EnqueueRequest(this.name, 2), new EnqueueRequest(this.name, 3)));
		});
		assertThat(counter.statements()).isEqualTo(2);
		assertThat(counter.commits()).isOne();
	}

	private WorkhorseBuilder builder() {
		return database.builder().listener(new WorkhorseListener() {

			@Override
			public void onEnqueue(EnqueueDecided decided) {
				TransactionSafetyIntegrationTests.this.counted.add(decided.type());
			}

		});
	}

	private void withNode(HandlerDefinition handler, Consumer<Workhorse> test) {
		Workhorse node = builder().handler(handler).build();
		node.start();
		try {
			test.accept(node);
		}
		finally {
			node.stop(Duration.ofSeconds(5));
		}
	}

	private InvokeResult invoke(Workhorse node) {
		return node.conductor().invokeWithResult(this.name, "x", InvokeOptions.dedupeKey(this.name));
	}

	private void awaitSuccess(UUID job) {
		Polling.await().until(() -> this.workhorse.jobs().find(job).orElseThrow().state() == JobState.SUCCEEDED);
	}

	private static JdbcTransactionManager reporting(DataSource dataSource) {
		JdbcTransactionManager manager = new JdbcTransactionManager(dataSource);
		manager.addListener(Workhorse.transactionListener());
		return manager;
	}

	private static void afterCompletion(Runnable action) {
		TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {

			@Override
			public void afterCompletion(int status) {
				action.run();
			}

		});
	}

}
