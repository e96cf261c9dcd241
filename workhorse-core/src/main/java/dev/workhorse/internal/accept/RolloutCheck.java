package dev.workhorse.internal.accept;

import java.util.List;
import java.util.Optional;

import dev.workhorse.internal.sql.SqlStatement;
import dev.workhorse.internal.transaction.Session;

import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;

/**
 * During a rolling upgrade, refuses idempotency keys that stay reserved until their job
 * ends (instead of for a fixed time), as long as a node of an older release is running.
 * That node would treat such a key as free. Runs no SQL for requests with other keys.
 */
final class RolloutCheck {

	private static final SqlStatement FIND_OLDER_NODE = SqlStatement.load(RolloutCheck.class, "find-older-node.sql");

	private RolloutCheck() {
	}

	/**
	 * Throw if a request has a key that stays reserved until its job ends, and a running
	 * node is too old to support such keys.
	 */
	static void verify(Session session, List<JobRequest> requests) {
		for (JobRequest request : requests) {
			if (request.hasKeyWhileUnfinished()) {
				requireNoOlderNode(session);
				return;
			}
		}
	}

	private static void requireNoOlderNode(Session session) {
		Optional<String> oldNode = session.jdbc()
			.queryOne(FIND_OLDER_NODE, new MapSqlParameterSource(),
					(row, index) -> Optional.ofNullable(row.getString("old_node")));
		if (oldNode.isPresent()) {
			throw new OlderNodeException("Cannot hold a key while its job is unfinished as long as a node of an "
					+ "older version is live, because that node treats the key as free; upgrade or stop "
					+ oldNode.get());
		}
	}

}
