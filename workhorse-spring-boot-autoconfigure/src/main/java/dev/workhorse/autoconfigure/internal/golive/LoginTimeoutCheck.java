package dev.workhorse.autoconfigure.internal.golive;

/**
 * The driver gives up a login that hangs.
 */
final class LoginTimeoutCheck extends Check {

	LoginTimeoutCheck() {
		super("login-timeout", "See that the pool's driver properties have loginTimeout, or add "
				+ "loginTimeout=10&connectTimeout=3 to the JDBC URL.");
	}

	@Override
	Finding run(Facts facts) {
		float seconds = facts.driverProperties().find("loginTimeout").map(Float::parseFloat).orElse(0f);
		if (seconds > 0) {
			return Finding.met("The driver gives up a login that hangs.");
		}
		// By default, connecting to a vanished server would use up the whole
		// loginTimeout.
		return Finding.open("One login that hangs on a frozen server can keep your pool from connecting again.",
				Fix.of("Add %s to the JDBC URL.", "loginTimeout=10&connectTimeout=3"));
	}

}
