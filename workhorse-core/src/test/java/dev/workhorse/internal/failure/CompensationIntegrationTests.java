package dev.workhorse.internal.failure;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

import dev.workhorse.CoreDatabase;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.handler.JobContext;
import dev.workhorse.internal.worker.Waits;
import dev.workhorse.internal.worker.recording.ResultRecorder;
import dev.workhorse.operations.JobDetails;
import dev.workhorse.operations.JobState;
import dev.workhorse.runtime.Loops;
import dev.workhorse.testsupport.Polling;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The compensated flag lasts exactly as long as the work that has undone the steps.
 */
class CompensationIntegrationTests extends AbstractFailureTests {

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.frozenAt(START);

	/** Takes no part in the handler's transaction. */
	private final JdbcTemplate outside = new JdbcTemplate(new DelegatingDataSource(database.dataSource()));

	CompensationIntegrationTests() {
		super(database);
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void compensatedFlagOutlivesATimeoutAfterTheRefund(boolean marksFirst) {
		JobDetails letter = giveUp((job) -> {
			if (marksFirst) {
				job.failure().compensated();
			}
			job.effect("refund", String.class, () -> effect("refunded, marked: " + isMarked(job)));
			job.failure().compensated();
			timeOut(job);
		});
		assertThat(job(letter.failureJob()).errors().get(0).type()).contains("TimeoutException");
		assertThat(this.effects).containsExactly("refunded, marked: " + marksFirst);
		assertThat(letter.isCompensated()).isTrue();
	}

	@Test
	void timeoutClearsTheCompensatedFlagOfAHandlerWithoutEffects() {
		assertThat(giveUp((job) -> {
			job.failure().compensated();
			timeOut(job);
		}).isCompensated()).isFalse();
	}

	@Test
	void compensatedFlagCommitsTogetherWithTheHandler() {
		JobDetails letter = giveUp((job) -> job.failure().compensated());
		assertThat(this.outside.queryForObject("""
				select job_failure.xmin = job_outcome.xmin
				from workhorse.job_failure
				join workhorse.job_outcome on job_outcome.job_id = failure_job_id
				where job_failure.job_id = ?
				""", Boolean.class, letter.id())).isTrue();
	}

	@Test
	void rollbackToASavepointClearsTheCompensatedFlag() {
		TransactionTemplate nested = new TransactionTemplate(new JdbcTransactionManager(database.dataSource()));
		nested.setPropagationBehavior(TransactionDefinition.PROPAGATION_NESTED);
		JobDetails letter = giveUp((job) -> nested.executeWithoutResult((status) -> {
			job.failure().compensated();
			status.setRollbackOnly();
		}));
		assertThat(job(letter.failureJob()).state()).isEqualTo(JobState.SUCCEEDED);
		assertThat(letter.isCompensated()).isFalse();
	}

	@Test
	void compensatedFlagFromTheLastCallBeforeACommitIsStored() {
		TransactionTemplate own = new TransactionTemplate(new JdbcTransactionManager(database.dataSource()));
		handle("order", (text, job) -> call("shipped"));
		onFailure("order", (failure) -> own.executeWithoutResult(
				(status) -> TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {

					@Override
					public void beforeCommit(boolean readOnly) {
						failure.compensated();
					}

				})));
		assertThat(job(enqueueAndRun("order")).isCompensated()).isTrue();
	}

	@Test
	void handlerThatIsAlwaysInTheWayStillSetsTheCompensatedFlag() {
		JobDetails letter = giveUp((job) -> Waits.EFFECT.skipDuring(() -> {
			database.jdbc().queryForList("select from workhorse.job_run where job_id = ? for update", job.jobId());
			job.failure().compensated();
			job.effect("refund", String.class, () -> effect("refunded, marked: " + isMarked(job)));
		}));
		assertThat(job(letter.failureJob()).state()).isEqualTo(JobState.SUCCEEDED);
		assertThat(this.effects).containsExactly("refunded, marked: true");
	}

	private JobDetails giveUp(Consumer<JobContext> handler) {
		handle("order", (text, job) -> call("shipped"));
		handle(HandlerDefinition.of("order", String.class, (text, job) -> {
			handler.accept(job);
			return null;
		}).inTransaction().executionTimeout(HOUR).asFailureHandler());
		return job(enqueueAndRun("order"));
	}

	/**
	 * Record the timeout while the handler is still running, as a worker does.
	 */
	private void timeOut(JobContext job) {
		CompletableFuture.runAsync(() -> {
			Loops loops = Loops.of(this.node);
			Loops.advance(HOUR, List.of(loops));
			Polling.await("the timeout").until(() -> {
				loops.loop(ResultRecorder.class).runOnce();
				return job(job.jobId()).state() != JobState.RUNNING;
			});
		}).join();
	}

	private boolean isMarked(JobContext job) {
		return this.outside.queryForObject(
				"select compensated_at is not null from workhorse.job_failure where job_id = ?", Boolean.class,
				job.failure().jobId());
	}

}
