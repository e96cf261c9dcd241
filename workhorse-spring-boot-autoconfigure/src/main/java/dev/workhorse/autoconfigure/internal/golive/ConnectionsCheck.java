package dev.workhorse.autoconfigure.internal.golive;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import dev.workhorse.internal.setup.LocalNode;

/**
 * PostgreSQL allows the connections of all live nodes, and of one more during a rollout.
 * Nodes do not report their pools, so each counts with those of this node.
 */
final class ConnectionsCheck extends Check {

	ConnectionsCheck() {
		super("connections", "Allow each node its pool and seven more connections, and count one more node for a "
				+ "rollout. Behind PgBouncer, compare that with max_client_conn.");
	}

	@Override
	Finding run(Facts facts) {
		Database database = facts.database();
		if (database.isPooled()) {
			return unknown("A pooler is in between, which has limits of its own.");
		}
		LocalNode.Pools pools = facts.node().pools();
		int each = Stream.concat(Stream.of(pools.application()), pools.own().stream())
			.mapToInt((pool) -> PoolSize.of(pool, facts.application()).max())
			.sum();
		int nodes = Math.max(1, facts.liveNodes().size()) + 1;
		String need = "With one more during a rollout, %d nodes like this one need %d connections, %d each."
			.formatted(nodes, nodes * each, each);
		Finding limits = Finding.allOf(findLowLimits(database, nodes * each), "PostgreSQL allows that.");
		return new Finding(limits.status(), need + " " + limits.found(), limits.fix());
	}

	private static List<Finding> findLowLimits(Database database, int needed) {
		Setting max = database.setting("max_connections");
		Database.ConnectionLimits limits = database.connectionLimits();
		List<Finding> low = new ArrayList<>();
		if (max.number() - limits.reserved() < needed) {
			Fix fix = max.changeWithRestart(String.valueOf(needed + limits.reserved()))
				.and(Fix.of("Do that on each standby first: with a lower value than its primary, a standby stops "
						+ "replicating, and cannot be promoted."));
			low.add(Finding.open("The server allows %d.".formatted(max.number() - limits.reserved()), fix));
		}
		if (limits.ofDatabase() >= 0 && limits.ofDatabase() < needed) {
			low.add(lowLimit("database", limits.ofDatabase(), needed));
		}
		if (limits.ofRole() >= 0 && limits.ofRole() < needed) {
			low.add(lowLimit("role", limits.ofRole(), needed));
		}
		return low;
	}

	private static Finding lowLimit(String owner, int limit, int needed) {
		return Finding.open("The %s allows %d.".formatted(owner, limit),
				Fix.of("As an administrator, run %s with the name of your application's " + owner + ".",
						"alter %1$s your_%1$s connection limit %2$d;".formatted(owner, needed)));
	}

}
