package dev.workhorse.internal.recurring;

import java.util.List;
import java.util.UUID;

import dev.workhorse.internal.sql.SchemaJdbc;
import dev.workhorse.internal.sql.SqlArrays;
import dev.workhorse.internal.sql.SqlStatement;

import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;

/**
 * Keeps retried and redriven occurrences from running concurrently with other jobs of
 * their schedule. They are blocked, and released one at a time while the schedule is
 * idle.
 * <p>
 * A blocked job has its own id in {@code after_id}, so neither a promoter of any version
 * nor "run now" starts it. It keeps its position in an ordered key, unless the SQL
 * function {@code gives_way} finds that it might block the very job that it waits for.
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
	 * Block those of the given recovered jobs that are occurrences which must not
	 * overlap.
	 * @return whether any job was blocked
	 */
	public static boolean block(SchemaJdbc jdbc, List<UUID> jobIds) {
		return jdbc.update(HOLD_OCCURRENCES, new MapSqlParameterSource("ids", SqlArrays.uuid(jobIds))) > 0;
	}

	/**
	 * Release the next blocked occurrence of each idle schedule, in a new transaction.
	 * @return the queues of the released jobs
	 */
	public static List<String> release(SchemaJdbc jdbc) {
		return jdbc.inTransaction(() -> releaseInTransaction(jdbc));
	}

	/**
	 * Release the next blocked occurrence of each idle schedule in the current
	 * transaction. Then no later job of an ordered key can overtake an occurrence that
	 * this transaction has just recovered.
	 */
	public static List<String> releaseInTransaction(SchemaJdbc jdbc) {
		return jdbc.tryLock(RELEASE)
				? jdbc.query(RELEASE_OCCURRENCES, new MapSqlParameterSource(), (row, index) -> row.getString("queue"))
				: List.of();
	}

	/**
	 * Prevent the release of blocked occurrences until the current transaction ends, so
	 * that the transaction can start new occurrences without an overlap.
	 */
	public static void preventReleases(SchemaJdbc jdbc) {
		jdbc.holdOff(RELEASE);
	}

}
