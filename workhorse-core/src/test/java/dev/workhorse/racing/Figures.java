package dev.workhorse.racing;

import java.time.Duration;
import java.util.List;
import java.util.UUID;

import dev.workhorse.operations.JobHistory;
import dev.workhorse.racing.Change.Kind;
import dev.workhorse.runtime.WorkhorseBuilder;

/**
 * The figures that the nodes have stored when they stop.
 */
final class Figures implements Feature {

	private Round round;

	@Override
	public void configure(WorkhorseBuilder node, Round round) {
		this.round = round;
	}

	@Override
	public void check(History history, Verdict verdict) {
		JobHistory.Figures total = this.round.nodes().get(0).jobs().history().last(Duration.ofHours(1)).total();
		compare(history, verdict, Kind.SUCCEEDED, total.succeeded());
		compare(history, verdict, Kind.FAILED, total.failed());
	}

	private static void compare(History history, Verdict verdict, Kind end, long counted) {
		List<Change> ends = history.changes((change) -> change.is(end));
		verdict.require(counted == ends.size(), "The figures count each job that " + end,
				counted + " counted of " + ends, ends.stream().map(Change::job).toArray(UUID[]::new));
	}

}
