package dev.workhorse.autoconfigure.metrics;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

import dev.workhorse.autoconfigure.internal.BoundedTagValues;
import dev.workhorse.autoconfigure.metrics.JobGauges.StoreSnapshot;
import dev.workhorse.internal.operations.attention.IssueFacts;
import dev.workhorse.internal.operations.attention.IssueOutline;
import dev.workhorse.internal.operations.attention.Kind;
import dev.workhorse.internal.view.WorkerStatus;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import org.jspecify.annotations.Nullable;

/**
 * The gauges that say where an issue is and how much harm it does. The shipped alerts
 * decide from them who is woken. No tag contains a concurrency key.
 */
final class AlertGauges {

	/** The tag value for an issue that is not about one queue, or one type. */
	private static final String NONE = "none";

	private final BoundedTagValues queueTagNames = new BoundedTagValues();

	private final BoundedTagValues typeTagNames = new BoundedTagValues();

	private final PolledGauge issues;

	private final PolledGauge failureRatios;

	private final PolledGauge scheduleSuccessRatios;

	private final PolledGauge blockedKeys;

	private final PolledGauge pauseAges;

	AlertGauges(MeterRegistry registry, Duration maxAge) {
		this.issues = new PolledGauge(MultiGauge.builder("workhorse.queue.issues")
			.description("Issues that need attention, by queue and job type")
			.register(registry), maxAge, Double::sum, "kind", "severity");
		this.failureRatios = new PolledGauge(MultiGauge.builder("workhorse.failure.ratio")
			.description("Share of a type's latest jobs that fail, while that is an error")
			.register(registry), maxAge, Math::max);
		this.scheduleSuccessRatios = new PolledGauge(MultiGauge.builder("workhorse.recurring.success.ratio")
			.description("Share of a type's recurring jobs that succeed, while one of them has an error")
			.register(registry), maxAge, Math::min);
		this.blockedKeys = new PolledGauge(MultiGauge.builder("workhorse.blocked")
			.description("Ordered keys whose due jobs wait behind a job that has failed three times")
			.baseUnit("keys")
			.register(registry), maxAge, Double::sum);
		this.pauseAges = new PolledGauge(MultiGauge.builder("workhorse.paused.indefinitely")
			.description("Age of the oldest operator's pause that has no end and holds due jobs")
			.baseUnit("seconds")
			.register(registry), maxAge, Math::max);
	}

	void update(List<StoreSnapshot> stores, Function<StoreSnapshot, IssueFactsReader.Examined> facts,
			WorkerStatus node) {
		this.queueTagNames.addAll(node.freeSlots().keySet());
		this.typeTagNames.addAll(node.types());
		Values values = new Values();
		stores.forEach((store) -> values.addStore(store, facts.apply(store)));
		this.failureRatios.update(values.failureRatios);
		this.scheduleSuccessRatios.update(values.scheduleSuccessRatios);
		this.blockedKeys.update(values.blockedKeys);
		this.pauseAges.update(values.pauseAges);
		this.issues.update(values.issues);
	}

	private Tags tags(StoreSnapshot store, @Nullable String queue) {
		return store.tags().and("queue", (queue != null) ? this.queueTagNames.tagValueFor(queue) : NONE);
	}

	private Tags tags(StoreSnapshot store, @Nullable String queue, @Nullable String type) {
		return tags(store, queue).and("type", (type != null) ? this.typeTagNames.tagValueFor(type) : NONE);
	}

	/**
	 * Collects the values of one update.
	 */
	private final class Values {

		private final Map<Tags, Double> issues = new HashMap<>();

		private final Map<Tags, Double> failureRatios = new HashMap<>();

		private final Map<Tags, Double> scheduleSuccessRatios = new HashMap<>();

		private final Map<Tags, Double> blockedKeys = new HashMap<>();

		private final Map<Tags, Double> pauseAges = new HashMap<>();

		void addStore(StoreSnapshot store, IssueFactsReader.Examined examined) {
			IssueFacts facts = examined.facts();
			for (IssueOutline issue : examined.issues()) {
				if (issue.kind().isFailedOrRetrying()) {
					facts.failuresOf(issue)
						.forEach((failures) -> addFailure(tags(store, failures.queue(), issue.type()), issue,
								failures.ratio()));
				}
				else {
					addIssue(tags(store, issue.queue(), issue.type()), issue);
				}
				if (issue.kind() == Kind.RECURRING && issue.error()) {
					this.scheduleSuccessRatios.merge(tags(store, issue.queue(), issue.type()),
							facts.scheduleSuccessRatio(issue), Math::min);
				}
			}
			facts.allFailures()
				.forEach((type) -> this.blockedKeys.merge(tags(store, type.queue(), type.type()),
						(double) type.blockedKeys(), Double::sum));
			facts.pausedIndefinitelySince()
				.forEach((queue, since) -> this.pauseAges.merge(tags(store, queue),
						(double) Math.max(0, Duration.between(since, store.now()).toSeconds()), Math::max));
		}

		private void addFailure(Tags tags, IssueOutline issue, double ratio) {
			addIssue(tags, issue);
			if (issue.error()) {
				this.failureRatios.merge(tags, ratio, Math::max);
			}
		}

		private void addIssue(Tags tags, IssueOutline issue) {
			this.issues.merge(tags.and("kind", issue.kind().label(), "severity", issue.severity()), 1.0, Double::sum);
		}

	}

}
