package dev.workhorse.operations;

import java.time.Instant;
import java.util.Map;
import java.util.UUID;

import dev.workhorse.CoreDatabase;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.Idempotency;
import dev.workhorse.StoredState;
import dev.workhorse.conductor.InvokeOptions;
import dev.workhorse.internal.view.DeadLetterFilter;
import dev.workhorse.internal.view.DeadLetterGroup;
import dev.workhorse.internal.view.OperatorJobs;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

/**
 * How somebody gets from what is known of a job to the job and what is wrong with it.
 */
class FindJobsIntegrationTests {

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.create();

	private final String type = database.unique("find");

	private final OperatorJobs jobs = database.jobs();

	@Test
	void tagIsFoundBehindAnyNumberOfYoungerJobs() {
		UUID job = database.queue().enqueue(this.type, 1, EnqueueOptions.defaults().tags("invoice:4711"));
		database.jdbc()
			.update("""
					with younger as (
					  insert into workhorse.job (id, queue, type, payload, priority, options, created_at)
					  select
					    cast('ffffffff-ffff-7000-8000-' || lpad(to_hex(n), 12, '0') as uuid), 'default', 'other', '1', 0, '{}', now()
					  from generate_series(1, 10001) as n
					  returning id, queue, type, created_at
					)
					insert into workhorse.job_run (job_id, queue, type, state, priority, run_at)
					select id, queue, type, 'ready', 0, created_at
					from younger
					""");
		try {
			assertThat(this.jobs.list(JobFilter.all().tagged("invoice:4711"), null, 10).items())
				.extracting(JobSummary::id)
				.containsExactly(job);
			assertThat(this.jobs.list(JobFilter.all().tagged("invoice:4711").ofType("other"), null, 10).items())
				.isEmpty();
		}
		finally {
			database.jdbc().update("delete from workhorse.job_run where type = 'other'");
			database.jdbc().update("delete from workhorse.job where type = 'other'");
		}
	}

	@Test
	void jobsAreFoundByTheTimeTheyWereAccepted() {
		Instant before = Instant.now().minusMillis(1);
		UUID job = database.queue().enqueue(this.type, 1);
		Instant after = Instant.now().plusMillis(1);
		JobFilter filter = JobFilter.all().ofType(this.type);
		assertThat(this.jobs.list(filter.acceptedBetween(before, after), null, 10).items()).extracting(JobSummary::id)
			.containsExactly(job);
		assertThat(this.jobs.list(filter.acceptedBetween(after, after.plusSeconds(1)), null, 10).items()).isEmpty();
		assertThat(this.jobs.list(filter.acceptedBetween(before.minusSeconds(1), before), null, 10).items()).isEmpty();
	}

	@Test
	void deadLettersAreGroupedByErrorWithoutThoseThatWereRunAgain() {
		failed("com.shop.Declined");
		failed("com.shop.Declined");
		UUID other = failed("com.shop.Timeout");
		UUID again = failed("com.shop.Declined");
		this.jobs.redrive(again, "again-" + this.type, new Audit("ada", "fixed"));
		DeadLetterFilter filter = DeadLetterFilter.all().ofType(this.type);
		assertThat(this.jobs.deadLetterGroups(filter)).extracting(DeadLetterGroup::errorType, DeadLetterGroup::jobs)
			.containsExactlyInAnyOrder(tuple("com.shop.Declined", 2L), tuple("com.shop.Timeout", 1L));
		assertThat(this.jobs.deadLetterGroups(filter.withError("com.shop.Timeout"))).singleElement()
			.satisfies((group) -> {
				assertThat(group.latestJob()).isEqualTo(other);
				assertThat(group.errorMessage()).isEqualTo("no");
			});
		assertThat(this.jobs.deadLetterGroups(filter.inQueue("elsewhere"))).isEmpty();
	}

	private UUID failed(String errorType) {
		UUID job = database.queue().enqueue(this.type, 1);
		StoredState.FAILED.bringAbout(database.jdbc(), job);
		database.jdbc()
			.update("update workhorse.job_outcome set error = jsonb_build_object('type', ?, 'message', 'no') where job_id = ?",
					errorType, job);
		return job;
	}

	@Test
	void keyIsFoundWhicheverWayItWasUsed() {
		UUID enqueued = database.queue()
			.enqueue(this.type, 1, EnqueueOptions.idempotency(Idempotency.key("4711").scope("payments")));
		UUID invoked = database.conductor().invoke(this.type, 1, InvokeOptions.dedupeKey("4711"));
		for (Map.Entry<String, UUID> place : Map.of("payments", enqueued, this.type, invoked).entrySet()) {
			LiveKey key = assertThat(this.jobs.findKeys(place.getKey(), "4711")).singleElement().actual();
			assertThat(key.jobId()).isEqualTo(place.getValue());
			assertThat(this.jobs.findKeysByDigest(key.digest())).containsExactly(key);
			assertThat(this.jobs.find(key.jobId()).orElseThrow().key()).isEqualTo(key);
		}
		assertThat(this.jobs.findKeys("payments", "4712")).isEmpty();
	}

	@Test
	void stepsTellWhatAHandlerHasDoneAndWaitsFor() {
		UUID job = database.queue().enqueue(this.type, 1);
		database.jdbc().update("""
				insert into workhorse.checkpoint (job_id, name, seq, value, stored_at)
				values (?, 'reserve', 1, '1', workhorse.clock() - interval '1 minute')
				""", job);
		StoredState.WAITING.bringAbout(database.jdbc(), job);
		assertThat(this.jobs.steps(job)).extracting(JobStep::name, JobStep::kind, JobStep::state)
			.containsExactly(tuple("reserve", "checkpoint", "done"), tuple("nap", "sleep", "waiting"));
	}

	@Test
	void longestWaitOfAQueueIsKnown() {
		UUID job = database.queue().enqueue(this.type, 1, EnqueueOptions.defaults().queue(this.type));
		assertThat(this.jobs.oldestReady()).containsEntry(this.type, database.runAt(job));
	}

}
