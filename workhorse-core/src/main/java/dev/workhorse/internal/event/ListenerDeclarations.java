package dev.workhorse.internal.event;

import java.sql.Types;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.UUID;

import dev.workhorse.JobStoreException;
import dev.workhorse.internal.api.DurableListener;
import dev.workhorse.internal.api.PrintableText;
import dev.workhorse.internal.sql.SchemaJdbc;
import dev.workhorse.internal.sql.SqlArrays;
import dev.workhorse.internal.sql.SqlStatement;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;

/**
 * Stores the durable listeners of this node, so that any node can enqueue their jobs,
 * even while this one is down. If nodes declare a listener differently, the node that
 * started last wins, for as long as some node renews that declaration's lease.
 */
public final class ListenerDeclarations {

	private static final Logger logger = LoggerFactory.getLogger(ListenerDeclarations.class);

	private static final SqlStatement DECLARE_LISTENERS = SqlStatement.load(ListenerDeclarations.class,
			"declare-listeners.sql");

	private static final SqlStatement END_LISTENERS = SqlStatement.load(ListenerDeclarations.class,
			"end-listeners.sql");

	private static final SqlStatement FIND_RENAMED_LISTENER = SqlStatement.load(ListenerDeclarations.class,
			"find-renamed-listener.sql");

	/** Keeps a late renewal from letting a lease expire. */
	private static final Duration LEASE_MARGIN = Duration.ofMinutes(1);

	private final SchemaJdbc jdbc;

	private final NodeListeners node;

	private final boolean runsJobs;

	private final Duration lease;

	/**
	 * Create the declarations for one job store.
	 * @param reviewInterval the longest time between two calls of {@link #renew}
	 */
	public ListenerDeclarations(SchemaJdbc jdbc, NodeListeners node, boolean runsJobs, Duration reviewInterval) {
		this.jdbc = jdbc;
		this.node = node;
		this.runsJobs = runsJobs;
		this.lease = reviewInterval.plus(LEASE_MARGIN);
	}

	/**
	 * Refuse to start if a listener seems renamed while workers still run the old one,
	 * because each event would then get a job of both.
	 * @param types the job types that this node has a handler or listener for
	 */
	public void refuseRenamed(Collection<String> types) {
		List<DurableListener> own = this.node.own().get();
		if (own.isEmpty()) {
			return;
		}
		this.jdbc.forEachRow(FIND_RENAMED_LISTENER,
				valuesOf(own).addValue("types", SqlArrays.of("text", types, (type) -> type)), (row) -> {
					String old = PrintableText.of(row.getString("old_name"));
					throw new JobStoreException(
							("The durable listener '%s' is new, and this node lacks '%s', which running workers "
									+ "have for the same event. After a rename, each event would be handled twice, so set id = \"%s\". "
									+ "If you mean two listeners, keep the old method as @JobHandler(\"%s\") for one release, or give "
									+ "the nodes of each a queue or a profile of their own")
								.formatted(PrintableText.of(row.getString("new_name")), old, old, old),
							null);
				});
	}

	/**
	 * Store this node's listeners at its start. Those of other nodes are kept.
	 */
	public void declare() {
		store(true);
	}

	/**
	 * Extend the leases of this node's listeners, and store again those that are missing,
	 * or that a node has changed which is gone by now.
	 */
	public void renew() {
		store(false);
	}

	private void store(boolean starting) {
		List<DurableListener> own = this.node.own().get();
		if (own.isEmpty()) {
			return;
		}
		this.jdbc.update(DECLARE_LISTENERS,
				valuesOf(own).addValue("starting", starting)
					.addValue("runs_jobs", this.runsJobs)
					.addValue("lease_s", this.lease.toSeconds()));
	}

	private MapSqlParameterSource valuesOf(List<DurableListener> own) {
		return new MapSqlParameterSource("application", this.node.application())
			.addValue("names", SqlArrays.of("text", own, DurableListener::jobType))
			.addValue("listeners", SqlArrays.of("text", own, ListenerJson::write));
	}

	/**
	 * End the listeners that no node declares any more. Their jobs stay.
	 * @param worker the id of this node's worker
	 */
	public void endAbandoned(UUID worker) {
		MapSqlParameterSource values = new MapSqlParameterSource("application", this.node.application())
			.addValue("worker", worker, Types.OTHER);
		this.jdbc.forEachRow(END_LISTENERS, values, (row) -> logger.info(
				"Application events no longer get a job of type '{}', because no node has that durable listener",
				PrintableText.of(row.getString("name"))));
	}

}
