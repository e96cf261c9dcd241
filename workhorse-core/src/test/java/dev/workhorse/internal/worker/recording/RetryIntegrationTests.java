package dev.workhorse.internal.worker.recording;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.stream.Stream;

import dev.workhorse.CoreDatabase;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.Queue;
import dev.workhorse.RetryPolicy;
import dev.workhorse.handler.Handler;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.handler.PermanentFailureException;
import dev.workhorse.handler.RetryLaterException;
import dev.workhorse.internal.worker.Logs;
import dev.workhorse.internal.worker.Nodes;
import dev.workhorse.operations.JobDetails;
import dev.workhorse.operations.JobState;
import dev.workhorse.runtime.Loops;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.Polling;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for what follows a failed attempt.
 */
class RetryIntegrationTests {

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.create();

	@AutoClose
	private final Nodes nodes = new Nodes(database);

	@Test
	void fixedPolicyRetriesUntilItSucceeds() {
		this.nodes.start((node) -> node.handler(HandlerDefinition.of("fixed", String.class, (payload, context) -> {
			if (context.attempt() < 3) {
				throw new IllegalStateException("attempt " + context.attempt());
			}
			return "done";
		})));
		UUID job = database.queue()
			.enqueue("fixed", "x", EnqueueOptions.defaults().retryPolicy(RetryPolicy.fixed(Duration.ofMillis(50))));
		JobDetails done = this.nodes.await(job, JobState.SUCCEEDED);
		assertThat(done.attempt()).isEqualTo(3);
		assertThat(done.errors()).extracting(JobDetails.AttemptError::message)
			.containsExactly("attempt 1", "attempt 2");
		assertThat(Duration.between(done.errors().get(0).at(), done.errors().get(1).at()))
			.isGreaterThanOrEqualTo(Duration.ofMillis(50));
	}

	@Test
	void stackTraceOfARepeatedFailureIsLoggedOnce() {
		this.nodes.start((node) -> node.handler(HandlerDefinition.of("repeats", String.class, (payload, context) -> {
			if (context.attempt() < 4) {
				throw new IllegalStateException("attempt " + context.attempt());
			}
			return null;
		})));
		try (Logs logs = new Logs()) {
			UUID job = database.queue()
				.enqueue("repeats", "x",
						EnqueueOptions.defaults().retryPolicy(RetryPolicy.fixed(Duration.ofMillis(1))));
			this.nodes.await(job, JobState.SUCCEEDED);
			assertThat(logs.traces()).singleElement().asString().contains("attempt 1 of job " + job);
			assertThat(logs.containing("Failed, next attempt in")).singleElement().asString().startsWith("WARN");
		}
	}

	@Test
	void exceptionThatIsNotRetriedFailsTheJobAtOnceAndItsSubclassesToo() {
		HandlerDefinition handler = HandlerDefinition.of("picky", Boolean.class, (bad, context) -> {
			if (Boolean.TRUE.equals(bad)) {
				throw new NumberFormatException("not a number");
			}
			if (context.attempt() == 1) {
				throw new IllegalStateException("try again");
			}
			return null;
		});
		this.nodes.start((node) -> node.handler(handler.noRetryFor(IllegalArgumentException.class)));
		EnqueueOptions options = EnqueueOptions.defaults().retryPolicy(RetryPolicy.fixed(Duration.ofMillis(10)));
		UUID bad = database.queue().enqueue("picky", true, options);
		UUID good = database.queue().enqueue("picky", false, options);
		assertThat(this.nodes.await(bad, JobState.FAILED).attempt()).isOne();
		assertThat(this.nodes.await(good, JobState.SUCCEEDED).attempt()).isEqualTo(2);
	}

	@Test
	void exhaustedJobKeepsTheErrorOfEveryAttempt() {
		this.nodes.start((node) -> node.handler(HandlerDefinition.of("hopeless", String.class, (payload, context) -> {
			throw new IllegalStateException("attempt " + context.attempt() + " of " + context.maxAttempts());
		})));
		UUID job = database.queue()
			.enqueue("hopeless", "x",
					EnqueueOptions.defaults()
						.maxAttempts(3)
						.retryPolicy(RetryPolicy.exponential(Duration.ofMillis(1), Duration.ofMillis(2))));
		JobDetails failed = this.nodes.await(job, JobState.FAILED);
		assertThat(failed.attempt()).isEqualTo(3);
		assertThat(failed.errors()).extracting(JobDetails.AttemptError::message)
			.containsExactly("attempt 1 of 3", "attempt 2 of 3", "attempt 3 of 3");
		assertThat(failed.errors())
			.allSatisfy((error) -> assertThat(error.stack()).startsWith(IllegalStateException.class.getName())
				.contains("RetryIntegrationTests"));
	}

	@Test
	void handlerChoosesTheDelayItself() {
		this.nodes.start((node) -> node.handler(HandlerDefinition.of("later", String.class, (payload, context) -> {
			throw new RetryLaterException("come back", Duration.ofHours(1));
		})));
		UUID job = database.queue()
			.enqueue("later", "x", EnqueueOptions.defaults().retryPolicy(RetryPolicy.fixed(Duration.ofMillis(1))));
		JobDetails waiting = this.nodes.await(job, JobState.SCHEDULED);
		assertThat(waiting.attempt()).isEqualTo(1);
		assertThat(Duration.between(waiting.errors().get(0).at(), waiting.runAt())).isEqualTo(Duration.ofHours(1));
	}

	@Test
	void permanentFailureEndsTheJobNow() {
		this.nodes.start((node) -> node.handler(HandlerDefinition.of("permanent", String.class, (payload, context) -> {
			throw new PermanentFailureException("no such account");
		})));
		UUID job = database.queue().enqueue("permanent", "x", EnqueueOptions.defaults().maxAttempts(9));
		JobDetails failed = this.nodes.await(job, JobState.FAILED);
		assertThat(failed.attempt()).isEqualTo(1);
		assertThat(failed.errors()).extracting(JobDetails.AttemptError::message).containsExactly("no such account");
	}

	@Test
	void failureDecidesAlsoWhenItComesOutOfAFuture() {
		Map<String, RuntimeException> failures = Map.of("permanent", new PermanentFailureException("no such account"),
				"listed", new NumberFormatException(), "later", new RetryLaterException("busy", Duration.ofHours(1)),
				"cause", new IllegalStateException(new NumberFormatException()));
		this.nodes.start((node) -> node.handler(HandlerDefinition
			.of("joins", String.class, (name, context) -> CompletableFuture.failedFuture(failures.get(name)).join())
			.noRetryFor(IllegalArgumentException.class)));
		EnqueueOptions options = EnqueueOptions.defaults()
			.maxAttempts(2)
			.retryPolicy(RetryPolicy.fixed(Duration.ofMillis(1)));
		Function<String, UUID> enqueue = (name) -> database.queue().enqueue("joins", name, options);
		assertThat(this.nodes.await(enqueue.apply("permanent"), JobState.FAILED).attempt()).isOne();
		assertThat(this.nodes.await(enqueue.apply("listed"), JobState.FAILED).attempt()).isOne();
		assertThat(this.nodes.await(enqueue.apply("cause"), JobState.FAILED).attempt()).isEqualTo(2);
		JobDetails later = this.nodes.await(enqueue.apply("later"), JobState.SCHEDULED);
		assertThat(Duration.between(later.errors().get(0).at(), later.runAt())).isEqualTo(Duration.ofHours(1));
	}

	@Test
	void jobsOwnLimitsWinOverTheHandlersAndThoseOverTheDefault() {
		List<String> seen = new CopyOnWriteArrayList<>();
		Handler<String> handler = (payload, context) -> {
			seen.add(payload + " " + context.maxAttempts());
			throw new IllegalStateException("no");
		};
		Workhorse worker = this.nodes.start((node) -> node
			.handler(HandlerDefinition.of("own", String.class, handler)
				.maxAttempts(2)
				.retryPolicy(RetryPolicy.fixed(Duration.ofMinutes(10))))
			.handler(HandlerDefinition.of("none", String.class, handler)));
		Queue queue = database.queue();
		UUID explicit = queue.enqueue("own", "explicit",
				EnqueueOptions.defaults().maxAttempts(7).retryPolicy(RetryPolicy.fixed(Duration.ofMinutes(5))));
		UUID ofHandler = queue.enqueue("own", "handler");
		UUID ofDefault = queue.enqueue("none", "default");
		assertThat(delay(explicit)).isEqualTo(Duration.ofMinutes(5));
		assertThat(delay(ofHandler)).isEqualTo(Duration.ofMinutes(10));
		assertThat(delay(ofDefault)).isBetween(Duration.ofSeconds(16), Duration.ofSeconds(18));
		assertThat(seen).containsExactlyInAnyOrder("explicit 7", "handler 2", "default 25");
		Loops.of(worker).heartbeat();
		// seen by a node that has no handlers
		assertThat(Stream.of(explicit, ofHandler, ofDefault)).extracting((job) -> this.nodes.job(job).maxAttempts())
			.containsExactly(7, 2, 25);
	}

	@Test
	void handlerOfTheNodeThatStartedLastSaysHowManyAttemptsAreShown() {
		UUID job = database.queue().enqueue("changed", "x", EnqueueOptions.defaults().queue("elsewhere"));
		assertThat(this.nodes.job(job).maxAttempts()).isEqualTo(25);
		for (Integer declared : new Integer[] { 3, 5, null }) {
			HandlerDefinition handler = HandlerDefinition.of("changed", String.class, (payload, context) -> null);
			this.nodes.start((node) -> node.handler((declared != null) ? handler.maxAttempts(declared) : handler));
			int shown = (declared != null) ? declared : 25;
			Polling.await(shown + " attempts").until(() -> this.nodes.job(job).maxAttempts() == shown);
		}
	}

	private Duration delay(UUID job) {
		JobDetails waiting = this.nodes.await(job, JobState.SCHEDULED);
		return Duration.between(waiting.errors().get(0).at(), waiting.runAt());
	}

}
