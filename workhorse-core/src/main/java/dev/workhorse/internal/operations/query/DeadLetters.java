package dev.workhorse.internal.operations.query;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Types;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

import dev.workhorse.internal.api.Bounds;
import dev.workhorse.internal.sql.SqlStatement;
import dev.workhorse.internal.sql.SqlValues;
import dev.workhorse.internal.transaction.CallerTransaction;
import dev.workhorse.internal.view.DeadLetter;
import dev.workhorse.internal.view.DeadLetterFilter;
import dev.workhorse.internal.view.DeadLetterGroup;
import dev.workhorse.internal.view.ErrorGroup;
import dev.workhorse.operations.Excerpt;
import dev.workhorse.operations.Page;
import org.jspecify.annotations.Nullable;

import org.springframework.jdbc.core.RowMapper;
import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;

/**
 * Lists and groups dead letters.
 */
public final class DeadLetters {

	private static final SqlStatement LIST_DEAD_LETTERS = SqlStatement.load(DeadLetters.class, "list-dead-letters.sql");

	/**
	 * Checks cheaply whether there may be any dead letter that still needs attention.
	 */
	private static final SqlStatement FIND_OPEN_LETTER = SqlStatement.load(DeadLetters.class, "find-open-letter.sql");

	private static final SqlStatement GROUP_DEAD_LETTERS = SqlStatement.load(DeadLetters.class,
			"group-dead-letters.sql");

	/**
	 * Checks whether there may be more dead letters than the counting queries scan.
	 */
	private static final SqlStatement FIND_UNCOUNTED_LETTER = SqlStatement.load(DeadLetters.class,
			"find-uncounted-letter.sql");

	private final CallerTransaction transaction;

	public DeadLetters(CallerTransaction transaction) {
		this.transaction = transaction;
	}

	public Page<DeadLetter> list(DeadLetterFilter filter, @Nullable String after, int max) {
		MapSqlParameterSource values = addFilterParameters(ListedRow.pageParameters(after, max), filter);
		return ListedRow.page(this.transaction.queryMany(LIST_DEAD_LETTERS, values, DeadLetters::readListedRow), max);
	}

	public List<DeadLetterGroup> groups(DeadLetterFilter filter) {
		MapSqlParameterSource values = groupingParameters(filter, false, false);
		if (this.transaction.query(FIND_OPEN_LETTER, new MapSqlParameterSource(), (row, index) -> true).isEmpty()) {
			return List.of();
		}
		return queryGroups(values,
				(row, index) -> new DeadLetterGroup(row.getString("type"), row.getString("error_type"),
						row.getLong("jobs"), SqlValues.instant(row, "first_at"), SqlValues.instant(row, "latest_at"),
						row.getObject("latest_id", UUID.class), row.getString("error_message")))
			.items();
	}

	public Excerpt<ErrorGroup> byError(DeadLetterFilter filter) {
		return byError(filter, false);
	}

	/**
	 * Group the dead letters by error, leaving out those that failed only because another
	 * job failed.
	 */
	public Excerpt<ErrorGroup> rootFailuresByError() {
		return byError(DeadLetterFilter.all(), true);
	}

	private Excerpt<ErrorGroup> byError(DeadLetterFilter filter, boolean onlyCauses) {
		return queryGroups(groupingParameters(filter, true, onlyCauses), ErrorGroups::readDeadLetterGroup);
	}

	private <T> Excerpt<T> queryGroups(MapSqlParameterSource values, RowMapper<T> mapper) {
		List<GroupRow<T>> rows = this.transaction.queryMany(GROUP_DEAD_LETTERS, values,
				(row, index) -> new GroupRow<>((row.getString("type") != null)
						? Optional.ofNullable(mapper.mapRow(row, index)) : Optional.<T>empty(),
						row.getBoolean("capped")));
		return new Excerpt<>(rows.stream().flatMap((row) -> row.group().stream()).toList(),
				rows.size() >= Bounds.MAX_PAGE || rows.get(0).capped());
	}

	private static MapSqlParameterSource groupingParameters(DeadLetterFilter filter, boolean byCause,
			boolean onlyCauses) {
		return addFilterParameters(new MapSqlParameterSource("max_scanned", ListedRow.MAX_SCANNED_ROWS), filter)
			.addValue("by_cause", byCause)
			.addValue("only_causes", onlyCauses);
	}

	public boolean areCountsCapped(DeadLetterFilter filter) {
		MapSqlParameterSource values = addFilterParameters(
				new MapSqlParameterSource("max_scanned", ListedRow.MAX_SCANNED_ROWS), filter);
		return !this.transaction.query(FIND_UNCOUNTED_LETTER, values, (row, index) -> true).isEmpty();
	}

	public static MapSqlParameterSource addFilterParameters(MapSqlParameterSource values, DeadLetterFilter filter) {
		return values.addValue("queue", filter.queue(), Types.VARCHAR)
			.addValue("type", filter.type(), Types.VARCHAR)
			.addValue("error_type", filter.errorType(), Types.VARCHAR)
			.addValue("failed_from", SqlValues.utc(filter.failedFrom()), Types.TIMESTAMP_WITH_TIMEZONE)
			.addValue("failed_until", SqlValues.utc(filter.failedUntil()), Types.TIMESTAMP_WITH_TIMEZONE);
	}

	private static ListedRow<DeadLetter> readListedRow(ResultSet row, int index) throws SQLException {
		DeadLetter deadLetter = new DeadLetter(row.getObject("id", UUID.class), row.getString("queue"),
				row.getString("type"), SqlValues.texts(row, "tags"), row.getInt("attempt"),
				SqlValues.instant(row, "finished_at"), row.getString("error_type"), row.getString("error_message"),
				row.getObject("redrive_of", UUID.class), redrivenAs(row), row.getObject("successor_id", UUID.class));
		return ListedRow.of(row, deadLetter, deadLetter.failedAt(), deadLetter.id());
	}

	static List<UUID> redrivenAs(ResultSet row) throws SQLException {
		return SqlValues.ids(row, "redriven_as");
	}

	private record GroupRow<T>(Optional<T> group, boolean capped) {
	}

}
