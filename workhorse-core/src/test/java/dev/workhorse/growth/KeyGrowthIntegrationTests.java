package dev.workhorse.growth;

import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;

import dev.workhorse.Debounce;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.EnqueueRequest;
import dev.workhorse.conductor.InvokeOptions;
import dev.workhorse.conductor.InvokeRequest;
import dev.workhorse.operations.Audit;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.TestSize;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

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

	// Single calls in one transaction cannot be this cheap. PostgreSQL keeps each version
	// of the job's rows until the commit, and every lookup passes them all.
	@ParameterizedTest
	@ValueSource(strings = { "latest", "slot", "debounce" })
	void batchThatRepeatsOneKeyCostsNoMoreForEachRepeat(String mode) {
		assertFlat("blocks for 1,000 repeats of a key in a batch, " + mode, 100, (size) -> {
			start((payload, job) -> null);
			long blocks = blocks(() -> repeatInABatch(mode, size));
			assertThat(count("job")).isOne();
			return 1_000 * blocks / size;
		});
	}

	private void repeatInABatch(String mode, int size) {
		Duration day = Duration.ofDays(1);
		if (mode.equals("debounce")) {
			EnqueueOptions options = EnqueueOptions.debounce(Debounce.reset("key", day));
			this.node.queue()
				.enqueueAll(IntStream.range(0, size)
					.mapToObj((i) -> new EnqueueRequest("work", "v" + i, options))
					.toList());
		}
		else {
			InvokeOptions options = (mode.equals("slot")) ? InvokeOptions.debounce(day, "key")
					: InvokeOptions.latest("key");
			this.node.conductor()
				.invokeAll(
						IntStream.range(0, size).mapToObj((i) -> new InvokeRequest("work", "v" + i, options)).toList());
		}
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
