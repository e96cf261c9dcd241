package dev.workhorse.internal.durable;

import java.util.Collection;
import java.util.List;
import java.util.UUID;

import dev.workhorse.internal.sql.SchemaJdbc;
import dev.workhorse.internal.sql.SqlArrays;
import dev.workhorse.internal.sql.SqlStatement;

import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;

/**
 * Cancels the children of jobs that were cancelled or superseded (replaced by a newer
 * request with the same key), and their further descendants. Never waits for a locked
 * row: another node, or a later call, cancels the rest.
 */
public final class CancelChildren {

	private static final SqlStatement CANCEL_CHILDREN = SqlStatement.load(CancelChildren.class, "cancel-children.sql");

	private static final SqlStatement TAKE_ENDED_PARENTS = SqlStatement.load(CancelChildren.class,
			"take-ended-parents.sql");

	private static final int MAX_PARENTS_PER_QUERY = 100;

	private CancelChildren() {
	}

	/**
	 * Cancel those children of the given jobs that were started with {@code
	 * cancelWithParent()}, and likewise their descendants.
	 * @param jdbc takes part in the transaction that ended the parents
	 * @param parents the jobs that were cancelled or superseded
	 */
	public static void cancelChildrenOf(SchemaJdbc jdbc, Collection<UUID> parents) {
		Collection<UUID> level = parents;
		// Cancel one generation at a time. A running child is only asked to cancel and is
		// not returned here, so its own children are cancelled after it has ended.
		while (!level.isEmpty()) {
			level = jdbc.query(CANCEL_CHILDREN, new MapSqlParameterSource("ids", SqlArrays.uuid(level)),
					(row, index) -> row.getObject("job_id", UUID.class));
		}
	}

	/**
	 * Cancel the children of jobs that were asked to cancel while they ran, and have
	 * ended since.
	 */
	public static void cancelChildrenOfEndedParents(SchemaJdbc jdbc) {
		jdbc.inTransaction(() -> {
			List<UUID> parents = jdbc.query(TAKE_ENDED_PARENTS,
					new MapSqlParameterSource("max_rows", MAX_PARENTS_PER_QUERY),
					(row, index) -> row.getObject("job_id", UUID.class));
			cancelChildrenOf(jdbc, parents);
			return parents;
		});
	}

}
