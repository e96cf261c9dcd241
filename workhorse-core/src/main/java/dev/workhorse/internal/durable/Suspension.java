package dev.workhorse.internal.durable;

import dev.workhorse.PrintableText;
import dev.workhorse.handler.SuspendExecution;

/**
 * Thrown through a handler to suspend its attempt, because a step has to wait.
 */
public final class Suspension extends SuspendExecution {

	private final transient WaitRequest wait;

	Suspension(WaitRequest wait) {
		super("Suspended by step '%s', which is not an error; do not catch it"
			.formatted(PrintableText.of(wait.name())));
		this.wait = wait;
	}

	/**
	 * The wait that suspended the attempt.
	 * @return the wait
	 */
	public WaitRequest request() {
		return this.wait;
	}

}
