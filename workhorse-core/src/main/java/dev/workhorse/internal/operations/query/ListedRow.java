package dev.workhorse.internal.operations.query;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Types;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.temporal.ChronoField;
import java.time.temporal.ValueRange;
import java.util.List;
import java.util.UUID;

import dev.workhorse.InvalidRequestException;
import dev.workhorse.internal.api.Bounds;
import dev.workhorse.operations.Page;
import org.jspecify.annotations.Nullable;

import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;

/**
 * One row of a paged list. A page scans a bounded number of rows, so it can be short and
 * still have a next page.
 *
 * @param item the listed item
 * @param matchesFilter whether the item matches the filter; the last scanned row is
 * returned even if it does not
 * @param number the number of the row, from 1
 * @param next the cursor of the page that follows this row: its time and id
 * @param <T> the type of the item
 */
record ListedRow<T>(T item, boolean matchesFilter, int number, String next) {

	/** The max number of rows that one page scans. */
	static final int MAX_SCANNED_ROWS = 10_000;

	/** The years that are valid in both PostgreSQL and Java. */
	private static final ValueRange VALID_YEARS = ValueRange.of(1970, 9999);

	static <T> ListedRow<T> of(ResultSet row, T item, Instant at, UUID id) throws SQLException {
		return new ListedRow<>(item, row.getBoolean("passes"), row.getInt("row_no"), at + "_" + id);
	}

	static <T> Page<T> page(List<ListedRow<T>> rows, int max) {
		ListedRow<T> last = (rows.isEmpty()) ? null : rows.get(rows.size() - 1);
		boolean more = last != null && (rows.size() == max || last.number == MAX_SCANNED_ROWS);
		return new Page<>(rows.stream().filter(ListedRow::matchesFilter).map(ListedRow::item).toList(),
				(more && last != null) ? last.next : null);
	}

	/**
	 * Build the SQL parameters for reading a page.
	 * @param after the {@code next} cursor of the previous page
	 */
	static MapSqlParameterSource pageParameters(@Nullable String after, int max) {
		OffsetDateTime at = null;
		UUID id = null;
		if (after != null) {
			try {
				int end = Math.max(0, after.indexOf('_'));
				at = OffsetDateTime.parse(after.substring(0, end));
				id = UUID.fromString(after.substring(end + 1));
				VALID_YEARS.checkValidValue(at.getYear(), ChronoField.YEAR);
			}
			catch (IllegalArgumentException | DateTimeException ex) {
				throw new InvalidRequestException("after", "the 'next' cursor from the same list", "something else");
			}
		}
		return new MapSqlParameterSource("max_rows", Bounds.page(max)).addValue("max_scanned", MAX_SCANNED_ROWS)
			.addValue("after_at", at, Types.TIMESTAMP_WITH_TIMEZONE)
			.addValue("after_id", id, Types.OTHER);
	}

}
