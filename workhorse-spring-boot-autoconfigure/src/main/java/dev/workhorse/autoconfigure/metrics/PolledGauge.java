package dev.workhorse.autoconfigure.metrics;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BinaryOperator;

import dev.workhorse.autoconfigure.internal.BoundedTagValues;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tag;
import io.micrometer.core.instrument.Tags;

/**
 * A gauge that shows the values of the latest poll, with a time series (a row) for each
 * combination of tags. A row that has appeared once stays registered, and reports zero
 * when it has no value. If the values are too old, all rows report NaN.
 */
final class PolledGauge {

	/** Beyond this many rows, new combinations of tags share rows tagged "other". */
	static final int MAX_ROWS = 1_000;

	private final MultiGauge meter;

	private final Duration maxAge;

	private final BinaryOperator<Double> merge;

	private final Set<String> keptTags;

	private final Set<Tags> seen = new LinkedHashSet<>();

	private volatile Map<Tags, Double> values = Map.of();

	private volatile long updatedAtNanos;

	/**
	 * Create a gauge without rows.
	 * @param merge combines the values that share a row
	 * @param keptTags the tags that never become "other", so they must have few values
	 */
	PolledGauge(MultiGauge meter, Duration maxAge, BinaryOperator<Double> merge, String... keptTags) {
		this.meter = meter;
		this.maxAge = maxAge;
		this.merge = merge;
		this.keptTags = Set.of(keptTags);
	}

	void update(Map<Tags, Double> values) {
		int known = this.seen.size();
		Map<Tags, Double> shown = new HashMap<>();
		values.forEach((tags, value) -> shown.merge(row(tags), value, this.merge));
		this.values = shown;
		this.updatedAtNanos = System.nanoTime();
		if (this.seen.size() > known) {
			List<MultiGauge.Row<?>> rows = new ArrayList<>();
			this.seen.forEach((tags) -> rows.add(MultiGauge.Row.of(tags, tags, this::value)));
			this.meter.register(rows);
		}
	}

	private Tags row(Tags tags) {
		Tags row = (this.seen.size() < MAX_ROWS || this.seen.contains(tags)) ? tags
				: Tags.of(tags.stream().map(this::shared).toList());
		this.seen.add(row);
		return row;
	}

	private Tag shared(Tag tag) {
		return (this.keptTags.contains(tag.getKey())) ? tag : Tag.of(tag.getKey(), BoundedTagValues.OTHER);
	}

	private double value(Tags tags) {
		boolean stale = System.nanoTime() - this.updatedAtNanos > this.maxAge.toNanos();
		return (stale) ? Double.NaN : this.values.getOrDefault(tags, 0.0);
	}

}
