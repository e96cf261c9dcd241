package dev.workhorse.internal.operations.control;

import dev.workhorse.Bounds;
import dev.workhorse.internal.sql.AuditValues;
import dev.workhorse.internal.sql.SqlStatement;
import dev.workhorse.internal.transaction.CallerTransaction;
import dev.workhorse.internal.wakeup.WakeUps;
import dev.workhorse.operations.Audit;

import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;

/**
 * Pauses and resumes queues.
 */
public final class QueueControl {

	private static final SqlStatement PAUSE_QUEUE = SqlStatement.load(QueueControl.class, "pause-queue.sql");

	private static final SqlStatement RESUME_QUEUE = SqlStatement.load(QueueControl.class, "resume-queue.sql");

	private final CallerTransaction transaction;

	private final WakeUps wakeUps;

	public QueueControl(CallerTransaction transaction, WakeUps wakeUps) {
		this.transaction = transaction;
		this.wakeUps = wakeUps;
	}

	public boolean pause(String queue, Audit audit) {
		boolean paused = this.transaction.change("pause a queue", PAUSE_QUEUE,
				AuditValues.of(audit).addValue("queue", Bounds.name("queue", queue)));
		recall();
		return paused;
	}

	public boolean resume(String queue) {
		boolean resumed = this.transaction.change("resume a queue", RESUME_QUEUE,
				new MapSqlParameterSource("queue", Bounds.name("queue", queue)));
		if (resumed) {
			this.transaction.afterCommit(() -> this.wakeUps.accepted(queue, 0));
		}
		return resumed;
	}

	private void recall() {
		this.transaction.afterCommit(() -> this.wakeUps.tell(WakeUps.Listener::onRecall));
	}

}
