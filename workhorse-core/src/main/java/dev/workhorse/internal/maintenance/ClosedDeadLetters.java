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
 * and groupings can skip them, and retention can remove them. Maintenance does this in
 * the background, because doing it in requests would slow them down.
 */
final class ClosedDeadLetters implements ResumableScan {

	/**
	 * The name under which {@link DueCleanUps} reports closed dead letters to remove, or
	 * without their closing time.
	 */
	static final String KIND = "closed-letters";

	private static final SqlStatement DATE_CLOSED_LETTERS = SqlStatement.load(ClosedDeadLetters.class,
			"date-closed-letters.sql");

	/** Flags the dead letters that were rerun as a new job or replaced by a newer job. */
	private static final SqlStatement MARK_CLOSED_LETTERS = SqlStatement.load(ClosedDeadLetters.class,
			"mark-closed-letters.sql");

	private static final Cursor INITIAL_CURSOR = new Cursor(null, new UUID(0, 0), false);

	private volatile Cursor cursor = INITIAL_CURSOR;

	/**
	 * Flag the closed ones among the latest dead letters, which the page reads first, and
	 * in the next batch of the older ones.
	 */
	void flagNextSlice(SchemaJdbc jdbc, BooleanSupplier stopping) {
		Cursor afterLatest = flagAfter(INITIAL_CURSOR, jdbc, stopping);
		Instant latestEnd = afterLatest.failedAt();
		Instant resumeAt = this.cursor.failedAt();
		boolean resumes = latestEnd != null && resumeAt != null && !resumeAt.isAfter(latestEnd);
		this.cursor = (resumes) ? flagAfter(this.cursor, jdbc, stopping) : afterLatest;
	}

	/**
	 * Flag one batch, and further batches as long as each has some to flag.
	 */
	private static Cursor flagAfter(Cursor start, SchemaJdbc jdbc, BooleanSupplier stopping) {
		Cursor end = start;
		do {
			MapSqlParameterSource values = new MapSqlParameterSource("before_id", end.id()).addValue("before_at",
					SqlValues.utc(end.failedAt()), Types.TIMESTAMP_WITH_TIMEZONE);
			List<Cursor> next = jdbc.query(MARK_CLOSED_LETTERS, values,
					(row, index) -> new Cursor(SqlValues.instant(row, "finished_at"), row.getObject("id", UUID.class),
							row.getLong("marked") > 0));
			end = (next.isEmpty()) ? INITIAL_CURSOR : next.get(0);
		}
		while (end.flaggedAny() && !stopping.getAsBoolean());
		return end;
	}

	/**
	 * Store when closed dead letters were closed, and return for how many.
	 */
	static int storeClosingTimes(SchemaJdbc jdbc, int maxRows) {
		return jdbc.update(DATE_CLOSED_LETTERS, new MapSqlParameterSource("max_rows", maxRows));
	}

	@Override
	public String name() {
		return "open dead letters";
	}

	@Override
	public boolean isUnderWay() {
		return this.cursor.failedAt() != null;
	}

	@Override
	public String position() {
		Cursor current = this.cursor;
		return (current.failedAt() != null) ? current.failedAt() + " " + current.id() : "";
	}

	@Override
	public void resumeAt(String position) {
		String[] parts = position.split(" ", 2);
		this.cursor = (position.isEmpty()) ? INITIAL_CURSOR
				: new Cursor(Instant.parse(parts[0]), UUID.fromString(parts[1]), false);
	}

	/**
	 * The dead letter at which the last batch ended, and whether any in that batch was
	 * flagged as rerun or replaced.
	 */
	private record Cursor(@Nullable Instant failedAt, UUID id, boolean flaggedAny) {
	}

}
