package dev.workhorse.internal.operations.recovery;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.UUID;

import dev.workhorse.internal.sql.SchemaJdbc;
import dev.workhorse.internal.sql.SqlArrays;
import dev.workhorse.internal.sql.SqlStatement;

import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;

/**
 * Finds the dead letters that are retried together, for one request. It remembers parents
 * that cannot continue, because finding that out reads all their children.
 */
public final class RetryGroups {

	private static final SqlStatement FIND_RETRY_GROUP = SqlStatement.load(RetryGroups.class, "find-retry-group.sql");

	/** Bulk actions go oldest first, so siblings come up close together. */
	private static final int MAX_REMEMBERED = 200;

	private final Deque<UUID> blockedParents = new ArrayDeque<>();

	List<UUID> find(SchemaJdbc jdbc, UUID jobId) {
		return jdbc.extract(FIND_RETRY_GROUP, new MapSqlParameterSource("id", jobId).addValue("blocked_parents",
				SqlArrays.uuid(List.copyOf(this.blockedParents))), this::read);
	}

	private List<UUID> read(ResultSet rows) throws SQLException {
		List<UUID> group = new ArrayList<>();
		UUID blocked = null;
		while (rows.next()) {
			group.add(rows.getObject("id", UUID.class));
			blocked = rows.getObject("blocked_parent", UUID.class);
		}
		if (blocked != null && !this.blockedParents.contains(blocked)) {
			if (this.blockedParents.size() == MAX_REMEMBERED) {
				this.blockedParents.removeFirst();
			}
			this.blockedParents.addLast(blocked);
		}
		return group;
	}

}
