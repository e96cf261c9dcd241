package dev.workhorse;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;

import dev.workhorse.operations.Audit;
import dev.workhorse.operations.CancelOutcome;
import dev.workhorse.operations.JobState;
import dev.workhorse.operations.Jobs;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * What becomes of a debounced request that follows up, by the state of the job that holds
 * the key.
 */
class FollowUpContractIntegrationTests {

	private static final Duration WINDOW = Duration.ofSeconds(10);

	private static final Instant START = Instant.parse("2026-06-01T12:00:00Z");

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.frozenAt(START);

	private final String key = database.unique("follow-up");

	private final Debounce dropping = Debounce.reset(this.key, WINDOW).withoutFollowUp();

	private final Debounce followUp = Debounce.reset(this.key, WINDOW);

	private final Queue queue = database.queue();

	private final Jobs jobs = database.jobs();

	@AfterEach
	void checkInvariants() {
		Invariants.check(database.dataSource());
	}

	@ParameterizedTest(name = "{0}, window {1}: {2}, then {3} and {4}")
	@CsvSource(textBlock = """
			# job,               window, outcome,  its state, state of the new one
			UNSTARTED,           open,   REPLACED, SCHEDULED, SCHEDULED
			UNSTARTED,           over,   REPLACED, READY,     READY
			GIVEN_BACK,          over,   REPLACED, READY,     READY
			GIVEN_BACK_IN_STEPS, over,   ACCEPTED, FAILED,    SCHEDULED
			IN_RETRY_BACKOFF,    over,   ACCEPTED, FAILED,    SCHEDULED
			WAITING,             over,   ACCEPTED, WAITING,   WAITING
			RESUMING,            over,   ACCEPTED, READY,     WAITING
			RUNNING,             open,   ACCEPTED, RUNNING,   WAITING
			RUNNING,             over,   ACCEPTED, RUNNING,   WAITING
			SUCCEEDED,           open,   ACCEPTED, SUCCEEDED, SCHEDULED
			SUCCEEDED,           over,   ACCEPTED, SUCCEEDED, SCHEDULED
			FAILED,              over,   ACCEPTED, FAILED,    SCHEDULED
			CANCELLED,           over,   ACCEPTED, CANCELLED, SCHEDULED
			""")
	void lastRequestRunsWhateverTheStateOfTheJob(String state, String window, EnqueueOutcome outcome, JobState before,
			JobState after) {
		for (Debounce debounce : List.of(this.followUp, Debounce.preserve(this.key + "-preserve", WINDOW),
				Debounce.reset(this.key + "-earlier", WINDOW))) {
			database.clock().freezeAt(START);
			// an earlier release stored a plain debounce without follow-up
			boolean earlier = debounce.key().value().endsWith("-earlier");
			UUID first = request(1, (earlier) ? debounce.withoutFollowUp() : debounce).jobId();
			database.clock().advance((window.equals("open")) ? WINDOW.minusMillis(1) : WINDOW);
			bringAbout(state, first);
			EnqueueResult result = request(2, debounce);
			assertThat(result.outcome()).isEqualTo(outcome);
			assertThat(result.jobId().equals(first)).isEqualTo(outcome == EnqueueOutcome.REPLACED);
			assertThat(database.payload(result.jobId())).isEqualTo("2");
			assertThat(stateOf(first)).isEqualTo(before);
			assertThat(stateOf(result.jobId())).isEqualTo(after);
			assertThat(request(3, debounce)).as("until it starts")
				.isEqualTo(new EnqueueResult(result.jobId(), EnqueueOutcome.REPLACED));
			assertThat(stateOf(result.jobId())).isEqualTo(after);
		}
	}

	private void bringAbout(String state, UUID job) {
		switch (state) {
			case "UNSTARTED" -> {
			}
			case "GIVEN_BACK" ->
				database.jdbc().update("update workhorse.job_run set fence = 2, state = 'ready' where job_id = ?", job);
			case "GIVEN_BACK_IN_STEPS" -> {
				bringAbout("GIVEN_BACK", job);
				database.jdbc()
					.update("insert into workhorse.checkpoint (job_id, name, seq, value, stored_at) "
							+ "values (?, 'read', 1, '1', workhorse.clock())", job);
			}
			case "RESUMING" -> {
				StoredState.WAITING.bringAbout(database.jdbc(), job);
				database.jdbc().update("update workhorse.job_run set state = 'ready' where job_id = ?", job);
			}
			default -> StoredState.valueOf(state).bringAbout(database.jdbc(), job);
		}
	}

	@Test
	void dueJobTakesTheRequestAndStaysDue() {
		UUID job = request(1, this.followUp).jobId();
		database.clock().advance(Duration.ofSeconds(30));
		assertThat(request(2, this.dropping).reason()).isEqualTo(NonReplaceableReason.WINDOW_ELAPSED_PENDING);
		assertThat(request(3, this.followUp).outcome()).isEqualTo(EnqueueOutcome.REPLACED);
		assertThat(database.runAt(job)).isEqualTo(START.plus(WINDOW));
	}

	@Test
	void requestWithoutFollowUpFollowsItsOwnRuleForTheJobBehind() {
		UUID running = running();
		UUID behind = request(2, this.followUp).jobId();
		Instant accepted = START.plus(WINDOW);
		database.clock().advance(Duration.ofSeconds(4));
		assertThat(request(3, this.dropping)).isEqualTo(new EnqueueResult(behind, EnqueueOutcome.REPLACED));
		assertThat(stateOf(behind)).isEqualTo(JobState.WAITING);
		assertThat(database.runAt(behind)).isEqualTo(accepted.plusSeconds(4).plus(WINDOW));
		database.clock().advance(WINDOW);
		assertThat(request(4, this.dropping)).isEqualTo(
				new EnqueueResult(behind, EnqueueOutcome.NON_REPLACEABLE, NonReplaceableReason.WINDOW_ELAPSED_PENDING));
		assertThat(request(5, this.followUp)).isEqualTo(new EnqueueResult(behind, EnqueueOutcome.REPLACED));
		assertThat(database.payload(behind)).isEqualTo("5");
		assertThat(stateOf(behind)).isEqualTo(JobState.WAITING);
		assertThat(stateOf(running)).isEqualTo(JobState.RUNNING);
	}

	@Test
	void maxDelayBoundsWhenTheJobBehindIsDue() {
		running();
		Debounce bounded = Debounce.reset(this.key, WINDOW).maxDelay(Duration.ofSeconds(12));
		UUID behind = request(2, bounded).jobId();
		database.clock().advance(Duration.ofSeconds(8));
		assertThat(request(3, bounded).outcome()).isEqualTo(EnqueueOutcome.REPLACED);
		assertThat(database.runAt(behind)).isEqualTo(START.plus(WINDOW).plusSeconds(12));
	}

	@Test
	void cancellingTheJobBehindGivesTheKeyBack() {
		UUID running = running();
		UUID behind = request(2, this.followUp).jobId();
		assertThat(this.jobs.cancel(behind, new Audit("test", "not needed"))).isEqualTo(CancelOutcome.CANCELLED);
		EnqueueResult next = request(3, this.followUp);
		assertThat(next.outcome()).isEqualTo(EnqueueOutcome.ACCEPTED);
		assertThat(stateOf(next.jobId())).as("never beside the one before it").isEqualTo(JobState.WAITING);
		assertThat(runOf(running)).containsEntry("next_id", next.jobId());
	}

	@Test
	void lastRequestOfAKeyInABatchWins() {
		running();
		List<EnqueueResult> results = this.queue
			.enqueueAll(List.of(new EnqueueRequest("type", 2, EnqueueOptions.debounce(this.followUp)),
					new EnqueueRequest("type", 3, EnqueueOptions.debounce(this.dropping)), new EnqueueRequest("type", 4,
							EnqueueOptions.debounce(Debounce.preserve(this.key, WINDOW).withoutFollowUp()))));
		UUID behind = results.get(0).jobId();
		assertThat(results).containsExactly(new EnqueueResult(behind, EnqueueOutcome.ACCEPTED),
				new EnqueueResult(behind, EnqueueOutcome.REPLACED), new EnqueueResult(behind, EnqueueOutcome.REPLACED));
		assertThat(stateOf(behind)).isEqualTo(JobState.WAITING);
		assertThat(database.payload(behind)).isEqualTo("4");
	}

	@Test
	void rollbackLeavesTheStartedJobAsItWas() {
		UUID running = running();
		Map<String, @Nullable Object> before = runOf(running);
		database.transaction().executeWithoutResult((status) -> {
			assertThat(request(2, this.followUp).outcome()).isEqualTo(EnqueueOutcome.ACCEPTED);
			status.setRollbackOnly();
		});
		assertThat(runOf(running)).isEqualTo(before);
	}

	@Test
	void scopeAndMaxDelayKeepIt() {
		assertThat(Debounce.reset("k", WINDOW).scope("s").maxDelay(WINDOW).isFollowUp()).isTrue();
		assertThat(Debounce.reset("k", WINDOW).maxDelay(WINDOW).maxDelay()).isEqualTo(WINDOW);
		assertThat(Debounce.preserve("k", WINDOW).scope("s").isFollowUp()).isTrue();
		assertThat(Debounce.preserve("k", WINDOW).scope("s").key().scope()).isEqualTo("s");
		assertThat(this.dropping.isFollowUp()).isFalse();
	}

	private UUID running() {
		UUID job = request(1, this.followUp).jobId();
		database.clock().advance(WINDOW);
		StoredState.RUNNING.bringAbout(database.jdbc(), job);
		return job;
	}

	private EnqueueResult request(int payload, Debounce debounce) {
		return this.queue.enqueueWithResult("type", payload, EnqueueOptions.debounce(debounce));
	}

	private JobState stateOf(UUID job) {
		return this.jobs.find(job).orElseThrow().state();
	}

	private static Map<String, @Nullable Object> runOf(UUID job) {
		return database.jdbc().queryForMap("select * from workhorse.job_run where job_id = ?", job);
	}

}
