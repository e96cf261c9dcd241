package dev.workhorse.internal.worker.recording;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.handler.KeepLog;
import dev.workhorse.internal.worker.AbstractPartsTests;
import dev.workhorse.internal.worker.attempt.Attempt;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.dao.DataAccessException;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * The lines of a handler that always keeps its log.
 */
class KeptLogIntegrationTests extends AbstractPartsTests {

	private static final String LOCK_RUNS = "select from workhorse.job_run for update";

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void othersSeeLinesWhileTheHandlerRunsAndAfterItsSuccess(boolean transactional) {
		List<Object> meanwhile = new ArrayList<>();
		HandlerDefinition handler = work((payload, job) -> {
			job.checkpoint("step", String.class, () -> "done");
			job.log("first");
			CompletableFuture.runAsync(() -> {
				this.progress.runOnce();
				meanwhile.addAll(storedLines());
				// fails if the handler's transaction has the row
				select("select job_id from workhorse.job_progress for update nowait");
			}).join();
			job.log("last");
			return null;
		}).keepLog(KeepLog.ALWAYS);
		handle((transactional) ? handler.inTransaction() : handler);
		Attempt attempt = attempt();
		this.runner.run(attempt);
		this.recorder.runOnce();
		assertThat(outcome(attempt.jobId(), "state")).containsExactly("succeeded");
		assertThat(meanwhile).containsExactly("first");
		assertThat(storedLines()).containsExactly("first", "last");
	}

	@Test
	void otherHandlersStoreNothing() {
		Attempt attempt = attempt();
		attempt.context().log("line");
		this.progress.runOnce();
		this.runner.run(attempt);
		this.recorder.runOnce();
		assertThat(this.database.count("job_progress")).isZero();
	}

	@Test
	void linesAreStoredOnce() {
		logging("line");
		this.progress.runOnce();
		assertThat(storedLines()).containsExactly("line");
		execute("delete from workhorse.job_progress");
		this.progress.runOnce();
		assertThat(storedLines()).isEmpty();
	}

	@Test
	void linesWaitWhileTheDatabaseFailsOrTheirRunIsLocked() {
		logging("line");
		assertThatExceptionOfType(DataAccessException.class).isThrownBy(() -> inTransaction(() -> {
			execute("set transaction read only");
			return this.progress.runOnce();
		}));
		whileLocked(LOCK_RUNS, this.progress::runOnce);
		assertThat(storedLines()).isEmpty();
		this.progress.runOnce();
		assertThat(storedLines()).containsExactly("line");
	}

	@Test
	void resultIsNotRecordedWithoutItsLines() {
		Attempt attempt = logging("line");
		this.runner.run(attempt);
		// Makes the lines, but not the result, skip the run, as a brief lock would.
		execute("insert into workhorse.job_progress (job_id, fence) values (?, ?)", attempt.jobId(), Long.MAX_VALUE);
		this.recorder.runOnce();
		assertThat(this.owned.all()).containsExactly(attempt);
		execute("delete from workhorse.job_progress");
		this.recorder.runOnce();
		assertThat(outcome(attempt.jobId(), "state")).containsExactly("succeeded");
		assertThat(storedLines()).containsExactly("line");
	}

	@Test
	void attemptThatLostItsLeaseOverwritesNothing() {
		Attempt stale = logging("old");
		execute("update workhorse.job_run set state = 'ready', worker = null, started_at = null, lease_until = null");
		attempt(stale.jobId()).context().log("new");
		this.progress.runOnce();
		this.runner.run(stale);
		this.recorder.runOnce();
		assertThat(stale.context().isLeaseLost()).isTrue();
		assertThat(storedLines()).containsExactly("new");
	}

	@Test
	void linesAreNoProgressAndKeepIt() {
		Attempt attempt = logging("first");
		this.progress.runOnce();
		assertThat(select("select value is null and stored_at is null from workhorse.job_progress").column())
			.containsExactly(true);
		attempt.context().progress(7);
		this.progress.runOnce();
		assertThat(storedLines()).containsExactly("first");
		attempt.context().log("second");
		this.progress.runOnce();
		assertThat(select("select value from workhorse.job_progress").column()).containsExactly("7");
	}

	private Attempt logging(String line) {
		handle(work((payload, job) -> null).keepLog(KeepLog.ALWAYS));
		Attempt attempt = attempt();
		attempt.context().log(line);
		return attempt;
	}

	private List<Object> storedLines() {
		return select("select jsonb_array_elements_text(log -> 'log') from workhorse.job_progress").column();
	}

}
