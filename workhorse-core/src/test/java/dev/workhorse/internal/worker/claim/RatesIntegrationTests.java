package dev.workhorse.internal.worker.claim;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;

import dev.workhorse.CoreDatabase;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.EnqueueRequest;
import dev.workhorse.internal.maintenance.Maintenance;
import dev.workhorse.internal.maintenance.RetentionSettings;
import dev.workhorse.internal.sql.SchemaJdbc;
import dev.workhorse.internal.worker.claim.QueueSettings.Limits;
import dev.workhorse.internal.worker.claim.QueueSettings.Rate;
import dev.workhorse.internal.worker.scan.OldSnapshot;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Rates of a queue and of a key, on a clock that stands still.
 */
@ParameterizedClass
@ValueSource(booleans = { false, true })
class RatesIntegrationTests {

	private static final Duration HOUR = Duration.ofHours(1);

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.frozenAt(Instant.parse("2030-01-01T00:00:00Z"));

	private final String queue = database.unique("rated");

	private final EnqueueOptions.Schedulable options = EnqueueOptions.defaults()
		.queue(this.queue)
		.concurrencyKey("key");

	private final boolean perKey;

	RatesIntegrationTests(boolean perKey) {
		this.perKey = perKey;
	}

	@Test
	void noSpanOfThePeriodHasMoreStarts() {
		enqueue(2, this.options);
		assertThat(claim(5, HOUR).jobs()).hasSize(2);
		enqueue(20, this.options);
		List<Integer> starts = new ArrayList<>();
		for (int i = 0; i < 6; i++) {
			database.clock().advance(Duration.ofMinutes(21));
			maintain();
			starts.add(claim(5, HOUR).jobs().size());
		}
		assertThat(starts).containsExactly(3, 0, 2, 3, 0, 2);
		database.clock().advance(HOUR.multipliedBy(2));
		maintain();
		assertThat(database.count("start_log where queue = '" + this.queue + "'")).isZero();
	}

	@Test
	void changedRateAppliesAtOnce() {
		enqueue(20, this.options);
		assertThat(claim(5, Duration.ofDays(1)).jobs()).hasSize(5);
		assertThat(claim(2, HOUR).jobs()).isEmpty();
		assertThat(claim(100, Duration.ofSeconds(1)).jobs()).hasSize(15);
	}

	@Test
	void jobsPastTheirDeadlineUseUpNothing() {
		enqueue(4, this.options.deadline(database.clock().now().plusSeconds(1)));
		enqueue(3, this.options);
		database.clock().advance(Duration.ofMinutes(1));
		assertThat(IntStream.range(0, 4).map((i) -> claim(2, HOUR).jobs().size())).containsExactly(2, 2, 2, 0);
	}

	private static void maintain() {
		new Maintenance(database.dataSource(), "workhorse", RetentionSettings.DEFAULTS).run();
	}

	private static void enqueue(int jobs, EnqueueOptions options) {
		database.queue().enqueueAll(Collections.nCopies(jobs, new EnqueueRequest("work", 1, options)));
	}

	private SlotClaim claim(int starts, Duration period) {
		Limits limits = new Limits(null, new Rate(starts, period));
		QueueSettings settings = (this.perKey) ? QueueSettings.DEFAULTS.withKeyLimits(limits)
				: QueueSettings.DEFAULTS.withQueueLimits(limits);
		PostgresClaims claims = new PostgresClaims(new SchemaJdbc(database.dataSource(), "workhorse"),
				UUID.randomUUID(), HOUR, 10_000);
		return new LimitedClaims(claims, settings, new ClaimScanState(List.of("work"), new OldSnapshot()))
			.claim(new ClaimRequest(this.queue, List.of("work"), null, 50, ClaimRequest.FROM_START));
	}

}
