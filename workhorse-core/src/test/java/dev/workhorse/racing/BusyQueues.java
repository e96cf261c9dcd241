package dev.workhorse.racing;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

import dev.workhorse.runtime.WorkhorseBuilder;

/**
 * Tells the nodes now and then that a queue is busy, as a web node with a steady flow of
 * jobs would. They then claim from it in rotation, and every rule of the other features
 * must still hold.
 */
final class BusyQueues implements Feature {

	private static final String SITUATION = "a busy queue";

	private static final String CARRIED = "a claim that stores the result of another job";

	private Round round;

	private volatile boolean announced;

	@Override
	public void configure(WorkhorseBuilder node, Round round) {
		this.round = round;
	}

	@Override
	public void beforeMove(Caller caller) {
		if (caller.random.nextInt(10) == 0) {
			this.round.application.queryForList("select pg_notify('workhorse', ?)",
					"web:busy " + caller.pick(Round.QUEUES));
			this.announced = true;
		}
	}

	@Override
	public void check(History history, Verdict verdict) {
		if (this.announced) {
			verdict.saw(SITUATION);
		}
		Set<String> claims = history.changes((change) -> change.is(Change.Kind.RUNNING))
			.stream()
			.map(Change::transaction)
			.collect(Collectors.toSet());
		history.changes((change) -> change.is(Change.Kind.SUCCEEDED) && claims.contains(change.transaction()))
			.forEach((change) -> verdict.saw(CARRIED));
	}

	@Override
	public List<String> expected() {
		return List.of(SITUATION, CARRIED);
	}

}
