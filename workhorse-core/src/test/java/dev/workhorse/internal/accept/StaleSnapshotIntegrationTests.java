package dev.workhorse.internal.accept;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

import dev.workhorse.CoreDatabase;
import dev.workhorse.conductor.Conductor;
import dev.workhorse.conductor.InvokeOptions;
import dev.workhorse.conductor.InvokeOutcome;
import dev.workhorse.conductor.InvokeResult;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.internal.worker.Attempts;
import dev.workhorse.internal.worker.Nodes;
import dev.workhorse.internal.worker.attempt.Attempt;
import dev.workhorse.internal.worker.attempt.AttemptResult;
import dev.workhorse.internal.worker.lease.PostgresLeases;
import dev.workhorse.internal.worker.recording.PostgresAttempts;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.CancelOutcome;
import dev.workhorse.operations.JobState;
import dev.workhorse.operations.Jobs;
import dev.workhorse.testsupport.Kind;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Requests that meet the end of an attempt: their statement began while the job was
 * running, and is decided by what has become of it.
 */
@Tag(Kind.EXHAUSTIVE)
class StaleSnapshotIntegrationTests {

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.create();

	private final PostgresLeases leases = new PostgresLeases(Attempts.jdbc(database), Nodes.LEASE);

	private final PostgresAttempts attempts = Attempts.statements(database);

	private final Conductor conductor = database.conductor();

	private final Jobs jobs = database.jobs();

	@ParameterizedTest
	@CsvSource(textBlock = """
			# end,     dedupeKey, latest
			RETRIED,   UPDATED,   SUPERSEDED
			RELEASED,  UPDATED,   UPDATED
			RECOVERED, UPDATED,   SUPERSEDED
			SUCCEEDED, RETAINED,  CREATED
			FAILED,    RETAINED,  CREATED
			""")
	void invokeNeverFails(String end, InvokeOutcome dedupe, InvokeOutcome latest) {
		for (InvokeOptions options : List.of(InvokeOptions.dedupeKey("dedupe"), InvokeOptions.latest("latest"))) {
			String task = "invoke-" + end + "-" + options.identity().latest();
			InvokeResult result = whileItEnds(task, options, end,
					(job) -> this.conductor.invokeWithResult(task, "new", options));
			assertThat(result.outcome()).isEqualTo((options.identity().latest()) ? latest : dedupe);
		}
	}

	@ParameterizedTest
	@CsvSource(textBlock = """
			RETRIED,   CANCELLED,        CANCELLED
			RELEASED,  CANCELLED,        CANCELLED
			RECOVERED, CANCELLED,        CANCELLED
			SUCCEEDED, ALREADY_FINISHED, SUCCEEDED
			""")
	void cancellationIsNotLost(String end, CancelOutcome outcome, JobState state) {
		String task = "cancel-" + end;
		UUID cancelled = whileItEnds(task, InvokeOptions.defaults(), end, (job) -> {
			assertThat(this.jobs.cancel(job, new Audit("ada", "meanwhile"))).isEqualTo(outcome);
			return job;
		});
		assertThat(this.jobs.find(cancelled).orElseThrow().state()).isEqualTo(state);
	}

	@ParameterizedTest
	@CsvSource({ "RETRIED, true", "SUCCEEDED, false" })
	void retryIsRunNow(String end, boolean moved) {
		boolean answer = whileItEnds("now-" + end, InvokeOptions.defaults(), end,
				(job) -> this.jobs.runNow(job, new Audit("ada", "meanwhile")));
		assertThat(answer).isEqualTo(moved);
	}

	/** The request waits for the job's row, so its statement began before the end. */
	private <T> T whileItEnds(String task, InvokeOptions options, String end, Function<UUID, T> request) {
		UUID job = Objects.requireNonNull(this.conductor.invoke(task, "old", options));
		HandlerDefinition definition = HandlerDefinition.of(task, String.class, (payload, context) -> null);
		Attempt attempt = Attempts.claim(database, "default", definition).get(0);
		return Objects.requireNonNull(database.transaction().execute((status) -> {
			database.jdbc().queryForList("select id from workhorse.job where id = ? for update", job);
			CompletableFuture<T> answer = CompletableFuture.supplyAsync(() -> request.apply(job));
			database.awaitLockWaiters(1);
			CompletableFuture.runAsync(() -> end(attempt, end)).join();
			return answer;
		})).join();
	}

	private void end(Attempt attempt, String end) {
		switch (end) {
			case "RETRIED" -> record(AttemptResult.retried(attempt, "{}", Duration.ofMinutes(1), Duration.ZERO));
			case "RELEASED" -> record(AttemptResult.released(attempt));
			case "SUCCEEDED" -> record(AttemptResult.succeeded(attempt, "1", Duration.ZERO));
			case "FAILED" -> record(AttemptResult.failed(attempt, "{}", Duration.ZERO));
			default -> {
				database.jdbc()
					.update("update workhorse.job_run set lease_until = workhorse.clock() where job_id = ?",
							attempt.jobId());
				assertThat(this.leases.recover(List.of(attempt.lease()))).hasSize(1);
			}
		}
	}

	private void record(AttemptResult result) {
		assertThat(this.attempts.record(List.of(result))).hasSize(1);
	}

}
