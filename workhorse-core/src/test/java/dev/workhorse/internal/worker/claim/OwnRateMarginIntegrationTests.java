package dev.workhorse.internal.worker.claim;

import java.time.Duration;

import dev.workhorse.CoreDatabase;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.KeyLimit;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A start counts as long against a key's own rate as against the same rate of its queue.
 */
class OwnRateMarginIntegrationTests {

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.create();

	@ParameterizedTest
	@ValueSource(longs = { 1, 19, 20, 39, 1_000, 9_999, 10_000, 10_021, 60_000, 31_536_000_000L })
	void sqlAndJavaAddTheSameMargin(long periodMillis) {
		Duration period = Duration.ofMillis(periodMillis);
		database.jobs().keyLimits().set("mail", "acme", KeyLimit.none().withRate(1, period), new Audit("ada", "plan"));
		assertThat(database.jdbc()
			.queryForObject("select span_ms from workhorse.own_limits('mail', 'acme', now())", Long.class))
			.isEqualTo(new QueueSettings.Rate(1, period).span().toMillis());
	}

}
