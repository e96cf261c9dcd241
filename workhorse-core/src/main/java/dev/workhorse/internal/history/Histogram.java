package dev.workhorse.internal.history;

import java.time.Duration;
import java.util.Arrays;

import dev.workhorse.InvalidRequestException;
import org.jspecify.annotations.Nullable;

/**
 * Counts durations in buckets: one below a millisecond, then four for each doubling. It
 * is stored as one number with twelve digits for each bucket, the first bucket last. So
 * PostgreSQL adds histograms with {@code +} and {@code sum}, and stores nothing for the
 * empty buckets at either end. Not thread-safe.
 */
final class Histogram {

	private static final int DIGITS_PER_BUCKET = 12;

	private static final int BUCKETS_PER_DOUBLING = 4;

	/** The last bucket begins at 35 days. */
	private static final int LAST_BUCKET = 127;

	private static final double NANOS_PER_MILLI = 1e6;

	/** The array ends with the last bucket that is not empty. */
	private long[] counts = new long[0];

	static Histogram parse(String digits) {
		Histogram histogram = new Histogram();
		histogram.counts = new long[(digits.length() + DIGITS_PER_BUCKET - 1) / DIGITS_PER_BUCKET];
		for (int bucket = 0; bucket < histogram.counts.length; bucket++) {
			int end = digits.length() - bucket * DIGITS_PER_BUCKET;
			histogram.counts[bucket] = Long.parseLong(digits, Math.max(0, end - DIGITS_PER_BUCKET), end, 10);
		}
		return histogram;
	}

	/**
	 * Encode all bucket counts as one decimal number, with a fixed number of digits for
	 * each bucket. This is the form that the database stores.
	 */
	String toDigitString() {
		StringBuilder digits = new StringBuilder("0");
		for (int bucket = this.counts.length - 1; bucket >= 0; bucket--) {
			String count = Long.toString(this.counts[bucket]);
			digits.append("0".repeat(DIGITS_PER_BUCKET - count.length())).append(count);
		}
		return digits.toString();
	}

	void add(Duration duration) {
		double millis = duration.getSeconds() * 1000.0 + duration.getNano() / NANOS_PER_MILLI;
		int bucket = (millis < 1) ? 0
				: Math.min(LAST_BUCKET, 1 + (int) (BUCKETS_PER_DOUBLING * Math.log(millis) / Math.log(2)));
		growTo(bucket + 1);
		this.counts[bucket]++;
	}

	void add(Histogram other) {
		growTo(other.counts.length);
		for (int bucket = 0; bucket < other.counts.length; bucket++) {
			this.counts[bucket] += other.counts[bucket];
		}
	}

	private void growTo(int buckets) {
		if (this.counts.length < buckets) {
			this.counts = Arrays.copyOf(this.counts, buckets);
		}
	}

	/**
	 * Return the middle of the bucket that holds a percentile, or {@code null} if nothing
	 * was counted.
	 */
	@Nullable Duration percentile(double percentile) {
		if (!(percentile > 0 && percentile <= 1)) {
			throw new InvalidRequestException("percentile", "above 0 and at most 1, such as 0.95",
					String.valueOf(percentile));
		}
		long all = Arrays.stream(this.counts).sum();
		long seen = 0;
		for (int bucket = 0; bucket < this.counts.length; bucket++) {
			seen += this.counts[bucket];
			if (seen > 0 && (double) seen / all >= percentile) {
				double millis = (bucket == 0) ? 0.5 : Math.pow(2, (bucket - 0.5) / BUCKETS_PER_DOUBLING);
				return Duration.ofNanos(Math.round(millis * NANOS_PER_MILLI));
			}
		}
		return null;
	}

}
