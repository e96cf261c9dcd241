package dev.workhorse.internal.worker.call;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;

import dev.workhorse.CoreDatabase;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.handler.Handler;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.internal.observation.Listeners;
import dev.workhorse.internal.operations.reports.Internals;
import dev.workhorse.internal.wakeup.WakeUps;
import dev.workhorse.internal.worker.Attempts;
import dev.workhorse.internal.worker.Logs;
import dev.workhorse.internal.worker.Nodes;
import dev.workhorse.internal.worker.attempt.Attempt;
import dev.workhorse.internal.worker.attempt.AttemptResult;
import dev.workhorse.internal.worker.recording.OwnedAttempts;
import dev.workhorse.internal.worker.recording.ResultRecorder;
import dev.workhorse.observation.WorkhorseListener;
import dev.workhorse.operations.JobDetails;
import dev.workhorse.operations.JobState;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.Polling;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for jobs that try to break the worker.
 */
@Tag(Kind.EXHAUSTIVE)
class PoisonIntegrationTests {

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.create();

	@AutoClose
	private final Nodes nodes = new Nodes(database);

	private Workhorse node(Handler<Integer> handler) {
		return this.nodes.start((node) -> node.maxPayloadBytes(1024 * 1024)
			.workOn("poison", 1)
			.handler(HandlerDefinition.of("poison", Integer.class, handler).maxAttempts(1))
			.handler(HandlerDefinition.of("healthy", String.class, (payload, context) -> "fine")));
	}

	private JobDetails.AttemptError error(Workhorse node, Object payload) {
		UUID poison = node.queue().enqueue("poison", payload, EnqueueOptions.defaults().queue("poison").priority(9));
		UUID healthy = node.queue().enqueue("healthy", "x", EnqueueOptions.defaults().queue("poison"));
		JobDetails failed = this.nodes.await(poison, JobState.FAILED);
		assertThat(failed.attempt()).isEqualTo(1);
		this.nodes.await(healthy, JobState.SUCCEEDED);
		return failed.errors().get(0);
	}

	@Test
	void payloadThatDoesNotFitTheHandlersType() {
		Workhorse node = node((payload, context) -> payload);
		assertThat(error(node, List.of("not", "a", "number")).message()).contains("Cannot read the payload as");
	}

	@Test
	void payloadThatCannotBeReadIsToldAtTheFirstAttempt() {
		try (Logs logs = new Logs()) {
			Workhorse node = this.nodes.start((builder) -> builder.workOn("poison", 1)
				.handler(HandlerDefinition.of("renamed", Integer.class, (payload, context) -> payload)));
			assertThat(Internals.of(node).workerStatus().unreadable()).isEmpty();
			UUID job = node.queue().enqueue("renamed", "text", EnqueueOptions.defaults().queue("poison"));
			assertThat(this.nodes.await(job, JobState.SCHEDULED).attempt()).isOne();
			Polling.await("the warning").until(() -> !logs.warnings().isEmpty());
			assertThat(logs.containing("attempt 1 of job " + job)).singleElement()
				.asString()
				.startsWith("WARN")
				.contains("Cannot read the payload as java.lang.Integer");
			assertThat(Internals.of(node).workerStatus().unreadable()).isEqualTo(Map.of("renamed", job));
		}
	}

	@Test
	void resultWithNul() {
		assertThat(error(node((payload, context) -> "a\0b"), 1).message()).contains("result");
	}

	@Test
	void resultTooLarge() {
		assertThat(error(node((payload, context) -> "x".repeat(2 * 1024 * 1024)), 1).message()).contains("result");
	}

	@Test
	void resultThatIsNoJson() {
		assertThat(error(node((payload, context) -> Double.NaN), 1).message()).contains("result");
	}

	@Test
	void stackOverflow() {
		assertThat(error(node((payload, context) -> endless(1)), 1)).returns(StackOverflowError.class.getName(),
				JobDetails.AttemptError::type);
	}

	@SuppressWarnings("InfiniteRecursion")
	private static int endless(int depth) {
		return 1 + endless(depth + 1);
	}

	@Test
	void missingClass() {
		assertThat(error(node((payload, context) -> {
			throw new NoClassDefFoundError("com/example/Gone");
		}), 1).message()).isEqualTo("com/example/Gone");
	}

	@Test
	void exceptionWhoseMethodsThrow() {
		JobDetails.AttemptError error = error(node((payload, context) -> {
			throw new HostileException();
		}), 1);
		assertThat(error.type()).isEqualTo(HostileException.class.getName());
		assertThat(error.message()).isEqualTo("no message: %s.getMessage() threw java.lang.StackOverflowError"
			.formatted(HostileException.class.getName()));
		assertThat(error.stack()).contains("PoisonIntegrationTests");
	}

	@Test
	void hugeAndUnstorableMessage() {
		JobDetails.AttemptError error = error(node((payload, context) -> {
			throw new IllegalStateException("a\0b\uD800c" + "x".repeat(5_000_000));
		}), 1);
		assertThat(error.message()).startsWith("a\uFFFDb\uFFFDc").hasSizeLessThan(2_100);
		assertThat(error.stack()).hasSizeLessThan(8_100).contains("PoisonIntegrationTests");
	}

	@Test
	void interruptedFlagLeftBehind() {
		Workhorse node = node((payload, context) -> {
			Thread.currentThread().interrupt();
			throw new IllegalStateException("interrupted");
		});
		assertThat(error(node, 1).message()).isEqualTo("interrupted");
	}

	@Test
	void listenerThatThrowsAnError() {
		Workhorse node = this.nodes.start((builder) -> builder.workOn("listened", 1).listener(new WorkhorseListener() {

			@Override
			public void onClaim(String queue, int jobs) {
				throw new NoClassDefFoundError("listener");
			}

			@Override
			public void onAttemptEnd(AttemptEnded ended) {
				throw new NoClassDefFoundError("listener");
			}

		}).handler(HandlerDefinition.of("listened", String.class, (payload, context) -> null)));
		for (int i = 0; i < 3; i++) {
			UUID job = node.queue().enqueue("listened", "x", EnqueueOptions.defaults().queue("listened"));
			this.nodes.await(job, JobState.SUCCEEDED);
		}
		Polling.await("nothing in hand").until(() -> Internals.of(node).workerStatus().inFlight().get("listened") == 0);
	}

	@Test
	void unstorableResultDoesNotBlockTheOthersOfItsBatch() {
		List<String> ends = new CopyOnWriteArrayList<>();
		WorkhorseListener listener = new WorkhorseListener() {

			@Override
			public void onAttemptEnd(AttemptEnded ended) {
				ends.add(ended.outcome().label());
			}

		};
		Listeners listeners = new Listeners(List.of(listener));
		ResultRecorder recorder = new ResultRecorder(Attempts.statements(database),
				new OwnedAttempts(Nodes.LEASE, new WakeUps(), listeners), listeners, (job) -> false);
		for (int i = 0; i < 20; i++) {
			database.queue().enqueue("batch", i, EnqueueOptions.defaults().queue("batch"));
		}
		UUID poison = null;
		for (Attempt attempt : Attempts.claim(database, "batch",
				HandlerDefinition.of("batch", Integer.class, (payload, context) -> null))) {
			boolean bad = poison == null;
			poison = (bad) ? attempt.jobId() : poison;
			recorder.record(AttemptResult.succeeded(attempt, (bad) ? "\"\\u0000\"" : "1", Duration.ZERO));
		}
		recorder.start();
		Polling.await("all recorded").until(() -> ends.size() == 20);
		recorder.stop(System.nanoTime() + Duration.ofSeconds(5).toNanos());
		assertThat(ends).filteredOn("succeeded"::equals).hasSize(19);
		JobDetails failed = this.nodes.job(Objects.requireNonNull(poison));
		assertThat(failed.state()).isEqualTo(JobState.FAILED);
		assertThat(failed.errors().get(0).message()).startsWith("The result of the attempt cannot be stored");
	}

	@SuppressWarnings("serial")
	private static final class HostileException extends RuntimeException {

		@Override
		public String getMessage() {
			throw new StackOverflowError();
		}

		@Override
		public String toString() {
			throw new IllegalStateException("toString");
		}

	}

}
