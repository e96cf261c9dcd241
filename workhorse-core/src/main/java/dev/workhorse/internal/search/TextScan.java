package dev.workhorse.internal.search;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Types;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

import dev.workhorse.internal.api.SearchCriteria;
import dev.workhorse.internal.json.HeapShare;
import dev.workhorse.internal.search.JobScanner.ScanResult;
import dev.workhorse.internal.search.JobScanner.Source;
import dev.workhorse.internal.sql.SqlStatement;
import dev.workhorse.internal.transaction.CallerTransaction;
import org.jspecify.annotations.Nullable;

import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;

/**
 * Searches one portion of the jobs for a text, and reads it in a single pass. Only
 * ancestors and large payloads are left for {@link TextMatcher} to look up. Use an
 * instance once.
 */
final class TextScan {

	private static final SqlStatement SCAN_TEXTS = SqlStatement.load(TextScan.class, "scan-texts.sql");

	private static final int MAX_PAYLOAD_BYTES = HeapShare.MAX_STATEMENT_BYTES / TextMatcher.JOBS_PER_SLICE;

	private final CallerTransaction transaction;

	private final TextMatcher matcher;

	private final SearchCriteria search;

	private final Source source;

	private final Map<UUID, String> matches = new LinkedHashMap<>();

	private int scanned;

	TextScan(CallerTransaction transaction, TextMatcher matcher, SearchCriteria search, Source source) {
		this.transaction = transaction;
		this.matcher = matcher;
		this.search = search;
		this.source = source;
	}

	ScanResult run(@Nullable UUID after) {
		UUID cursor = after;
		do {
			cursor = searchSlice(cursor);
		}
		while (cursor != null && this.scanned < JobScanner.MAX_JOBS_PER_SCAN && !this.matcher.hasReachedByteLimit());
		return new ScanResult(List.copyOf(this.matches.keySet()), List.of(), this.matches, this.scanned, cursor);
	}

	/**
	 * Search the next jobs, as many as one statement returns.
	 * @return the job after which to continue, or {@code null} if no more follow
	 */
	private @Nullable UUID searchSlice(@Nullable UUID after) {
		List<ScannedJob> rows = read(after);
		if (rows.isEmpty()) {
			return null;
		}
		List<UUID> selected = rows.stream().filter(ScannedJob::isSelected).map(ScannedJob::id).toList();
		TextMatcher.Matches found = this.matcher.match(selected);
		this.matches.putAll(found.jobs());
		ScannedJob last = rows.get(((found.examined() < selected.size()) ? found.examined() : rows.size()) - 1);
		this.scanned += last.position();
		return (last.isLast() && this.scanned < JobScanner.MAX_JOBS_PER_SCAN) ? null : last.id();
	}

	private List<ScannedJob> read(@Nullable UUID after) {
		MapSqlParameterSource values = ScanCriteria.idRangeParameters(this.search, after)
			.addValue("source", this.source.label())
			.addValue("type", this.search.type(), Types.VARCHAR)
			.addValue("queue", this.search.queue(), Types.VARCHAR)
			.addValue("with_payloads", this.matcher.searchesPayloads())
			.addValue("max_bytes", MAX_PAYLOAD_BYTES)
			.addValue("max_rows", maxRowsToScan())
			.addValue("max_jobs", TextMatcher.JOBS_PER_SLICE);
		return this.transaction.queryMany(SCAN_TEXTS, values, this::readRow);
	}

	// If each job is selected, one more than a slice is enough to tell whether any
	// follow. PostgreSQL chooses its plan for this number.
	private int maxRowsToScan() {
		int left = JobScanner.MAX_JOBS_PER_SCAN - this.scanned;
		boolean selectsEach = this.search.type() == null && this.search.queue() == null;
		return (selectsEach) ? Math.min(left, TextMatcher.JOBS_PER_SLICE + 1) : left;
	}

	private ScannedJob readRow(ResultSet row, int index) throws SQLException {
		ScannedJob job = new ScannedJob(row.getObject("id", UUID.class), row.getInt("row_no"),
				row.getBoolean("selected"), row.getBoolean("is_last"));
		this.matcher.remember(job.id(), row);
		return job;
	}

	/**
	 * A row of {@code scan-texts.sql}: a job's position among the scanned jobs, starting
	 * at 1, whether it has the type and queue of the search, and whether it is the last
	 * of the portion.
	 */
	private record ScannedJob(UUID id, int position, boolean isSelected, boolean isLast) {
	}

}
