package dev.workhorse.growth;

import java.util.Collections;

import dev.workhorse.CoreDatabase;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.EnqueueRequest;
import dev.workhorse.testsupport.ChildJvm;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.Polling;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for payloads that together are larger than the heap of the worker.
 */
@Tag(Kind.COST)
class LargePayloadsIntegrationTests {

	private static final int LARGE = 150;

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.unused();

	@Test
	void largeJobsAndSmallOnesAmongThemRunOnASmallHeap() {
		// quick ones first, after which hundreds are claimed at once
		enqueueSmall(3_000, 9);
		database.jdbc().update("""
				with job as (
				  insert into workhorse.job (id, queue, type, payload, priority, options, created_at)
				  select gen_random_uuid(), 'default', case i % 2 when 0 then 'large' else 'in-transaction' end,
				    to_jsonb(repeat('x', 1000000)), 0,
				    '{"maxAttempts": "3", "retryPolicy": "fixed:PT0.1S"}', workhorse.clock()
				  from generate_series(1, ?) as i
				  returning id, type
				)
				insert into workhorse.job_run (job_id, queue, type, state, priority, run_at)
				select id, 'default', type, 'ready', 0, workhorse.clock()
				from job
				""", LARGE);
		enqueueSmall(1_000, 0);
		try (ChildJvm child = ChildJvm.of(SmallHeapWorker.class)
			.jvmArgs("-Xmx72m", "-XX:-UseSerialGC", "-XX:+UseG1GC")
			.args(database.database().jdbcUrl())
			.start()) {
			child.awaitLine("working");
			Polling.await("all ended").until(() -> database.count("job_run") == 0);
			assertThat(child.lines()).noneMatch((line) -> line.contains("OutOfMemoryError"));
		}
		assertThat(database.count("job_outcome where state = 'succeeded' and attempt = 1")).isEqualTo(4_000 + LARGE);
	}

	private static void enqueueSmall(int jobs, int priority) {
		for (int i = 0; i < jobs; i += 1_000) {
			database.queue()
				.enqueueAll(Collections.nCopies(1_000,
						new EnqueueRequest("small", "x", EnqueueOptions.defaults().priority(priority))));
		}
	}

}
