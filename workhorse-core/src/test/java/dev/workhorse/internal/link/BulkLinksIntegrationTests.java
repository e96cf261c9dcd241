package dev.workhorse.internal.link;

import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import dev.workhorse.CoreDatabase;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.handler.ChildOptions;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.handler.JobContext;
import dev.workhorse.internal.operations.bulk.BulkSlices;
import dev.workhorse.internal.view.DeadLetterFilter;
import dev.workhorse.operations.BulkAction;
import dev.workhorse.operations.BulkProgress;
import dev.workhorse.operations.JobFilter;
import dev.workhorse.operations.JobSearch;
import dev.workhorse.operations.JobState;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.Polling;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Bulk actions on linked jobs, with workers that run between any two slices. */
@Tag(Kind.EXHAUSTIVE)
class BulkLinksIntegrationTests extends AbstractLinkTests {

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.frozenAt(START);

	BulkLinksIntegrationTests() {
		super(database);
	}

	@BeforeEach
	void takeOneJobAtATime() {
		BulkSlices.setJobsPerSlice(1);
	}

	@AfterEach
	void restoreTheSlices() {
		BulkSlices.setJobsPerSlice(BulkSlices.DEFAULT_JOBS_PER_SLICE);
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void removalStartsNoSelectedJob(boolean purge) {
		// Due times and ids both suggest a wrong order here.
		UUID first = enqueue("first", NOW.delay(Duration.ofHours(2)));
		UUID second = enqueue("second", LATER.after(first));
		UUID unselected = this.queue.enqueue("join", "unselected", NOW.after(second));
		UUID third = enqueue("third", NOW.afterEnd(unselected));
		enqueue("fourth", NOW.afterEnd(third));
		BulkProgress done = runBetweenSlices((purge) ? BulkAction.purge() : BulkAction.cancel(),
				JobSearch.of(JobFilter.all().ofType("work")));
		assertThat(this.ran).isEmpty();
		assertThat(done.applied()).isEqualTo(4);
		assertThat(database.count("job_run")).isZero();
	}

	@Test
	void removingTheHeadOfAnOrderedKeyStartsNoJobBehindIt() {
		EnqueueOptions.Schedulable ordered = NOW.queue("ordered").concurrencyKey("account");
		this.broken.add("head");
		List.of("head", "second", "third").forEach((name) -> enqueue(name, ordered.maxAttempts(2)));
		runDue();
		assertThat(runBetweenSlices(BulkAction.cancel(), JobSearch.all()).applied()).isEqualTo(3);
		assertThat(this.ran).isEmpty();
	}

	@ParameterizedTest
	@ValueSource(strings = { "work", "nap", "family" })
	void removingARootJobStartsNoChildBehindIt(String typeOfRoot) {
		Workhorse worker = builder().manual()
			.workOn("ordered", 1)
			.ordered("ordered")
			.handler(HandlerDefinition.of("nap", String.class, (payload, job) -> nap(job)))
			.handler(HandlerDefinition.of("family", String.class, (payload, job) -> {
				job.invokeChild("own", "work", "own", ChildOptions.defaults().delay(Duration.ofHours(1)));
				return nap(job);
			}))
			.handler(HandlerDefinition.of("parent", String.class,
					(payload, job) -> job.invokeChild("child", "work", "child",
							ChildOptions.defaults().queue("ordered").concurrencyKey("account"))))
			.build();
		worker.start();
		this.broken.add("root");
		worker
			.run(this.queue.enqueue(typeOfRoot, "root", NOW.queue("ordered").concurrencyKey("account").maxAttempts(2)));
		worker.run(this.queue.enqueue("parent", "ends at once"));
		worker.stop(Duration.ZERO);
		runDue();
		runBetweenSlices(BulkAction.cancel(), JobSearch.all());
		assertThat(this.ran).isEmpty();
		assertThat(database.count("job_run")).isZero();
	}

	private static String nap(JobContext job) {
		job.sleep("nap", Duration.ofHours(1));
		return "rested";
	}

	@Test
	void runningJobIsCancelledAfterAnOlderOneThatWaitsForItsSlot() {
		Workhorse worker = builder().manual().handler(HandlerDefinition.of("urgent", String.class, (payload, job) -> {
			UUID action = this.jobs.prepareBulk(BulkAction.cancel(), JobSearch.all()).id();
			return this.jobs.proceedBulk(action, AUDIT).applied();
		})).build();
		worker.start();
		UUID older = enqueue("older", NOW);
		database.clock().advance(Duration.ofSeconds(1));
		worker.run(this.queue.enqueue("urgent", "ends after the first slice", NOW.priority(9)));
		worker.stop(Duration.ZERO);
		assertThat(state(older)).isEqualTo(JobState.CANCELLED);
	}

	@Test
	void callbackIsRetriedAfterItsMembers() {
		this.broken.addAll(List.of("a", "b", "done[FAILED, FAILED]"));
		group(NOW, request("a", LATER), request("b", LATER));
		runLater();
		this.broken.clear();
		assertThat(this.jobs.retryAll(DeadLetterFilter.all(), "outage", AUDIT, true)).isEqualTo(3);
		runBetweenSlices(BulkAction.retry(), JobSearch.all());
		assertThat(this.ran).containsExactly("a", "b", "done[a, b]");
	}

	@Test
	void callbackIsRetriedAfterTheLastOfMembersThatWereDueAtDifferentTimes() {
		this.broken.addAll(List.of("a", "b", "done[FAILED, FAILED]"));
		group(NOW, request("a", NOW), request("b", LATER));
		runLater();
		this.broken.clear();
		runBetweenSlices(BulkAction.retry(), JobSearch.all());
		assertThat(this.ran).containsExactly("a", "b", "done[a, b]");
	}

	@Test
	void runNowTakesTheDelayOfADependent() {
		enqueue("second", LATER.after(enqueue("first", NOW)));
		assertThat(runBetweenSlices(BulkAction.runNow(), JobSearch.all()).applied()).isOne();
		assertThat(this.ran).containsExactly("first", "second");
	}

	@Test
	void cancelDoesNotWaitForARequestThatNamesTheJob() {
		UUID prerequisite = enqueue("first", LATER);
		UUID action = this.jobs.prepareBulk(BulkAction.cancel(), JobSearch.all()).id();
		database.transaction().executeWithoutResult((status) -> {
			enqueue("second", NOW.after(prerequisite));
			assertThat(CompletableFuture.supplyAsync(() -> this.jobs.completeBulk(action, AUDIT).applied()))
				.succeedsWithin(Polling.TIMEOUT)
				.isEqualTo(1L);
		});
	}

	@Test
	void purgeGoesOnAfterASliceWhoseJobIsNoLongerWaiting() throws Exception {
		List<UUID> ids = Stream.of("a", "b", "c").map((name) -> enqueue(name, NOW)).toList();
		CompletableFuture<Long> purged = database.transaction().execute((status) -> {
			this.jobs.cancel(ids.get(1), AUDIT);
			CompletableFuture<Long> purge = CompletableFuture.supplyAsync(() -> this.jobs.purge("default", AUDIT));
			database.awaitLockWaiters(1);
			return purge;
		});
		assertThat(purged.get(1, TimeUnit.MINUTES)).isEqualTo(2);
		assertThat(database.count("job_run")).isZero();
	}

	private BulkProgress runBetweenSlices(BulkAction action, JobSearch search) {
		BulkProgress progress = this.jobs.prepareBulk(action, search);
		while (!progress.isDone()) {
			progress = this.jobs.proceedBulk(progress.id(), AUDIT);
			runDue();
		}
		return progress;
	}

}
