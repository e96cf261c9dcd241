package dev.workhorse.internal.event;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;

import dev.workhorse.CoreDatabase;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.RetryPolicy;
import dev.workhorse.conductor.Conductor;
import dev.workhorse.conductor.EmitOptions;
import dev.workhorse.conductor.InvokeOptions;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.handler.LeaseLostException;
import dev.workhorse.handler.Subscription;
import dev.workhorse.internal.worker.Nodes;
import dev.workhorse.operations.JobState;
import dev.workhorse.testsupport.Polling;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for events that handlers emit.
 */
class HandlerEventsIntegrationTests {

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.create();

	private static final EnqueueOptions QUICK = EnqueueOptions.defaults()
		.retryPolicy(RetryPolicy.fixed(Duration.ofMillis(10)));

	@AutoClose
	private final Nodes nodes = new Nodes(database);

	private static List<String> emitted(String event) {
		return database.jdbc()
			.queryForList("select payload #>> '{}' from workhorse.event where name = ? order by id", String.class,
					event);
	}

	@Test
	void repeatedAttemptEmitsAgainButForADedupeKeyAndInACheckpoint() {
		this.nodes.start((node) -> node.handler(Nodes.handling("ship", String.class, (payload, job) -> {
			job.emit("each", job.attempt());
			job.emit("keyed", job.attempt(), EmitOptions.dedupeKey(job.jobId().toString()));
			job.checkpoint("told", UUID.class, () -> job.emit("checked", job.attempt()));
			if (job.attempt() == 1) {
				throw new IllegalStateException("once more");
			}
			return null;
		}))
			.handler(HandlerDefinition.of("thank", String.class, (attempt, job) -> "thanks for " + attempt)
				.subscribedTo(Subscription.to("keyed"))));
		this.nodes.await(database.queue().enqueue("ship", "x", QUICK), JobState.SUCCEEDED);
		assertThat(emitted("each")).containsExactly("1", "2");
		assertThat(emitted("keyed")).containsExactly("1");
		assertThat(emitted("checked")).containsExactly("1");
		Polling.await("the subscriber's job")
			.until(() -> database.count("job_outcome where result = '\"thanks for 1\"'") == 1);
	}

	@Test
	void eventOfATransactionalHandlerGoesWithItsTransaction() {
		this.nodes.start((node) -> node.handler(Nodes.handling("book", String.class, (payload, job) -> {
			job.emit("booked", job.attempt());
			if (job.attempt() == 1) {
				throw new IllegalStateException("rolls back");
			}
			return null;
		}).inTransaction()));
		this.nodes.await(database.queue().enqueue("book", "x", QUICK), JobState.SUCCEEDED);
		assertThat(emitted("booked")).containsExactly("2");
	}

	@Test
	void supersededExecutionEmitsNothing() throws Exception {
		CountDownLatch begun = new CountDownLatch(1);
		CountDownLatch superseded = new CountDownLatch(1);
		CountDownLatch refused = new CountDownLatch(1);
		this.nodes.start((node) -> node.handler(Nodes.handling("sync", String.class, (payload, job) -> {
			if (payload.equals("old")) {
				begun.countDown();
				superseded.await();
				assertRefused(() -> job.emit("synced", payload));
				database.transaction()
					.executeWithoutResult((status) -> assertRefused(() -> job.emit("synced", payload)));
				refused.countDown();
				return null;
			}
			return job.emit("synced", payload);
		})));
		Conductor conductor = database.conductor();
		conductor.invoke("sync", "old", InvokeOptions.dedupeKey("key"));
		begun.await();
		UUID latest = conductor.invoke("sync", "new", InvokeOptions.dedupeKey("key"));
		superseded.countDown();
		this.nodes.await(Objects.requireNonNull(latest), JobState.SUCCEEDED);
		Polling.await("the old handler refused").until(() -> refused.getCount() == 0);
		assertThat(emitted("synced")).containsExactly("new");
	}

	private static void assertRefused(Runnable emit) {
		assertThatExceptionOfType(LeaseLostException.class).isThrownBy(emit::run)
			.withMessage("event 'synced' was refused because the attempt has lost its lease; return from the handler");
	}

}
