package dev.workhorse.internal.accept;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.IntStream;

import dev.workhorse.CoreDatabase;
import dev.workhorse.conductor.Conductor;
import dev.workhorse.conductor.InvokeOptions;
import dev.workhorse.conductor.InvokeOutcome;
import dev.workhorse.conductor.InvokeRequest;
import dev.workhorse.conductor.InvokeResult;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.internal.worker.Attempts;
import dev.workhorse.internal.worker.Logs;
import dev.workhorse.internal.worker.attempt.Attempt;
import dev.workhorse.internal.worker.attempt.AttemptResult;
import dev.workhorse.internal.worker.recording.PostgresAttempts;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.Race;
import dev.workhorse.testsupport.Race.Outcomes;
import dev.workhorse.testsupport.TestSize;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import org.springframework.jdbc.core.JdbcTemplate;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Invokes of one key against each other and against the worker.
 */
@Tag(Kind.EXHAUSTIVE)
class ReinvokeRaceIntegrationTests {

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.create();

	private static final JdbcTemplate jdbc = database.jdbc();

	private final Conductor conductor = database.conductor();

	private final PostgresAttempts attempts = Attempts.statements(database);

	private final String task = database.unique("race");

	@Test
	@Tag(Kind.PROCESS)
	void reinvokeAgainstNaturalCompletionIsOneOrTheOther() {
		int minimumRounds = TestSize.of(100, 500);
		int retained = 0;
		int superseded = 0;
		for (int round = 0; round < 500 && (round < minimumRounds || retained == 0 || superseded == 0); round++) {
			InvokeOptions options = InvokeOptions.dedupeKey("round-" + round);
			UUID job = invoke("old", options).jobId();
			Attempt attempt = claim().get(0);
			Outcomes<Object> outcomes = Race.of(2)
				.run((thread) -> (thread == 0) ? invoke("new", options)
						: this.attempts.record(List.of(AttemptResult.succeeded(attempt, "1", Duration.ZERO)))
							.containsKey(attempt.lease()));
			assertThat(outcomes.failures()).isEmpty();
			InvokeResult result = (InvokeResult) outcomes.all().get(0).value();
			boolean completed = (boolean) outcomes.all().get(1).value();
			if (!completed && result.outcome() == InvokeOutcome.RETAINED) {
				throw new AssertionError("Retained, but not completed, in round " + round);
			}
			if (result.outcome() == InvokeOutcome.RETAINED) {
				retained++;
				assertThat(result.jobId()).isEqualTo(job);
				assertThat(state(job)).isEqualTo("succeeded");
			}
			else {
				superseded++;
				assertThat(result.outcome()).isEqualTo(InvokeOutcome.SUPERSEDED);
				assertThat(completed).as("the recorder passed over the locked row or was refused").isFalse();
				assertThat(state(job)).isEqualTo("superseded");
			}
			assertThat(live()).isEqualTo((result.outcome() == InvokeOutcome.SUPERSEDED) ? 1 : 0);
			claim()
				.forEach((left) -> this.attempts.record(List.of(AttemptResult.succeeded(left, null, Duration.ZERO))));
		}
		assertThat(retained).as("rounds that ended as retained").isPositive();
		assertThat(superseded).as("rounds that ended as superseded").isPositive();
	}

	@Test
	@Tag(Kind.PROCESS)
	void reinvokeAgainstClaimRunsTheNewPayloadOrSupersedes() {
		for (int round = 0; round < 200; round++) {
			InvokeOptions options = InvokeOptions.dedupeKey("claim-" + round);
			UUID job = invoke("old", options).jobId();
			List<Attempt> claimed = new ArrayList<>();
			Outcomes<Object> outcomes = Race.of(2)
				.run((thread) -> (thread == 0) ? invoke("new", options) : claimed.addAll(claim()));
			assertThat(outcomes.failures()).isEmpty();
			InvokeResult result = (InvokeResult) outcomes.all().get(0).value();
			if (result.outcome() == InvokeOutcome.UPDATED) {
				assertThat(result.jobId()).isEqualTo(job);
				claimed.addAll(claim());
				assertThat(claimed).singleElement().returns("\"new\"", (each) -> each.payload().take());
			}
			else {
				assertThat(result.outcome()).isEqualTo(InvokeOutcome.SUPERSEDED);
				assertThat(claimed).isNotEmpty();
				assertThat(claimed.get(0).payload().take()).isEqualTo("\"old\"");
				claimed.remove(0);
				if (claimed.isEmpty()) {
					claimed.addAll(claim());
				}
				assertThat(claimed).singleElement().returns("\"new\"", (each) -> each.payload().take());
			}
			claimed
				.forEach((left) -> this.attempts.record(List.of(AttemptResult.succeeded(left, null, Duration.ZERO))));
		}
	}

	@Test
	@Tag(Kind.PROCESS)
	void oneOfTwoReinvokesSupersedesAndTheOtherUpdatesTheNewExecution() {
		for (int round = 0; round < 100; round++) {
			InvokeOptions options = InvokeOptions.dedupeKey("two-" + round);
			UUID job = invoke("old", options).jobId();
			claim();
			Outcomes<InvokeResult> outcomes = Race.of(2).run((thread) -> invoke("new-" + thread, options));
			assertThat(outcomes.failures()).isEmpty();
			assertThat(outcomes.values()).extracting(InvokeResult::outcome)
				.containsExactlyInAnyOrder(InvokeOutcome.SUPERSEDED, InvokeOutcome.UPDATED);
			assertThat(outcomes.values()).extracting(InvokeResult::jobId).doesNotContain(job);
			assertThat(outcomes.values().get(0).jobId()).isEqualTo(outcomes.values().get(1).jobId());
			assertThat(live()).isEqualTo(1);
			jdbc.update("delete from workhorse.job_run where type = ?", this.task);
			jdbc.update("delete from workhorse.job where type = ? and id not in "
					+ "(select job_id from workhorse.job_outcome)", this.task);
		}
	}

	@Test
	void manyFirstInvokesOfAKeyCreateOneExecution() {
		for (Outcomes<InvokeResult> round : Race.of(16)
			.rounds(20, (round) -> (thread) -> invoke("p" + thread, InvokeOptions.dedupeKey("first-" + round)))) {
			assertThat(round.failures()).isEmpty();
			assertThat(round.values()).extracting(InvokeResult::outcome)
				.containsOnlyOnce(InvokeOutcome.CREATED)
				.containsOnly(InvokeOutcome.CREATED, InvokeOutcome.UPDATED);
			assertThat(round.values().stream().map(InvokeResult::jobId).distinct()).hasSize(1);
		}
	}

	@Test
	void manyUpdatesOfAPendingExecutionNeverFailAndTheLastCommittedStands() {
		// seen elsewhere: kagkarlsson/db-scheduler#775, triggerdotdev/trigger.dev#3453
		UUID job = invoke("first", InvokeOptions.dedupeKey("hot")).jobId();
		Outcomes<InvokeResult> outcomes = Race.of(20).run((thread) -> {
			InvokeResult last = null;
			for (int i = 0; i < 20; i++) {
				last = invoke(thread + "-" + i, InvokeOptions.dedupeKey("hot").delay(Duration.ofSeconds(thread + 1)));
			}
			return last;
		});
		assertThat(outcomes.failures()).isEmpty();
		assertThat(outcomes.values()).containsOnly(new InvokeResult(job, InvokeOutcome.UPDATED));
		assertThat(jdbc.queryForMap("select replacements, payload #>> '{}' as payload from workhorse.job where id = ?",
				job))
			.containsEntry("replacements", 400)
			.hasEntrySatisfying("payload", (payload) -> assertThat((String) payload).endsWith("-19"));
	}

	@Test
	@Tag(Kind.PROCESS)
	void oppositeBatchesDoNotDeadlock() {
		List<InvokeRequest> requests = IntStream.range(0, 50)
			.mapToObj((i) -> new InvokeRequest(this.task, i, switch (i % 3) {
				case 0 -> InvokeOptions.dedupeKey("batch-" + i);
				case 1 -> InvokeOptions.throttle(Duration.ofSeconds(1), "batch-" + i);
				default -> InvokeOptions.debounce(Duration.ofSeconds(1), "batch-" + i);
			}))
			.toList();
		List<InvokeRequest> opposite = new ArrayList<>(requests);
		Collections.reverse(opposite);
		int batches = TestSize.of(4, 20);
		Outcomes<Integer> outcomes = Race.of(8).run((thread) -> {
			int answers = 0;
			for (int i = 0; i < batches; i++) {
				answers += this.conductor.invokeAll((thread % 2 == 0) ? requests : opposite).size();
			}
			return answers;
		});
		assertThat(outcomes.failures()).isEmpty();
		assertThat(outcomes.values()).containsOnly(batches * requests.size());
	}

	@Test
	void callerWhoIsGivenAnIdAloneIsWarnedOnceIfANewPayloadIsNotRun() {
		InvokeOptions options = InvokeOptions.dedupeKey("k");
		UUID job = Objects.requireNonNull(this.conductor.invoke(this.task, "placed", options));
		this.attempts.record(List.of(AttemptResult.succeeded(claim().get(0), null, Duration.ZERO)));
		try (Logs logs = new Logs()) {
			assertThat(this.conductor.invoke(this.task, "placed", options)).isEqualTo(job);
			assertThat(invoke("shipped", options).outcome()).isEqualTo(InvokeOutcome.RETAINED);
			assertThat(logs.warnings()).as("an equal repeat, and a caller who is told").isEmpty();
			assertThat(this.conductor.invoke(this.task, "paid", options)).isEqualTo(job);
			assertThat(this.conductor.invoke(this.task, "paid twice", options)).isEqualTo(job);
			assertThat(logs.warnings()).singleElement().asString().contains(this.task, "InvokeOptions.latest");
		}
	}

	private InvokeResult invoke(String payload, InvokeOptions options) {
		return this.conductor.invokeWithResult(this.task, payload, options);
	}

	private List<Attempt> claim() {
		HandlerDefinition definition = HandlerDefinition.of(this.task, String.class, (payload, context) -> null);
		return Attempts.claim(database, "default", definition);
	}

	private int live() {
		return Objects.requireNonNull(
				jdbc.queryForObject("select count(*) from workhorse.job_run where type = ?", Integer.class, this.task));
	}

	private static String state(UUID job) {
		return jdbc.queryForObject("select state from workhorse.job_outcome where job_id = ?", String.class, job);
	}

}
