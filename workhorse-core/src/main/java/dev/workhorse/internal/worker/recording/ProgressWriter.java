package dev.workhorse.internal.worker.recording;

import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

import dev.workhorse.internal.durable.Lease;
import dev.workhorse.internal.loop.Loop;
import dev.workhorse.internal.sql.DisplayText;
import dev.workhorse.internal.sql.SchemaJdbc;
import dev.workhorse.internal.sql.SqlArrays;
import dev.workhorse.internal.sql.SqlStatement;
import dev.workhorse.internal.worker.attempt.Attempt;
import dev.workhorse.internal.worker.attempt.AttemptNotes.Lines;
import org.jspecify.annotations.Nullable;

import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;

/**
 * Stores the latest progress and log lines of running attempts, twice a second and all
 * together. The last ones of an attempt are stored with its result.
 */
public final class ProgressWriter extends Loop {

	private static final SqlStatement STORE_PROGRESS = SqlStatement.load(ProgressWriter.class, "store-progress.sql");

	private static final SqlStatement STORE_LOGS = SqlStatement.load(ProgressWriter.class, "store-logs.sql");

	private static final Duration INTERVAL = Duration.ofMillis(500);

	private final SchemaJdbc jdbc;

	private final HeldAttempts attempts;

	public ProgressWriter(SchemaJdbc jdbc, HeldAttempts attempts) {
		super("progress");
		this.jdbc = jdbc;
		this.attempts = attempts;
	}

	@Override
	protected Duration round() {
		List<Attempt> running = this.attempts.all()
			.stream()
			.filter((attempt) -> !attempt.stage().hasEnded() && hasNews(attempt))
			.toList();
		if (!running.isEmpty()) {
			// the connection comes first: a handler that waits for its turn may hold the
			// last one
			this.jdbc.inTransaction(() -> store(this.jdbc, running)).committed();
		}
		return INTERVAL;
	}

	static boolean hasNews(Attempt attempt) {
		return attempt.unstoredProgress().get() != null || attempt.hasUnstoredLog();
	}

	/**
	 * Store what attempts told last, within the current transaction. One at a time, so
	 * that what is read later is stored later.
	 */
	synchronized Stored store(SchemaJdbc jdbc, Collection<Attempt> attempts) {
		Map<Attempt, String> progress = new LinkedHashMap<>();
		Map<Attempt, Lines> logs = new LinkedHashMap<>();
		for (Attempt attempt : attempts) {
			String latest = attempt.unstoredProgress().get();
			if (latest != null) {
				progress.put(attempt, latest);
			}
			if (attempt.hasUnstoredLog()) {
				logs.put(attempt, attempt.notes().lines(attempt.attempt()));
			}
		}
		if (!progress.isEmpty()) {
			jdbc.update(STORE_PROGRESS,
					leases(progress.keySet()).addValue("progress", SqlArrays.text(progress.values())));
		}
		return new Stored(progress, logs, (logs.isEmpty()) ? Set.of() : storeLogs(jdbc, logs));
	}

	/**
	 * Store logs, and return the attempts that were skipped.
	 */
	private static Set<Attempt> storeLogs(SchemaJdbc jdbc, Map<Attempt, Lines> logs) {
		MapSqlParameterSource values = leases(logs.keySet()).addValue("logs",
				DisplayText.array(logs.values().stream().<@Nullable String>map(Lines::json).toList()));
		Set<Lease> stored = Set.copyOf(jdbc.query(STORE_LOGS, values, Lease::of));
		return logs.keySet().stream().filter((each) -> !stored.contains(each.lease())).collect(Collectors.toSet());
	}

	private static MapSqlParameterSource leases(Collection<Attempt> attempts) {
		return Lease.values(attempts.stream().map(Attempt::lease).toList());
	}

	/**
	 * What a transaction was given to store.
	 *
	 * @param progress the progress of each attempt that had new one
	 * @param logs the lines of each attempt that had new ones
	 * @param skipped the attempts whose lines it did not store, because their runs are
	 * locked or their leases lost
	 */
	record Stored(Map<Attempt, String> progress, Map<Attempt, Lines> logs, Set<Attempt> skipped) {

		void committed() {
			this.progress.forEach((attempt, value) -> attempt.unstoredProgress().compareAndSet(value, null));
			this.logs.forEach((attempt, lines) -> {
				if (!this.skipped.contains(attempt)) {
					attempt.notes().stored(lines);
				}
			});
		}

	}

}
