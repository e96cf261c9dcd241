package dev.workhorse.internal.operations.query;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.UUID;

import dev.workhorse.internal.json.HeapShare;
import dev.workhorse.internal.sql.SqlStatement;
import dev.workhorse.internal.sql.SqlValues;
import dev.workhorse.internal.transaction.CallerTransaction;
import dev.workhorse.internal.view.SentSignal;
import dev.workhorse.operations.Page;
import org.jspecify.annotations.Nullable;

/**
 * Finds the signals that were sent to a job.
 */
public final class SentSignals {

	private static final SqlStatement LIST_SENT_SIGNALS = SqlStatement.load(SentSignals.class, "list-sent-signals.sql");

	private final CallerTransaction transaction;

	public SentSignals(CallerTransaction transaction) {
		this.transaction = transaction;
	}

	public Page<SentSignal> list(UUID jobId, @Nullable String after, int max) {
		List<Row> rows = this.transaction.query(LIST_SENT_SIGNALS,
				ListedRow.pageParameters(after, max)
					.addValue("job_id", jobId)
					.addValue("max_bytes", HeapShare.MAX_PAGE_BYTES),
				(row, index) -> new Row(read(row), row.getBoolean("fills_page")));
		return ListedRow.page(rows.stream().map(Row::signal).toList(),
				(rows.stream().anyMatch(Row::fillsPage)) ? rows.size() : max);
	}

	private static ListedRow<SentSignal> read(ResultSet row) throws SQLException {
		SentSignal signal = new StoredSignal(row.getString("signal"), row.getObject("question_id", UUID.class),
				SqlValues.instant(row, "emitted_at"), row.getString("by"), row.getString("reason"),
				row.getString("payload"), row.getString("step"), row.getBoolean("discarded"),
				row.getString("discard_message"));
		return ListedRow.of(row, signal, signal.at(), row.getObject("id", UUID.class));
	}

	/**
	 * A listed signal, and whether the payloads up to this one have reached the page's
	 * size limit in bytes.
	 */
	private record Row(ListedRow<SentSignal> signal, boolean fillsPage) {
	}

	private record StoredSignal(String signal, @Nullable UUID questionId, Instant at, @Nullable String by,
			@Nullable String reason, String payload, @Nullable String step, boolean isDiscarded,
			@Nullable String discardMessage) implements SentSignal {

	}

}
