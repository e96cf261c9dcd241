package dev.workhorse.internal.history;

import java.math.BigInteger;
import java.time.Duration;
import java.util.stream.IntStream;

import dev.workhorse.InvalidRequestException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.withinPercentage;

class HistogramTests {

	@Test
	void everyTimeFromAMillisecondToThirtyDaysIsExactToTenPercent() {
		for (double nanos = 1e6; nanos <= Duration.ofDays(30).toNanos(); nanos *= 1.003) {
			assertThat(of(Duration.ofNanos((long) nanos)).percentile(0.5).toNanos()).isCloseTo((long) nanos,
					withinPercentage(10));
		}
	}

	@Test
	void timesBeyondEitherEndCountInTheOutermostBuckets() {
		assertThat(of(Duration.ofMillis(-3), Duration.ZERO).percentile(1)).isLessThan(Duration.ofMillis(1));
		assertThat(of(Duration.ofDays(365_000)).percentile(0.01)).isBetween(Duration.ofDays(35), Duration.ofDays(42));
	}

	@Test
	void percentileIsTheTimeThatThisShareDoesNotExceed() {
		Histogram histogram = of(IntStream.rangeClosed(1, 100)
			.mapToObj((job) -> Duration.ofSeconds((job <= 95) ? 1 : 60))
			.toArray(Duration[]::new));
		assertThat(histogram.percentile(0.95).toMillis()).isCloseTo(1_000, withinPercentage(10));
		assertThat(histogram.percentile(0.951).toMillis()).isCloseTo(60_000, withinPercentage(10));
		assertThat(new Histogram().percentile(0.5)).isNull();
	}

	@Test
	void sumOfTheNumbersIsTheSumOfTheHistograms() {
		Duration fast = Duration.ofMillis(3);
		Duration slow = Duration.ofHours(2);
		BigInteger sum = new BigInteger(of(fast, fast).toDigitString())
			.add(new BigInteger(of(fast, slow).toDigitString()));
		assertThat(Histogram.parse(sum.toString()).toDigitString())
			.isEqualTo(of(fast, fast, fast, slow).toDigitString());
	}

	@ParameterizedTest
	@ValueSource(doubles = { 0, -1, 95, Double.NaN })
	void percentileOutOfRangeIsRefused(double percentile) {
		assertThatExceptionOfType(InvalidRequestException.class).isThrownBy(() -> of().percentile(percentile))
			.withMessageContaining("above 0 and at most 1, such as 0.95");
	}

	private static Histogram of(Duration... durations) {
		Histogram histogram = new Histogram();
		for (Duration duration : durations) {
			histogram.add(duration);
		}
		return histogram;
	}

}
