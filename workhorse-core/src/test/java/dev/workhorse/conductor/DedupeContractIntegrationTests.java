package dev.workhorse.conductor;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;

import dev.workhorse.CoreDatabase;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.EnqueueOutcome;
import dev.workhorse.InvalidRequestException;
import dev.workhorse.Queue;
import dev.workhorse.RetryPolicy;
import dev.workhorse.StoredState;
import dev.workhorse.internal.maintenance.Maintenance;
import dev.workhorse.internal.maintenance.RetentionSettings;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.Jobs;
import dev.workhorse.operations.TimelineEntry;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.StatementCounter;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * The table of dedupe keys: existing execution → outcome, line by line.
 */
class DedupeContractIntegrationTests {

	private static final Instant START = Instant.parse("2026-06-01T12:00:00Z");

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.frozenAt(START);

	private final String key = database.unique("dedupe-key");

	private final Conductor conductor = database.conductor();

	@ParameterizedTest(name = "{0}: {1}, then {2}")
	@CsvSource(textBlock = """
			# execution,           outcome,    state after
			READY,                 UPDATED,    ready
			SCHEDULED,             UPDATED,    ready
			IN_RETRY_BACKOFF,      UPDATED,    ready
			WAITING,               UPDATED,    ready
			RUNNING,               SUPERSEDED, superseded
			CANCEL_REQUESTED,      SUPERSEDED, superseded
			SUCCEEDED,             RETAINED,   succeeded
			FAILED,                RETAINED,   failed
			CANCELLED,             RETAINED,   cancelled
			CANCELLED_UNSTARTED,   RETAINED,   cancelled
			RETENTION_OVER,        CREATED,    succeeded
			HANDLER_RETENTION_OVER,CREATED,   succeeded
			REMOVED_BY_RETENTION,  CREATED,    -
			PURGED,                CREATED,    -
			RELEASED,              CREATED,    ready
			SUPERSEDED_AND_WAITING,UPDATED,    ready
			""")
	void reinvokeIsDecidedByTheStateOfTheExecution(String state, InvokeOutcome outcome, String after) {
		UUID first = created("1", InvokeOptions.dedupeKey(this.key).priority(5).concurrencyKey("group-1").tags("tag"));
		UUID holder = bringAbout(state, first);
		Map<String, Object> before = outcomeOf(holder);
		InvokeResult result = invoke("2", InvokeOptions.dedupeKey(this.key).priority(7));
		assertThat(result.outcome()).isEqualTo(outcome);
		boolean sameExecution = outcome == InvokeOutcome.UPDATED || outcome == InvokeOutcome.RETAINED;
		assertThat(result.jobId().equals(holder)).isEqualTo(sameExecution);
		assertThat(database.payload(result.jobId())).isEqualTo("\"2\"");
		if (!after.equals("-")) {
			assertThat(stateOf(holder)).isEqualTo(after);
		}
		switch (outcome) {
			case RETAINED -> {
				assertThat(outcomeOf(holder)).as("D7: nothing runs, the end stays").isEqualTo(before);
				assertThat(jobColumn(holder, "priority")).isEqualTo(5);
			}
			case UPDATED -> {
				assertThat(jobColumn(holder, "priority")).isEqualTo(7);
				assertThat(runColumn(holder, "priority")).isEqualTo(7);
				assertThat(runColumn(holder, "concurrency_key")).isNull();
				assertThat(runColumn(holder, "attempt"))
					.isEqualTo((List.of("IN_RETRY_BACKOFF", "WAITING").contains(state)) ? 1 : 0);
				assertThat(database.runAt(holder)).isEqualTo(START);
			}
			case SUPERSEDED -> {
				assertThat(database.payload(holder)).as("D2: keeps what it was claimed with").isEqualTo("\"1\"");
				assertThat((String) outcomeOf(holder).get("error")).contains("superseded by reinvoke");
				assertThat(stateOf(result.jobId())).isEqualTo("ready");
				assertThat(database.count("job where key_hash is not null and id = '%s'".formatted(holder))).isZero();
			}
			default -> assertThat(stateOf(result.jobId())).isEqualTo("ready");
		}
	}

	private UUID bringAbout(String state, UUID job) {
		Jobs jobs = database.jobs();
		switch (state) {
			case "CANCEL_REQUESTED" -> {
				StoredState.RUNNING.bringAbout(database.jdbc(), job);
				jobs.cancel(job, new Audit("test", "while it runs"));
			}
			case "CANCELLED_UNSTARTED" -> jobs.cancel(job, new Audit("test", "before it ran"));
			case "RETENTION_OVER" -> {
				StoredState.SUCCEEDED.bringAbout(database.jdbc(), job);
				database.jdbc()
					.update("update workhorse.job_outcome set finished_at = finished_at - interval '1 day', started_at = started_at - interval '1 day' where job_id = ?",
							job);
			}
			case "HANDLER_RETENTION_OVER" -> {
				StoredState.SUCCEEDED.bringAbout(database.jdbc(), job);
				database.jdbc()
					.update("update workhorse.job_outcome set keep_until = finished_at where job_id = ?", job);
			}
			case "REMOVED_BY_RETENTION" -> {
				StoredState.SUCCEEDED.bringAbout(database.jdbc(), job);
				database.jdbc().update("delete from workhorse.job_outcome where job_id = ?", job);
				database.jdbc().update("delete from workhorse.job where id = ?", job);
			}
			case "PURGED" -> jobs.purge("default", new Audit("test", "purge"));
			case "RELEASED" -> database.jdbc().update("update workhorse.job set key_hash = null where id = ?", job);
			case "SUPERSEDED_AND_WAITING" -> {
				StoredState.RUNNING.bringAbout(database.jdbc(), job);
				return Objects.requireNonNull(invoke("between", InvokeOptions.dedupeKey(this.key)).jobId());
			}
			default -> StoredState.valueOf(state).bringAbout(database.jdbc(), job);
		}
		return job;
	}

	@Test
	void freeKeyCreates() {
		InvokeResult result = invoke("1", InvokeOptions.dedupeKey(this.key));
		assertThat(result.outcome()).isEqualTo(InvokeOutcome.CREATED);
		assertThat(stateOf(result.jobId())).isEqualTo("ready");
	}

	@Test
	void invokeWithoutAKeyAlwaysCreates() {
		UUID first = this.conductor.invoke("task", "1");
		UUID second = this.conductor.invoke("task", "1");
		assertThat(first).isNotEqualTo(second);
	}

	@Test
	void timeOfAnUpdateReplacesTheOneBefore() {
		UUID job = created("1", InvokeOptions.dedupeKey(this.key).delay(Duration.ofHours(1)));
		assertThat(stateOf(job)).isEqualTo("scheduled");
		assertThat(database.runAt(job)).isEqualTo(START.plus(Duration.ofHours(1)));
		invoke("2", InvokeOptions.dedupeKey(this.key).runAt(START.plusSeconds(5)));
		assertThat(database.runAt(job)).isEqualTo(START.plusSeconds(5));
		assertThat(stateOf(job)).isEqualTo("scheduled");
		invoke("3", InvokeOptions.dedupeKey(this.key));
		assertThat(database.runAt(job)).isEqualTo(START);
		assertThat(stateOf(job)).isEqualTo("ready");
	}

	@Test
	void updateTakesOverEveryOptionDefaultsIncluded() {
		InvokeOptions.Schedulable plain = InvokeOptions.dedupeKey(this.key);
		InvokeOptions.Schedulable full = plain.delay(Duration.ofHours(2))
			.priority(3)
			.concurrencyKey("group")
			.tags("b", "a")
			.maxAttempts(7)
			.retryPolicy(RetryPolicy.fixed(Duration.ofSeconds(9)))
			.deadline(START.plus(Duration.ofDays(2)))
			.executionTimeout(Duration.ofSeconds(30));
		Map<String, Object> fullJob = definitionOf(created("1", full));
		Map<String, Object> plainJob = definitionOf(update(plain));
		assertThat(definitionOf(update(full))).isEqualTo(fullJob);
		assertThat(plainJob).containsEntry("options", "{\"maxAttempts\": \"25\", \"retryPolicy\": \"polynomial\"}");
		List<InvokeResult> batch = this.conductor
			.invokeAll(List.of(new InvokeRequest("other", "1", full), new InvokeRequest("other", "1", plain)));
		assertThat(definitionOf(Objects.requireNonNull(batch.get(0).jobId()))).isEqualTo(plainJob);
	}

	private UUID update(InvokeOptions options) {
		InvokeResult result = invoke("1", options);
		assertThat(result.outcome()).isEqualTo(InvokeOutcome.UPDATED);
		return Objects.requireNonNull(result.jobId());
	}

	private static Map<String, Object> definitionOf(UUID job) {
		return database.jdbc()
			.queryForMap("select job.priority, job.concurrency_key, job_run.run_at, job_run.state, job.tags::text, "
					+ "options::text " + "from workhorse.job join workhorse.job_run on job_id = id where id = ?", job);
	}

	@Test
	void updateGivesTheNewPayloadAnAttemptWhateverWasMadeBefore() {
		UUID job = created("1", InvokeOptions.dedupeKey(this.key));
		StoredState.IN_RETRY_BACKOFF.bringAbout(database.jdbc(), job);
		update(InvokeOptions.dedupeKey(this.key).maxAttempts(1));
		assertThat(runColumn(job, "attempt")).isEqualTo(1);
		assertThat(jobColumn(job, "options ->> 'maxAttempts'")).isEqualTo("2");
	}

	@Test
	void sleepingExecutionGoesOnAtTheTimeThatWasGiven() {
		UUID job = created("1", InvokeOptions.dedupeKey(this.key));
		StoredState.WAITING.bringAbout(database.jdbc(), job);
		update(InvokeOptions.dedupeKey(this.key).delay(Duration.ofHours(24)));
		assertThat(stateOf(job)).isEqualTo("scheduled");
		assertThat(database.runAt(job)).isEqualTo(START.plus(Duration.ofHours(24)));
	}

	@Test
	void identityIsTaskQueueAndKey() {
		// seen elsewhere: rq/rq#1701, graphile/worker#312
		UUID here = created("1", InvokeOptions.dedupeKey(this.key));
		UUID otherQueue = created("1", InvokeOptions.dedupeKey(this.key).queue("other"));
		UUID otherTask = Objects
			.requireNonNull(this.conductor.invoke("other-task", "1", InvokeOptions.dedupeKey(this.key)));
		assertThat(List.of(here, otherQueue, otherTask)).doesNotHaveDuplicates();
		Queue queue = database.queue();
		assertThat(queue.enqueueWithResult("task", "1", EnqueueOptions.idempotencyKey(this.key)).outcome())
			.as("an enqueue key is another space")
			.isEqualTo(EnqueueOutcome.ACCEPTED);
		assertThat(invoke("2", InvokeOptions.dedupeKey(this.key)))
			.isEqualTo(new InvokeResult(here, InvokeOutcome.UPDATED));
	}

	@Test
	void manyReinvokesWhileItRunsMakeOneNewExecution() {
		// seen elsewhere: graphile/worker#303
		UUID first = created("1", InvokeOptions.dedupeKey(this.key));
		StoredState.RUNNING.bringAbout(database.jdbc(), first);
		UUID second = invoke("2", InvokeOptions.dedupeKey(this.key)).jobId();
		for (int i = 3; i < 7; i++) {
			assertThat(invoke(Integer.toString(i), InvokeOptions.dedupeKey(this.key)))
				.isEqualTo(new InvokeResult(second, InvokeOutcome.UPDATED));
		}
		StoredState.RUNNING.bringAbout(database.jdbc(), Objects.requireNonNull(second));
		InvokeResult third = invoke("7", InvokeOptions.dedupeKey(this.key));
		assertThat(third.outcome()).isEqualTo(InvokeOutcome.SUPERSEDED);
		assertThat(stateOf(first)).isEqualTo("superseded");
		assertThat(stateOf(second)).isEqualTo("superseded");
		assertThat(database.jdbc()
			.queryForList(
					"select id from workhorse.job where type = 'task' and key_preview is not null "
							+ "and key_hash = (select key_hash from workhorse.job where id = ?)",
					UUID.class, third.jobId()))
			.containsExactly(third.jobId());
	}

	@Test
	void zeroRetentionFreesTheKeyAtOnce() {
		Conductor keepsNothing = database.conductor();
		new Maintenance(database.dataSource(), "workhorse",
				new RetentionSettings(Duration.ZERO, Duration.ZERO, Duration.ZERO, null, Duration.ofMinutes(1)))
			.run();
		try {
			for (StoredState state : List.of(StoredState.SUCCEEDED, StoredState.FAILED, StoredState.CANCELLED)) {
				InvokeResult first = keepsNothing.invokeWithResult("task", "1",
						InvokeOptions.dedupeKey(this.key + state));
				state.bringAbout(database.jdbc(), Objects.requireNonNull(first.jobId()));
				InvokeResult second = keepsNothing.invokeWithResult("task", "2",
						InvokeOptions.dedupeKey(this.key + state));
				assertThat(second.outcome()).isEqualTo(InvokeOutcome.CREATED);
				assertThat(second.jobId()).isNotEqualTo(first.jobId());
			}
		}
		finally {
			database.jdbc().update("delete from workhorse.declaration");
		}
	}

	@Test
	void removingAnOldExecutionFreesNoKeyThatANewerOneOwns() {
		UUID first = created("1", InvokeOptions.dedupeKey(this.key));
		StoredState.RUNNING.bringAbout(database.jdbc(), first);
		UUID second = invoke("2", InvokeOptions.dedupeKey(this.key)).jobId();
		database.jdbc().update("delete from workhorse.job_outcome where job_id = ?", first);
		database.jdbc().update("delete from workhorse.job_event where job_id = ?", first);
		database.jdbc().update("delete from workhorse.job where id = ?", first);
		assertThat(invoke("3", InvokeOptions.dedupeKey(this.key)))
			.isEqualTo(new InvokeResult(second, InvokeOutcome.UPDATED));
	}

	@Test
	void retentionRemovesAnExecutionWithItsKeyAndFreesNoneThatANewerOneOwns() {
		UUID finished = created("1", InvokeOptions.dedupeKey(this.key + "-finished"));
		StoredState.SUCCEEDED.bringAbout(database.jdbc(), finished);
		UUID slotted = created("1", InvokeOptions.throttle(Duration.ofDays(365), this.key));
		StoredState.SUCCEEDED.bringAbout(database.jdbc(), slotted);
		UUID old = created("1", InvokeOptions.dedupeKey(this.key));
		StoredState.RUNNING.bringAbout(database.jdbc(), old);
		UUID current = invoke("2", InvokeOptions.dedupeKey(this.key)).jobId();
		database.clock().freezeAt(START.plus(Duration.ofDays(14)).plusSeconds(1));
		new Maintenance(database.dataSource(), "workhorse", RetentionSettings.DEFAULTS).run();
		Jobs jobs = database.jobs();
		assertThat(List.of(finished, slotted, old)).allMatch((job) -> jobs.find(job).isEmpty());
		assertThat(invoke("3", InvokeOptions.dedupeKey(this.key)))
			.isEqualTo(new InvokeResult(current, InvokeOutcome.UPDATED));
	}

	@Test
	void timelineTellsOfUpdatesAndOfTheSupersede() {
		UUID first = created("1", InvokeOptions.dedupeKey(this.key));
		invoke("2", InvokeOptions.dedupeKey(this.key));
		StoredState.RUNNING.bringAbout(database.jdbc(), first);
		UUID second = invoke("3", InvokeOptions.dedupeKey(this.key)).jobId();
		assertThat(database.jobs().timeline(first)).extracting(TimelineEntry::kind)
			.containsExactly("accepted", "replaced", "superseded", "failed");
		assertThat(database.jdbc()
			.queryForObject("select details ->> 'as' from workhorse.job_event where job_id = ?", String.class, first))
			.isEqualTo(String.valueOf(second));
	}

	@Test
	void rollbackLeavesEverythingAsItWas() {
		UUID first = created("1", InvokeOptions.dedupeKey(this.key));
		StoredState.RUNNING.bringAbout(database.jdbc(), first);
		Map<String, Object> before = database.snapshot(first);
		database.transaction().executeWithoutResult((status) -> {
			assertThat(invoke("2", InvokeOptions.dedupeKey(this.key)).outcome()).isEqualTo(InvokeOutcome.SUPERSEDED);
			assertThat(invoke("3", InvokeOptions.dedupeKey(this.key)).outcome()).isEqualTo(InvokeOutcome.UPDATED);
			status.setRollbackOnly();
		});
		assertThat(String.valueOf(database.snapshot(first).get("run"))).startsWith("{")
			.isEqualTo(String.valueOf(before.get("run")));
		assertThat(stateOf(first)).isEqualTo("running");
	}

	@Test
	void sameKeyTwiceInABatchIsOneExecutionWithTheLastPayload() {
		// seen elsewhere: psteinroe/postgres-conductor
		List<InvokeResult> results = this.conductor.invokeAll(
				List.of(new InvokeRequest("task", "1", InvokeOptions.dedupeKey(this.key).tags("first").priority(3)),
						new InvokeRequest("task", "2", InvokeOptions.dedupeKey(this.key).tags("last")),
						new InvokeRequest("task", "other", InvokeOptions.dedupeKey(this.key + "-2")),
						new InvokeRequest("task", "unkeyed"), new InvokeRequest("task", "unkeyed")));
		assertThat(results).extracting(InvokeResult::outcome)
			.containsExactly(InvokeOutcome.CREATED, InvokeOutcome.UPDATED, InvokeOutcome.CREATED, InvokeOutcome.CREATED,
					InvokeOutcome.CREATED);
		UUID job = Objects.requireNonNull(results.get(0).jobId());
		assertThat(results.get(1).jobId()).isEqualTo(job);
		assertThat(results.stream().map(InvokeResult::jobId).distinct()).hasSize(4);
		assertThat(database.payload(job)).isEqualTo("\"2\"");
		assertThat(jobColumn(job, "priority")).isEqualTo(0);
		assertThat(database.jdbc()
			.queryForObject("select array_to_string(tags, ',') from workhorse.job where id = ?", String.class, job))
			.isEqualTo("last");
	}

	@Test
	void batchTakesTheSameNumberOfStatementsHoweverLongItIs() {
		StatementCounter counter = database.countStatements();
		Conductor counted = Workhorse.builder(counter.dataSource()).build().conductor();
		counted.invokeAll(batch(2, "warm"));
		counter.reset();
		counted.invokeAll(batch(3, "few"));
		int few = counter.statements();
		counter.reset();
		assertThat(counted.invokeAll(batch(1_000, "many"))).hasSize(1_000);
		assertThat(counter.statements()).isEqualTo(few);
		counter.reset();
		assertThat(counted.invokeAll(batch(1_000, "many")))
			.allMatch((result) -> result.outcome() == InvokeOutcome.UPDATED);
		// at most one more for the keys that are held
		assertThat(counter.statements()).isBetween(few, few + 1);
		counter.reset();
		assertThat(counted.invokeAll(List.of())).isEmpty();
		assertThat(counter.statements()).isZero();
	}

	private List<InvokeRequest> batch(int size, String name) {
		List<InvokeRequest> requests = new ArrayList<>();
		for (int i = 0; i < size; i++) {
			requests.add(new InvokeRequest("batch", i, InvokeOptions.dedupeKey(this.key + name + i)));
		}
		return requests;
	}

	@Test
	void whatBreaksABoundIsNamedBeforeAnySql() {
		assertThatExceptionOfType(InvalidRequestException.class).isThrownBy(() -> InvokeOptions.dedupeKey(" "))
			.withMessageContaining("dedupeKey");
		assertThatExceptionOfType(InvalidRequestException.class)
			.isThrownBy(() -> InvokeOptions.dedupeKey("ä".repeat(257)))
			.withMessageContaining("dedupeKey");
		assertThatExceptionOfType(InvalidRequestException.class)
			.isThrownBy(() -> InvokeOptions.throttle(Duration.ofMillis(1500)))
			.withMessageContaining("throttle")
			.withMessageContaining("whole seconds");
		assertThatExceptionOfType(InvalidRequestException.class)
			.isThrownBy(() -> InvokeOptions.debounce(Duration.ofDays(366)))
			.withMessageContaining("debounce");
		assertThatExceptionOfType(InvalidRequestException.class)
			.isThrownBy(() -> InvokeOptions.defaults().runAt(START).delay(Duration.ofSeconds(1)))
			.withMessageContaining("delay");
		assertThatExceptionOfType(InvalidRequestException.class)
			.isThrownBy(() -> InvokeOptions.defaults().delay(Duration.ofSeconds(1)).runAt(START))
			.withMessageContaining("runAt");
		assertThatExceptionOfType(InvalidRequestException.class)
			.isThrownBy(() -> this.conductor.invokeAll(batch(1_001, "too-many")))
			.withMessageContaining("1,000");
		assertThatExceptionOfType(InvalidRequestException.class)
			.isThrownBy(
					() -> this.conductor.invokeAll(List.of(new InvokeRequest("task", "1"), new InvokeRequest("", "1"))))
			.withMessageContaining("requests[1].type");
	}

	private UUID created(String payload, InvokeOptions options) {
		InvokeResult result = invoke(payload, options);
		assertThat(result.outcome()).isEqualTo(InvokeOutcome.CREATED);
		return Objects.requireNonNull(result.jobId());
	}

	private InvokeResult invoke(String payload, InvokeOptions options) {
		return this.conductor.invokeWithResult("task", payload, options);
	}

	private static String stateOf(UUID job) {
		return database.jdbc()
			.queryForObject(
					"select state from workhorse.job_run where job_id = ? "
							+ "union all select state from workhorse.job_outcome where job_id = ?",
					String.class, job, job);
	}

	private static Map<String, Object> outcomeOf(UUID job) {
		List<Map<String, Object>> rows = database.jdbc()
			.queryForList("select state, attempt, result::text, error::text, started_at, finished_at "
					+ "from workhorse.job_outcome where job_id = ?", job);
		return (rows.isEmpty()) ? Map.of() : rows.get(0);
	}

	private static Object jobColumn(UUID job, String column) {
		return database.jdbc()
			.queryForObject("select %s from workhorse.job where id = ?".formatted(column), Object.class, job);
	}

	private static Object runColumn(UUID job, String column) {
		return database.jdbc()
			.queryForMap("select %s from workhorse.job_run where job_id = ?".formatted(column), job)
			.get(column);
	}

}
