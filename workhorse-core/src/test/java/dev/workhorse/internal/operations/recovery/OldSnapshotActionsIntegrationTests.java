package dev.workhorse.internal.operations.recovery;

import java.util.UUID;
import java.util.concurrent.CompletableFuture;

import dev.workhorse.CoreDatabase;
import dev.workhorse.internal.operations.AbstractStoreTests;
import dev.workhorse.operations.JobState;
import dev.workhorse.testsupport.Kind;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import org.springframework.dao.ConcurrencyFailureException;
import org.springframework.transaction.annotation.Isolation;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * An action fails, so that the caller repeats it, if its snapshot misses what has become
 * of a relative.
 */
@Tag(Kind.EXHAUSTIVE)
class OldSnapshotActionsIntegrationTests extends AbstractStoreTests {

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.frozenAt(START);

	OldSnapshotActionsIntegrationTests() {
		super(database);
	}

	@ParameterizedTest
	@EnumSource(names = { "REPEATABLE_READ", "SERIALIZABLE" })
	void retryFailsIfADependentHasFailedSince(Isolation level) {
		UUID letter = enqueueAndRun("call");
		UUID dependent = enqueue("work", NOW.after(letter));
		assertConflict(level, this::runDue, () -> Recovery.RETRY.one(this.jobs, letter));
		retryUnder(level, letter);
		assertThat(state(dependent)).isEqualTo(JobState.SUCCEEDED);
	}

	@Test
	void retryAllFailsIfAnIndirectDependentWasAddedAndHasFailedSince() {
		UUID direct = run("work", NOW.after(enqueueAndRun("call")));
		assertConflict(Isolation.REPEATABLE_READ, () -> run("work", NOW.after(direct)),
				() -> this.jobs.retryAll(ALL, "again", ADA, false));
		assertThat(Recovery.RETRY.all(this.jobs)).isEqualTo(3);
	}

	@ParameterizedTest
	@EnumSource
	void recoveryFailsIfADependentWasReleasedSince(Recovery recovery) {
		UUID letter = enqueueAndRun("call");
		UUID waiter = enqueue("work", LATER.afterEnd(letter));
		assertConflict(Isolation.REPEATABLE_READ, this::runDue, () -> recovery.one(this.jobs, letter));
		recovery.one(this.jobs, letter);
		assertThat(state(waiter)).isEqualTo(JobState.WAITING);
	}

	@Test
	void retryOfAChildFailsIfItsRunningParentHasFailedSince() {
		CompletableFuture<Void> running = new CompletableFuture<>();
		CompletableFuture<Void> mayEnd = new CompletableFuture<>();
		UUID parent = parentThatStopsBeforeItsWait(running, mayEnd);
		CompletableFuture<Void> attempt = CompletableFuture.runAsync(() -> runOnly(parent));
		running.join();
		runOnly(child(parent));
		assertConflict(Isolation.REPEATABLE_READ, () -> {
			mayEnd.complete(null);
			attempt.join();
			runDue();
			assertThat(state(parent)).isEqualTo(JobState.FAILED);
		}, () -> Recovery.RETRY.one(this.jobs, child(parent)));
		retryUnder(Isolation.REPEATABLE_READ, child(parent));
		assertThat(state(parent)).isEqualTo(JobState.SUCCEEDED);
	}

	@Test
	void retryOfAChildDoesNotHoldUpItsRunningParent() {
		CompletableFuture<Void> running = new CompletableFuture<>();
		CompletableFuture<Void> mayEnd = new CompletableFuture<>();
		UUID parent = parentThatStopsBeforeItsWait(running, mayEnd);
		CompletableFuture<Void> attempt = CompletableFuture.runAsync(() -> runOnly(parent));
		running.join();
		runOnly(child(parent));
		under(Isolation.REPEATABLE_READ).executeWithoutResult((status) -> {
			Recovery.RETRY.one(this.jobs, child(parent));
			assertThat(
					CompletableFuture.supplyAsync(() -> database.jdbc().queryForList(LOCK_RUN + " skip locked", parent))
						.join())
				.hasSize(1);
		});
		this.down = false;
		mayEnd.complete(null);
		attempt.join();
		runDue();
		assertThat(state(parent)).isEqualTo(JobState.SUCCEEDED);
	}

	@Test
	void cancelFailsIfAChildWasRetriedSince() {
		handle("napping parent", (type, job) -> {
			startChild(job, type);
			job.sleep("pause", DAY);
			return type;
		});
		UUID parent = runParent("napping parent", "call");
		UUID child = child(parent);
		assertConflict(Isolation.REPEATABLE_READ, () -> Recovery.RETRY.one(this.jobs, child),
				() -> this.jobs.cancel(parent, ADA));
		this.jobs.cancel(parent, ADA);
		assertThat(state(child)).isEqualTo(JobState.CANCELLED);
	}

	private UUID parentThatStopsBeforeItsWait(CompletableFuture<Void> running, CompletableFuture<Void> mayEnd) {
		handle("slow parent", (type, job) -> {
			startChild(job, "call");
			running.complete(null);
			mayEnd.join();
			return job.awaitChild("child", String.class);
		});
		return enqueue("slow parent", NOW);
	}

	private void retryUnder(Isolation level, UUID letter) {
		under(level).executeWithoutResult((status) -> Recovery.RETRY.one(this.jobs, letter));
		repairAndRun();
	}

	private static void assertConflict(Isolation level, Runnable meanwhile, Runnable action) {
		assertThatExceptionOfType(ConcurrencyFailureException.class)
			.isThrownBy(() -> under(level).executeWithoutResult((status) -> {
				database.jdbc().execute("select 1");
				CompletableFuture.runAsync(meanwhile).join();
				action.run();
			}));
	}

	private static TransactionTemplate under(Isolation level) {
		TransactionTemplate transaction = new TransactionTemplate(database.transaction().getTransactionManager());
		transaction.setIsolationLevel(level.value());
		return transaction;
	}

}
