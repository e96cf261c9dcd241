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

import dev.workhorse.Bounds;
import dev.workhorse.InvalidRequestException;
import dev.workhorse.operations.Page;
import org.jspecify.annotations.Nullable;

import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;

/**
 * One row of a list that looks at a bounded number of rows.
 *
 * @param item what it holds
 * @param passes whether it passes the filter; the last row looked at is there in any case
 * @param place the number of the row, from 1
 * @param next where the page behind it begins: the time and the id of the row
 * @param <T> what is listed
 */
record Listed<T>(T item, boolean passes, int place, String next) {

	/** How many rows one page looks at. */
	static final int LOOKED = 10_000;

	/** The years that PostgreSQL and Java both know. */
	private static final ValueRange YEARS = ValueRange.of(1970, 9999);

	static <T> Listed<T> of(ResultSet row, T item, Instant at, UUID id) throws SQLException {
		return new Listed<>(item, row.getBoolean("passes"), row.getInt("place"), at + "_" + id);
	}

	static <T> Page<T> page(List<Listed<T>> rows, int most) {
		Listed<T> last = (rows.isEmpty()) ? null : rows.get(rows.size() - 1);
		boolean more = last != null && (rows.size() == most || last.place == LOOKED);
		return new Page<>(rows.stream().filter(Listed::passes).map(Listed::item).toList(),
				(more && last != null) ? last.next : null);
	}

	/**
	 * The parameters of a page.
	 * @param after the {@code next} of the page before
	 */
	static MapSqlParameterSource values(@Nullable String after, int most) {
		OffsetDateTime at = null;
		UUID id = null;
		if (after != null) {
			try {
				int end = Math.max(0, after.indexOf('_'));
				at = OffsetDateTime.parse(after.substring(0, end));
				id = UUID.fromString(after.substring(end + 1));
				YEARS.checkValidValue(at.getYear(), ChronoField.YEAR);
			}
			catch (IllegalArgumentException | DateTimeException ex) {
				throw new InvalidRequestException("after", "the 'next' cursor from the same list", "something else");
			}
		}
		return new MapSqlParameterSource("most", Bounds.page(most)).addValue("looked", LOOKED)
			.addValue("after_at", at, Types.TIMESTAMP_WITH_TIMEZONE)
			.addValue("after_id", id, Types.OTHER);
	}

}
