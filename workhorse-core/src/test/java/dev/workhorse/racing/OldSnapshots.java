package dev.workhorse.racing;

import java.util.List;

import dev.workhorse.runtime.WorkhorseBuilder;

/**
 * Half of the rounds run under an old snapshot, where nodes continue from their cursors
 * and track the open keys. Every rule of the other features must still hold.
 */
final class OldSnapshots implements Feature {

	private static final String SITUATION = "an old snapshot, with most jobs in the queue ";

	private Round round;

	@Override
	public void configure(WorkhorseBuilder node, Round round) {
		this.round = round;
	}

	@Override
	public void check(History history, Verdict verdict) {
		if (this.round.underAnOldSnapshot && this.round.database.keepsDeadAttempts()) {
			verdict.saw(SITUATION + this.round.favouredQueue);
		}
	}

	@Override
	public List<String> expected() {
		return Round.QUEUES.stream().map(SITUATION::concat).toList();
	}

}
