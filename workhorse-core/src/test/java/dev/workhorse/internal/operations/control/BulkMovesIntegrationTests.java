package dev.workhorse.internal.operations.control;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;

import dev.workhorse.CoreDatabase;
import dev.workhorse.EnqueueRequest;
import dev.workhorse.handler.ChildOptions;
import dev.workhorse.internal.operations.bulk.BulkSlices;
import dev.workhorse.internal.operations.bulk.SteppedCount;
import dev.workhorse.operations.BulkAction;
import dev.workhorse.operations.BulkProgress;
import dev.workhorse.operations.Consequence;
import dev.workhorse.operations.JobFilter;
import dev.workhorse.operations.JobSearch;
import dev.workhorse.operations.QueuePart;
import dev.workhorse.runtime.Loops;
import dev.workhorse.testsupport.Kind;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

/**
 * Moves many jobs, and keeps moved jobs from actions on the queue that they have left.
 */
class BulkMovesIntegrationTests extends AbstractSteppedWorkersTests {

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.frozenAt(START);

	BulkMovesIntegrationTests() {
		super(database);
	}

	@BeforeEach
	void useSmallSlices() {
		BulkSlices.setJobsPerSlice(2);
	}

	@AfterEach
	void restoreSlices() {
		BulkSlices.setJobsPerSlice(BulkSlices.DEFAULT_JOBS_PER_SLICE);
	}

	@Test
	void moveGoesOldestFirstAndSkipsAJobThatHasStartedSince() {
		List<UUID> byDueTime = new ArrayList<>();
		for (int minutes = 5; minutes > 0; minutes--) {
			byDueTime.add(0, enqueue("work", NOW.delay(Duration.ofMinutes(minutes))));
		}
		database.clock().advance(HOUR);
		BulkProgress move = this.jobs.prepareBulk(BulkAction.moveTo("other"), inDefaultQueue());
		this.jobs.proceedBulk(move.id(), ADA);
		assertThat(byDueTime).map((job) -> job(job).queue())
			.containsExactly("other", "other", "default", "default", "default");
		assertThat(worker().claim("default")).containsExactly(byDueTime.get(2));
		assertThat(this.jobs.completeBulk(move.id(), ADA)).returns(4L, BulkProgress::applied)
			.returns(1L, BulkProgress::skipped);
		assertThat(byDueTime).map((job) -> job(job).queue())
			.containsExactly("other", "other", "default", "other", "other");
	}

	@Test
	void changeOfPriorityKeepsItsTargetOverAllSlicesAndSkipsAJobThatHasEnded() {
		List<UUID> selected = add(5, NOW);
		BulkProgress change = this.jobs.prepareBulk(BulkAction.changePriorityTo(8), JobSearch.all());
		this.jobs.cancel(selected.get(3), ADA);
		assertThat(this.jobs.completeBulk(change.id(), ADA).skipped()).isOne();
		assertThat(selected).map((job) -> job(job).priority()).containsExactly(8, 8, 8, 0, 8);
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	@Tag(Kind.EXHAUSTIVE)
	void countSumsTheJobsThatStayOverAllPages(boolean inSteps) {
		Loops worker = worker((node) -> node.ordered("default"));
		this.jobs.partPauses().pause(QueuePart.ofKey("default", "paused"), ADA);
		List<List<UUID>> staying = new ArrayList<>();
		for (String type : List.of("work", "call")) {
			UUID running = enqueue(type, NOW);
			assertThat(worker.claim("default")).containsExactly(running);
			staying.add(List.of(enqueue(type, LATER.concurrencyKey("k")), enqueue(type, LATER.concurrencyKey("paused")),
					running, enqueue(type, LATER.queue("other"))));
			// With these, the jobs of the two types are on different pages.
			for (int batch = 0; batch < 10 && staying.size() == 1; batch++) {
				this.node.queue().enqueueAll(Collections.nCopies(1_000, new EnqueueRequest("work", "", LATER)));
			}
		}
		BulkProgress count = count(BulkAction.moveTo("other"), JobSearch.all(), inSteps);
		assertThat(count).returns(10_000L, BulkProgress::total).returns(8L, BulkProgress::ineligible);
		assertThat(count.consequences()).extracting(Consequence::kind, Consequence::jobs, Consequence::types)
			.containsExactlyElementsOf(Stream.of("ordered", "paused", "running", "unchanged")
				.map((reason) -> tuple("stays-" + reason, 2L, List.of("call", "work")))
				.toList());
		assertThat(count.consequences()).extracting(Consequence::jobId).isEqualTo(staying.get(0));
	}

	@ParameterizedTest
	@Tag(Kind.EXHAUSTIVE)
	@MethodSource("actionsAndCounts")
	void actionOnAQueueSkipsTheJobsThatHaveLeftIt(BulkAction action, boolean inSteps) {
		List<UUID> selected = add(7, LATER);
		BulkProgress count = count(action, inDefaultQueue(), inSteps);
		// Whichever end the action begins with, one of them is in its last slice.
		List<UUID> rescued = List.of(selected.get(0), selected.get(3), selected.get(6));
		rescued.forEach((job) -> this.jobs.move(job, "other", ADA));
		List<Map<String, Object>> before = rescued.stream().map(database::snapshot).toList();
		assertThat(this.jobs.proceedBulk(count.id(), ADA).isDone()).isFalse();
		assertThat(this.jobs.completeBulk(count.id(), ADA)).returns(4L, BulkProgress::applied)
			.returns(3L, BulkProgress::skipped);
		assertThat(rescued.stream().map(database::snapshot).toList()).usingRecursiveComparison().isEqualTo(before);
	}

	static Stream<Arguments> actionsAndCounts() {
		return Stream
			.of(BulkAction.cancel(), BulkAction.purge(), BulkAction.erase(), BulkAction.runNow(),
					BulkAction.changePriorityTo(5), BulkAction.moveTo("third"))
			.map((action) -> Named.of(action.kind().label(), action))
			.flatMap((action) -> Stream.of(Arguments.of(action, false), Arguments.of(action, true)));
	}

	@Test
	void actionReachesAJobThatHasReturnedAndOneWhoseSearchNamesNoQueue() {
		UUID returned = enqueue("work", NOW);
		BulkProgress inQueue = this.jobs.prepareBulk(BulkAction.erase(), inDefaultQueue());
		UUID away = enqueue("work", NOW);
		BulkProgress anywhere = prepare(BulkAction.cancel(), away);
		List.of(returned, away).forEach((job) -> this.jobs.move(job, "other", ADA));
		this.jobs.move(returned, "default", ADA);
		assertThat(List.of(inQueue, anywhere)).map((action) -> this.jobs.completeBulk(action.id(), ADA).applied())
			.containsExactly(1L, 1L);
	}

	@ParameterizedTest
	@Tag(Kind.EXHAUSTIVE)
	@CsvSource({ "other, false", "other, true", "default, false", "default, true" })
	void erasureOfAQueueReachesAChildThatIsInAnotherQueue(String firstQueue, boolean parentIsRemoved) {
		handle("family", (payload, job) -> job.invokeChild("child", "listen", "personal",
				ChildOptions.defaults().queue(firstQueue).delay(DAY.multipliedBy(99))));
		UUID parent = run("family", NOW.tags("customer-1"));
		UUID child = child(parent);
		this.jobs.move(child, "other", ADA);
		cleanUpAfter((parentIsRemoved) ? DAY.multipliedBy(60) : HOUR);
		assertThat(this.jobs.find(parent).isEmpty()).isEqualTo(parentIsRemoved);
		this.jobs.erase(inDefaultQueue().matching("customer-1"), ADA);
		assertThat(database.payload(child)).isEqualTo("null");
	}

	private BulkProgress count(BulkAction action, JobSearch search, boolean inSteps) {
		return (inSteps) ? SteppedCount.begin(this.node, action, search).finish()
				: this.jobs.prepareBulk(action, search);
	}

	private static JobSearch inDefaultQueue() {
		return JobSearch.of(JobFilter.all().inQueue("default"));
	}

}
