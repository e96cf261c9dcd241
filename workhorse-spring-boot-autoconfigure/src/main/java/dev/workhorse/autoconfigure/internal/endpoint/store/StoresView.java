package dev.workhorse.autoconfigure.internal.endpoint.store;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

import dev.workhorse.autoconfigure.actuate.CountDescriptor;
import dev.workhorse.autoconfigure.internal.CappedStates;
import dev.workhorse.autoconfigure.internal.StoreSurvey;
import dev.workhorse.autoconfigure.internal.endpoint.response.Descriptors;
import dev.workhorse.operations.DeadLetterCount;
import dev.workhorse.operations.DeadLetterFilter;
import dev.workhorse.operations.JobState;
import dev.workhorse.operations.JobStatistics;
import dev.workhorse.operations.Jobs;
import dev.workhorse.runtime.StoreStatus;
import dev.workhorse.runtime.Workhorse;

import org.springframework.boot.actuate.endpoint.OperationResponseBody;

/**
 * Lists the declared job stores with their jobs, and the totals of all that answer.
 */
final class StoresView {

	private static final Duration MAX_AGE = Duration.ofSeconds(5);

	private final Workhorse workhorse;

	private final StoreSurvey<Map<String, CountDescriptor>> counts;

	StoresView(Workhorse workhorse) {
		this.workhorse = workhorse;
		this.counts = new StoreSurvey<>(workhorse, MAX_AGE, () -> count(workhorse.jobs()));
	}

	private static Map<String, CountDescriptor> count(Jobs jobs) {
		JobStatistics statistics = jobs.statistics(MAX_AGE);
		Map<String, CountDescriptor> states = new TreeMap<>();
		CappedStates.of(statistics.jobs()).forEach((state) -> states.put(state.label(), new CountDescriptor(0, true)));
		statistics.jobs()
			.forEach((count) -> states.merge(count.state().label(), Descriptors.count(count.jobs()), StoresView::sum));
		long failed = statistics.deadLetters().stream().mapToLong(DeadLetterCount::jobs).sum();
		states.put(JobState.FAILED.label(),
				new CountDescriptor(failed, failed > 0 && jobs.areDeadLetterCountsCapped(DeadLetterFilter.all())));
		return states;
	}

	private static CountDescriptor sum(CountDescriptor first, CountDescriptor second) {
		return new CountDescriptor(first.count() + second.count(), first.capped() || second.capped());
	}

	Stores list() {
		Map<String, Map<String, CountDescriptor>> answers = this.counts.answers();
		Map<String, CountDescriptor> totals = new TreeMap<>();
		answers.values()
			.forEach((states) -> states.forEach((state, count) -> totals.merge(state, count, StoresView::sum)));
		List<Map<String, Object>> items = new ArrayList<>();
		for (StoreStatus store : this.workhorse.stores()) {
			Map<String, CountDescriptor> jobs = answers.get(store.name());
			items.add((jobs != null) ? Map.of("name", store.name(), "jobs", jobs)
					: Map.of("name", store.name(), "problem", Objects.requireNonNullElse(store.problem(),
							(store.isStarting()) ? "starting" : "not counted yet")));
		}
		return new Stores(items, totals);
	}

	/**
	 * The list of job stores.
	 *
	 * @param items each store with its jobs or its problem
	 * @param totals the jobs of all stores that answered, by state
	 */
	record Stores(List<Map<String, Object>> items,
			Map<String, CountDescriptor> totals) implements OperationResponseBody {
	}

}
