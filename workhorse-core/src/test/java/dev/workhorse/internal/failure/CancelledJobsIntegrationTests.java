package dev.workhorse.internal.failure;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CancellationException;

import dev.workhorse.CoreDatabase;
import dev.workhorse.conductor.InvokeOptions;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.handler.JobFailure;
import dev.workhorse.internal.operations.AbstractStoreTests;
import dev.workhorse.operations.BulkAction;
import dev.workhorse.operations.Consequence;
import dev.workhorse.operations.JobState;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.Polling;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A failure handler that asks for it runs once for each job that is cancelled after a
 * step.
 */
class CancelledJobsIntegrationTests extends AbstractStoreTests {

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.frozenAt(START);

	private static final String UNDONE = "cancelled: undo R1";

	private volatile boolean undoFails;

	CancelledJobsIntegrationTests() {
		super(database);
		for (String type : List.of("book", "plain")) {
			handle(type, (text, job) -> {
				job.effect("reserve", String.class, () -> "R1");
				job.sleep("pause", DAY);
				return text;
			});
		}
		handle(undoing("book"));
		handle(undoing("nap"));
		handle(AbstractFailureTests.failureHandler("plain", this::undo));
	}

	private HandlerDefinition undoing(String type) {
		return AbstractFailureTests.failureHandler(type, this::undo).onCancel();
	}

	private void undo(JobFailure failure) {
		if (this.undoFails) {
			throw new IllegalStateException("The provider is down");
		}
		failure.compensated();
		effect(failure.errorType() + ": undo " + failure.step("reserve", String.class).orElseThrow());
	}

	@Test
	void runsOnceForAWaitingJob() {
		UUID job = enqueueAndRun("book");
		this.jobs.cancel(job, ADA);
		this.jobs.cancel(job, ADA);
		assertUndone(job);
		assertThat(job(job).isCompensated()).isTrue();
		assertThat(job(failureJob(job)).failureOf()).isEqualTo(job);
	}

	@Test
	void getsTheReasonAsItsMessage() {
		handle(AbstractFailureTests.failureHandler("parent", (failure) -> effect(failure.errorMessage())).onCancel());
		this.jobs.cancel(runParent("parent", "nap"), ADA);
		runDue();
		assertThat(this.effects).containsExactly(ADA.reason());
	}

	@Test
	void isRolledBackWithTheCancellation() {
		UUID job = enqueueAndRun("book");
		database.transaction().executeWithoutResult((status) -> {
			this.jobs.cancel(job, ADA);
			assertThat(job(job).failureJob()).isNotNull();
			status.setRollbackOnly();
		});
		assertThat(database.count("job")).isOne();
	}

	@Test
	void doesNotRunWithoutAStepOrWithoutBeingAsked() {
		UUID onlyFailed = enqueueAndRun("book");
		database.jdbc().update("update workhorse.checkpoint set failure_of = name");
		List<UUID> ids = List.of(onlyFailed, enqueueAndRun("plain"), enqueueAndRun("nap"), enqueue("book", LATER));
		assertThat(handled(BulkAction.cancel(), ids.toArray(UUID[]::new))).isZero();
		ids.forEach((id) -> this.jobs.cancel(id, ADA));
		assertThat(database.count("job")).isEqualTo(ids.size());
	}

	@Test
	void runsForABulkActionWhichCountsIt() {
		UUID first = enqueueAndRun("book");
		UUID child = child(runParent("parent", "book"));
		UUID parent = job(child).parentId();
		assertThat(handled(BulkAction.cancel(), first, parent)).isEqualTo(2);
		assertThat(handled(BulkAction.cancel(), first, parent, child)).isEqualTo(2);
		apply(BulkAction.cancel(), first, parent, child);
		runDue();
		assertThat(this.effects).containsExactly(UNDONE, UNDONE);
	}

	@Test
	void runsForAJobThatIsCancelledByItsKey() {
		InvokeOptions key = InvokeOptions.dedupeKey("room");
		UUID job = invoke("book", key);
		runDue();
		this.node.conductor().cancel("book", key, ADA);
		assertUndone(job);
	}

	@Test
	void runsForAChildThatIsCancelledWithItsParent() {
		UUID parent = runParent("parent", "book");
		this.jobs.cancel(parent, ADA);
		assertUndone(child(parent));
	}

	@Test
	void runsForARunningJobThatThrowsButNotForOneThatReturns() {
		handle("stop", (how, job) -> {
			job.effect("reserve", String.class, () -> "R1");
			this.jobs.cancel(job.jobId(), ADA);
			if (how.equals("stop")) {
				throw new CancellationException();
			}
			return how;
		});
		handle(undoing("stop"));
		UUID returned = this.node.queue().enqueue("stop", "return");
		assertUndone(enqueueAndRun("stop"));
		assertThat(state(returned)).isEqualTo(JobState.SUCCEEDED);
	}

	@Test
	void runsForARunningJobWhoseLeaseExpires() {
		UUID job = enqueueAndRun("book");
		claimByDeadNode(job, false);
		this.jobs.cancel(job, ADA);
		assertThat(job(job).failureJob()).isNull();
		recoverLeases();
		assertUndone(job);
	}

	@Test
	void purgeThatEndsAsACancellationRunsNothing() {
		UUID job = enqueueAndRun("book");
		database.clock().advance(HOUR);
		claimByDeadNode(job, true);
		database.jdbc().update("update workhorse.job_run set purge_request = '{\"by\": \"ada\"}'");
		recoverLeases();
		assertThat(state(job)).isEqualTo(JobState.CANCELLED);
		assertThat(database.count("job")).isOne();
	}

	private void claimByDeadNode(UUID job, boolean ahead) {
		database.jdbc().update("""
				update workhorse.job_run
				set state = 'running', worker = gen_random_uuid(), started_at = workhorse.clock(),
				  lease_until = workhorse.clock(), ahead = ?
				where job_id = ?
				""", ahead, job);
		database.clock().advance(Duration.ofMinutes(1));
	}

	private void recoverLeases() {
		Workhorse worker = database.builder()
			.handler(HandlerDefinition.of("other", String.class, (text, job) -> text))
			.build();
		worker.start();
		try {
			Polling.await("the recovery").until(() -> database.count("job_outcome") > 0);
		}
		finally {
			worker.stop(Duration.ZERO);
		}
	}

	@Test
	void erasureRunsNothing() {
		UUID parent = runParent("parent", "book");
		UUID lone = enqueueAndRun("book");
		assertThat(handled(BulkAction.erase(), parent, lone)).isZero();
		apply(BulkAction.erase(), parent, lone);
		runDue();
		assertThat(database.count("job")).isEqualTo(3);
	}

	@Test
	void purgeRunsItOnlyForTheChildrenThatItCancels() {
		UUID parent = runParent("parent", "book");
		UUID child = child(parent);
		UUID lone = enqueueAndRun("book");
		assertThat(handled(BulkAction.purge(), parent, lone)).isOne();
		apply(BulkAction.purge(), parent, lone);
		assertUndone(child);
	}

	@Test
	void laterErasureReachesTheFailureJob() {
		UUID job = enqueueAndRun("book");
		this.jobs.cancel(job, ADA);
		apply(BulkAction.erase(), job);
		runDue();
		assertThat(job(failureJob(job)).erasure()).isNotNull();
		assertThat(this.effects).isEmpty();
	}

	@ParameterizedTest
	@EnumSource
	void cancelledJobIsKeptUntilItsFailureJobIsRecovered(Recovery recovery) {
		UUID job = enqueueAndRun("book");
		this.undoFails = true;
		this.jobs.cancel(job, ADA);
		cleanUpAfter(DAY.multipliedBy(2));
		runDue();
		cleanUpAfter(DAY.multipliedBy(2));
		this.undoFails = false;
		recovery.one(this.jobs, failureJob(job));
		cleanUpAfter(DAY.multipliedBy(2));
		assertUndone(job);
		cleanUpAfter(DAY.multipliedBy(30));
		assertThat(this.jobs.find(job)).isEmpty();
		assertThat(database.count("job_failure")).isZero();
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void wakesAWorkerThatDoesNotPoll(boolean inBulk) {
		UUID job = enqueueAndRun("book");
		this.node.stop(Duration.ZERO);
		Workhorse worker = database.builder().handlers(() -> this.handlers).pollInterval(Duration.ofMinutes(1)).build();
		worker.start();
		try {
			worker.queue().enqueue("work", "idle");
			Polling.await("the first poll").until(() -> database.count("job_outcome") == 1);
			if (inBulk) {
				worker.jobs().completeBulk(prepare(BulkAction.cancel(), job).id(), ADA);
			}
			else {
				worker.jobs().cancel(job, ADA);
			}
			Polling.await("the failure job").atMost(Duration.ofSeconds(20)).until(() -> this.effects.contains(UNDONE));
		}
		finally {
			worker.stop(Duration.ZERO);
		}
	}

	private long handled(BulkAction action, UUID... ids) {
		return prepare(action, ids).consequences()
			.stream()
			.filter((consequence) -> consequence.kind().equals("failure-handled"))
			.mapToLong(Consequence::jobs)
			.sum();
	}

	private void assertUndone(UUID job) {
		runDue();
		assertThat(state(job)).isEqualTo(JobState.CANCELLED);
		assertThat(state(failureJob(job))).isEqualTo(JobState.SUCCEEDED);
		assertThat(this.effects).containsExactly(UNDONE);
	}

	private UUID failureJob(UUID job) {
		return Objects.requireNonNull(job(job).failureJob());
	}

}
