package dev.workhorse.benchmarks;

import java.time.Duration;

/**
 * A row of {@code day} or {@code sizing}.
 *
 * @param word its name for {@code --case}
 * @param title its name in the table
 * @param system the system that runs the jobs
 * @param traffic the jobs
 * @param sharedBuffers the server's {@code shared_buffers}
 * @param interval the time from one checkpoint to the next
 * @param filled whether the store holds the jobs of the past
 */
record DayCase(String word, String title, JobSystem system, Traffic traffic, String sharedBuffers, Duration interval,
		boolean filled) {

	/** As PostgreSQL's default for {@code checkpoint_timeout}. */
	private static final Duration INTERVAL = Duration.ofMinutes(5);

	static DayCase of(JobSystem system) {
		return new DayCase(system.toString(), system.title(), system, Traffic.DEFAULT, BenchmarkDatabase.SHARED_BUFFERS,
				INTERVAL, true);
	}

	static DayCase ofWorkhorse(String word, String title, Traffic traffic) {
		return new DayCase(word, title, JobSystem.WORKHORSE, traffic, BenchmarkDatabase.SHARED_BUFFERS, INTERVAL, true);
	}

	DayCase withSharedBuffers(String size) {
		return new DayCase(this.word, this.title, this.system, this.traffic, size, this.interval, this.filled);
	}

	DayCase withInterval(Duration length) {
		return new DayCase(this.word, this.title, this.system, this.traffic, this.sharedBuffers, length, this.filled);
	}

	DayCase withEmptyStore() {
		return new DayCase(this.word, this.title, this.system, this.traffic, this.sharedBuffers, this.interval, false);
	}

	@Override
	public String toString() {
		return this.word;
	}

}
