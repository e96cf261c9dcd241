package dev.workhorse.internal.operations.recovery;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Types;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.function.ToLongFunction;

import dev.workhorse.internal.operations.query.DeadLetters;
import dev.workhorse.internal.sql.SqlStatement;
import dev.workhorse.internal.sql.SqlValues;
import dev.workhorse.internal.transaction.CallerTransaction;
import dev.workhorse.operations.DeadLetterFilter;

import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;

/**
 * Selects and orders the dead letters for retryAll, redriveAll and dismissAll: those that
 * nobody has dismissed, redriven or replaced, oldest first.
 */
final class OpenLetters {

	private static final SqlStatement LIST_OPEN_LETTERS = SqlStatement.load(OpenLetters.class, "list-open-letters.sql")
		.plannedAnew();

	/** Large, because every page sorts all matching dead letters. */
	private static final int PAGE_SIZE = 50_000;

	private static final int SLICE_SIZE = 1_000;

	private final CallerTransaction transaction;

	private final int pageSize;

	OpenLetters(CallerTransaction transaction) {
		this(transaction, PAGE_SIZE);
	}

	OpenLetters(CallerTransaction transaction, int pageSize) {
		this.transaction = transaction;
		this.pageSize = pageSize;
	}

	/**
	 * Apply an action to each dead letter that had failed when this call began.
	 * @param action returns how many jobs it affected
	 * @return the total number of affected jobs
	 */
	long forEach(DeadLetterFilter filter, ToLongFunction<OpenLetter> action) {
		return forEach(filter, false, (slice) -> slice.stream().mapToLong(action).sum());
	}

	/**
	 * Apply an action to slices of the dead letters that are safe to run again in bulk.
	 */
	long forEachRecoverable(DeadLetterFilter filter, ToLongFunction<List<OpenLetter>> action) {
		return forEach(filter, true, action);
	}

	private long forEach(DeadLetterFilter filter, boolean recoverableOnly, ToLongFunction<List<OpenLetter>> action) {
		Instant startedAt = this.transaction.execute((session) -> session.jdbc().now());
		MapSqlParameterSource values = DeadLetters
			.filtered(new MapSqlParameterSource("max_rows", this.pageSize), filter)
			.addValue("recoverable_only", recoverableOnly)
			.addValue("started_at", SqlValues.utc(startedAt))
			.addValue("after_at", null, Types.TIMESTAMP_WITH_TIMEZONE)
			.addValue("after_origin", null, Types.OTHER)
			.addValue("after_id", null, Types.OTHER);
		long affected = 0;
		while (true) {
			List<OpenLetter> page = this.transaction.query(LIST_OPEN_LETTERS, values, OpenLetter::read);
			for (int from = 0; from < page.size(); from += SLICE_SIZE) {
				affected += action.applyAsLong(page.subList(from, Math.min(page.size(), from + SLICE_SIZE)));
			}
			if (page.size() < this.pageSize) {
				return affected;
			}
			OpenLetter last = page.get(page.size() - 1);
			values.addValue("after_at", SqlValues.utc(last.dueAt()))
				.addValue("after_origin", last.originId())
				.addValue("after_id", last.id());
		}
	}

	/**
	 * A dead letter that needs attention.
	 *
	 * @param id the job
	 * @param originId orders jobs with the same due time
	 * @param dueAt when the job, or the first job of its chain of redrives, was first due
	 * @param ancestorListed whether the same bulk action covers one of its ancestors
	 */
	record OpenLetter(UUID id, UUID originId, Instant dueAt, boolean ancestorListed) {

		static OpenLetter read(ResultSet row, int index) throws SQLException {
			return new OpenLetter(row.getObject("id", UUID.class), row.getObject("origin_id", UUID.class),
					SqlValues.instant(row, "due_at"), row.getBoolean("ancestor_listed"));
		}

	}

}
