package dev.workhorse;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;

import dev.workhorse.conductor.EmitOptions;
import dev.workhorse.conductor.InvokeOptions;
import dev.workhorse.handler.ChildOptions;
import dev.workhorse.handler.EventMatch;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.handler.JobContext;
import dev.workhorse.handler.WaitTimeoutException;
import dev.workhorse.internal.api.Bounds;
import dev.workhorse.internal.api.JobField;
import dev.workhorse.internal.job.EnqueueSettings;
import dev.workhorse.internal.worker.Nodes;
import dev.workhorse.internal.worker.claim.QueueSettings;
import dev.workhorse.operations.JobDetails;
import dev.workhorse.operations.JobState;
import dev.workhorse.operations.QueueLimits;
import dev.workhorse.recurring.Recurrence;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.Kind;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for durations that code computes, which have nanoseconds and may be over.
 */
@Tag(Kind.EXHAUSTIVE)
class ComputedDurationsIntegrationTests {

	private static final Duration COMPUTED = Duration.parse("PT1.499000001S");

	private static final Duration ROUNDED = Duration.ofMillis(1_500);

	private static final List<Duration> TOO_LONG = List.of(Bounds.MAX_WINDOW.plusNanos(1),
			Duration.ofSeconds(Long.MAX_VALUE, 999_999_999));

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.frozenAt(Instant.parse("2030-01-01T00:00:00Z"));

	private final Nodes nodes = new Nodes(database);

	private final Workhorse caller = database.builder().workerEnabled(false).build();

	private final String type = database.unique("type");

	@AfterEach
	void stop() {
		this.nodes.close();
	}

	static Stream<Named<Function<Duration, Duration>>> lengths() {
		EnqueueKey key = EnqueueKey.of("key");
		Duration year = Bounds.MAX_WINDOW;
		return Stream.of(Named.of("ttl", (length) -> Idempotency.key("key").ttl(length).ttl()),
				Named.of("ttl", (length) -> new Idempotency(key, length).ttl()),
				Named.of("window", (length) -> Throttle.key("key", length).window()),
				Named.of("window", (length) -> Debounce.reset("key", length).window()),
				Named.of("window", (length) -> Debounce.preserve("key", length).window()),
				Named.of("maxDelay", (length) -> new Debounce.Reset(key, ROUNDED, false, length).maxDelay()),
				Named.of("executionTimeout",
						(length) -> ChildOptions.defaults()
							.executionTimeout(length)
							.given()
							.get(JobField.EXECUTION_TIMEOUT, Duration.class)),
				Named.of("executionTimeout",
						(length) -> HandlerDefinition.of("type", String.class, (payload, job) -> null)
							.executionTimeout(length)
							.executionTimeout()),
				Named.of("retryPolicy.delay", (length) -> new RetryPolicy.Fixed(length).delay()),
				Named.of("retryPolicy.initial", (length) -> new RetryPolicy.Exponential(length, year).initial()),
				Named.of("retryPolicy.max",
						(length) -> new RetryPolicy.Exponential(Duration.ofMillis(1), length).max()),
				Named.of("ratePeriod", (length) -> QueueLimits.none().withRate(1, length).rate().period()),
				Named.of("ratePeriodPerKey",
						(length) -> QueueLimits.none().withRatePerKey(1, length).ratePerKey().period()),
				Named.of("limitRate",
						(length) -> QueueSettings.DEFAULTS.withQueueLimits(rate(length)).ofQueue().rate().period()),
				Named.of("limitRatePerKey",
						(length) -> QueueSettings.DEFAULTS.withKeyLimits(rate(length)).ofKey().rate().period()),
				Named.of("idempotencyTtl",
						(length) -> new EnqueueSettings(length, 1, RetryPolicy.polynomial(), null, 1).idempotencyTtl()),
				Named.of("keyWait",
						(length) -> new EnqueueSettings(year, 1, RetryPolicy.polynomial(), length, 1).keyWait()));
	}

	private static QueueSettings.Limits rate(Duration period) {
		return new QueueSettings.Limits(null, new QueueSettings.Rate(1, period));
	}

	@ParameterizedTest
	@MethodSource("lengths")
	void lengthIsRoundedUp(Function<Duration, Duration> use) {
		assertThat(use.apply(COMPUTED)).isEqualTo(ROUNDED);
		assertThat(use.apply(ROUNDED)).isEqualTo(ROUNDED);
		assertThat(use.apply(Duration.ofNanos(1))).hasMillis(1);
		assertThat(use.apply(Bounds.MAX_WINDOW.minusNanos(1))).isEqualTo(Bounds.MAX_WINDOW);
	}

	@ParameterizedTest
	@MethodSource("lengths")
	void lengthThatIsOverOrTooLongIsRefusedWithBoundsThatWork(Function<Duration, Duration> use) {
		List<Duration> refused = new ArrayList<>(TOO_LONG);
		refused.addAll(List.of(Duration.ZERO, Duration.ofNanos(-1), Duration.ofSeconds(Long.MIN_VALUE)));
		for (Duration length : refused) {
			assertThatExceptionOfType(InvalidRequestException.class).isThrownBy(() -> use.apply(length))
				.withMessageContaining("must be 1 ms to 365 days but was " + length);
		}
		assertThat(use.apply(Duration.ofMillis(1))).hasMillis(1);
		assertThat(use.apply(Duration.ofDays(365))).hasDays(365);
	}

	@Test
	void intervalIsObeyedOrRefused() {
		for (Duration interval : List.of(ROUNDED, Duration.ZERO, Duration.ofMillis(999), Duration.ofSeconds(-1))) {
			assertThatExceptionOfType(InvalidRequestException.class).isThrownBy(() -> Recurrence.every(interval))
				.withMessageContaining("'every' must be 1 second to 365 days in whole seconds");
		}
		assertThat(Recurrence.every(Duration.ofSeconds(1)).every()).hasSeconds(1);
	}

	@Test
	void historyLooksBackByAComputedLength() {
		assertThat(this.caller.jobs().history().last(COMPUTED).from()).isBefore(database.clock().now());
	}

	@ParameterizedTest
	@CsvSource({ "PT1.499000001S, 1500", "PT0.000000001S, 1", "PT0S, 0", "PT-0.000000001S, 0", "P-400D, 0",
			"PT-9223372036854775808S, 0", "PT8759H59M59.999999999S, 31536000000" })
	void delayIsRoundedUpAndMeansNowOnceItIsOver(Duration delay, long millis) {
		Queue queue = this.caller.queue();
		EnqueueOptions.Schedulable plain = EnqueueOptions.defaults().delay(delay);
		List<UUID> jobs = new ArrayList<>(List.of(queue.enqueue(this.type, 1, plain),
				queue.enqueue(this.type, 2, EnqueueOptions.idempotencyKey(this.type).delay(delay)),
				this.caller.conductor().invoke(this.type, 3, InvokeOptions.latest("key").delay(delay))));
		queue.enqueueAll(List.of(new EnqueueRequest(this.type, 4, plain), new EnqueueRequest(this.type, 5, plain)))
			.forEach((result) -> jobs.add(result.jobId()));
		for (UUID job : jobs) {
			assertThat(this.nodes.job(job).runAt()).isEqualTo(database.clock().now().plusMillis(millis));
			assertThat(this.nodes.job(job).state()).isEqualTo((millis == 0) ? JobState.READY : JobState.SCHEDULED);
			// Nodes of earlier releases read it as a whole number.
			assertThat(database.jdbc()
				.queryForObject("select options ->> 'delay' from workhorse.job where id = ?", String.class, job))
				.isEqualTo(Long.toString(millis));
		}
	}

	@Test
	void overdueRepeatGetsTheFirstJob() {
		EnqueueOptions.Schedulable once = EnqueueOptions.idempotencyKey(this.type);
		assertThat(this.caller.queue().enqueue(this.type, 1, once.delay(Duration.ofSeconds(-1))))
			.isEqualTo(this.caller.queue().enqueue(this.type, 1, once.delay(Duration.ofSeconds(-2))))
			.isEqualTo(this.caller.queue().enqueue(this.type, 1, once));
	}

	@Test
	void overdueReplacementMakesAScheduledJobReady() {
		InvokeOptions.Schedulable key = InvokeOptions.dedupeKey("key");
		this.caller.conductor().invoke(this.type, 1, key.delay(Duration.ofDays(1)));
		UUID job = this.caller.conductor().invoke(this.type, 2, key.delay(COMPUTED.negated()));
		assertThat(this.nodes.job(job).state()).isEqualTo(JobState.READY);
	}

	@Test
	void delayThatIsTooLongShouldBeARunAt() {
		for (Duration delay : TOO_LONG) {
			assertThatExceptionOfType(InvalidRequestException.class)
				.isThrownBy(() -> EnqueueOptions.defaults().delay(delay))
				.withMessageContaining("'delay' must be at most 365 days (use runAt");
		}
		Instant later = database.clock().now().plus(Duration.ofDays(400));
		UUID job = this.caller.queue().enqueue(this.type, 1, EnqueueOptions.defaults().runAt(later));
		assertThat(this.nodes.job(job).runAt()).isEqualTo(later);
	}

	@Test
	void sleepUntilADueTimeResumesAlthoughItsDurationIsThenNegative() {
		Instant due = database.clock().now().plus(COMPUTED);
		Workhorse worker = manual((payload, job) -> {
			job.sleep("nap", Duration.between(database.clock().now(), due));
			return "awake";
		});
		UUID job = this.caller.queue().enqueue(this.type, "x");
		worker.run(job);
		assertThat(this.nodes.job(job).runAt()).isEqualTo(database.clock().now().plus(ROUNDED));
		database.clock().advance(Duration.ofSeconds(2));
		worker.run(job);
		assertThat(this.nodes.job(job)).returns(JobState.SUCCEEDED, JobDetails::state).returns(1, JobDetails::attempt);
	}

	@Test
	void waitUntilADueTimeTimesOutAlthoughItsTimeoutIsThenNegative() {
		Instant due = database.clock().now().plus(COMPUTED);
		Workhorse worker = manual((payload, job) -> orTimeout(
				() -> job.awaitSignal("approval", String.class, Duration.between(database.clock().now(), due))));
		UUID job = this.caller.queue().enqueue(this.type, "x");
		worker.run(job);
		assertThat(this.nodes.job(job).runAt()).isEqualTo(database.clock().now().plus(ROUNDED));
		database.clock().advance(Duration.ofSeconds(2));
		worker.run(job);
		assertThat(this.nodes.job(job).result()).isEqualTo("\"timeout\"");
	}

	@ParameterizedTest
	@ValueSource(strings = { "PT0S", "PT-1.499000001S", "PT-9223372036854775808S" })
	void waitsThatAreOverEndWithoutTimePassing(Duration over) {
		String child = this.type + "-child";
		this.nodes.start((node) -> node.handler(Nodes.handling(child, String.class, (payload, job) -> "done"))
			.handler(Nodes.handling(this.type, String.class, (payload, job) -> {
				job.sleep("nap", over);
				job.invokeChild("quick", child, "x", ChildOptions.defaults().delay(over));
				job.invokeChild("slow", child, "x", ChildOptions.defaults().delay(Duration.ofDays(1)));
				job.awaitChild("quick", String.class);
				job.emit(this.type, Map.of(), EmitOptions.dedupeKey("once"));
				return String.join(" ", orTimeout(() -> job.awaitChild("quick", String.class, over)),
						orTimeout(() -> job.awaitChild("slow", String.class, over)),
						orTimeout(() -> job.awaitEvent("emitted", EventMatch.of(this.type), Map.class, over)),
						orTimeout(() -> job.awaitSignal("approval", String.class, over)));
			})));
		UUID job = this.caller.queue().enqueue(this.type, "x", EnqueueOptions.defaults().delay(over));
		assertThat(this.nodes.await(job, JobState.SUCCEEDED))
			.returns("\"done timeout done timeout\"", JobDetails::result)
			.returns(1, JobDetails::attempt);
	}

	@Test
	void waitThatIsTooLongFailsTheAttempt() {
		for (Duration tooLong : TOO_LONG) {
			Workhorse worker = manual((payload, job) -> {
				job.sleep("nap", tooLong);
				return "awake";
			});
			assertThat(worker.run(this.caller.queue().enqueue(this.type, "x")).orElseThrow().error())
				.hasMessageContaining("'duration' must be at most 365 days");
		}
	}

	private Workhorse manual(BiFunction<String, JobContext, String> handler) {
		return this.nodes
			.start((node) -> node.manual().handler(Nodes.handling(this.type, String.class, handler::apply)));
	}

	private static String orTimeout(Runnable wait) {
		try {
			wait.run();
			return "done";
		}
		catch (WaitTimeoutException ex) {
			return "timeout";
		}
	}

}
