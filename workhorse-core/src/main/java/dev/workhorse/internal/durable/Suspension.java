package dev.workhorse.internal.durable;

import dev.workhorse.PrintableText;
import dev.workhorse.handler.SuspendExecution;

/**
 * Leaves a handler because a step has to wait.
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
