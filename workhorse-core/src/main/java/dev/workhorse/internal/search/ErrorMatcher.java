package dev.workhorse.internal.search;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.BiPredicate;
import java.util.regex.Pattern;

import dev.workhorse.internal.json.HeapShare;
import dev.workhorse.internal.sql.SqlArrays;
import dev.workhorse.internal.sql.SqlStatement;
import dev.workhorse.internal.sql.SqlValues;
import dev.workhorse.internal.transaction.CallerTransaction;
import org.jspecify.annotations.Nullable;

import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;

/**
 * Searches the stored error messages and stack traces of a list of jobs for a text.
 */
final class ErrorMatcher {

	private static final SqlStatement READ_SEARCHED_ERRORS = SqlStatement.load(ErrorMatcher.class,
			"read-searched-errors.sql");

	/**
	 * How many of a job's latest errors are searched. The operators' web page shows the
	 * same number.
	 */
	private static final int MAX_ERRORS_PER_JOB = 25;

	/** The parts of a stack trace that are not messages: classes and frames. */
	private static final Pattern CLASS_NAMES_AND_FRAMES = Pattern.compile("^\\S+|\n\tat .*|\nCaused by: \\S+");

	private final CallerTransaction transaction;

	private final SearchText text;

	private final BiPredicate<String, String> isErrorFieldSearchable;

	ErrorMatcher(CallerTransaction transaction, String text, WordBounds bounds,
			BiPredicate<String, String> isErrorFieldSearchable) {
		this.transaction = transaction;
		this.text = new SearchText(text, bounds);
		this.isErrorFieldSearchable = isErrorFieldSearchable;
	}

	/**
	 * Search the errors of the given jobs, in their order. It stops early once one
	 * query's size limit is reached, but always examines at least one job.
	 */
	TextMatcher.Matches match(List<UUID> ids) {
		MapSqlParameterSource values = new MapSqlParameterSource("ids", SqlArrays.uuid(ids))
			.addValue("max_errors", MAX_ERRORS_PER_JOB)
			.addValue("max_bytes", HeapShare.MAX_STATEMENT_BYTES);
		Map<UUID, String> matches = new LinkedHashMap<>();
		List<Boolean> examined = this.transaction.queryMany(READ_SEARCHED_ERRORS, values, (row, index) -> {
			String field = match(row);
			if (field != null) {
				matches.put(ids.get(row.getInt("row_no") - 1), field);
			}
			return true;
		});
		return new TextMatcher.Matches(matches, examined.size());
	}

	private @Nullable String match(ResultSet row) throws SQLException {
		for (String message : SqlValues.texts(row, "messages")) {
			if (this.text.occursIn(message) && this.isErrorFieldSearchable.test("error.message", message)) {
				return "error.message";
			}
		}
		for (String stack : SqlValues.texts(row, "stacks")) {
			if (this.text.occursIn(CLASS_NAMES_AND_FRAMES.matcher(stack).replaceAll(" "))
					&& this.isErrorFieldSearchable.test("error.stack", stack)) {
				return "error.stack";
			}
		}
		return null;
	}

}
