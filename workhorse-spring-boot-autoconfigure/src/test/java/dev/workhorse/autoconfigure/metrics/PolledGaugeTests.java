package dev.workhorse.autoconfigure.metrics;

import java.time.Duration;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class PolledGaugeTests {

	private final MeterRegistry registry = new SimpleMeterRegistry();

	private final PolledGauge gauge = new PolledGauge(MultiGauge.builder("ratio").register(this.registry),
			Duration.ofDays(1), Math::max, "severity");

	@Test
	void rowsBeyondTheLimitShareOneThatAlertsStillSelect() {
		Map<Tags, Double> values = IntStream.range(0, PolledGauge.MAX_ROWS + 10)
			.boxed()
			.collect(Collectors.toMap((type) -> Tags.of("severity", "error", "type", "type-" + type), (type) -> 0.1));

		this.gauge.update(values);

		assertThat(this.registry.getMeters()).hasSize(PolledGauge.MAX_ROWS + 1);
		assertThat(this.registry.get("ratio").tags("severity", "error", "type", "other").gauge().value())
			.isEqualTo(0.1);
	}

}
