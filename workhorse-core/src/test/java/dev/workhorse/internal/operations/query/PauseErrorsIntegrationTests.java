package dev.workhorse.internal.operations.query;

import java.io.IOException;
import java.util.List;
import java.util.UUID;

import dev.workhorse.CoreDatabase;
import dev.workhorse.handler.RetryLaterException;
import dev.workhorse.internal.operations.AbstractStoreTests;
import dev.workhorse.operations.BulkAction;
import dev.workhorse.operations.JobSearch;
import dev.workhorse.operations.JobState;
import dev.workhorse.operations.QueueError;
import dev.workhorse.operations.QueuePause;
import dev.workhorse.testsupport.Kind;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the last error of a paused queue, for each source of a pause.
 */
@Tag(Kind.EXHAUSTIVE)
class PauseErrorsIntegrationTests extends AbstractStoreTests {

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.frozenAt(START);

	PauseErrorsIntegrationTests() {
		super(database);
	}

	@BeforeEach
	void addHandlers() {
		handle("down", (payload, job) -> {
			throw new IllegalStateException("No answer for grace", new IOException());
		});
		handle("pausing", (payload, job) -> {
			if (job.attempt() == 1) {
				throw new RetryLaterException("An earlier error", HOUR);
			}
			throw RetryLaterException.pausingQueue("503 for grace", DAY);
		});
	}

	@Test
	void pauseOfAHandlerQuotesItsRequestAndNotAnEarlierOrLaterError() {
		UUID job = run("pausing", TWICE);
		UUID other = run("down", NOW.maxAttempts(1));
		advanceAndRun(HOUR);
		database.jdbc().update("update workhorse.job_event set id = default where job_id = ?", other);
		assertThat(lastError()).returns(job, QueueError::jobId)
			.returns("pausing", QueueError::type)
			.returns("503 for grace", QueueError::errorMessage)
			.returns(START.plus(HOUR), QueueError::at)
			.returns(false, QueueError::isDeadLetter);
		assertThat(retrying()).containsExactly(job);
	}

	@Test
	void breakerQuotesTheLastFailureAndThenEachFailedProbe() {
		run("down", TWICE);
		UUID last = run("down", TWICE);
		openBreaker();
		assertThat(lastError()).returns(last, QueueError::jobId)
			.returns(IllegalStateException.class.getName(), QueueError::errorType)
			.returns("IOException", QueueError::cause);
		UUID probe = run("down", TWICE);
		assertThat(state(probe)).isEqualTo(JobState.READY);
		assertThat(lastError().jobId()).isEqualTo(probe);
		assertThat(retrying()).hasSize(3).contains(probe);
	}

	@Test
	void deadLetterIsQuotedIfItFailedAroundTheStartOfThePause() {
		UUID letter = run("down", NOW.maxAttempts(1));
		openBreaker();
		database.clock().advance(DAY);
		assertThat(lastError()).returns(letter, QueueError::jobId).returns(true, QueueError::isDeadLetter);
		database.jdbc().update("update workhorse.queue_control set paused_at = paused_at - interval '1 second'");
		assertThat(lastError().jobId()).isEqualTo(letter);
		this.jobs.pause("default", ADA);
		assertThat(lastError()).isNull();
	}

	@Test
	void pauseOfAnOperatorQuotesOnlyJobsOfItsQueueThatStillFail() {
		UUID job = run("down", TWICE);
		UUID retried = run("down", NOW.maxAttempts(1));
		this.jobs.pause("default", ADA);
		this.jobs.pause("other", ADA);
		Recovery.RETRY.one(this.jobs, retried);
		assertThat(lastError().jobId()).isEqualTo(job);
		assertThat(this.jobs.pauses().get(1).lastError()).isNull();
		this.jobs.cancel(job, ADA);
		assertThat(lastError()).isNull();
	}

	@Test
	void errorIsGoneWithTheDataOfItsJob() {
		UUID letter = run("down", NOW.maxAttempts(1));
		openBreaker();
		UUID probe = run("down", TWICE);
		apply(BulkAction.erase(), probe);
		assertThat(lastError().jobId()).isEqualTo(letter);
		apply(BulkAction.erase(), letter);
		assertThat(lastError()).isNull();
	}

	@Test
	void issuesReadNoErrorAndAPrintedPauseHasNoMessage() {
		run("down", TWICE);
		openBreaker();
		assertThat(this.jobs.pauses().toString()).contains("IllegalStateException").doesNotContain("grace");
		assertThat(this.jobs.issues().items()).flatMap((issue) -> issue.details(QueuePause.class).stream().toList())
			.singleElement()
			.returns(null, QueuePause::lastError);
	}

	private void openBreaker() {
		database.jdbc()
			.update("""
					insert into workhorse.queue_control (
					  queue, paused_at, paused_by, reason, source, until, breaker_reason, probe_at
					)
					select 'default', at, 'breaker', 'failures', 'breaker', at, 'failures', at from workhorse.clock() as at""");
	}

	private QueueError lastError() {
		return this.jobs.pauses().get(0).lastError();
	}

	private List<UUID> retrying() {
		return this.jobs.search(JobSearch.all().retrying(), null, 10).hits().stream().map((hit) -> hit.id()).toList();
	}

}
