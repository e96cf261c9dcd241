package dev.workhorse.internal.durable;

import dev.workhorse.handler.SuspendExecution;
import dev.workhorse.internal.api.PrintableText;

/**
 * Thrown by a step that has to wait, such as a sleep. It propagates out of the handler,
 * and the worker then suspends the job.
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
