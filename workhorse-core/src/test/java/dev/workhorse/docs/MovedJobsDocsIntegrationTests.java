package dev.workhorse.docs;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;

import dev.workhorse.CoreDatabase;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.EnqueueOutcome;
import dev.workhorse.EnqueueResult;
import dev.workhorse.conductor.InvokeOptions;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.BulkAction;
import dev.workhorse.operations.BulkProgress;
import dev.workhorse.operations.Consequence;
import dev.workhorse.operations.JobDetails;
import dev.workhorse.operations.JobFilter;
import dev.workhorse.operations.JobSearch;
import dev.workhorse.operations.Jobs;
import dev.workhorse.operations.MoveOutcome;
import dev.workhorse.operations.QueuePart;
import dev.workhorse.runtime.Loops;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.Kind;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

/**
 * Changes priorities and queues as {@code docs/learning/finding.md} and
 * {@code docs/reference/outcomes.md} say.
 */
@Tag(Kind.DOCS)
class MovedJobsDocsIntegrationTests {

	private static final EnqueueOptions.Schedulable MAIL = EnqueueOptions.defaults().queue("mail");

	private static final EnqueueOptions.Schedulable BULK = EnqueueOptions.defaults().queue("bulk");

	private final Audit audit = new Audit("ada", "Ticket 17");

	private final CoreDatabase database = CoreDatabase.create();

	private final Workhorse node = this.database.builder()
		.manual()
		.workOn("mail", 1)
		.workOn("bulk", 1)
		.workOn("accounts", 1)
		.ordered("accounts")
		.handler(HandlerDefinition.of("newsletter.send", String.class, (payload, job) -> null))
		.handler(HandlerDefinition.of("password.send", String.class, (payload, job) -> null))
		.build();

	private final Jobs jobs = this.node.jobs();

	@BeforeEach
	void start() {
		this.database.clock().freezeAt(Instant.parse("2030-01-01T00:00:00Z"));
		this.node.start();
	}

	@AfterEach
	void stop() {
		this.node.stop(Duration.ZERO);
		this.database.close();
	}

	@Test
	void urgentJobPassesTheBacklog() {
		UUID older = enqueue("newsletter.send", MAIL);
		UUID id = enqueue("password.send", MAIL);
		// tag::one[]
		boolean unfinished = this.jobs.changePriority(id, 100, this.audit);
		// end::one[]
		assertThat(unfinished).isTrue();
		assertThat(startAll("mail")).containsExactly(id, older);
	}

	@Test
	void jobOfAMisspeltQueueRunsAndItsRepeatIsAReplay() {
		EnqueueOptions.Schedulable key = EnqueueOptions.idempotencyKey("reset-7");
		UUID id = enqueue("password.send", key.queue("mial"));
		// tag::one[]
		MoveOutcome outcome = this.jobs.move(id, "mail", this.audit);
		// end::one[]
		assertThat(outcome).isEqualTo(MoveOutcome.MOVED);
		assertThat(startAll("mail")).containsExactly(id);
		assertThat(Stream.of("mial", "mail"))
			.map((queue) -> this.node.queue().enqueueWithResult("password.send", "x", key.queue(queue)))
			.containsOnly(new EnqueueResult(id, EnqueueOutcome.REPLAYED));
	}

	@Test
	void backlogLeavesItsQueueAndGoesBeforeTheNewerJobsOfTheOther() {
		UUID newsletter = enqueue("newsletter.send", MAIL);
		UUID password = enqueue("password.send", MAIL);
		UUID own = enqueue("password.send", BULK);
		UUID urgent = enqueue("password.send", BULK.priority(1));
		assertThat(moveNewsletters()).isEmpty();
		assertThat(startAll("mail")).containsExactly(password);
		assertThat(startAll("bulk")).containsExactly(urgent, newsletter, own);
	}

	@Test
	void runningAndPausedJobsStayAndAreCountedByTheirReason() {
		enqueue("newsletter.send", MAIL);
		startAll("mail");
		enqueue("newsletter.send", MAIL.concurrencyKey("acme"));
		this.jobs.partPauses().pause(QueuePart.ofKey("mail", "acme"), this.audit);
		assertThat(moveNewsletters()).extracting(Consequence::kind, Consequence::jobs)
			.containsExactlyInAnyOrder(tuple("stays-running", 1L), tuple("stays-paused", 1L));
	}

	@Test
	void pausedJobMovesOnceTheOtherQueuePausesItToo() {
		UUID id = enqueue("newsletter.send", MAIL.concurrencyKey("acme"));
		this.jobs.partPauses().pause(QueuePart.ofKey("mail", "acme"), this.audit);
		assertThat(this.jobs.move(id, "bulk", this.audit)).isEqualTo(MoveOutcome.PAUSED);
		this.jobs.partPauses().pause(QueuePart.ofKey("bulk", "acme"), this.audit);
		assertThat(this.jobs.move(id, "bulk", this.audit)).isEqualTo(MoveOutcome.MOVED);
		assertThat(this.node.runNext()).isEmpty();
		this.jobs.partPauses().resume(QueuePart.ofKey("bulk", "acme"), this.audit);
		Loops.of(this.node).poll();
		assertThat(startAll("bulk")).containsExactly(id);
	}

	@Test
	void requestThatReplacesTheJobTakesItBack() {
		InvokeOptions latest = InvokeOptions.latest("list-7").queue("mail");
		UUID id = this.node.conductor().invoke("newsletter.send", "first", latest);
		this.jobs.move(id, "bulk", this.audit);
		this.jobs.changePriority(id, 100, this.audit);
		assertThat(this.node.conductor().invoke("newsletter.send", "second", latest)).isEqualTo(id);
		assertThat(this.jobs.find(id).orElseThrow()).extracting(JobDetails::queue, JobDetails::priority)
			.containsExactly("mail", 0);
	}

	@Test
	void requestThatNamesTheNewQueueIsAnotherKeyOfTheConductor() {
		InvokeOptions latest = InvokeOptions.latest("list-7");
		UUID id = this.node.conductor().invoke("newsletter.send", "first", latest.queue("mail"));
		this.jobs.move(id, "bulk", this.audit);
		assertThat(this.node.conductor().findUnfinished("newsletter.send", latest.queue("mail"))).contains(id);
		UUID second = this.node.conductor().invoke("newsletter.send", "second", latest.queue("bulk"));
		assertThat(startAll("bulk")).containsExactlyInAnyOrder(id, second);
	}

	@Test
	void jobStaysInItsOrderedQueueUntilTheOrderIsDeleted() {
		Loops.of(this.node).heartbeat();
		UUID id = enqueue("password.send", EnqueueOptions.defaults().queue("accounts").concurrencyKey("acme"));
		assertThat(this.jobs.move(id, "bulk", this.audit)).isEqualTo(MoveOutcome.ORDERED);
		// the node sends no further heartbeat
		this.database.clock().advance(Duration.ofHours(1));
		assertThat(this.jobs.move(id, "bulk", this.audit)).isEqualTo(MoveOutcome.ORDERED);
		this.database.jdbc()
			.update("delete from workhorse.declaration where kind = 'ordered-queue' and name = 'accounts'");
		assertThat(this.jobs.move(id, "bulk", this.audit)).isEqualTo(MoveOutcome.MOVED);
	}

	private List<Consequence> moveNewsletters() {
		// tag::many[]
		JobSearch newsletters = JobSearch.of(JobFilter.all().inQueue("mail").ofType("newsletter.send"));
		BulkProgress prepared = this.jobs.prepareBulk(BulkAction.moveTo("bulk"), newsletters);
		List<Consequence> staying = prepared.consequences(); // such as stays-running
		this.jobs.completeBulk(prepared.id(), this.audit);
		// end::many[]
		return staying;
	}

	private UUID enqueue(String type, EnqueueOptions options) {
		this.database.clock().advance(Duration.ofSeconds(1));
		return this.node.queue().enqueue(type, "x", options);
	}

	/**
	 * Claim one job after the other, and return them in that order.
	 */
	private List<UUID> startAll(String queue) {
		return Stream.generate(() -> Loops.of(this.node).claim(queue))
			.takeWhile((claimed) -> !claimed.isEmpty())
			.flatMap(List::stream)
			.toList();
	}

}
