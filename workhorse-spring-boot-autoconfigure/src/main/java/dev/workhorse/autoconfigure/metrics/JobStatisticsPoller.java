package dev.workhorse.autoconfigure.metrics;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

import dev.workhorse.autoconfigure.internal.StoreSurvey;
import dev.workhorse.operations.DeadLetterFilter;
import dev.workhorse.operations.JobStatistics;
import dev.workhorse.runtime.Workhorse;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.context.SmartLifecycle;

/**
 * Keeps the gauges up to date, at regular intervals and however often they are scraped.
 * The counts are taken once for all nodes; on all others this reads one row.
 */
final class JobStatisticsPoller implements SmartLifecycle {

	private static final Logger logger = LoggerFactory.getLogger(JobStatisticsPoller.class);

	private static final int MOST_MISSED = 3;

	private final Workhorse workhorse;

	private final Duration interval;

	private final JobGauges gauges;

	private final boolean perStore;

	private final StoreSurvey<JobGauges.Count> survey;

	private boolean failing;

	private @Nullable ScheduledThreadPoolExecutor schedule;

	JobStatisticsPoller(Workhorse workhorse, MeterRegistry registry, WorkhorseMetricsProperties properties) {
		Duration interval = properties.interval();
		this.perStore = properties.perStore();
		this.survey = new StoreSurvey<>(workhorse, interval, this::count);
		if (workhorse.hasStores()) {
			Gauge
				.builder("workhorse.stores.failing",
						() -> workhorse.stores().stream().filter((store) -> store.problem() != null).count())
				.description("Job stores that this node cannot serve")
				.register(registry);
		}
		this.workhorse = workhorse;
		this.interval = interval;
		this.gauges = new JobGauges(registry, interval.multipliedBy(MOST_MISSED).plusSeconds(1));
	}

	@Override
	public synchronized void start() {
		if (this.interval.isZero() || this.schedule != null) {
			return;
		}
		ScheduledThreadPoolExecutor started = new ScheduledThreadPoolExecutor(1, (task) -> {
			Thread thread = new Thread(task, "workhorse-statistics");
			thread.setDaemon(true);
			return thread;
		});
		ScheduledFuture<?> unused = started.scheduleWithFixedDelay(this::poll, 0, this.interval.toMillis(),
				TimeUnit.MILLISECONDS);
		this.schedule = started;
	}

	private void poll() {
		try {
			List<JobGauges.Count> counts = countAll().stream()
				.filter((count) -> !count.statistics().takenAt().equals(Instant.EPOCH))
				.toList();
			if (!counts.isEmpty()) {
				this.gauges.update(counts, this.workhorse.workerStatus().freeSlots());
			}
			this.failing = false;
		}
		catch (RuntimeException ex) {
			if (!this.failing && !Thread.currentThread().isInterrupted()) {
				logger.warn("Could not count jobs for metrics; retrying every {}: {}", this.interval, ex.getMessage());
				logger.debug("Job counting failed", ex);
			}
			this.failing = true;
		}
	}

	private List<JobGauges.Count> countAll() {
		if (!this.workhorse.hasStores()) {
			return List.of(count());
		}
		List<JobGauges.Count> counts = new ArrayList<>();
		this.survey.answers().forEach((store, count) -> counts.add((this.perStore) ? count.of(store) : count));
		return counts;
	}

	private JobGauges.Count count() {
		// slightly less than the interval, or this node's own last count would be reused
		JobStatistics statistics = this.workhorse.jobs().statistics(this.interval.multipliedBy(9).dividedBy(10));
		Duration vacuumHeld = this.workhorse.jobs()
			.vacuumBlocker()
			.filter((blocker) -> blocker.since().isBefore(statistics.takenAt()))
			.map((blocker) -> Duration.between(blocker.since(), statistics.takenAt()))
			.orElse(Duration.ZERO);
		return new JobGauges.Count(statistics, this.workhorse.jobs().countRetrying(this.interval),
				this.workhorse.jobs().areDeadLetterCountsCapped(DeadLetterFilter.all()), vacuumHeld,
				this.workhorse.jobs().pauses(), Tags.empty());
	}

	@Override
	public synchronized void stop() {
		if (this.schedule != null) {
			this.schedule.shutdownNow();
			this.schedule = null;
		}
	}

	@Override
	public synchronized boolean isRunning() {
		return this.schedule != null;
	}

}
