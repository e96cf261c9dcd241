package dev.workhorse.internal.maintenance;

import java.sql.Types;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.function.BooleanSupplier;

import dev.workhorse.internal.sql.SchemaJdbc;
import dev.workhorse.internal.sql.SqlStatement;
import dev.workhorse.internal.sql.SqlValues;
import org.jspecify.annotations.Nullable;

import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;

/**
 * Flags the dead letters that were redriven or replaced by a newer job, so that counts
 * and groupings can skip them. Maintenance does this in the background, because doing it
 * in requests would slow them down.
 */
final class ClosedDeadLetters {

	/** Flags the dead letters that were rerun as a new job or replaced by a newer job. */
	private static final SqlStatement MARK_CLOSED_LETTERS = SqlStatement.load(ClosedDeadLetters.class,
			"mark-closed-letters.sql");

	private static final Cursor INITIAL_CURSOR = new Cursor(null, new UUID(0, 0), false);

	private volatile Cursor cursor = INITIAL_CURSOR;

	/**
	 * Flag the dead letters in the next batch that were redriven or replaced by a newer
	 * job. Continue with further batches as long as each has some to flag.
	 */
	void flagNextSlice(SchemaJdbc jdbc, BooleanSupplier stopping) {
		do {
			MapSqlParameterSource values = new MapSqlParameterSource("before_id", this.cursor.id())
				.addValue("before_at", SqlValues.utc(this.cursor.failedAt()), Types.TIMESTAMP_WITH_TIMEZONE);
			List<Cursor> next = jdbc.query(MARK_CLOSED_LETTERS, values,
					(row, index) -> new Cursor(SqlValues.instant(row, "finished_at"), row.getObject("id", UUID.class),
							row.getLong("marked") > 0));
			this.cursor = (next.isEmpty()) ? INITIAL_CURSOR : next.get(0);
		}
		while (this.cursor.flaggedAny() && !stopping.getAsBoolean());
	}

	/**
	 * The dead letter at which the last batch ended, and whether any in that batch was
	 * flagged as rerun or replaced.
	 */
	private record Cursor(@Nullable Instant failedAt, UUID id, boolean flaggedAny) {
	}

}
