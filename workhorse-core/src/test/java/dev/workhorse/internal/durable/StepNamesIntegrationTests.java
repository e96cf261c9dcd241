package dev.workhorse.internal.durable;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import dev.workhorse.CoreDatabase;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.handler.Handler;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.handler.JobContext;
import dev.workhorse.handler.StepMismatchException;
import dev.workhorse.internal.worker.Nodes;
import dev.workhorse.operations.JobState;
import dev.workhorse.runtime.JobRun;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A step is known by its name alone, whichever version of the handler took it.
 */
class StepNamesIntegrationTests {

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.frozenAt(Instant.parse("2026-03-01T00:00:00Z"));

	private static final Duration DAY = Duration.ofDays(1);

	@AutoClose
	private final Nodes nodes = new Nodes(database);

	private final String type = database.unique("workflow");

	private final List<String> effects = new ArrayList<>();

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			# a job moves between two versions, of which the second has added a sleep
			reserve zzz pack zz ship | reserve pack zz ship | reserve zzz pack zz ship
			# steps are reordered
			reserve pack zz ship     | pack reserve zz zzz  | ship zzz pack reserve
			""")
	void stepsInAnyOrderRunOnceInAnyVersion(String first, String second, String third) {
		UUID job = enqueue();
		for (String version : List.of(first, second, third)) {
			run(job, (payload, context) -> {
				context.stepsInAnyOrder();
				Stream.of(version.split(" ")).forEach((name) -> take(name, context));
				return null;
			});
		}
		assertThat(this.nodes.job(job).state()).isEqualTo(JobState.SUCCEEDED);
		assertThat(this.effects).containsExactly("reserve", "pack", "ship");
	}

	private void take(String name, JobContext job) {
		if (name.startsWith("z")) {
			job.sleep(name, DAY);
		}
		else {
			job.checkpoint(name, Boolean.class, () -> this.effects.add(name));
		}
	}

	@Test
	void nameOfAnotherKindOfStepIsRefused() {
		UUID job = enqueue();
		JobRun run = run(job, (payload, context) -> {
			take("step", context);
			context.sleep("step", DAY);
			return null;
		});
		assertThat(run.error()).isInstanceOf(StepMismatchException.class).hasMessageContaining("'step'");
	}

	@Test
	void loopThatSleepsUnderOneNameIsStopped() {
		UUID job = enqueue();
		Handler<String> polling = (payload, context) -> {
			while (this.effects.size() < 1_000) {
				this.effects.add("poll");
				context.sleep("again", DAY);
			}
			return null;
		};
		run(job, polling);

		assertThat(run(job, polling).error()).isInstanceOf(StepMismatchException.class)
			.hasMessageContainingAll("'again' twice", "add the round");
	}

	@Test
	void loopMayNotPassItsSleepAgainEvenWithANewStepInEachRound() {
		for (boolean newSteps : List.of(true, false)) {
			UUID job = enqueue();
			Handler<String> paging = (payload, context) -> {
				for (int page = 0; page < 25; page++) {
					take("page " + ((newSteps) ? page : 0), context);
					context.sleep("pause", DAY);
				}
				return null;
			};
			run(job, paging);
			run(job, paging);
			assertThat(this.nodes.job(job).state()).isEqualTo(JobState.FAILED);
		}
	}

	@Test
	void loopThatAwaitsSignalsUnderOneNameIsStopped() {
		UUID job = enqueue();
		database.builder().build().workflows().signal(job, "done", false);
		JobRun run = run(job, (payload, context) -> IntStream.range(0, 200_000)
			.anyMatch((round) -> context.awaitSignal("done", Boolean.class, DAY)));
		assertThat(run.error()).isInstanceOf(StepMismatchException.class).hasMessageContaining("'done'");
	}

	@Test
	void loopOverCustomersUnderOneNameIsStoppedEvenIfItCatchesEverything() {
		JobRun run = run(enqueue(), (payload, context) -> {
			for (String customer : List.of("ada", "bob", "cy")) {
				SteppedJob
					.catchEverything(() -> context.effect("mail", Boolean.class, () -> this.effects.add(customer)));
			}
			SteppedJob.catchEverything(() -> take("report", context));
			return null;
		});
		assertThat(run.error()).isInstanceOf(StepMismatchException.class).hasMessageContaining("'mail' twice");
		assertThat(this.effects).containsExactly("ada");
	}

	@Test
	void childIsStartedOnceInARunButMayBeAwaitedAgain() {
		UUID job = enqueue();
		Handler<String> parent = (payload, context) -> {
			if (payload.equals("x")) {
				context.invokeChild("child", this.type, "child");
				this.effects.add(context.awaitChild("child", String.class) + context.awaitChild("child", String.class));
				context.invokeChild("child", this.type, "other child");
			}
			return "a";
		};
		run(job, parent);
		run(database.jobs().steps(job).get(0).jobId(), parent);
		assertThat(run(job, parent).error()).hasMessageContaining("'child' twice");
		assertThat(this.effects).containsExactly("aa");
	}

	@Test
	void transactionThatIsTriedAgainMayReachItsStepsAgain() {
		JobRun run = run(enqueue(), (payload, context) -> {
			Runnable charge = () -> context.effect("charge", Boolean.class, () -> this.effects.add("charge"));
			database.transaction().executeWithoutResult((status) -> {
				charge.run();
				status.setRollbackOnly();
			});
			database.transaction().executeWithoutResult((status) -> {
				Object savepoint = status.createSavepoint();
				charge.run();
				status.rollbackToSavepoint(savepoint);
				charge.run();
			});
			this.effects.add("committed");
			charge.run();
			return null;
		});
		assertThat(this.effects).containsExactly("charge", "committed");
		assertThat(run.error()).hasMessageContaining("'charge' twice");
	}

	private UUID enqueue() {
		return database.queue().enqueue(this.type, "x", EnqueueOptions.defaults().maxAttempts(1));
	}

	private JobRun run(UUID job, Handler<String> handler) {
		database.clock().advance(DAY);
		return this.nodes.start((node) -> node.manual().handler(HandlerDefinition.of(this.type, String.class, handler)))
			.run(job)
			.orElseThrow();
	}

}
