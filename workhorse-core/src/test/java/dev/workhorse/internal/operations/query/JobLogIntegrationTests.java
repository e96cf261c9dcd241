package dev.workhorse.internal.operations.query;

import java.util.UUID;
import java.util.stream.IntStream;

import dev.workhorse.CoreDatabase;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.handler.KeepLog;
import dev.workhorse.internal.operations.AbstractStoreTests;
import dev.workhorse.operations.BulkAction;
import dev.workhorse.operations.JobDetails;
import dev.workhorse.operations.JobLog;
import dev.workhorse.operations.JobState;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * {@link JobDiagnosis#log()} on a manual node, as {@code JobTester} runs it.
 */
class JobLogIntegrationTests extends AbstractStoreTests {

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.frozenAt(START);

	JobLogIntegrationTests() {
		super(database);
		handle(HandlerDefinition.of("import", String.class, (payload, job) -> {
			IntStream.rangeClosed(1, 150).forEach((row) -> job.log("Attempt " + job.attempt() + ", row " + row));
			return call(payload);
		}).keepLog(KeepLog.ALWAYS));
		handle(HandlerDefinition.of("pause", String.class, (payload, job) -> {
			job.log("Sleeping");
			job.sleep("rest", HOUR);
			return null;
		}).keepLog(KeepLog.ALWAYS));
		handle(HandlerDefinition
			.ofBatch("batch", String.class, 2, (items) -> items.forEach((item) -> item.context().log(item.payload())))
			.keepLog(KeepLog.ALWAYS));
	}

	@Test
	void jobKeepsTheLastLinesOfItsLatestAttemptUntilItIsRemoved() {
		UUID job = run("import", TWICE);
		this.down = false;
		advanceAndRun(HOUR);
		assertThat(job(job)).returns(JobState.SUCCEEDED, JobDetails::state).returns(null, JobDetails::progress);
		assertThat(log(job)).returns(2, JobLog::attempt).returns(50L, JobLog::droppedLines);
		assertThat(log(job).lines()).hasSize(100).startsWith("Attempt 2, row 51").endsWith("Attempt 2, row 150");
		cleanUpAfter(DAY.multipliedBy(2));
		assertThat(database.count("job_progress")).isZero();
	}

	@Test
	void sleepingJobHasItsLinesUntilItIsErased() {
		UUID job = run("pause", NOW);
		assertThat(log(job).lines()).containsExactly("Sleeping");
		apply(BulkAction.erase(), job);
		assertThat(log(job)).isNull();
	}

	@Test
	void eachJobOfABatchHasItsOwnLines() {
		UUID first = this.node.queue().enqueue("batch", "first");
		UUID second = this.node.queue().enqueue("batch", "second");
		runDue();
		assertThat(log(first).lines()).containsExactly("first");
		assertThat(log(second).lines()).containsExactly("second");
	}

	private JobLog log(UUID job) {
		return this.jobs.diagnose(job).orElseThrow().log();
	}

}
