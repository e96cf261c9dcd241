package dev.workhorse.internal.maintenance;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Types;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

import dev.workhorse.internal.api.PrintableText;
import dev.workhorse.internal.loop.NodeClock;
import dev.workhorse.internal.loop.SharedThreads;
import dev.workhorse.internal.setup.NodeSetup;
import dev.workhorse.internal.setup.SetupWarnings;
import dev.workhorse.internal.setup.SetupWarnings.Entry;
import dev.workhorse.internal.sql.DisplayText;
import dev.workhorse.internal.sql.SchemaJdbc;
import dev.workhorse.internal.sql.SqlStatement;
import dev.workhorse.internal.transaction.CallerTransaction;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;

/**
 * Stores this node's set-up warnings, so that the operators' web page on any node can
 * show them. No job depends on this report, so a failure to store it is only logged.
 */
public final class SetupReport {

	private static final Logger logger = LoggerFactory.getLogger(SetupReport.class);

	/** Stores this node's configuration warnings. */
	private static final SqlStatement REPORT_SETUP = SqlStatement.load(SetupReport.class, "report-setup.sql");

	/** Deletes this node's stored configuration warnings. */
	private static final SqlStatement WITHDRAW_SETUP = SqlStatement.load(SetupReport.class, "withdraw-setup.sql");

	/** Lists the configuration warnings of running nodes. */
	private static final SqlStatement FIND_SETUPS = SqlStatement.load(SetupReport.class, "find-setups.sql");

	/** How often an unchanged report is stored again. */
	private static final Duration RENEWAL_INTERVAL = Duration.ofMinutes(5);

	private static final int MAX_NODES = 1_000;

	private final UUID id = UUID.randomUUID();

	private final SchemaJdbc jdbc;

	private final Node node;

	private final SetupWarnings warnings;

	private final Duration reportTimeToLive;

	private volatile @Nullable StoredWarnings lastStoredWarnings;

	/**
	 * Create a report.
	 * @param maxInterval the longest time between two calls of {@link #update()}
	 */
	public SetupReport(SchemaJdbc jdbc, Node node, SetupWarnings warnings, Duration maxInterval) {
		this.jdbc = jdbc;
		this.node = node;
		this.warnings = warnings;
		this.reportTimeToLive = RENEWAL_INTERVAL.plus(maxInterval).multipliedBy(2);
	}

	/**
	 * Store the report if it has changed, or is due for renewal.
	 */
	public void update() {
		StoredWarnings last = this.lastStoredWarnings;
		StoredWarnings current = new StoredWarnings(this.warnings.list(), NodeClock.nanos());
		if (last == null || !last.warnings().equals(current.warnings())
				|| current.at() - last.at() >= RENEWAL_INTERVAL.toNanos()) {
			if (tryUpdate(REPORT_SETUP, values(current.warnings()))) {
				this.lastStoredWarnings = current;
			}
		}
	}

	private MapSqlParameterSource values(List<Entry> warnings) {
		return new MapSqlParameterSource("id", this.id).addValue("valid_ms", this.reportTimeToLive.toMillis())
			.addValue("runs_jobs", this.node.runsJobs())
			.addValue("name", DisplayText.of(this.node.name()), Types.VARCHAR)
			.addValue("warning_names", DisplayText.array(warnings.stream().map(Entry::name).toList()))
			.addValue("warning_texts",
					DisplayText.array(warnings.stream().map(Entry::text).map(PrintableText::of).toList()));
	}

	/**
	 * Delete this node's stored settings and warnings. This runs on another thread, so
	 * that a database that does not answer cannot block the caller.
	 */
	public CompletableFuture<Void> withdraw() {
		if (this.lastStoredWarnings == null) {
			return CompletableFuture.completedFuture(null);
		}
		this.lastStoredWarnings = null;
		return CompletableFuture.runAsync(() -> tryUpdate(WITHDRAW_SETUP, new MapSqlParameterSource("id", this.id)),
				(task) -> SharedThreads.newThread("setup-stop", task).start());
	}

	private boolean tryUpdate(SqlStatement statement, MapSqlParameterSource values) {
		try {
			this.jdbc.update(statement, values);
			return true;
		}
		catch (RuntimeException ex) {
			logger.debug("Could not update the stored set-up of this node", ex);
			return false;
		}
	}

	/**
	 * List the reports of all running nodes. This node's warnings are current, even if
	 * they have not been stored yet.
	 */
	public List<NodeSetup> listAll(CallerTransaction transaction) {
		return transaction.query(FIND_SETUPS, new MapSqlParameterSource("max_rows", MAX_NODES), this::read);
	}

	private NodeSetup read(ResultSet row, int index) throws SQLException {
		UUID id = row.getObject("id", UUID.class);
		return new NodeSetup(id, row.getString("name"), row.getBoolean("runs_jobs"),
				row.getObject("reported_at", OffsetDateTime.class).toInstant(),
				new NodeSetup.Retention(row.getLong("succeeded_ms"), row.getLong("failed_ms"),
						row.getLong("cancelled_ms"), row.getLong("events_ms")),
				(id.equals(this.id)) ? this.warnings.list() : readWarnings(row));
	}

	private static List<Entry> readWarnings(ResultSet row) throws SQLException {
		String[] names = (String[]) row.getArray("warning_names").getArray();
		String[] texts = (String[]) row.getArray("warning_texts").getArray();
		return IntStream.range(0, names.length).mapToObj((i) -> new Entry(names[i], texts[i])).toList();
	}

	/**
	 * The part of a report that never changes.
	 *
	 * @param name the name of the node
	 * @param runsJobs whether the node's worker is enabled
	 */
	public record Node(String name, boolean runsJobs) {

	}

	private record StoredWarnings(List<Entry> warnings, long at) {

	}

}
