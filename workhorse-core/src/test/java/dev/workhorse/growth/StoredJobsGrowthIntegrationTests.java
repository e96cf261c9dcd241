package dev.workhorse.growth;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.UUID;

import dev.workhorse.EnqueueOptions;
import dev.workhorse.conductor.InvokeOptions;
import dev.workhorse.internal.operations.reports.Internals;
import dev.workhorse.internal.view.DeadLetterFilter;
import dev.workhorse.internal.view.OperatorJobs;
import dev.workhorse.operations.Audit;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.TestSize;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs everyday operations among finished, dismissed and scheduled jobs that have nothing
 * to do with them.
 */
@Tag(Kind.COST)
class StoredJobsGrowthIntegrationTests extends AbstractGrowthTests {

	private static final Audit AUDIT = new Audit("operator", "routine");

	@Test
	void operationsDoNotReadUnrelatedJobs() {
		int size = TestSize.of(1_500, 15_000);
		Map<String, Long> small = measure(size);
		reset();
		Map<String, Long> large = measure(10 * size);
		System.out.printf("Growth of blocks: %s at %,d and %s at %,d%n", small, size, large, 10 * size);
		assertThat(large).allSatisfy((operation, blocks) -> assertThat(blocks).as(operation)
			.isLessThanOrEqualTo(small.get(operation) * 3 / 2));
	}

	private Map<String, Long> measure(int size) {
		start((payload, job) -> {
			job.checkpoint("step", String.class, () -> payload);
			if (payload.equals("parent")) {
				job.invokeChild("child", "work", "");
				job.awaitChild("child", String.class);
			}
			throw new IllegalStateException("The provider is down");
		});
		seed(size);
		OperatorJobs jobs = Internals.of(this.node).jobs();
		DeadLetterFilter all = DeadLetterFilter.all();
		UUID failing = this.node.queue().enqueue("work", "");
		UUID parent = this.node.queue().enqueue("work", "parent");
		UUID later = this.node.queue()
			.enqueue("work", "", EnqueueOptions.defaults().queue("other").delay(Duration.ofDays(1)));
		Runnable invoke = () -> this.node.conductor().invoke("work", UUID.randomUUID(), InvokeOptions.dedupeKey("key"));
		Map<String, Long> blocks = new LinkedHashMap<>();
		blocks.put("accept", blocks(invoke));
		blocks.put("replace", blocks(invoke));
		blocks.put("emit", blocks(() -> this.node.conductor().emit("paid", 1)));
		blocks.put("fail", blocks(() -> assertThat(this.node.run(failing)).isPresent()));
		blocks.put("suspend", blocks(() -> assertThat(this.node.run(parent)).isPresent()));
		blocks.put("poll", blocks(this::poll));
		blocks.put("maintain", blocks(this::maintain));
		blocks.put("find", blocks(() -> jobs.find(parent)));
		blocks.put("timeline", blocks(() -> jobs.timeline(parent)));
		blocks.put("steps", blocks(() -> jobs.steps(parent)));
		blocks.put("explain", blocks(() -> jobs.explain("orders", "key")));
		blocks.put("oldest", blocks(jobs::oldestReady));
		blocks.put("unhandled", blocks(jobs::unhandledTypes));
		blocks.put("dead letters", blocks(() -> jobs.deadLetters(all, null, 50)));
		blocks.put("groups", blocks(() -> jobs.deadLetterGroups(all)));
		blocks.put("redrive", blocks(() -> jobs.redriveAll(all, "request", AUDIT, false)));
		blocks.put("cancel", blocks(() -> jobs.cancel(parent, AUDIT)));
		blocks.put("run now", blocks(() -> jobs.runNow(later, AUDIT)));
		return blocks;
	}

	private void seed(int size) {
		seedJobs("succeeded", size / 3);
		seedJobs("failed", size / 3);
		seedJobs("scheduled", size / 3);
		sql("""
				update workhorse.job
				set key_hash = sha256(uuid_send(id)), key_mode = 'dedupe', key_preview = 'key', key_length = 3
				where type = 'succeeded'""");
		// Maintenance has already stored when the dead letters were dismissed, which it
		// does once for each.
		sql("""
				insert into workhorse.job_outcome (job_id, state, attempt, finished_at, dismissed, closed_at)
				select id, type, 1, clock_timestamp(), type = 'failed', case when type = 'failed' then clock_timestamp() end
				from workhorse.job
				where type <> 'scheduled'""");
		sql("""
				insert into workhorse.job_run (job_id, queue, type, state, priority, run_at)
				select id, queue, type, type, 0, created_at + interval '9 days' from workhorse.job where type = 'scheduled'""");
		sql("""
				insert into workhorse.checkpoint (job_id, name, seq, value, stored_at)
				select id, 'step', 1, payload, created_at from workhorse.job""");
		sql("insert into workhorse.job_event (job_id, at, kind) select id, created_at, 'run-now' from workhorse.job");
		sql("analyze workhorse.job, workhorse.job_run, workhorse.job_outcome, workhorse.checkpoint, workhorse.job_event");
	}

}
