package dev.workhorse.internal.history;

import java.time.Duration;
import java.util.Collection;
import java.util.Map;

import dev.workhorse.internal.loop.NodeClock;
import dev.workhorse.internal.sql.DisplayText;
import dev.workhorse.internal.sql.SchemaJdbc;
import dev.workhorse.internal.sql.SqlArrays;
import dev.workhorse.internal.sql.SqlStatement;

import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;

/**
 * Adds the statistics per job type that this node has counted in memory to the totals of
 * all nodes in the database.
 */
public final class HistoryWriter {

	private static final SqlStatement ADD_HISTORY = SqlStatement.load(HistoryWriter.class, "add-history.sql");

	private static final long HOUR_NANOS = Duration.ofHours(1).toNanos();

	private final SchemaJdbc jdbc;

	private final HistoryCounter counter;

	private Map<String, Tally> unstoredTallies = Map.of();

	private long talliesTakenAt;

	private long typeNamesResetAt = NodeClock.nanos();

	public HistoryWriter(SchemaJdbc jdbc, HistoryCounter counter) {
		this.jdbc = jdbc;
		this.counter = counter;
	}

	/**
	 * Store the counts collected since the last call. If that fails, the next call tries
	 * again, and still adds them to the minute in which they were collected.
	 */
	public synchronized void store() {
		storePendingTallies();
		this.unstoredTallies = this.counter.drainTallies();
		this.talliesTakenAt = NodeClock.nanos();
		if (this.talliesTakenAt - this.typeNamesResetAt >= HOUR_NANOS) {
			this.typeNamesResetAt = this.talliesTakenAt;
			this.counter.forgetTypes();
		}
		storePendingTallies();
	}

	private void storePendingTallies() {
		if (this.unstoredTallies.isEmpty()) {
			return;
		}
		Collection<Tally> tallies = this.unstoredTallies.values();
		this.jdbc.update(ADD_HISTORY,
				new MapSqlParameterSource("age_ms",
						Duration.ofNanos(NodeClock.nanos() - this.talliesTakenAt).toMillis())
					.addValue("types", SqlArrays.text(this.unstoredTallies.keySet()))
					.addValue("accepted", SqlArrays.of("bigint", tallies, Tally::accepted))
					.addValue("repeated", SqlArrays.of("bigint", tallies, Tally::repeated))
					.addValue("succeeded", SqlArrays.of("bigint", tallies, Tally::succeeded))
					.addValue("failed", SqlArrays.of("bigint", tallies, Tally::failed))
					.addValue("failed_attempts", SqlArrays.of("bigint", tallies, Tally::failedAttempts))
					.addValue("postponements", SqlArrays.of("bigint", tallies, Tally::postponements))
					.addValue("longest_ms", SqlArrays.of("bigint", tallies, (tally) -> tally.longestRunMillis))
					.addValue("waits", SqlArrays.of("text", tallies, (tally) -> tally.waitDurations.toDigitString()))
					.addValue("runs", SqlArrays.of("text", tallies, (tally) -> tally.runDurations.toDigitString()))
					.addValue("errors",
							DisplayText.array(tallies.stream().map((tally) -> tally.errors.toJson()).toList())));
		this.unstoredTallies = Map.of();
	}

}
