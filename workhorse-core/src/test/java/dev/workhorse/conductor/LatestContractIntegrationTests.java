package dev.workhorse.conductor;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;

import dev.workhorse.CoreDatabase;
import dev.workhorse.StoredState;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.CancelOutcome;
import dev.workhorse.operations.JobState;
import dev.workhorse.operations.Jobs;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * What becomes of an invoke whose last request always runs, by the state of the execution
 * that holds the key.
 */
class LatestContractIntegrationTests {

	private static final Instant START = Instant.parse("2026-06-01T12:00:00Z");

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.frozenAt(START);

	private final String key = database.unique("latest");

	private final Conductor conductor = database.conductor();

	private final Jobs jobs = database.jobs();

	@ParameterizedTest(name = "{0}: {1}, then {2} and {3}")
	@CsvSource(textBlock = """
			# execution,         outcome,    its state, state of the new one
			READY,               UPDATED,    READY,     READY
			SCHEDULED,           UPDATED,    READY,     READY
			GIVEN_BACK,          UPDATED,    READY,     READY
			GIVEN_BACK_IN_STEPS, SUPERSEDED, FAILED,    READY
			IN_RETRY_BACKOFF,    SUPERSEDED, FAILED,    READY
			WAITING,             CREATED,    WAITING,   WAITING
			RESUMING,            CREATED,    READY,     WAITING
			RUNNING,             CREATED,    RUNNING,   WAITING
			SUCCEEDED,           CREATED,    SUCCEEDED, READY
			FAILED,              CREATED,    FAILED,    READY
			CANCELLED,           CREATED,    CANCELLED, READY
			""")
	void lastRequestRunsWhateverTheStateOfTheExecution(String state, InvokeOutcome outcome, JobState before,
			JobState after) {
		UUID first = invoke("1").jobId();
		bringAbout(state, first);
		InvokeResult result = invoke("2");
		assertThat(result.outcome()).isEqualTo(outcome);
		assertThat(result.jobId().equals(first)).isEqualTo(outcome == InvokeOutcome.UPDATED);
		assertThat(database.payload(result.jobId())).isEqualTo("\"2\"");
		assertThat(stateOf(first)).isEqualTo(before);
		assertThat(stateOf(result.jobId())).isEqualTo(after);
		assertThat(invoke("3")).as("until it starts")
			.isEqualTo(new InvokeResult(result.jobId(), InvokeOutcome.UPDATED));
		assertThat(stateOf(result.jobId())).isEqualTo(after);
	}

	private void bringAbout(String state, UUID job) {
		switch (state) {
			case "GIVEN_BACK" -> database.jdbc().update("update workhorse.job_run set fence = 2 where job_id = ?", job);
			case "GIVEN_BACK_IN_STEPS" -> {
				bringAbout("GIVEN_BACK", job);
				database.jdbc()
					.update("insert into workhorse.checkpoint (job_id, name, seq, value, stored_at) "
							+ "values (?, 'read', 1, '1', workhorse.clock())", job);
			}
			case "RESUMING" -> {
				StoredState.WAITING.bringAbout(database.jdbc(), job);
				this.jobs.runNow(job, new Audit("test", "wake it"));
			}
			default -> StoredState.valueOf(state).bringAbout(database.jdbc(), job);
		}
	}

	@Test
	void requestsOfEitherRuleReplaceTheJobBehindEvenWhenItIsDue() {
		UUID running = running();
		UUID behind = Objects.requireNonNull(this.conductor
			.invokeWithResult("task", "2", InvokeOptions.latest(this.key).delay(Duration.ofSeconds(5)))
			.jobId());
		assertThat(database.runAt(behind)).isEqualTo(START.plusSeconds(5));
		database.clock().freezeAt(START.plusSeconds(60));
		assertThat(this.conductor.invokeWithResult("task", "3", InvokeOptions.dedupeKey(this.key)))
			.isEqualTo(new InvokeResult(behind, InvokeOutcome.UPDATED));
		assertThat(invoke("4")).isEqualTo(new InvokeResult(behind, InvokeOutcome.UPDATED));
		assertThat(stateOf(running)).isEqualTo(JobState.RUNNING);
		assertThat(stateOf(behind)).isEqualTo(JobState.WAITING);
		assertThat(database.payload(behind)).isEqualTo("\"4\"");
	}

	@Test
	void runningTheJobBehindNowMakesItDueButNotStart() {
		running();
		UUID behind = Objects.requireNonNull(
				this.conductor.invokeWithResult("task", "2", InvokeOptions.latest(this.key).delay(Duration.ofHours(1)))
					.jobId());
		assertThat(this.jobs.runNow(behind, new Audit("test", "now"))).isTrue();
		assertThat(stateOf(behind)).isEqualTo(JobState.WAITING);
		assertThat(database.runAt(behind)).isEqualTo(START);
	}

	@Test
	void cancellingTheJobBehindGivesTheKeyBack() {
		UUID running = running();
		UUID behind = invoke("2").jobId();
		assertThat(this.jobs.cancel(behind, new Audit("test", "not needed"))).isEqualTo(CancelOutcome.CANCELLED);
		assertThat(runOf(running)).containsEntry("next_id", null);
		InvokeResult next = invoke("3");
		assertThat(next.outcome()).isEqualTo(InvokeOutcome.CREATED);
		assertThat(stateOf(next.jobId())).as("never beside the one before it").isEqualTo(JobState.WAITING);
		assertThat(runOf(running)).containsEntry("next_id", next.jobId());
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void releasedKeyStaysFreeWhenTheJobBehindIsRemoved(boolean purge) {
		Audit audit = new Audit("test", "not needed");
		running();
		UUID behind = invoke("2").jobId();
		this.jobs.releaseKeyOf(behind, audit);
		if (purge) {
			this.jobs.purge("default", audit);
		}
		else {
			this.jobs.cancel(behind, audit);
		}
		assertThat(stateOf(invoke("3").jobId())).isEqualTo(JobState.READY);
	}

	@Test
	void purgingTheJobBehindGivesTheKeyBack() {
		UUID running = running();
		invoke("2");
		this.jobs.purge("default", new Audit("test", "purge"));
		assertThat(runOf(running)).containsEntry("next_id", null);
		assertThat(stateOf(invoke("3").jobId())).isEqualTo(JobState.WAITING);
	}

	@Test
	void purgingASuspendedJobAndTheOneBehindItFreesTheKey() {
		UUID first = invoke("1").jobId();
		StoredState.WAITING.bringAbout(database.jdbc(), first);
		invoke("2");
		this.jobs.purge("default", new Audit("test", "purge"));
		assertThat(stateOf(invoke("3").jobId())).isEqualTo(JobState.READY);
	}

	@Test
	void sameKeyTwiceInABatchWaitsOnce() {
		running();
		List<InvokeResult> results = this.conductor
			.invokeAll(List.of(new InvokeRequest("task", "2", InvokeOptions.dedupeKey(this.key)),
					new InvokeRequest("task", "3", InvokeOptions.latest(this.key))));
		assertThat(results).extracting(InvokeResult::outcome)
			.containsExactly(InvokeOutcome.CREATED, InvokeOutcome.UPDATED);
		UUID behind = results.get(0).jobId();
		assertThat(results.get(1).jobId()).isEqualTo(behind);
		assertThat(stateOf(behind)).isEqualTo(JobState.WAITING);
		assertThat(database.payload(behind)).isEqualTo("\"3\"");
	}

	@Test
	void rollbackLeavesTheStartedJobAsItWas() {
		UUID running = running();
		Map<String, @Nullable Object> before = runOf(running);
		database.transaction().executeWithoutResult((status) -> {
			assertThat(invoke("2").outcome()).isEqualTo(InvokeOutcome.CREATED);
			status.setRollbackOnly();
		});
		assertThat(runOf(running)).isEqualTo(before);
		assertThat(this.conductor.invokeWithResult("task", "3", InvokeOptions.dedupeKey(this.key)).outcome())
			.isEqualTo(InvokeOutcome.SUPERSEDED);
	}

	private UUID running() {
		UUID job = invoke("1").jobId();
		StoredState.RUNNING.bringAbout(database.jdbc(), job);
		return job;
	}

	private InvokeResult invoke(String payload) {
		return this.conductor.invokeWithResult("task", payload, InvokeOptions.latest(this.key));
	}

	private JobState stateOf(UUID job) {
		return this.jobs.find(job).orElseThrow().state();
	}

	private static Map<String, @Nullable Object> runOf(UUID job) {
		return database.jdbc().queryForMap("select * from workhorse.job_run where job_id = ?", job);
	}

}
