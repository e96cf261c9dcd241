package dev.workhorse.internal.worker.recording;

import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import dev.workhorse.internal.durable.Lease;
import dev.workhorse.internal.loop.Loop;
import dev.workhorse.internal.sql.SchemaJdbc;
import dev.workhorse.internal.sql.SqlArrays;
import dev.workhorse.internal.sql.SqlStatement;
import dev.workhorse.internal.worker.attempt.Attempt;

/**
 * Stores the latest progress of running attempts, twice a second and all together. The
 * last progress of an attempt is stored with its result.
 */
public final class ProgressWriter extends Loop {

	private static final SqlStatement STORE_PROGRESS = SqlStatement.load(ProgressWriter.class, "store-progress.sql");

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
			.filter((attempt) -> !attempt.stage().hasEnded() && attempt.unstoredProgress().get() != null)
			.toList();
		if (!running.isEmpty()) {
			// the connection comes first: a handler that waits for its turn may hold the
			// last one
			this.jdbc.inTransaction(() -> store(this.jdbc, running))
				.forEach((attempt, progress) -> attempt.unstoredProgress().compareAndSet(progress, null));
		}
		return INTERVAL;
	}

	/**
	 * Store what attempts told last, within the current transaction. One at a time, so
	 * that what is read later is stored later.
	 */
	synchronized Map<Attempt, String> store(SchemaJdbc jdbc, Collection<Attempt> attempts) {
		Map<Attempt, String> latest = new LinkedHashMap<>();
		for (Attempt attempt : attempts) {
			String progress = attempt.unstoredProgress().get();
			if (progress != null) {
				latest.put(attempt, progress);
			}
		}
		if (!latest.isEmpty()) {
			jdbc.update(STORE_PROGRESS, Lease.values(latest.keySet().stream().map(Attempt::lease).toList())
				.addValue("progress", SqlArrays.text(latest.values())));
		}
		return latest;
	}

}
