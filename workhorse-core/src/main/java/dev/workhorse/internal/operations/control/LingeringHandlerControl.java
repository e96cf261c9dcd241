package dev.workhorse.internal.operations.control;

import java.time.Instant;
import java.util.List;
import java.util.UUID;

import dev.workhorse.internal.sql.AuditValues;
import dev.workhorse.internal.sql.SqlStatement;
import dev.workhorse.internal.sql.SqlValues;
import dev.workhorse.internal.transaction.CallerTransaction;
import dev.workhorse.internal.view.LingeringHandler;
import dev.workhorse.internal.wakeup.WakeUps;
import dev.workhorse.operations.Audit;

import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;

/**
 * Lists lingering handlers, which still run although their attempt has ended. Releasing
 * one stops it from counting against concurrency limits.
 */
public final class LingeringHandlerControl {

	private static final SqlStatement LIST_LINGERING_HANDLERS = SqlStatement.load(LingeringHandlerControl.class,
			"list-lingering-handlers.sql");

	private static final SqlStatement RELEASE_LINGERING_HANDLERS = SqlStatement.load(LingeringHandlerControl.class,
			"release-lingering-handlers.sql");

	private final CallerTransaction transaction;

	private final WakeUps wakeUps;

	public LingeringHandlerControl(CallerTransaction transaction, WakeUps wakeUps) {
		this.transaction = transaction;
		this.wakeUps = wakeUps;
	}

	public List<LingeringHandler> list() {
		return this.transaction.query(LIST_LINGERING_HANDLERS, new MapSqlParameterSource(),
				(row, index) -> new Found(row.getObject("job_id", UUID.class), row.getString("queue"),
						row.getString("type"), row.getString("node"), row.getString("cause"),
						SqlValues.instant(row, "since")));
	}

	public boolean release(UUID jobId, Audit audit) {
		List<String> queues = this.transaction.write("release a lingering handler", RELEASE_LINGERING_HANDLERS,
				AuditValues.of(audit).addValue("id", jobId), (row, index) -> row.getString("queue"));
		this.transaction.afterCommit(() -> queues.forEach((queue) -> this.wakeUps.announceDueJob(queue, 0)));
		return !queues.isEmpty();
	}

	private record Found(UUID jobId, String queue, String type, String node, String cause,
			Instant since) implements LingeringHandler {
	}

}
