package dev.workhorse.internal.activity;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

import dev.workhorse.internal.observation.RequestEffect;
import dev.workhorse.internal.view.JobActivity;
import dev.workhorse.internal.view.JobActivity.Minutes;
import org.jspecify.annotations.Nullable;

/**
 * Builds time series from per-minute counts.
 */
final class ActivityReader {

	/**
	 * The counter kind whose value is the longest queue wait in milliseconds, not a
	 * count.
	 */
	static final String LONGEST_WAIT_COUNTER_KIND = "attempt.longest-wait";

	private final TimeSeries total = new TimeSeries();

	private final Map<String, TimeSeries> seriesByQueue = new TreeMap<>();

	private final Map<String, Map<String, Long>> requestCountsByKeyModeAndOutcome = new TreeMap<>();

	void add(int minute, String queue, String kind, long count) {
		String[] parts = kind.split("\\.", -1);
		for (TimeSeries series : List.of(this.total,
				this.seriesByQueue.computeIfAbsent(queue, (name) -> new TimeSeries()))) {
			if (kind.equals(LONGEST_WAIT_COUNTER_KIND)) {
				series.longestWaits[minute] = Math.max(series.longestWaits[minute], count);
			}
			else {
				series.add(minute, parts, count);
			}
		}
		if (parts[0].equals("request")) {
			this.requestCountsByKeyModeAndOutcome.computeIfAbsent(parts[1], (mode) -> new TreeMap<>())
				.merge(parts[2], count, Long::sum);
		}
	}

	/**
	 * Build the result from the counts that were added.
	 * @param from the start of the first minute
	 */
	JobActivity since(Instant from) {
		Map<String, Minutes> byQueue = new TreeMap<>();
		this.seriesByQueue.forEach((queue, series) -> byQueue.put(queue, series.minutes()));
		return new JobActivity(from, this.total.minutes(), byQueue, this.requestCountsByKeyModeAndOutcome);
	}

	/**
	 * The per-minute counts of one queue, or of all queues together.
	 */
	private static final class TimeSeries {

		private final Map<String, long[]> countsByName = new TreeMap<>();

		/**
		 * A histogram of queue waits: the jobs started per minute, by the upper bound of
		 * their wait in milliseconds.
		 */
		private final Map<Long, long[]> waits = new TreeMap<>();

		private final long[] longestWaits = new long[JobActivity.MINUTES + 1];

		void add(int minute, String[] kind, long count) {
			switch (kind[0]) {
				case "request" -> {
					RequestEffect effect = RequestEffect.of(kind[2]);
					if (effect != RequestEffect.REFUSED) {
						countsOf(this.countsByName,
								(effect == RequestEffect.ACCEPTED) ? "accepted" : "repeated")[minute] += count;
					}
				}
				case "attempt" -> countsOf(this.countsByName, kind[1])[minute] += count;
				default -> countsOf(this.waits, Long.valueOf(kind[1]))[minute] += count;
			}
		}

		private static <K> long[] countsOf(Map<K, long[]> countsByName, K name) {
			return countsByName.computeIfAbsent(name, (unknown) -> new long[JobActivity.MINUTES + 1]);
		}

		Minutes minutes() {
			return new Minutes(list("accepted"), list("repeated"), list("succeeded"), list("failed"),
					IntStream.rangeClosed(0, JobActivity.MINUTES).mapToObj(this::waitPercentile95).toList());
		}

		private List<Long> list(String name) {
			return LongStream.of(countsOf(this.countsByName, name)).boxed().toList();
		}

		/**
		 * Return the 95th percentile of the queue waits in a minute, in milliseconds, or
		 * {@code null} if no job started.
		 */
		private @Nullable Long waitPercentile95(int minute) {
			long all = this.waits.values().stream().mapToLong((counts) -> counts[minute]).sum();
			long seen = 0;
			for (Map.Entry<Long, long[]> wait : this.waits.entrySet()) {
				seen += wait.getValue()[minute];
				if (seen > 0 && seen * 100 >= all * 95) {
					// The longest wait is more precise than the bucket's upper bound,
					// if it falls into the percentile's bucket.
					long longest = this.longestWaits[minute];
					boolean inBucket = longest > 0
							&& PostgresActivity.bucketUpperBoundMillis(Duration.ofMillis(longest)) == wait.getKey();
					return (inBucket) ? longest : wait.getKey();
				}
			}
			return null;
		}

	}

}
