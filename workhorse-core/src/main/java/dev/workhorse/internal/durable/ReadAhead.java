package dev.workhorse.internal.durable;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.UUID;

import org.jspecify.annotations.Nullable;

/**
 * Reads the values that were too large to come with their steps. A handler repeats its
 * steps in order, so each query also reads the values that follow.
 */
final class ReadAhead {

	private static final int MAX_STEPS_PER_QUERY = 1_000;

	private final DurableExecution durable;

	private final UUID jobId;

	private List<Step> stepsWithoutValue = List.of();

	private Map<String, @Nullable String> valuesByName = Map.of();

	ReadAhead(DurableExecution durable, UUID jobId) {
		this.durable = durable;
		this.jobId = jobId;
	}

	/**
	 * Start again with the steps that were just loaded, in the order of their positions.
	 */
	void reset(List<Step> steps) {
		this.stepsWithoutValue = steps.stream().filter(Step::lacksValue).toList();
		this.valuesByName = Map.of();
	}

	Step withValue(Step step, int maxBytes) {
		if (!step.lacksValue()) {
			return step;
		}
		if (!this.valuesByName.containsKey(step.name())) {
			this.valuesByName = this.durable.findStepValues(this.jobId, namesFrom(step, maxBytes));
		}
		return step.withValue(this.valuesByName.get(step.name()));
	}

	private List<String> namesFrom(Step step, int maxBytes) {
		List<String> names = new ArrayList<>(List.of(step.name()));
		long bytes = step.bytes();
		int index = Collections.binarySearch(this.stepsWithoutValue, step, Comparator.comparingInt(Step::seq));
		for (Step next : this.stepsWithoutValue.subList(index + 1, this.stepsWithoutValue.size())) {
			bytes += next.bytes();
			if (bytes > maxBytes || names.size() == MAX_STEPS_PER_QUERY) {
				break;
			}
			names.add(next.name());
		}
		return names;
	}

}
