package dev.workhorse.docs;

import java.time.Duration;
import java.util.UUID;

import dev.workhorse.CoreDatabase;
import dev.workhorse.EnqueueIdempotencyConflictException;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.EnqueueResult;
import dev.workhorse.Queue;
import dev.workhorse.Throttle;
import dev.workhorse.testsupport.Kind;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

@Tag(Kind.DOCS)
class ThrottleDocsIntegrationTests {

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.create();

	private final Queue queue = database.queue();

	@Test
	void otherContentOrAnotherWindowIsAConflict() {
		UUID holder = request("a", Duration.ofMinutes(1)).jobId();
		assertConflict("b", Duration.ofMinutes(1), "payload", holder);
		assertConflict("a", Duration.ofMinutes(10), "window", holder);
	}

	private void assertConflict(String payload, Duration window, String field, UUID holder) {
		assertThatExceptionOfType(EnqueueIdempotencyConflictException.class).isThrownBy(() -> request(payload, window))
			.satisfies((ex) -> {
				assertThat(ex.fields()).containsExactly(field);
				assertThat(ex.existingJobId()).isEqualTo(holder);
			});
	}

	private EnqueueResult request(String payload, Duration window) {
		return this.queue.enqueueWithResult("statement.send", payload,
				EnqueueOptions.throttle(Throttle.key("customer-2", window)));
	}

}
