package dev.workhorse.internal.operations.bulk;

import java.time.Duration;
import java.util.UUID;
import java.util.function.Function;

import dev.workhorse.internal.api.SearchCriteria;
import dev.workhorse.internal.operations.reports.Internals;
import dev.workhorse.internal.view.DeadLetterFilter;
import dev.workhorse.operations.BulkAction;
import dev.workhorse.operations.BulkProgress;
import dev.workhorse.operations.JobSearch;
import dev.workhorse.runtime.Workhorse;

/**
 * Counts a bulk action as the page does, but with the shortest possible requests.
 */
public final class SteppedCount {

	private final Function<UUID, PartialCount> request;

	private PartialCount latest;

	private SteppedCount(Function<UUID, PartialCount> request) {
		this.request = request;
		this.latest = request.apply(null);
	}

	public static SteppedCount begin(Workhorse node, BulkAction action, JobSearch search) {
		return new SteppedCount(
				(from) -> countsOf(node).countSome(action, SearchCriteria.of(search), from, Duration.ZERO));
	}

	public static SteppedCount begin(Workhorse node, BulkAction action, DeadLetterFilter filter) {
		return new SteppedCount((from) -> countsOf(node).countSome(action, filter, from, Duration.ZERO));
	}

	static BulkCounts countsOf(Workhorse node) {
		return Internals.of(node).reports().bulkCounts();
	}

	public PartialCount latest() {
		return this.latest;
	}

	public UUID id() {
		return this.latest.action().id();
	}

	public boolean isSelecting() {
		return ((PreparedAction) this.latest.action()).countPosition().stage() == CountPosition.Stage.SELECT;
	}

	public boolean isFinished() {
		return this.latest.finished();
	}

	public void step() {
		this.latest = this.request.apply(id());
	}

	public BulkProgress finish() {
		while (!isFinished()) {
			step();
		}
		return this.latest.action();
	}

}
