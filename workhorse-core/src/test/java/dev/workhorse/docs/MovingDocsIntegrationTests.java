package dev.workhorse.docs;

import java.time.Duration;
import java.time.Instant;

import dev.workhorse.CoreDatabase;
import dev.workhorse.EnqueueIdempotencyConflictException;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.EnqueueOutcome;
import dev.workhorse.Idempotency;
import dev.workhorse.Queue;
import dev.workhorse.testsupport.Kind;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * The manual's replacement for db-scheduler's {@code scheduleIfNotExists}.
 */
@Tag(Kind.DOCS)
class MovingDocsIntegrationTests {

	private static final Duration HOUR = Duration.ofHours(1);

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.create();

	private final Queue queue = database.queue();

	// tag::schedule[]
	boolean scheduleIfNotExists(String task, String instanceId, Object data, Duration delay) {
		Idempotency key = Idempotency.key(instanceId).scope(task);
		EnqueueOptions options = EnqueueOptions.whileUnfinished(key).delay(delay);
		try {
			return this.queue.enqueueWithResult(task, data, options).outcome() == EnqueueOutcome.ACCEPTED;
		}
		catch (EnqueueIdempotencyConflictException ex) {
			return false; // it exists, with other data or another delay
		}
	}
	// end::schedule[]

	@Test
	void instanceIsScheduledOnceForEachTask() {
		assertThat(scheduleIfNotExists("remind", "7", "first", HOUR)).isTrue();
		assertThat(scheduleIfNotExists("remind", "7", "first", HOUR)).isFalse();
		assertThat(scheduleIfNotExists("remind", "7", "second", HOUR)).isFalse();
		assertThat(scheduleIfNotExists("remind", "7", "first", HOUR.multipliedBy(2))).isFalse();
		assertThat(scheduleIfNotExists("expire", "7", "first", HOUR)).isTrue();
	}

	@Test
	void plainKeyConflictsWithAnotherTimeOrTask() {
		EnqueueOptions.Schedulable key = EnqueueOptions.whileUnfinished("8");
		Instant due = Instant.now().plus(HOUR);
		this.queue.enqueue("remind", 8, key.runAt(due));
		assertThatExceptionOfType(EnqueueIdempotencyConflictException.class)
			.isThrownBy(() -> this.queue.enqueue("remind", 8, key.runAt(due.plusMillis(1))));
		assertThatExceptionOfType(EnqueueIdempotencyConflictException.class)
			.isThrownBy(() -> this.queue.enqueue("expire", 8, key.runAt(due)));
	}

}
