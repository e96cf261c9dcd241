package dev.workhorse.internal.operations.attention;

import java.time.Duration;
import java.util.stream.IntStream;

import dev.workhorse.EnqueueOptions;
import dev.workhorse.Idempotency;
import dev.workhorse.internal.operations.reports.Internals;
import dev.workhorse.runtime.Loops;
import dev.workhorse.runtime.Workhorse;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Follows the advice of the alert {@code WorkhorseKeysGrowing}, far below its threshold.
 */
class GrowingKeysIntegrationTests extends AbstractFleetTests {

	private static final Duration HOUR = Duration.ofHours(1);

	private static final Duration MONTH = Duration.ofDays(30);

	private Workhorse worker;

	private int requests;

	@Test
	void shorterTtlEndsTheGrowthAndRunsEachRequestOnce() {
		this.worker = this.fleet.start(this.database.builder().retention(HOUR, HOUR, HOUR).handler(working("mail")));
		long yesterday = keysAfterADay(1, MONTH);
		long today = keysAfterADay(3, MONTH);
		assertThat(today).isGreaterThan(2 * yesterday);
		assertThat(this.database.count("job")).isEqualTo(today);

		assertThat(keysAfterADay(9, HOUR.multipliedBy(2))).as("the old keys, which keep their ttl").isEqualTo(today);
		assertThat(this.database.count("job")).isEqualTo(today);
	}

	// The senders repeat each request after an hour.
	private long keysAfterADay(int newRequests, Duration ttl) {
		long succeeded = succeeded("mail");
		send(newRequests, ttl);
		this.fleet.jump(HOUR);
		send(newRequests, ttl);
		this.requests += newRequests;
		this.fleet.workUntil(() -> this.database.count("job_run") == 0);
		assertThat(succeeded("mail")).isEqualTo(succeeded + newRequests);
		this.fleet.jump(HOUR.multipliedBy(23));
		return heldKeysAfterMaintenance();
	}

	private void send(int newRequests, Duration ttl) {
		IntStream.range(this.requests, this.requests + newRequests)
			.mapToObj((number) -> EnqueueOptions.idempotency(Idempotency.key("mail-" + number).ttl(ttl)))
			.forEach((options) -> this.web.queue().enqueue("mail", "x", options));
	}

	private long heldKeysAfterMaintenance() {
		long keys = Internals.of(this.web).jobs().statistics(Duration.ZERO).keys().get("idempotency");
		// The worker's own maintenance may have the lock, and then this run does nothing.
		this.fleet.workUntil(() -> {
			Loops.of(this.worker).maintain();
			return this.database.count("job") <= keys;
		});
		return keys;
	}

}
