package dev.workhorse.internal.durable;

import java.util.Collection;
import java.util.List;
import java.util.UUID;

import dev.workhorse.internal.sql.SchemaJdbc;
import dev.workhorse.internal.sql.SqlArrays;
import dev.workhorse.internal.sql.SqlStatement;

import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;

/**
 * Cancels the children of jobs that were cancelled or superseded, and the children of
 * those. Never waits for a locked row: another node, or a later call, cancels the rest.
 */
public final class CancelChildren {

	private static final SqlStatement CANCEL_CHILDREN = SqlStatement.load(CancelChildren.class, "cancel-children.sql");

	private static final SqlStatement TAKE_ENDED_PARENTS = SqlStatement.load(CancelChildren.class,
			"take-ended-parents.sql");

	private static final int MAX_PARENTS = 100;

	private CancelChildren() {
	}

	/**
	 * Cancel the children that are to be cancelled with their parents.
	 * @param jdbc takes part in the transaction that ended the parents
	 * @param parents the jobs that were cancelled or superseded
	 */
	public static void of(SchemaJdbc jdbc, Collection<UUID> parents) {
		Collection<UUID> level = parents;
		// a running child ends its own children when it ends as cancelled
		while (!level.isEmpty()) {
			level = jdbc.query(CANCEL_CHILDREN, new MapSqlParameterSource("ids", SqlArrays.uuid(level)),
					(row, index) -> row.getObject("job_id", UUID.class));
		}
	}

	/**
	 * Cancel the children of jobs that were asked to cancel while they ran, and have
	 * ended since.
	 */
	public static void ofEndedParents(SchemaJdbc jdbc) {
		jdbc.inTransaction(() -> {
			List<UUID> parents = jdbc.query(TAKE_ENDED_PARENTS, new MapSqlParameterSource("max_rows", MAX_PARENTS),
					(row, index) -> row.getObject("job_id", UUID.class));
			of(jdbc, parents);
			return parents;
		});
	}

}
