package dev.workhorse.autoconfigure.internal.golive;

import java.util.ArrayList;
import java.util.List;

/**
 * A commit is on the disk before PostgreSQL acknowledges it.
 */
final class DurabilityCheck extends Check {

	DurabilityCheck() {
		super("durability", "See that synchronous_commit and fsync are on.");
	}

	@Override
	Finding run(Facts facts) {
		Setting commit = facts.database().setting("synchronous_commit");
		Setting fsync = facts.database().setting("fsync");
		List<Finding> open = new ArrayList<>();
		if (commit.isOff()) {
			open.add(Finding.open("With synchronous_commit off, a crash of the server loses accepted jobs.",
					commit.changeForSessions("on")));
		}
		if (fsync.isOff()) {
			open.add(Finding.open("With fsync off, a power failure can corrupt the database.",
					fsync.changeOnServer("on")));
		}
		return Finding.allOf(open, "Neither synchronous_commit nor fsync is off.");
	}

}
