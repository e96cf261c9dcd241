package dev.workhorse.internal.worker.recording;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiFunction;
import java.util.stream.IntStream;

import dev.workhorse.CoreDatabase;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.InvalidRequestException;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.handler.RetryLaterException;
import dev.workhorse.internal.worker.Nodes;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.JobDetails;
import dev.workhorse.operations.JobState;
import dev.workhorse.operations.TimelineEntry;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.Polling;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Jobs that their handlers postpone without using an attempt.
 */
class PostponementIntegrationTests {

	private static final Duration MINUTE = Duration.ofMinutes(1);

	private static final Audit AUDIT = new Audit("ada", "test");

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.frozenAt(Instant.parse("2030-01-01T00:00:00Z"));

	@AutoClose
	private final Nodes nodes = new Nodes(database);

	private final String type = database.unique("type");

	@Test
	void usesNoAttemptAndKeepsOneEntryOfTheHistory() {
		List<String> seen = new ArrayList<>();
		Workhorse node = manual(Nodes.handling(this.type, Integer.class, (payload, job) -> {
			seen.add(job.attempt() + "/" + job.postponements());
			if (job.postponements() < 3) {
				throw new CompletionException(RetryLaterException.withoutAttempt("429", MINUTE));
			}
			return "sent";
		}).maxAttempts(1));
		UUID id = database.queue().enqueue(this.type, 1);
		for (int i = 1; i <= 3; i++) {
			Nodes.runDue(node);
			assertThat(this.nodes.job(id))
				.extracting(JobDetails::state, JobDetails::attempt, JobDetails::postponements, JobDetails::runAt)
				.containsExactly(JobState.SCHEDULED, 0, (long) i, database.clock().now().plus(MINUTE));
			database.clock().advance(MINUTE);
		}
		Nodes.runDue(node);
		assertThat(seen).containsExactly("1/0", "1/1", "1/2", "1/3");
		assertThat(this.nodes.job(id).errors()).isEmpty();
		assertThat(database.jobs().timeline(id)).extracting(TimelineEntry::kind)
			.containsExactly("accepted", "postponed", "succeeded");
	}

	@Test
	void countsAsAttemptsAfterSevenDaysUntilAnOperatorRetries() {
		Workhorse node = manual(postponing(Duration.ofDays(1)).maxAttempts(2));
		UUID id = database.queue().enqueue(this.type, 1);
		List<Integer> attempts = new ArrayList<>();
		for (int day = 0; day < 9; day++) {
			Nodes.runDue(node);
			attempts.add(this.nodes.job(id).attempt());
			database.clock().advance(Duration.ofDays(1));
		}
		assertThat(attempts).containsExactly(0, 0, 0, 0, 0, 0, 0, 1, 2);
		assertThat(this.nodes.job(id)).extracting(JobDetails::state, JobDetails::postponements)
			.containsExactly(JobState.FAILED, 7L);
		database.jobs().retry(id, "again", AUDIT);
		Nodes.runDue(node);
		assertThat(this.nodes.job(id)).extracting(JobDetails::attempt, JobDetails::postponements)
			.containsExactly(0, 1L);
	}

	@Test
	void storedStepBeginsTheSevenDaysAgain() {
		Workhorse node = manual(Nodes.handling(this.type, Integer.class, (payload, job) -> {
			if (job.postponements() == 1) {
				job.sleep("a month", Duration.ofDays(30));
				job.checkpoint("remind", String.class, () -> "done");
			}
			throw RetryLaterException.withoutAttempt("429", MINUTE);
		}).maxAttempts(1));
		UUID id = database.queue().enqueue(this.type, 1);
		Nodes.runDue(node);
		database.clock().advance(MINUTE);
		Nodes.runDue(node);
		database.clock().advance(Duration.ofDays(30));
		Nodes.runDue(node);
		assertThat(this.nodes.job(id)).extracting(JobDetails::state, JobDetails::attempt, JobDetails::postponements)
			.containsExactly(JobState.SCHEDULED, 0, 2L);
	}

	@Test
	void delayOfZeroCannotSpin() {
		Workhorse node = manual(postponing(Duration.ZERO));
		UUID id = database.queue().enqueue(this.type, 1);
		assertThat(Nodes.runDue(node)).isEqualTo(11);
		assertThat(this.nodes.job(id).runAt()).isEqualTo(database.clock().now().plusSeconds(1));
	}

	@Test
	void failsIfTheDelayWouldMissTheDeadline() {
		Workhorse node = manual(postponing(MINUTE));
		UUID id = database.queue()
			.enqueue(this.type, 1, EnqueueOptions.defaults().deadline(database.clock().now().plusSeconds(50)));
		Nodes.runDue(node);
		assertThat(this.nodes.job(id).state()).isEqualTo(JobState.FAILED);
	}

	@Test
	void requestToCancelWins() {
		Workhorse node = manual(Nodes.handling(this.type, Integer.class, (payload, job) -> {
			database.jobs().cancel(job.jobId(), AUDIT);
			throw RetryLaterException.withoutAttempt("429", MINUTE);
		}));
		UUID id = database.queue().enqueue(this.type, 1);
		Nodes.runDue(node);
		assertThat(this.nodes.job(id)).extracting(JobDetails::state, JobDetails::postponements)
			.containsExactly(JobState.CANCELLED, 0L);
	}

	@Test
	void keepsItsPositionInAnOrderedKey() {
		List<Integer> calls = new ArrayList<>();
		Workhorse node = this.nodes.start((builder) -> builder.manual()
			.ordered(this.type)
			.handler(Nodes.handling(this.type, Integer.class, (payload, job) -> {
				calls.add(payload);
				if (calls.size() == 1) {
					throw RetryLaterException.withoutAttempt("429", MINUTE);
				}
				return payload;
			})));
		EnqueueOptions options = EnqueueOptions.defaults().queue(this.type).concurrencyKey("account");
		database.queue().enqueue(this.type, 1, options);
		database.queue().enqueue(this.type, 2, options);
		Nodes.runDue(node);
		assertThat(calls).containsExactly(1);
		database.clock().advance(MINUTE);
		Nodes.runDue(node);
		assertThat(calls).containsExactly(1, 1, 2);
	}

	@Test
	void batchStaysOneCall() {
		List<Integer> calls = new CopyOnWriteArrayList<>();
		List<UUID> ids = IntStream.range(0, 100).mapToObj((i) -> database.queue().enqueue(this.type, i)).toList();
		this.nodes.start((node) -> node.lease(Duration.ofHours(1))
			.handler(HandlerDefinition.ofBatch(this.type, Integer.class, 100, (items) -> {
				calls.add(items.size());
				if (calls.size() < 8) {
					throw RetryLaterException.withoutAttempt("429", MINUTE);
				}
			})));
		for (long call = 1; call < 8; call++) {
			long times = call;
			Polling.await("postponement " + call).until(() -> this.nodes.job(ids.get(99)).postponements() == times);
			assertThat(database.jdbc()
				.queryForObject("select count(distinct xmin::text) from workhorse.job_run where type = ?", Long.class,
						this.type))
				.as("transactions")
				.isOne();
			database.clock().advance(MINUTE);
		}
		ids.forEach((id) -> assertThat(this.nodes.await(id, JobState.SUCCEEDED).attempt()).isOne());
		assertThat(calls).hasSize(8).containsOnly(100);
	}

	@Test
	void itemOfABatchIsPostponedAlone() {
		Workhorse node = manual(HandlerDefinition.ofBatch(this.type, Integer.class, 10,
				(items) -> items.get(0).fail(RetryLaterException.withoutAttempt("429", MINUTE))));
		UUID first = database.queue().enqueue(this.type, 1);
		UUID second = database.queue().enqueue(this.type, 2);
		Nodes.runDue(node);
		assertThat(this.nodes.job(first)).extracting(JobDetails::attempt, JobDetails::postponements)
			.containsExactly(0, 1L);
		assertThat(this.nodes.job(second).state()).isEqualTo(JobState.SUCCEEDED);
	}

	@Test
	void delayIsRoundedUpAndATimeThatHasPassedMeansNow() {
		List<BiFunction<String, Duration, RetryLaterException>> forms = List.of(RetryLaterException::new,
				RetryLaterException::withoutAttempt, RetryLaterException::pausingQueue);
		for (BiFunction<String, Duration, RetryLaterException> form : forms) {
			assertThat(form.apply("429", Duration.ZERO).delay()).isZero();
			assertThat(form.apply("429", Duration.ofNanos(1)).delay()).hasMillis(1);
			assertThat(form.apply("429", Duration.ofMillis(-300)).delay()).isZero();
			assertThatExceptionOfType(InvalidRequestException.class)
				.isThrownBy(() -> form.apply("429", Duration.ofDays(366)).delay())
				.withMessageContainingAll("delay", "365 days");
			assertThatExceptionOfType(InvalidRequestException.class).isThrownBy(() -> form.apply("429", null).delay())
				.withMessageContaining("pass your own delay");
		}
	}

	@Test
	void retryAfterThatHasPassedUsesTheAttemptAndKeepsItsMessage() {
		Workhorse node = manual(Nodes.handling(this.type, Integer.class, (payload, job) -> {
			if (job.attempt() == 1) {
				throw new RetryLaterException("429", Duration.ofMillis(-300));
			}
			return "sent";
		}));
		UUID job = database.queue().enqueue(this.type, 1);
		assertThat(node.runNext().orElseThrow().error()).isInstanceOf(RetryLaterException.class).hasMessage("429");
		Nodes.runDue(node);
		assertThat(this.nodes.job(job)).extracting(JobDetails::state, JobDetails::attempt)
			.containsExactly(JobState.SUCCEEDED, 2);
	}

	private HandlerDefinition postponing(Duration delay) {
		return Nodes.handling(this.type, Integer.class, (payload, job) -> {
			throw RetryLaterException.withoutAttempt("429", delay);
		});
	}

	private Workhorse manual(HandlerDefinition handler) {
		return this.nodes.start((node) -> node.manual().handler(handler));
	}

}
