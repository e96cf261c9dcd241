package dev.workhorse.internal.link;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;

import dev.workhorse.Bounds;
import dev.workhorse.InvalidRequestException;
import dev.workhorse.JobField;
import dev.workhorse.internal.sql.SchemaJdbc;
import dev.workhorse.internal.sql.SqlArrays;
import dev.workhorse.internal.sql.SqlStatement;
import dev.workhorse.workflow.LinkKind;

import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;

/**
 * Links and holds jobs in the transaction that accepts or recovers them.
 */
public final class Waiters {

	private static final SqlStatement FIND_OLD_NODES = SqlStatement.load(Waiters.class, "find-old-nodes.sql");

	private static final SqlStatement INSERT_LINKS = SqlStatement.load(Waiters.class, "insert-links.sql");

	private static final SqlStatement HOLD_WAITERS = SqlStatement.load(Waiters.class, "hold-waiters.sql");

	private static final SqlStatement COPY_LINKS = SqlStatement.load(Waiters.class, "copy-links.sql");

	private static final SqlStatement FIND_UNRELEASED = SqlStatement.load(Waiters.class, "find-unreleased.sql");

	private static final SqlStatement FIND_FAILED_DEPENDENTS = SqlStatement.load(Waiters.class,
			"find-failed-dependents.sql");

	private static final SqlStatement LOCK_DEPENDENTS = SqlStatement.load(Waiters.class, "lock-dependents.sql");

	private final SchemaJdbc jdbc;

	public Waiters(SchemaJdbc jdbc) {
		this.jdbc = jdbc;
	}

	/**
	 * Link and hold new jobs. The caller must roll back if this throws.
	 */
	public void accept(List<UUID> waiters, Stream<Link> links) {
		refuseIfOldNodesAreLive();
		List<Link> slice = new ArrayList<>();
		links.forEachOrdered((link) -> {
			slice.add(link);
			if (slice.size() == Bounds.MAX_BATCH) {
				insert(slice);
				slice.clear();
			}
		});
		insert(slice);
		hold(waiters);
	}

	private void refuseIfOldNodesAreLive() {
		List<String> names = this.jdbc.query(FIND_OLD_NODES, new MapSqlParameterSource(),
				(row, index) -> row.getString("name"));
		if (!names.isEmpty()) {
			throw new IllegalStateException(
					"Cannot accept groups or dependent jobs while nodes of an older version are live, "
							+ "because they may remove results that are still needed; upgrade or stop " + names);
		}
	}

	private void insert(List<Link> links) {
		if (links.isEmpty()) {
			return;
		}
		MapSqlParameterSource values = new MapSqlParameterSource()
			.addValue("waiter_ids", SqlArrays.of("uuid", links, Link::waiterId))
			.addValue("places", SqlArrays.of("integer", links, Link::place))
			.addValue("job_ids", SqlArrays.of("uuid", links, Link::jobId))
			.addValue("kinds", SqlArrays.of("text", links, (link) -> link.kind().label()))
			.addValue("owns", SqlArrays.of("boolean", links, Link::own));
		List<UUID> unknown = jobs(INSERT_LINKS, values);
		for (Link link : links) {
			if (unknown.contains(link.jobId())) {
				throw new InvalidRequestException(field(link.kind()).label(), "jobs that are stored",
						link.jobId() + ", which is unknown, uncommitted or removed");
			}
		}
	}

	private static JobField field(LinkKind kind) {
		return switch (kind) {
			case AFTER -> JobField.AFTER;
			case AFTER_END -> JobField.AFTER_END;
			case MEMBER -> JobField.MEMBERS;
		};
	}

	public void holdRedriven(UUID deadLetter, UUID redrive) {
		hold(jobs(COPY_LINKS, new MapSqlParameterSource("id", deadLetter).addValue("new_id", redrive)));
	}

	public void holdRetried(List<UUID> retried) {
		hold(jobs(FIND_UNRELEASED, ids(retried)));
	}

	private void hold(List<UUID> waiters) {
		if (!waiters.isEmpty()) {
			this.jdbc.update(HOLD_WAITERS, ids(waiters));
		}
	}

	public List<UUID> failedDependents(List<UUID> prerequisites) {
		return jobs(FIND_FAILED_DEPENDENTS, ids(prerequisites));
	}

	/**
	 * Lock the jobs that failed because of locked dead letters. A failure does not spread
	 * past a locked job, so the list is complete once it stops growing.
	 */
	public List<UUID> lockFailedDependents(List<UUID> prerequisites) {
		Set<UUID> locked = new HashSet<>();
		List<UUID> dependents = failedDependents(prerequisites);
		while (locked.addAll(dependents)) {
			jobs(LOCK_DEPENDENTS, ids(dependents));
			dependents = failedDependents(prerequisites);
		}
		return dependents;
	}

	private List<UUID> jobs(SqlStatement statement, MapSqlParameterSource values) {
		return this.jdbc.query(statement, values, (row, index) -> row.getObject("job_id", UUID.class));
	}

	private static MapSqlParameterSource ids(List<UUID> ids) {
		return new MapSqlParameterSource("ids", SqlArrays.uuid(ids));
	}

}
