package dev.workhorse.internal.maintenance;

import java.time.Duration;
import java.util.List;
import java.util.function.IntSupplier;

import javax.sql.DataSource;

import dev.workhorse.internal.history.HistoryRetention;
import dev.workhorse.internal.loop.Loop;
import dev.workhorse.internal.observation.Listeners;
import dev.workhorse.internal.sql.SchemaJdbc;
import dev.workhorse.internal.sql.SqlStatement;

import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;

/**
 * Removes finished jobs and dispatched events whose retention is over, and frees expired
 * keys, in short transactions of bounded size. Any node does it, one at a time: each
 * batch takes an advisory lock that ends with its transaction, so a node that dies leaves
 * nothing behind.
 */
public final class Maintenance extends Loop {

	private static final SqlStatement REMOVE_PURGE_NOTES = SqlStatement.load(Maintenance.class,
			"remove-purge-notes.sql");

	private static final SqlStatement REMOVE_DISPATCHED_EVENTS = SqlStatement.load(Maintenance.class,
			"remove-dispatched-events.sql");

	private static final SqlStatement REMOVE_LAPSED_RECURRING_JOBS = SqlStatement.load(Maintenance.class,
			"remove-lapsed-recurring-jobs.sql");

	private static final SqlStatement REMOVE_ENDED_RECURRING_JOBS = SqlStatement.load(Maintenance.class,
			"remove-ended-recurring-jobs.sql");

	private static final SqlStatement REMOVE_ACTIVITY = SqlStatement.load(Maintenance.class, "remove-activity.sql");

	private static final SqlStatement REMOVE_FULL_RATES = SqlStatement.load(Maintenance.class, "remove-full-rates.sql");

	private static final SqlStatement REMOVE_OLD_STARTS = SqlStatement.load(Maintenance.class, "remove-old-starts.sql");

	private static final SqlStatement FORGET_REMOVED_RECURRING_JOBS = SqlStatement.load(Maintenance.class,
			"forget-removed-recurring-jobs.sql");

	private static final SqlStatement REMOVE_EXPIRED_BULK_ACTIONS = SqlStatement.load(Maintenance.class,
			"remove-expired-bulk-actions.sql");

	private static final int BATCH = 1_000;

	private final SchemaJdbc jdbc;

	private final RetentionSettings settings;

	private final FinishedJobs finishedJobs;

	private final Listeners listeners;

	private final Runnable report;

	private final Runnable check;

	private final OrphanedRows orphanedSignals = OrphanedRows.signals();

	private final OrphanedRows orphanedOrigins = OrphanedRows.origins();

	private final MissedEnds missedEnds = new MissedEnds();

	private final ClosedLetters closedLetters = new ClosedLetters();

	private volatile boolean stopping;

	public Maintenance(DataSource dataSource, String schema, RetentionSettings settings) {
		this(dataSource, schema, settings, new Listeners(List.of()), () -> {
		}, () -> {
		});
	}

	/**
	 * Create a maintenance.
	 * @param dataSource where its connections come from
	 * @param schema the schema
	 * @param settings how long to keep what has ended, and how often to look
	 * @param listeners told how much was cleaned up
	 * @param report runs before each scheduled clean-up, because a set-up warning may
	 * explain why that fails
	 * @param check runs after each scheduled clean-up
	 */
	public Maintenance(DataSource dataSource, String schema, RetentionSettings settings, Listeners listeners,
			Runnable report, Runnable check) {
		super("maintenance");
		this.jdbc = new SchemaJdbc(dataSource, schema);
		this.settings = settings;
		this.finishedJobs = new FinishedJobs(this.jdbc, settings);
		this.listeners = listeners;
		this.report = report;
		this.check = check;
	}

	/**
	 * Start to clean up at regular intervals.
	 */
	@Override
	public void start() {
		this.stopping = false;
		start(this.settings.interval());
	}

	/**
	 * Stop after the current batch.
	 * @param patience how long to wait for its end
	 */
	public void stop(Duration patience) {
		// a manual node never starts this loop, and removes events again after a restart
		this.stopping = isRunning();
		stop(System.nanoTime() + patience.toNanos());
	}

	@Override
	protected Duration round() {
		this.report.run();
		run();
		this.check.run();
		return this.settings.interval();
	}

	/**
	 * Clean up once.
	 * @return how much was cleaned up
	 */
	public Removed run() {
		Removed removed = this.finishedJobs.cleanUp(() -> !this.stopping && this.jdbc.tryLock("maintenance"));
		repeat(REMOVE_PURGE_NOTES, olderThan(this.settings.failed()));
		removeOldEvents();
		this.orphanedSignals.removeSome(this.jdbc);
		this.orphanedOrigins.removeSome(this.jdbc);
		this.missedEnds.noticeSome(this.jdbc);
		this.closedLetters.markSome(this.jdbc, () -> this.stopping);
		repeat(REMOVE_LAPSED_RECURRING_JOBS, new MapSqlParameterSource());
		repeat(REMOVE_ENDED_RECURRING_JOBS, this.finishedJobs.retentions());
		repeat(REMOVE_EXPIRED_BULK_ACTIONS, new MapSqlParameterSource());
		repeat(REMOVE_ACTIVITY, new MapSqlParameterSource());
		repeat(() -> HistoryRetention.shrink(this.jdbc, BATCH));
		repeat(REMOVE_FULL_RATES, new MapSqlParameterSource());
		repeat(REMOVE_OLD_STARTS, new MapSqlParameterSource());

		repeat(FORGET_REMOVED_RECURRING_JOBS, new MapSqlParameterSource());
		if (removed.keys() + removed.jobs() > 0) {
			this.logger.debug("Freed {} expired keys and removed {} finished jobs", removed.keys(), removed.jobs());
			this.listeners.tell((listener) -> listener.onMaintenance(removed.keys(), removed.jobs()));
		}
		return removed;
	}

	/**
	 * Remove the events whose retention is over.
	 */
	public void removeOldEvents() {
		repeat(REMOVE_DISPATCHED_EVENTS, olderThan(this.settings.events()));
	}

	private static MapSqlParameterSource olderThan(Duration retention) {
		return new MapSqlParameterSource("retention_ms", retention.toMillis());
	}

	private void repeat(SqlStatement statement, MapSqlParameterSource values) {
		repeat(() -> this.jdbc.update(statement, values.addValue("max_rows", BATCH)));
	}

	private void repeat(IntSupplier batch) {
		int rows = BATCH;
		while (rows >= BATCH && !this.stopping) {
			rows = this.jdbc.inTransaction(() -> this.jdbc.tryLock("maintenance") ? batch.getAsInt() : 0);
		}
	}

	/**
	 * How much was cleaned up.
	 *
	 * @param keys how many expired keys were freed
	 * @param jobs how many finished jobs were removed
	 */
	public record Removed(long keys, long jobs) {

	}

}
