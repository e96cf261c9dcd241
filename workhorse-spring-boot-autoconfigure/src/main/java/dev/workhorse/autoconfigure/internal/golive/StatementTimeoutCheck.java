package dev.workhorse.autoconfigure.internal.golive;

/**
 * A statement may run long enough to count or remove the jobs of a large table.
 */
final class StatementTimeoutCheck extends Check {

	private static final int MIN_MILLIS = 30_000;

	StatementTimeoutCheck() {
		super("statement-timeout", "See that statement_timeout is 0, or at least 30 seconds.");
	}

	@Override
	Finding run(Facts facts) {
		Setting timeout = facts.database().setting("statement_timeout");
		if (timeout.number() == 0 || timeout.number() >= MIN_MILLIS) {
			return Finding.met("A statement may run for 30 seconds or more.");
		}
		return Finding
			.open("A statement is cancelled after %d ms, but counting and removing jobs takes seconds in large tables."
				.formatted(timeout.number()), timeout.changeForSessions(String.valueOf(MIN_MILLIS)));
	}

}
