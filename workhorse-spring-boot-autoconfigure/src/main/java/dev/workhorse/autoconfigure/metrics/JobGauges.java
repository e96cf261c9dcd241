package dev.workhorse.autoconfigure.metrics;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

import dev.workhorse.autoconfigure.internal.BoundedTagValues;
import dev.workhorse.autoconfigure.internal.CappedStates;
import dev.workhorse.internal.operations.attention.IssueOutline;
import dev.workhorse.internal.operations.attention.Kind;
import dev.workhorse.internal.view.JobStatistics;
import dev.workhorse.internal.view.OperatorJobs;
import dev.workhorse.operations.JobState;
import dev.workhorse.operations.QueueCount;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import org.jspecify.annotations.Nullable;

/**
 * The gauges for the whole job store, and for this node's free capacity. A scrape reads
 * the latest statistics from memory and never queries the database.
 */
final class JobGauges {

	private static final Duration MIN_TIME_WITHOUT_SUCCESS = Duration.ofHours(1);

	private final BoundedTagValues queueTagNames = new BoundedTagValues();

	private final PolledGauge issues;

	private final PolledGauge liveJobs;

	private final PolledGauge oldestReadyAge;

	private final PolledGauge unhandledJobs;

	/**
	 * The number of keys, such as idempotency keys, that are currently reserved.
	 */
	private final PolledGauge heldKeys;

	private final PolledGauge deadLetters;

	private final PolledGauge retryingJobs;

	private final PolledGauge pausedQueues;

	private final PolledGauge queuePauseEndTimes;

	private final PolledGauge pausedJobs;

	private final PolledGauge liveNodes;

	private final PolledGauge vacuumBlockedFor;

	private final PolledGauge recurringSecondsWithoutSuccess;

	/**
	 * Reports 1 for each gauge that may be too low, because counting stopped at a limit.
	 */
	private final PolledGauge countsCapped;

	/**
	 * How many more jobs this node could run at once.
	 */
	private final PolledGauge freeSlots;

	private final Duration maxAge;

	JobGauges(MeterRegistry registry, Duration maxAge) {
		this.maxAge = maxAge;
		this.issues = gauge(MultiGauge.builder("workhorse.issues").description("Issues that need attention"), registry);
		this.liveJobs = gauge(
				MultiGauge.builder("workhorse.jobs").description("Live jobs, counted up to 100,000").baseUnit("jobs"),
				registry);
		this.oldestReadyAge = gauge(MultiGauge.builder("workhorse.oldest.ready")
			.description("How long the oldest due work has waited to start")
			.baseUnit("seconds"), registry);
		this.unhandledJobs = gauge(MultiGauge.builder("workhorse.unhandled")
			.description("Due jobs that no live node handles")
			.baseUnit("jobs"), registry);
		this.heldKeys = gauge(
				MultiGauge.builder("workhorse.keys").description("Held keys, estimated above 100,000").baseUnit("keys"),
				registry);
		this.deadLetters = gauge(MultiGauge.builder("workhorse.dead.letters.left")
			.description("Dead letters that were not dismissed, run again or replaced by a newer job")
			.baseUnit("jobs"), registry);
		this.retryingJobs = gauge(MultiGauge.builder("workhorse.retrying")
			.description("Jobs whose last attempt failed and that have attempts left, up to 10,000 in total")
			.baseUnit("jobs"), registry);
		this.pausedQueues = gauge(
				MultiGauge.builder("workhorse.paused").description("1 while the queue is paused by this source"),
				registry);
		this.queuePauseEndTimes = gauge(MultiGauge.builder("workhorse.paused.until")
			.description("When a paused queue resumes or probes next, since the epoch; 0 if neither is planned")
			.baseUnit("seconds"), registry);
		this.pausedJobs = gauge(MultiGauge.builder("workhorse.paused.jobs")
			.description("Due jobs whose type or concurrency key is paused")
			.baseUnit("jobs"), registry);
		this.countsCapped = gauge(MultiGauge.builder("workhorse.capped")
			.description("1 if counting stopped early, so that the named gauge may be too low"), registry);
		this.liveNodes = gauge(
				MultiGauge.builder("workhorse.nodes").description("Live nodes that run jobs").baseUnit("nodes"),
				registry);
		this.vacuumBlockedFor = gauge(MultiGauge.builder("workhorse.vacuum.held")
			.description("How long vacuum has been held back, or 0 if that is less than five minutes")
			.baseUnit("seconds"), registry);
		this.recurringSecondsWithoutSuccess = gauge(MultiGauge.builder("workhorse.recurring.unsuccessful")
			.description("How long a recurring job has had no success, or 0 if that is less than an hour")
			.baseUnit("seconds"), registry);
		this.freeSlots = gauge(MultiGauge.builder("workhorse.slots.free")
			.description("How many more jobs this node could run at once"), registry);
	}

	/**
	 * Update the gauges with the latest statistics.
	 * @param stores the counts of each job store
	 * @param freeSlots how many more jobs this node could run at once, by queue
	 */
	void update(List<StoreSnapshot> stores, Map<String, Integer> freeSlots) {
		this.queueTagNames.addAll(freeSlots.keySet());
		Map<Tags, Double> counts = new HashMap<>();
		Map<Tags, Double> ages = new HashMap<>();
		Map<Tags, Double> modes = new HashMap<>();
		Map<Tags, Double> deadLetters = new HashMap<>();
		Map<Tags, Double> retrying = new HashMap<>();
		Map<Tags, Double> nodes = new HashMap<>();
		Map<Tags, Double> flags = new HashMap<>();
		for (StoreSnapshot store : stores) {
			JobStatistics statistics = store.statistics();
			statistics.jobs()
				.forEach((count) -> counts.merge(queueTags(store, count.queue()).and("state", count.state().label()),
						(double) count.jobs(), Double::sum));
			statistics.oldestReady()
				.forEach((queue, since) -> ages.merge(queueTags(store, queue),
						Math.max(0, Duration.between(since, statistics.takenAt()).toMillis()) / 1000.0, Math::max));
			statistics.keys()
				.forEach((mode, count) -> modes.merge(store.tags().and("mode", mode), (double) count, Double::sum));
			statistics.deadLetters()
				.forEach((type) -> deadLetters.merge(queueTags(store, type.queue()).and("type", type.type()),
						(double) type.jobs(), Double::sum));
			store.retrying()
				.forEach((type, jobs) -> retrying.merge(store.tags().and("type", type), (double) jobs, Double::sum));
			nodes.merge(store.tags(), (double) statistics.nodes(), Math::max);
			cappedFlags(statistics.jobs(), store.deadLettersCapped())
				.forEach((tags, flag) -> flags.merge(tags, flag, Math::max));
		}
		Map<Tags, Double> slots = new HashMap<>();
		freeSlots.forEach((queue, free) -> slots.put(Tags.of("queue", queue), (double) free));
		this.liveJobs.update(counts);
		this.oldestReadyAge.update(ages);
		this.heldKeys.update(modes);
		this.deadLetters.update(deadLetters);
		this.retryingJobs.update(retrying);
		this.liveNodes.update(nodes);
		this.freeSlots.update(slots);
		this.countsCapped.update(flags);
		updateIssues(stores);
	}

	private void updateIssues(List<StoreSnapshot> stores) {
		Map<Tags, Double> kinds = new HashMap<>();
		Map<Tags, Double> types = new HashMap<>();
		Map<Tags, Double> vacuumBlockedFor = new HashMap<>();
		for (StoreSnapshot store : stores) {
			for (IssueOutline issue : store.issues()) {
				kinds.merge(store.tags().and("kind", issue.kind().label()).and("severity", issue.severity()), 1.0,
						Double::sum);
			}
			store.issuesOf(Kind.UNHANDLED)
				.forEach((issue) -> types.merge(typeTags(store, issue), (double) issue.jobs(), Double::sum));
			vacuumBlockedFor.putIfAbsent(store.tags(), 0.0);
			store.issuesOf(Kind.VACUUM)
				.forEach((blocker) -> vacuumBlockedFor.merge(store.tags(),
						(double) Duration.between(blocker.since(), store.now()).toSeconds(), Math::max));
		}
		this.issues.update(kinds);
		this.unhandledJobs.update(types);
		this.vacuumBlockedFor.update(vacuumBlockedFor);
		updatePauses(stores);
		updatePausedJobs(stores);
		updateRecurringJobs(stores);
	}

	// Updates the gauge of how long recurring jobs have gone without success. It is
	// tagged by job type rather than by the recurring job's name, because one recurring
	// job for each customer would create too many time series.
	private void updateRecurringJobs(List<StoreSnapshot> stores) {
		Map<Tags, Double> ages = new HashMap<>();
		for (StoreSnapshot store : stores) {
			for (IssueOutline issue : store.issuesOf(Kind.RECURRING)) {
				Instant since = Objects.requireNonNull(issue.schedule()).unsuccessfulSince();
				if (since != null && since.isBefore(store.now().minus(MIN_TIME_WITHOUT_SUCCESS))) {
					ages.merge(typeTags(store, issue), (double) Duration.between(since, store.now()).toSeconds(),
							Math::max);
				}
			}
		}
		this.recurringSecondsWithoutSuccess.update(ages);
	}

	private void updatePauses(List<StoreSnapshot> stores) {
		Map<Tags, Double> paused = new HashMap<>();
		Map<Tags, Double> until = new HashMap<>();
		for (StoreSnapshot store : stores) {
			for (IssueOutline issue : store.issuesOf(Kind.QUEUE_PAUSED)) {
				IssueOutline.Pause pause = Objects.requireNonNull(issue.pause());
				Tags queue = queueTags(store, issue);
				paused.put(queue.and("source", pause.source()), 1.0);
				Instant next = (pause.until() != null) ? pause.until() : pause.nextProbeAt();
				until.merge(queue, (next != null) ? next.toEpochMilli() / 1000.0 : 0, Math::max);
			}
		}
		this.pausedQueues.update(paused);
		this.queuePauseEndTimes.update(until);
	}

	private void updatePausedJobs(List<StoreSnapshot> stores) {
		Map<Tags, Double> jobs = new HashMap<>();
		for (StoreSnapshot store : stores) {
			store.issuesOf(Kind.PART_PAUSED)
				.forEach((issue) -> jobs.merge(queueTags(store, issue), (double) issue.jobs(), Double::sum));
		}
		this.pausedJobs.update(jobs);
	}

	/**
	 * For each gauge whose count has a limit, return 1 if counting stopped early, and
	 * otherwise 0.
	 */
	private static Map<Tags, Double> cappedFlags(List<QueueCount> counts, boolean deadLetters) {
		boolean jobs = !CappedStates.of(counts).isEmpty()
				|| counts.stream().anyMatch((count) -> count.jobs() >= OperatorJobs.COUNT_LIMIT);
		long ready = counts.stream()
			.filter((count) -> count.state() == JobState.READY)
			.mapToLong(QueueCount::jobs)
			.sum();
		Map<Tags, Double> flags = new HashMap<>();
		flags.put(Tags.of("gauge", "jobs"), (jobs) ? 1.0 : 0.0);
		flags.put(Tags.of("gauge", "unhandled"), (ready >= OperatorJobs.COUNT_LIMIT) ? 1.0 : 0.0);
		flags.put(Tags.of("gauge", "dead-letters"), (deadLetters) ? 1.0 : 0.0);
		return flags;
	}

	private Tags queueTags(StoreSnapshot store, String name) {
		return store.tags().and("queue", this.queueTagNames.tagValueFor(name));
	}

	private Tags queueTags(StoreSnapshot store, IssueOutline issue) {
		return queueTags(store, Objects.requireNonNull(issue.queue()));
	}

	private Tags typeTags(StoreSnapshot store, IssueOutline issue) {
		return queueTags(store, issue).and("type", Objects.requireNonNull(issue.type()));
	}

	private PolledGauge gauge(MultiGauge.Builder meter, MeterRegistry registry) {
		return new PolledGauge(meter.register(registry), this.maxAge, Double::sum);
	}

	/**
	 * The values for the gauges of one job store.
	 *
	 * @param name its name, or {@code null} if it is the only store
	 * @param statistics the counts of its jobs and keys
	 * @param retrying its jobs that are being retried, by type
	 * @param deadLettersCapped whether counting its dead letters stopped early
	 * @param issues what needs attention in it
	 * @param now the time of its database
	 * @param tags the tags for its gauges; the figures of stores with the same tags are
	 * added up
	 */
	record StoreSnapshot(@Nullable String name, JobStatistics statistics, Map<String, Long> retrying,
			boolean deadLettersCapped, List<IssueOutline> issues, Instant now, Tags tags) {

		StoreSnapshot with(@Nullable String name, List<IssueOutline> issues, Duration age, Tags tags) {
			return new StoreSnapshot(name, this.statistics, this.retrying, this.deadLettersCapped, issues,
					this.now.plus(age), tags);
		}

		List<IssueOutline> issuesOf(Kind kind) {
			return this.issues.stream().filter((issue) -> issue.kind() == kind).toList();
		}

	}

}
