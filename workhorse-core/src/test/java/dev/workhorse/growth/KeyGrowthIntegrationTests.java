package dev.workhorse.growth;

import java.util.List;
import java.util.UUID;

import dev.workhorse.EnqueueOptions;
import dev.workhorse.EnqueueRequest;
import dev.workhorse.conductor.InvokeOptions;
import dev.workhorse.operations.Audit;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.TestSize;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Looks keys up when the planner believes that none is held, as after a quiet weekend.
 */
@Tag(Kind.COST)
class KeyGrowthIntegrationTests extends AbstractGrowthTests {

	private static final Audit AUDIT = new Audit("operator", "routine");

	@Test
	void lookupsDoNotReadKeysThatCameAfterTheLastAnalyze() {
		assertFlat("key lookups", TestSize.of(1_000, 10_000), (size) -> {
			start((payload, job) -> null);
			seedJobs("keyless", 1_000);
			sql("vacuum analyze workhorse.job");
			seedJobs("keyed", size);
			sql("""
					update workhorse.job
					set key_hash = sha256(uuid_send(id)), key_mode = 'idempotency', key_expires_at = now() + interval '1 hour'
					where type = 'keyed'""");
			return blocks(this::useKeys);
		});
	}

	private void useKeys() {
		EnqueueOptions key = EnqueueOptions.idempotencyKey("order");
		UUID job = this.node.queue().enqueue("work", "", key);
		assertThat(this.node.queue().enqueue("work", "", key)).isEqualTo(job);
		this.node.queue().enqueueAll(List.of(new EnqueueRequest("work", "", key)));
		this.node.conductor().invoke("work", "first", InvokeOptions.dedupeKey("sync"));
		this.node.conductor().invoke("work", "second", InvokeOptions.dedupeKey("sync"));
		for (int round = 0; round < 2; round++) {
			assertThat(this.node.run(this.node.conductor().invoke("work", "", InvokeOptions.latest("index"))))
				.isPresent();
		}
		this.node.jobs().explain("default", "order");
		this.node.jobs().cancel(job, AUDIT);
	}

}
