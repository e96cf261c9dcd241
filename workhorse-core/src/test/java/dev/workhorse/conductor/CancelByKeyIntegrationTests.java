package dev.workhorse.conductor;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

import dev.workhorse.CoreDatabase;
import dev.workhorse.InvalidRequestException;
import dev.workhorse.JobKey;
import dev.workhorse.JobType;
import dev.workhorse.ReadOnlyTransactionException;
import dev.workhorse.RetryPolicy;
import dev.workhorse.conductor.InvokeOptions.Schedulable;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.handler.JobContext;
import dev.workhorse.internal.operations.reports.Internals;
import dev.workhorse.internal.operations.start.StartRequest;
import dev.workhorse.internal.worker.Nodes;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.BulkAction;
import dev.workhorse.operations.CancelOutcome;
import dev.workhorse.operations.JobFilter;
import dev.workhorse.operations.JobSearch;
import dev.workhorse.operations.JobState;
import dev.workhorse.operations.Jobs;
import dev.workhorse.runtime.Workhorse;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * {@link Conductor#findUnfinished} and {@link Conductor#cancel}.
 */
class CancelByKeyIntegrationTests {

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.create();

	private static final Audit AUDIT = new Audit("ada", "Called off");

	private static final Duration DAY = Duration.ofDays(1);

	private static final Schedulable KEY = InvokeOptions.latest("7");

	@AutoClose
	private final Nodes nodes = new Nodes(database);

	private final String task = database.unique("remind");

	private Consumer<JobContext> handler = (job) -> {
	};

	private final Workhorse node = this.nodes
		.start((builder) -> builder.manual().handler(HandlerDefinition.of(this.task, Object.class, (payload, job) -> {
			this.handler.accept(job);
			return null;
		}).retryPolicy(RetryPolicy.fixed(DAY))));

	private final Conductor conductor = this.node.conductor();

	@Test
	void onlyTheJobOfTheKeyTaskAndQueueIsCancelled() {
		UUID job = invoke(KEY.delay(DAY));
		UUID inNamedQueue = invoke(KEY.queue("mail"));
		List<UUID> others = List.of(inNamedQueue, invoke(InvokeOptions.latest("8")),
				invoke(InvokeOptions.throttle(DAY, "7")), this.conductor.invoke("other", 1, KEY));
		assertThat(find(KEY)).contains(job);
		assertThat(cancel(KEY)).isEqualTo(CancelOutcome.CANCELLED);
		assertThat(this.node.jobs().timeline(job)).last().asString().contains("cancelled", "ada", "Called off");
		assertThat(find(KEY)).isEmpty();
		assertThat(cancel(KEY)).isEqualTo(CancelOutcome.NOT_FOUND);
		assertThat(others).extracting(this::state).containsOnly(JobState.READY);
		assertThat(find(KEY.queue("mail"))).contains(inNamedQueue);
	}

	@Test
	void keyOfThePayloadIsFoundWithoutTheQueueOfItsType() {
		UUID job = this.conductor.invoke(new Hearing(4711));
		assertThat(this.conductor.findUnfinished("hearing", InvokeOptions.latest("4711"))).contains(job);
	}

	@Test
	void jobThatHasEndedIsNotFound() {
		UUID job = invoke(InvokeOptions.dedupeKey("7"));
		Nodes.runDue(this.node);
		assertThat(find(KEY)).isEmpty();
		assertThat(cancel(KEY)).isEqualTo(CancelOutcome.NOT_FOUND);
		assertThat(state(job)).isEqualTo(JobState.SUCCEEDED);
	}

	@Test
	void jobWhoseKeyWasReleasedIsNotFound() {
		this.node.jobs().releaseKeyOf(invoke(KEY), AUDIT);
		assertThat(cancel(KEY)).isEqualTo(CancelOutcome.NOT_FOUND);
	}

	@Test
	void redriveIsFoundByTheKeyOfItsDeadLetter() {
		this.handler = (job) -> fail();
		UUID letter = invoke(KEY.maxAttempts(1));
		Nodes.runDue(this.node);
		assertThat(find(KEY)).isEmpty();
		this.node.jobs().redrive(letter, "again", AUDIT);
		assertThat(find(KEY)).contains(this.nodes.job(letter).redrivenAs().get(0));
	}

	@Test
	void deadLetterCanBeRetriedAfterACancel() {
		this.handler = (job) -> fail();
		UUID letter = invoke(KEY.maxAttempts(1));
		Nodes.runDue(this.node);
		assertThat(cancel(KEY)).isEqualTo(CancelOutcome.NOT_FOUND);
		this.node.jobs().retry(letter, "again", AUDIT);
		assertThat(state(letter)).isEqualTo(JobState.READY);
	}

	@Test
	void copyIsCancelledByItsTagButNotByTheKey() {
		UUID original = invoke(KEY.tags(this.task));
		UUID copy = Internals.of(this.node)
			.jobStarts()
			.start(new StartRequest("copy", this.task, "1", original, false, null, AUDIT))
			.jobId();
		assertThat(cancel(KEY)).isEqualTo(CancelOutcome.CANCELLED);
		assertThat(state(copy)).isEqualTo(JobState.READY);
		Jobs jobs = this.node.jobs();
		JobSearch tagged = JobSearch.of(JobFilter.all().tagged(this.task));
		jobs.completeBulk(jobs.prepareBulk(BulkAction.cancel(), tagged).id(), AUDIT);
		assertThat(state(copy)).isEqualTo(JobState.CANCELLED);
	}

	@Test
	void latestComesBackAndADedupeKeyStaysHeld() {
		Schedulable once = InvokeOptions.dedupeKey("8");
		for (Schedulable key : List.of(KEY, once)) {
			invoke(key);
			cancel(key);
		}
		assertThat(this.conductor.invokeWithResult(this.task, 2, KEY).outcome()).isEqualTo(InvokeOutcome.CREATED);
		assertThat(this.conductor.invokeWithResult(this.task, 2, once).outcome()).isEqualTo(InvokeOutcome.RETAINED);
	}

	@Test
	void runningJobIsNotRetriedOnceItsSuccessorIsCancelled() {
		List<UUID> jobs = new ArrayList<>(List.of(invoke(KEY)));
		List<Object> answers = new ArrayList<>();
		this.handler = (job) -> {
			jobs.add(invoke(KEY));
			answers.addAll(List.of(find(KEY), cancel(KEY), find(KEY)));
			fail();
		};
		assertThat(Nodes.runDue(this.node)).isOne();
		assertThat(answers).containsExactly(Optional.of(jobs.get(1)), CancelOutcome.REQUESTED,
				Optional.of(jobs.get(0)));
		assertThat(jobs).extracting(this::state).containsOnly(JobState.CANCELLED);
	}

	@Test
	void rollbackKeepsTheJob() {
		UUID job = invoke(KEY);
		database.transaction().executeWithoutResult((status) -> {
			assertThat(cancel(KEY)).isEqualTo(CancelOutcome.CANCELLED);
			assertThat(find(KEY)).isEmpty();
			status.setRollbackOnly();
		});
		assertThat(find(KEY)).contains(job);
	}

	@Test
	void readOnlyTransactionFindsButCannotCancel() {
		UUID job = invoke(KEY);
		TransactionTemplate reading = database.transaction();
		reading.setReadOnly(true);
		reading.executeWithoutResult((status) -> {
			assertThatExceptionOfType(ReadOnlyTransactionException.class).isThrownBy(() -> cancel(KEY));
			assertThat(find(KEY)).contains(job);
		});
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void cancelReachesTheJobThatTookTheKeyWhileItWaited(boolean firstSleeps) {
		this.handler = (firstSleeps) ? (job) -> job.sleep("nap", DAY) : (job) -> fail();
		UUID first = invoke(KEY);
		Nodes.runDue(this.node);
		UUID[] second = new UUID[1];
		CompletableFuture<CancelOutcome> outcome = database.transaction().execute((status) -> {
			second[0] = invoke(KEY);
			CompletableFuture<CancelOutcome> waiting = CompletableFuture.supplyAsync(() -> cancel(KEY));
			database.awaitLockWaiters(1);
			return waiting;
		});
		assertThat(outcome).succeedsWithin(Duration.ofMinutes(1)).isEqualTo(CancelOutcome.CANCELLED);
		assertThat(state(second[0])).isEqualTo(JobState.CANCELLED);
		assertThat(state(first)).isEqualTo((firstSleeps) ? JobState.CANCELLED : JobState.FAILED);
	}

	@Test
	void optionsWithoutADedupeKeyAreRefused() {
		for (InvokeOptions options : List.of(InvokeOptions.defaults(), InvokeOptions.withoutKey(),
				InvokeOptions.throttle(DAY, "7"), InvokeOptions.debounce(DAY))) {
			assertThatExceptionOfType(InvalidRequestException.class).isThrownBy(() -> find(options));
			assertThatExceptionOfType(InvalidRequestException.class).isThrownBy(() -> cancel(options))
				.withMessageContainingAll("options", "latest(key)", "id or a tag");
		}
		assertThatExceptionOfType(InvalidRequestException.class).isThrownBy(() -> this.conductor.cancel("", KEY, AUDIT))
			.withMessageContaining("task");
	}

	private UUID invoke(InvokeOptions options) {
		return this.conductor.invoke(this.task, 1, options);
	}

	private Optional<UUID> find(InvokeOptions options) {
		return this.conductor.findUnfinished(this.task, options);
	}

	private CancelOutcome cancel(InvokeOptions options) {
		return this.conductor.cancel(this.task, options, AUDIT);
	}

	private JobState state(UUID job) {
		return this.nodes.job(job).state();
	}

	private static void fail() {
		throw new IllegalStateException("The mail server is down");
	}

	@JobType(value = "hearing", queue = "court")
	record Hearing(@JobKey long id) {
	}

}
