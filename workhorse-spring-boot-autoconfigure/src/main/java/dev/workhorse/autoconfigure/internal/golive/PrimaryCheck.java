package dev.workhorse.autoconfigure.internal.golive;

import java.util.Set;

/**
 * The driver connects only to a primary.
 */
final class PrimaryCheck extends Check {

	/** The driver still takes the older name. */
	private static final Set<String> PRIMARY_ONLY = Set.of("primary", "master");

	PrimaryCheck() {
		super("primary", "Without a pooler, see that the driver has targetServerType=primary. Behind PgBouncer, "
				+ "leave that out, and let your failover tool run KILL and RESUME in its console.");
	}

	@Override
	Finding run(Facts facts) {
		if (facts.database().isPooled()) {
			return unknown("A pooler is in between, which chooses the server.");
		}
		if (facts.driverProperties().find("targetServerType").filter(PRIMARY_ONLY::contains).isPresent()) {
			return Finding.met("The driver connects only to a primary.");
		}
		return Finding.open("After a switchover, your pool can stay on the demoted server, and every request fails.",
				Fix.of("Add %s to the JDBC URL.", "targetServerType=primary"));
	}

}
