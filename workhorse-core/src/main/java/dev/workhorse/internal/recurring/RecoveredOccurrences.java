package dev.workhorse.internal.recurring;

import java.util.List;
import java.util.UUID;

import dev.workhorse.internal.sql.SchemaJdbc;
import dev.workhorse.internal.sql.SqlArrays;
import dev.workhorse.internal.sql.SqlStatement;

import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;

/**
 * Keeps retried and redriven occurrences from running concurrently with their schedule.
 * They are held, and released one at a time while the schedule is idle.
 * <p>
 * A held job waits behind itself ({@code after_id} is its own id), so neither a promoter
 * of any version nor "run now" starts it. It keeps its place in an ordered key, except
 * where {@code gives_way} finds that it might block the very job that it waits for.
 */
public final class RecoveredOccurrences {

	private static final SqlStatement HOLD_OCCURRENCES = SqlStatement
		.load(RecoveredOccurrences.class, "hold-occurrences.sql")
		.plannedAnew();

	private static final SqlStatement RELEASE_OCCURRENCES = SqlStatement.load(RecoveredOccurrences.class,
			"release-occurrences.sql");

	private static final String RELEASE = "release of occurrences";

	private RecoveredOccurrences() {
	}

	/**
	 * Hold the occurrences among jobs that the current transaction has recovered.
	 * @return whether there were any
	 */
	public static boolean block(SchemaJdbc jdbc, List<UUID> jobIds) {
		return jdbc.update(HOLD_OCCURRENCES, new MapSqlParameterSource("ids", SqlArrays.uuid(jobIds))) > 0;
	}

	/**
	 * Release the next held occurrence of each idle schedule.
	 * @return the queues of the released jobs
	 */
	public static List<String> release(SchemaJdbc jdbc) {
		return jdbc.inTransaction(() -> releaseInTransaction(jdbc));
	}

	/**
	 * Release them in the current transaction, so that no later job of an ordered key
	 * overtakes an occurrence that it has just recovered.
	 */
	public static List<String> releaseInTransaction(SchemaJdbc jdbc) {
		return jdbc.tryLock(RELEASE)
				? jdbc.query(RELEASE_OCCURRENCES, new MapSqlParameterSource(), (row, index) -> row.getString("queue"))
				: List.of();
	}

	/**
	 * Prevent releases until the current transaction ends, so that it can start new
	 * occurrences.
	 */
	public static void preventReleases(SchemaJdbc jdbc) {
		jdbc.holdOff(RELEASE);
	}

}
