package dev.workhorse.internal.operations.attention;

import java.time.Duration;
import java.util.UUID;

import dev.workhorse.EnqueueOptions;
import dev.workhorse.RetryPolicy;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class LateCausesIntegrationTests extends AbstractFleetTests {

	private static final EnqueueOptions KEYED = EnqueueOptions.defaults().concurrencyKey("grace@example.com");

	@Test
	void rateLimit() {
		this.fleet.start(this.database.builder().limitRate("default", 1, Duration.ofDays(1)).handler(working("mail")));

		enqueueTwoAndWait();

		assertThat(nextStep()).startsWith("Its rate-limit of 1 is used up. That limit counts the starts in 24h.");
	}

	@Test
	void concurrencyPerKey() {
		this.fleet.start(this.database.builder().limitPerKey("default", 1).handler(handler("mail", (value, job) -> {
			this.fleet.block();
			return value;
		})));

		enqueueTwoAndWait();

		assertThat(nextStep()).startsWith("Other keys are protected by its concurrency-per-key of 1.")
			.doesNotContain("grace", "Raise");
	}

	@Test
	void failingJobAtTheHeadOfAnOrderedKey() {
		this.fleet.start(this.database.builder()
			.ordered("default")
			.handler(broken("mail").retryPolicy(RetryPolicy.fixed(Duration.ofHours(1)))));

		UUID first = enqueueTwoAndWait();

		assertThat(nextStep()).startsWith("It is ordered, and jobs wait for the job " + first);
	}

	private UUID enqueueTwoAndWait() {
		UUID first = this.web.queue().enqueue("mail", "x", KEYED);
		this.fleet.work();
		this.web.queue().enqueue("mail", "x", KEYED);
		this.fleet.pass(Duration.ofSeconds(20));
		return first;
	}

	private String nextStep() {
		assertThat(summaries()).containsExactly("default is late");
		return this.fleet.issues().get(0).nextStep();
	}

}
