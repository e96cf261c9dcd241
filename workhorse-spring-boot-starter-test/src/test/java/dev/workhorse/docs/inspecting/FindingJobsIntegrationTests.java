package dev.workhorse.docs.inspecting;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.List;
import java.util.UUID;

import dev.workhorse.EnqueueOptions;
import dev.workhorse.EnqueueRequest;
import dev.workhorse.Queue;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.BulkAction;
import dev.workhorse.operations.BulkProgress;
import dev.workhorse.operations.CancelOutcome;
import dev.workhorse.operations.JobFilter;
import dev.workhorse.operations.JobHold;
import dev.workhorse.operations.JobSearch;
import dev.workhorse.operations.JobState;
import dev.workhorse.operations.JobSummary;
import dev.workhorse.operations.Jobs;
import dev.workhorse.operations.TimelineEntry;
import dev.workhorse.test.AutoConfigureWorkhorse;
import dev.workhorse.test.JobTester;
import dev.workhorse.testsupport.Kind;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.jdbc.test.autoconfigure.JdbcTest;
import org.springframework.test.context.ContextConfiguration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

/**
 * The examples of {@code docs/learning/finding.md}.
 */
@JdbcTest
@AutoConfigureWorkhorse(strict = true)
@ContextConfiguration(classes = { LabelPrinter.class, CustomerJobs.class })
@Tag(Kind.DOCS)
class FindingJobsIntegrationTests {

	private static final Audit AUDIT = new Audit("ada", "Ticket 17");

	@Autowired
	private Queue queue;

	@Autowired
	private Jobs jobs;

	@Autowired
	private JobTester tester;

	@Autowired
	private CustomerJobs customerJobs;

	@Test
	void listHasTheScheduledJobsOfOneCustomerNewestFirst() {
		UUID older = schedule();
		this.tester.advance(Duration.ofSeconds(1));
		UUID newer = schedule();
		this.jobs.runNow(schedule(), AUDIT);
		assertThat(this.customerJobs.scheduledFor("7")).extracting(JobSummary::id).containsExactly(newer, older);
		assertThat(this.customerJobs.scheduledFor("77")).isEmpty();
	}

	@Test
	void textAlsoFindsAWordOfATag() {
		schedule();
		assertThat(this.jobs.stream(JobSearch.all().matching("4711"))).hasSize(1);
		assertThat(this.jobs.stream(JobSearch.of(JobFilter.all().tagged("4711")))).isEmpty();
		assertThat(this.jobs.stream(JobSearch.of(JobFilter.all().tagged("order:4711")))).hasSize(1);
	}

	@Test
	void keyIsFoundAfterItsJobHasEnded() {
		UUID id = this.queue.enqueue("label.print", 4711, EnqueueOptions.idempotencyKey("order-4711"));
		this.tester.ignoringFailures().advance(Duration.ofMinutes(5));
		assertThat(this.jobs.findKeys("default", "order-4711")).hasSize(1);
		assertThat(this.jobs.find(id).orElseThrow().state()).isEqualTo(JobState.SUCCEEDED);
	}

	@Test
	void listContinuesAfterAnEmptyPage() {
		UUID id = schedule();
		this.tester.advance(Duration.ofSeconds(1));
		EnqueueRequest other = new EnqueueRequest("label.print", 1, EnqueueOptions.defaults().concurrencyKey("7"));
		for (int batch = 0; batch < 10; batch++) {
			this.queue.enqueueAll(Collections.nCopies(1_000, other));
		}
		assertThat(this.jobs
			.search(JobSearch.of(JobFilter.all().in(JobState.SCHEDULED)).withConcurrencyKey("7"), null, 100)
			.hits()).isEmpty();
		assertThat(this.customerJobs.scheduledFor("7")).extracting(JobSummary::id).containsExactly(id);
	}

	@Test
	void jobIsFoundByAValueOfItsPayload() {
		UUID id = this.queue.enqueue("label.print", 4711);
		assertThat(this.jobs.stream(JobSearch.all().matching("4711").inPayloads())).extracting(JobSummary::id)
			.containsExactly(id);
	}

	@Test
	void jobIsFoundByItsKey() {
		UUID id = this.queue.enqueue("label.print", 1, EnqueueOptions.idempotencyKey("order-4711"));
		assertThat(this.jobs.stream(JobSearch.all().matching("order-4711"))).extracting(JobSummary::id)
			.containsExactly(id);
	}

	@Test
	void holdsSayWhyAJobWaits() {
		UUID id = this.queue.enqueue("label.print", 4711);
		this.jobs.pause("default", AUDIT);
		assertThat(this.jobs.holds(List.of(id)).get(id)).extracting(JobHold::kind).contains("paused");
	}

	@Test
	void cancellationIsRecordedInTheTimeline() {
		UUID id = schedule();
		// tag::cancel[]
		CancelOutcome outcome = this.jobs.cancel(id, new Audit("ada", "The order was withdrawn"));
		// end::cancel[]
		assertThat(outcome).isEqualTo(CancelOutcome.CANCELLED);
		assertThat(this.jobs.timeline(id)).extracting(TimelineEntry::kind, TimelineEntry::by, TimelineEntry::reason)
			.contains(tuple("cancelled", "ada", "The order was withdrawn"));
		assertThat(this.jobs.cancel(id, AUDIT)).isEqualTo(CancelOutcome.ALREADY_FINISHED);
		assertThat(this.jobs.cancel(UUID.randomUUID(), AUDIT)).isEqualTo(CancelOutcome.NOT_FOUND);
	}

	@Test
	void bulkActionCancelsOnlyTheJobsOfTheCustomer() {
		schedule();
		schedule();
		UUID other = this.queue.enqueue("label.print", 1, EnqueueOptions.defaults().concurrencyKey("77"));
		assertThat(this.customerJobs.cancelAll("7", AUDIT).applied()).isEqualTo(2);
		assertThat(this.customerJobs.scheduledFor("7")).isEmpty();
		assertThat(this.jobs.find(other).orElseThrow().state()).isEqualTo(JobState.READY);
	}

	@Test
	void preparedActionSkipsEndedJobsAndMissesLaterOnes() {
		UUID moved = this.queue.enqueue("label.print", 1, EnqueueOptions.defaults().delay(Duration.ofDays(1)));
		UUID ended = schedule();
		Instant time = this.tester.now().plusSeconds(60).truncatedTo(ChronoUnit.SECONDS);
		BulkProgress prepared = this.jobs.prepareBulk(BulkAction.rescheduleTo(time), JobSearch.all());
		this.jobs.cancel(ended, AUDIT);
		UUID later = schedule();
		assertThat(this.jobs.completeBulk(prepared.id(), AUDIT))
			.extracting(BulkProgress::total, BulkProgress::applied, BulkProgress::skipped)
			.containsExactly(2L, 1L, 1L);
		assertThat(this.jobs.find(moved).orElseThrow().runAt()).isEqualTo(time);
		assertThat(this.jobs.find(later).orElseThrow().runAt()).isAfter(time);
	}

	@Test
	void waitingJobsAreCancelledAndDeadLettersRetried() {
		EnqueueOptions hers = EnqueueOptions.defaults().concurrencyKey("7");
		UUID failed = this.queue.enqueue("label.print", 1, hers.maxAttempts(1));
		UUID asleep = this.queue.enqueue("label.print", 2, hers);
		this.tester.ignoringFailures().advance(Duration.ofSeconds(20));
		List<UUID> ids = List.of(failed, asleep, schedule(), this.queue.enqueue("label.print", 3, hers));
		assertThat(ids).map(this::state)
			.containsExactly(JobState.FAILED, JobState.WAITING, JobState.SCHEDULED, JobState.READY);
		JobSearch search = JobSearch.all().withConcurrencyKey("7");
		this.jobs.completeBulk(this.jobs.prepareBulk(BulkAction.cancel(), search.waitingToRun()).id(), AUDIT);
		this.jobs.completeBulk(this.jobs.prepareBulk(BulkAction.retry(), search).id(), AUDIT);
		assertThat(ids).map(this::state)
			.containsExactly(JobState.READY, JobState.CANCELLED, JobState.CANCELLED, JobState.CANCELLED);
	}

	private JobState state(UUID id) {
		return this.jobs.find(id).orElseThrow().state();
	}

	private UUID schedule() {
		// tag::enqueue[]
		EnqueueOptions.Schedulable options = EnqueueOptions.defaults().concurrencyKey("7").tags("order:4711");
		UUID id = this.queue.enqueue("label.print", 4711, options.delay(Duration.ofDays(1)));
		// end::enqueue[]
		return id;
	}

}
