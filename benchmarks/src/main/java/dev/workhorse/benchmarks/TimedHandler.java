package dev.workhorse.benchmarks;

import java.time.Duration;
import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongConsumer;

import dev.workhorse.testsupport.Polling;

/**
 * A handler that takes 20 ms, and notes when each job started.
 */
final class TimedHandler implements LongConsumer {

	private static final Duration LENGTH = Duration.ofMillis(20);

	private final Map<Long, Long> starts = new ConcurrentHashMap<>();

	private final Map<Long, Long> ends = new ConcurrentHashMap<>();

	@Override
	public void accept(long job) {
		long start = System.nanoTime();
		this.starts.put(job, start);
		Producers.waitUntil(start + LENGTH.toNanos());
		this.ends.put(job, System.nanoTime());
	}

	void awaitEnds(int jobs) {
		Polling.await("all jobs have ended").until(this.ends::size, (ended) -> ended == jobs);
	}

	long startNanos(long job) {
		return Objects.requireNonNull(this.starts.get(job));
	}

	/**
	 * Return the jobs a second, from the first start to the last end.
	 */
	double rate() {
		return this.ends.size() * 1e9 / (Collections.max(this.ends.values()) - Collections.min(this.starts.values()));
	}

}
