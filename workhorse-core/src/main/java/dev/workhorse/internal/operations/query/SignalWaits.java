package dev.workhorse.internal.operations.query;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

import dev.workhorse.internal.sql.SqlStatement;
import dev.workhorse.internal.sql.SqlValues;
import dev.workhorse.internal.transaction.CallerTransaction;
import dev.workhorse.operations.Page;
import dev.workhorse.workflow.SignalWait;
import org.jspecify.annotations.Nullable;

import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;

/**
 * Finds the jobs that wait for a signal, or for the answer to a question.
 */
public final class SignalWaits {

	private static final SqlStatement LIST_SIGNAL_WAITS = SqlStatement.load(SignalWaits.class, "list-signal-waits.sql");

	private static final SqlStatement FIND_SIGNAL_WAIT = SqlStatement.load(SignalWaits.class, "find-signal-wait.sql");

	private final CallerTransaction transaction;

	public SignalWaits(CallerTransaction transaction) {
		this.transaction = transaction;
	}

	public Page<SignalWait> list(@Nullable String after, int max) {
		MapSqlParameterSource values = ListedRow.pageParameters(after, max).addValue("nil", new UUID(0, 0));
		return ListedRow.page(this.transaction.query(LIST_SIGNAL_WAITS, values, (row, index) -> {
			SignalWait wait = read(row, index);
			return ListedRow.of(row, wait, wait.since(), wait.jobId());
		}), max);
	}

	public Optional<SignalWait> find(UUID jobId) {
		return this.transaction.query(FIND_SIGNAL_WAIT, new MapSqlParameterSource("job_id", jobId), SignalWaits::read)
			.stream()
			.findFirst();
	}

	private static SignalWait read(ResultSet row, int index) throws SQLException {
		return new StoredWait(row.getObject("job_id", UUID.class), row.getString("queue"), row.getString("type"),
				row.getString("step"), row.getString("signal"), row.getObject("question_id", UUID.class),
				row.getString("question_excerpt"), SqlValues.instant(row, "since"),
				SqlValues.instantOrNull(row, "until"), SqlValues.texts(row, "tags"), row.getString("payload_excerpt"),
				row.getString("answer_schema"));
	}

	private record StoredWait(UUID jobId, String queue, String type, String step, String signal,
			@Nullable UUID questionId, @Nullable String questionExcerpt, Instant since, @Nullable Instant until,
			List<String> tags, @Nullable String payloadExcerpt, @Nullable String answerSchema) implements SignalWait {

	}

}
