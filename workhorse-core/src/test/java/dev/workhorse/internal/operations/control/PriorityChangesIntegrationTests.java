package dev.workhorse.internal.operations.control;

import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

import dev.workhorse.CoreDatabase;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.internal.worker.attempt.Attempt;
import dev.workhorse.internal.worker.dispatch.SteppedQueue;
import dev.workhorse.operations.JobDetails;
import dev.workhorse.operations.JobState;
import dev.workhorse.operations.QueuePart;
import dev.workhorse.runtime.Loops;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.Polling;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Gives a job another priority.
 */
class PriorityChangesIntegrationTests extends AbstractSteppedWorkersTests {

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.frozenAt(START);

	PriorityChangesIntegrationTests() {
		super(database);
	}

	@Test
	void jobKeepsItsPlaceAmongThoseOfItsNewPriority() {
		List<UUID> byAge = Stream.of(5, 0, 5, 9).map((priority) -> {
			database.clock().advance(Duration.ofSeconds(1));
			return enqueue("work", NOW.priority(priority));
		}).toList();
		List.of(1, 3).forEach((job) -> this.jobs.changePriority(byAge.get(job), 5, ADA));
		SteppedQueue queue = worker().queue("default");
		assertThat(Stream.generate(() -> queue.claim(1).get(0).jobId()).limit(4)).isEqualTo(byAge);
	}

	@Test
	void endedOrUnknownJobGetsNone() {
		UUID finished = run("work", NOW);
		assertThat(this.jobs.changePriority(finished, 5, ADA)).isFalse();
		assertThat(this.jobs.changePriority(UUID.randomUUID(), 5, ADA)).isFalse();
		assertThat(job(finished).priority()).isZero();
	}

	@Test
	void runningJobGoesOnAndItsRetryHasThePriority() {
		UUID job = enqueue("call", TWICE);
		Workhorse node = start(UnaryOperator.identity());
		Loops worker = Loops.of(node);
		List<Attempt> running = claim(worker, "default");
		List<String> hints = hintsOf(node);
		assertThat(node.jobs().changePriority(job, 5, ADA)).isTrue();
		assertThat(hints).doesNotContain("revoke");
		enqueue("work", NOW.priority(4));
		worker.finish(running);
		assertThat(job(job)).returns(JobState.SCHEDULED, JobDetails::state).returns(1, JobDetails::attempt);
		database.clock().advance(HOUR);
		worker.poll();
		assertThat(ids(worker.queue("default").claim(1))).containsExactly(job);
	}

	@Test
	void transactionalHandlerWithAStepHoldsUpNoChange() {
		handle(HandlerDefinition.of("invoice", String.class, (payload, job) -> {
			job.checkpoint("number", String.class, () -> "1");
			CompletableFuture<Boolean> change = CompletableFuture
				.supplyAsync(() -> this.jobs.changePriority(job.jobId(), 5, ADA));
			Polling.await("the change").until(change::isDone);
			return change.join();
		}).inTransaction());
		assertThat(job(run("invoice", NOW))).returns(JobState.SUCCEEDED, JobDetails::state)
			.returns(5, JobDetails::priority);
	}

	@Test
	void jobThatIsGivenBackAfterAClaimAheadWaitsForItsNewTurn() {
		UUID job = enqueue("work", TWICE.priority(9));
		UUID other = enqueue("work", NOW.priority(1));
		Workhorse node = start(UnaryOperator.identity());
		Loops worker = Loops.of(node);
		List<Attempt> ahead = worker.queue("default").claimAhead(1);
		List<String> hints = hintsOf(node);
		node.jobs().changePriority(job, 0, ADA);
		assertThat(hints).contains("revoke");
		// as a dispatcher does after that hint
		ahead.forEach(Attempt::release);
		worker.recordResults();
		assertThat(job(job)).returns(JobState.READY, JobDetails::state).returns(0, JobDetails::attempt);
		assertThat(ids(worker.queue("default").claim(1))).containsExactly(other);
	}

	@Test
	void pausedJobStaysPausedAndReturnsWithThePriority() {
		QueuePart acme = QueuePart.ofKey("default", "acme");
		this.jobs.partPauses().pause(acme, ADA);
		List<UUID> parked = add(2, "acme");
		runDue();
		assertThat(this.jobs.changePriority(parked.get(1), 5, ADA)).isTrue();
		Loops worker = worker();
		assertThat(claim(worker, "default")).isEmpty();
		this.jobs.partPauses().resume(acme, ADA);
		worker.poll();
		assertThat(ids(worker.queue("default").claim(1))).containsExactly(parked.get(1));
	}

	@Test
	void relativesKeepTheirPriorities() {
		UUID parent = runParent("parent", "nap");
		UUID dependent = enqueue("work", NOW.after(parent));
		this.jobs.changePriority(parent, 5, ADA);
		assertThat(List.of(parent, child(parent), dependent)).map((job) -> job(job).priority())
			.containsExactly(5, 0, 0);
	}

	@Test
	void priorityBreaksNoOrderOfAKey() {
		List<UUID> inOrder = add(2, "acme");
		Loops worker = worker((node) -> node.ordered("default"));
		this.jobs.changePriority(inOrder.get(1), 100, ADA);
		assertThat(ids(claim(worker, "default"))).containsExactly(inOrder.get(0));
	}

}
