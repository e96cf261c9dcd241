package dev.workhorse.internal.worker.recording;

import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;

import dev.workhorse.CoreDatabase;
import dev.workhorse.Debounce;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.conductor.InvokeOptions;
import dev.workhorse.handler.EventMatch;
import dev.workhorse.handler.JobContext;
import dev.workhorse.handler.RetryLaterException;
import dev.workhorse.internal.operations.AbstractStoreTests;
import dev.workhorse.operations.JobSearch;
import dev.workhorse.operations.JobState;
import dev.workhorse.operations.QueuePart;
import dev.workhorse.operations.SearchHit;
import dev.workhorse.recurring.Recurrence;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A half-done job that wakes while its tenant is suspended finishes later.
 */
class PostponedBehindPauseIntegrationTests extends AbstractStoreTests {

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.frozenAt(START);

	private static final QueuePart ACME = QueuePart.ofKey("default", "acme");

	private static final List<String> BOTH = List.of("debit first", "credit first", "debit second", "credit second");

	/** Stands for the interceptor of the manual's recipe. */
	private volatile Consumer<JobContext> check = this::admit;

	PostponedBehindPauseIntegrationTests() {
		super(database);
		handle("transfer", (payload, job) -> {
			this.check.accept(job);
			job.checkpoint("debit", String.class, () -> effect("debit " + payload));
			job.sleep("clear", HOUR);
			return effect("credit " + payload);
		});
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void newerRequestWaitsForIt(boolean comesBeforeItWakes) {
		UUID first = debit();
		if (comesBeforeItWakes) {
			request("second");
		}
		advanceAndRun(HOUR);
		if (!comesBeforeItWakes) {
			request("second");
		}
		runDue();
		reinstate();
		assertThat(this.effects).isEqualTo(BOTH);
		assertThat(job(first).attempt()).isOne();
	}

	@Test
	void staysStartedHoweverOftenItsPauseIsResumed() {
		debit();
		request("second");
		advanceAndRun(HOUR);
		for (int round = 0; round < 12; round++) {
			assertThat(this.jobs.partPauses().resume(ACME, ADA)).isTrue();
			runDue();
		}
		reinstate();
		assertThat(this.effects).isEqualTo(BOTH);
	}

	@Test
	void nextRunOfItsScheduleDoesNotReplaceIt() {
		this.node.recurringJobs().put("sweep", "transfer", "first", Recurrence.every(HOUR).concurrencyKey("acme"));
		UUID first = runOccurrence("sweep");
		this.check = (job) -> suspend(Duration.ZERO);
		runOccurrence("sweep");
		runOccurrence("sweep");
		reinstate();
		assertThat(state(first)).isEqualTo(JobState.SUCCEEDED);
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void jobThatNothingCanReplaceAwaitsARetryLikeAnyPostponedJob(boolean hasIdempotencyKey) {
		EnqueueOptions options = hasIdempotencyKey ? EnqueueOptions.idempotencyKey("transfer-1") : NOW;
		UUID transfer = this.node.queue().enqueue("transfer", "first", options.concurrencyKey("acme"));
		runDue();
		this.check = (job) -> suspend(Duration.ZERO);
		advanceAndRun(HOUR);
		assertThat(this.jobs.stream(JobSearch.all().retrying())).extracting(SearchHit::id).containsExactly(transfer);
		assertThat(job(transfer).attempt()).isZero();
		reinstate();
		assertThat(this.effects).containsExactly("debit first", "credit first");
	}

	@Test
	void debouncedJobFinishesBeforeItsFollowUp() {
		EnqueueOptions options = EnqueueOptions.debounce(Debounce.reset("account", HOUR)).concurrencyKey("acme");
		this.node.queue().enqueue("transfer", "first", options);
		advanceAndRun(HOUR);
		this.check = (job) -> suspend(Duration.ZERO);
		advanceAndRun(HOUR);
		this.node.queue().enqueue("transfer", "second", options);
		reinstate();
		advanceAndRun(HOUR);
		assertThat(this.effects).isEqualTo(BOTH);
	}

	@Test
	void cancellationStillWins() {
		UUID first = debit();
		this.check = (job) -> {
			this.jobs.cancel(job.jobId(), ADA);
			suspend(Duration.ZERO);
		};
		advanceAndRun(HOUR);
		assertThat(state(first)).isEqualTo(JobState.CANCELLED);
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void postponementWithADelayOrWithoutAPauseIsSuperseded(boolean delayed) {
		debit();
		request("second");
		this.check = (job) -> {
			this.check = this::admit;
			if (delayed) {
				suspend(Duration.ofMinutes(5));
			}
			throw RetryLaterException.withoutAttempt("Busy", Duration.ZERO);
		};
		advanceAndRun(HOUR);
		reinstate();
		assertThat(this.effects).containsExactly("debit first", "debit second", "credit second");
	}

	@Test
	void jobThatHasNotWaitedIsSuperseded() {
		request("first");
		this.check = (job) -> {
			request("second");
			suspend(Duration.ZERO);
		};
		runDue();
		reinstate();
		assertThat(this.effects).containsExactly("debit second", "credit second");
	}

	@Test
	void signalOutlastsASuspensionButAnEventDoesNot() {
		handle("await", (payload, job) -> job.awaitEvent("paid", EventMatch.of("paid"), String.class));
		this.jobs.partPauses().pause(ACME, ADA);
		List<UUID> waiting = List.of(run("listen", NOW.concurrencyKey("acme")),
				run("await", NOW.concurrencyKey("acme")));
		this.workflows.signal(waiting.get(0), "answer", "yes");
		this.node.conductor().emit("paid", "yes");
		runDue();
		cleanUpAfter(DAY.multipliedBy(2));
		reinstate();
		assertThat(waiting).map(this::state).containsExactly(JobState.SUCCEEDED, JobState.WAITING);
	}

	private UUID debit() {
		UUID first = request("first");
		runDue();
		this.check = (job) -> suspend(Duration.ZERO);
		return first;
	}

	private UUID request(String payload) {
		return this.node.conductor()
			.invoke("transfer", payload, InvokeOptions.latest("account").concurrencyKey("acme"));
	}

	private void admit(JobContext job) {
	}

	private void suspend(Duration delay) {
		this.jobs.partPauses().pause(ACME, ADA);
		throw RetryLaterException.withoutAttempt("The tenant is suspended", delay);
	}

	private void reinstate() {
		this.check = this::admit;
		this.jobs.partPauses().resume(ACME, ADA);
		runDue();
		advanceAndRun(HOUR);
	}

}
