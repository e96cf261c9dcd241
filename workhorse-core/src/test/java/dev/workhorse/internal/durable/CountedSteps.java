package dev.workhorse.internal.durable;

import java.util.AbstractMap;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

import dev.workhorse.handler.JobContext;

/** Holds the steps of an attempt, to count work that never reaches the database. */
public final class CountedSteps extends AbstractMap<String, Step> {

	private final Map<String, Step> steps = new HashMap<>();

	private final int earlierSteps;

	private long visited;

	public CountedSteps(int earlierSteps) {
		this.earlierSteps = earlierSteps;
	}

	public void install(JobContext job) {
		((StepContext) job).stepRecord().useMapForTesting(this);
	}

	public long visited() {
		return this.visited;
	}

	@Override
	public Step get(Object name) {
		this.visited++;
		return this.steps.get(name);
	}

	@Override
	public Step put(String name, Step step) {
		return this.steps.put(name, step);
	}

	@Override
	public int size() {
		return this.earlierSteps + this.steps.size();
	}

	@Override
	public Set<Entry<String, Step>> entrySet() {
		this.visited += this.steps.size();
		return this.steps.entrySet();
	}

}
