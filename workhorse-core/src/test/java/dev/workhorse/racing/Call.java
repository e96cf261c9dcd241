package dev.workhorse.racing;

import org.jspecify.annotations.Nullable;

import org.springframework.util.StringUtils;

/**
 * One call of the API, with the transaction around it if there is one.
 */
final class Call {

	static final String NO_TRANSACTION = "no transaction";

	final String name;

	final String arguments;

	final String session = Thread.currentThread().getName();

	final long start = Time.now();

	long end = Time.NEVER;

	String transaction = NO_TRANSACTION;

	/** Whether the call returned, and its transaction committed. */
	boolean committed;

	boolean rolledBack;

	@Nullable Object result;

	@Nullable RuntimeException failure;

	Call(String name, Object arguments) {
		this.name = name;
		this.arguments = arguments.toString();
	}

	String label() {
		return this.name + " of " + this.session;
	}

	@Override
	public String toString() {
		String answer = String.valueOf((this.failure != null) ? this.failure : this.result);
		return "%s(%s), %s, until %s: %s%s".formatted(label(), this.arguments, this.transaction, Time.format(this.end),
				StringUtils.truncate(answer, 200), (this.rolledBack) ? ", rolled back" : "");
	}

}
