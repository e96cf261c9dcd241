package dev.workhorse.racing;

import java.util.List;

import dev.workhorse.runtime.WorkhorseBuilder;

/**
 * Tells the nodes now and then that a queue is busy, as a web node with a steady flow of
 * jobs would. They then claim from it in rotation, and every rule of the other features
 * must still hold.
 */
final class BusyQueues implements Feature {

	private static final String SITUATION = "a busy queue";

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
	}

	@Override
	public List<String> expected() {
		return List.of(SITUATION);
	}

}
