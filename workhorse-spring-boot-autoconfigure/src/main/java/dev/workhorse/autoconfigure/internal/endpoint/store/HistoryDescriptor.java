package dev.workhorse.autoconfigure.internal.endpoint.store;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.DoubleFunction;

import dev.workhorse.operations.JobHistory;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.actuate.endpoint.OperationResponseBody;

/**
 * The JSON form of a {@link JobHistory.Report}.
 *
 * @param from the start of the reported period
 * @param until the end of the reported period
 * @param stepSeconds the length of the intervals into which the period is divided
 * @param total the job counts and durations of the whole period
 * @param overTime the same figures for each interval
 * @param byType the same figures for each job type
 * @param capped whether {@code byType} was cut off, so that some job types are missing
 */
record HistoryDescriptor(Instant from, Instant until, long stepSeconds, Figures total, List<Figures> overTime,
		Map<String, Figures> byType, boolean capped) implements OperationResponseBody {

	static HistoryDescriptor of(JobHistory.Report report) {
		Map<String, Figures> byType = new TreeMap<>();
		report.byType().forEach((type, figures) -> byType.put(type, Figures.of(figures)));
		return new HistoryDescriptor(report.from(), report.until(), report.step().toSeconds(),
				Figures.of(report.total()), report.overTime().stream().map(Figures::of).toList(), byType,
				report.isCapped());
	}

	/**
	 * The JSON form of {@link JobHistory.Figures}.
	 *
	 * @param accepted requests that created a job
	 * @param repeated requests that got an existing job
	 * @param succeeded jobs that succeeded
	 * @param failed jobs that became dead letters
	 * @param failedAttempts attempts that failed
	 * @param postponements how often a job was postponed
	 * @param errors the most frequent classes of errors
	 * @param otherErrors how often errors occurred that {@code errors} does not list
	 * @param waitedMs how long jobs waited between becoming due and starting;
	 * {@code null} if nothing started
	 * @param ranMs how long handlers ran; {@code null} if none did
	 */
	record Figures(long accepted, long repeated, long succeeded, long failed, long failedAttempts, long postponements,
			List<ErrorCount> errors, long otherErrors, @Nullable Percentiles waitedMs, @Nullable Percentiles ranMs) {

		static Figures of(JobHistory.Figures figures) {
			List<ErrorCount> errors = figures.errors()
				.entrySet()
				.stream()
				.map((error) -> new ErrorCount(error.getKey(), error.getValue()))
				.toList();
			return new Figures(figures.accepted(), figures.repeated(), figures.succeeded(), figures.failed(),
					figures.failedAttempts(), figures.postponements(), errors, figures.otherErrors(),
					Percentiles.of(figures::waited), Percentiles.of(figures::ran));
		}

	}

	/**
	 * How often an error occurred.
	 *
	 * @param name the exception's class, and that of its root cause
	 * @param count the number of failures and postponements
	 */
	record ErrorCount(String name, long count) {

	}

	/**
	 * Two percentiles of a time, in whole milliseconds.
	 *
	 * @param p50 the median
	 * @param p95 the 95th percentile
	 */
	record Percentiles(long p50, long p95) {

		static @Nullable Percentiles of(DoubleFunction<@Nullable Duration> percentile) {
			Duration median = percentile.apply(0.5);
			Duration high = percentile.apply(0.95);
			return (median != null && high != null) ? new Percentiles(millis(median), millis(high)) : null;
		}

		private static long millis(Duration time) {
			return (time.toMillis() > 0) ? time.plusNanos(500_000).toMillis() : 0;
		}

	}

}
