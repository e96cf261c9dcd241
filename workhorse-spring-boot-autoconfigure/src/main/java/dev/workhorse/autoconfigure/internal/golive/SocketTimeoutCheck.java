package dev.workhorse.autoconfigure.internal.golive;

/**
 * The driver gives up a statement whose server has vanished.
 */
final class SocketTimeoutCheck extends Check {

	SocketTimeoutCheck() {
		super("socket-timeout", "See that the JDBC URL or the pool's driver properties have socketTimeout.");
	}

	@Override
	Finding run(Facts facts) {
		int millis = facts.database().socketTimeoutMillis();
		if (millis > 0) {
			return Finding.met("A statement waits for its server for up to %d s.".formatted(millis / 1000));
		}
		return Finding.open("A statement can wait for a vanished server for 15 minutes.", Fix
			.of("Add %s to the JDBC URL, or more if a statement or migration takes longer.", "socketTimeout=30"));
	}

}
