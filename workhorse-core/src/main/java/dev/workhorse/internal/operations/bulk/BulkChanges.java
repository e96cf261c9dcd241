package dev.workhorse.internal.operations.bulk;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;

import dev.workhorse.internal.durable.CancelChildren;
import dev.workhorse.internal.operations.control.DueTimes;
import dev.workhorse.internal.operations.recovery.Dismissals;
import dev.workhorse.internal.operations.recovery.Retries;
import dev.workhorse.internal.removal.JobRemoval;
import dev.workhorse.internal.sql.AuditValues;
import dev.workhorse.internal.sql.SchemaJdbc;
import dev.workhorse.internal.sql.SqlStatement;
import dev.workhorse.internal.transaction.Session;
import dev.workhorse.internal.wakeup.WakeUps;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.CancelOutcome;

/**
 * Changes the jobs of one step with the statements of the single actions, and collects
 * the wake-ups to send after the commit.
 */
final class BulkChanges {

	private static final SqlStatement REQUEST_JOB_PURGE = SqlStatement.load(BulkChanges.class, "request-job-purge.sql");

	private final Retries.Request request;

	private final Audit audit;

	private final Set<String> readyQueues = new HashSet<>();

	private final List<UUID> cancelRequests = new ArrayList<>();

	private final List<UUID> cancelled = new ArrayList<>();

	private final Set<UUID> retried = new HashSet<>();

	private boolean recall;

	BulkChanges(Retries.Request request) {
		this.request = request;
		this.audit = request.audit();
	}

	void retry(Retries retries, Session session, List<UUID> jobIds) {
		Retries.Slice slice = retries.retrySlice(session, jobIds, this.request);
		this.retried.addAll(slice.retried());
		this.retried.addAll(slice.repeated());
	}

	boolean apply(SchemaJdbc jdbc, PreparedAction action, UUID jobId, long rank) {
		return switch (action.kind()) {
			case CANCEL -> cancel(jdbc, jobId);
			case PURGE -> purge(jdbc, jobId);
			case RUN_NOW -> madeReady(DueTimes.runNow(jdbc, jobId, this.audit));
			case RESCHEDULE ->
				DueTimes.reschedule(jdbc, jobId, Objects.requireNonNull(action.runAt()), rank, this.audit);
			case RETRY -> this.retried.contains(jobId);
			case DISMISS -> Dismissals.dismissLocked(jdbc, List.of(jobId), this.audit) > 0;
		};
	}

	private boolean cancel(SchemaJdbc jdbc, UUID jobId) {
		CancelOutcome outcome = new JobRemoval(jdbc, AuditValues.json(this.audit).put("interrupt", false).toString())
			.cancelWithoutChildren(jobId);
		if (outcome == CancelOutcome.CANCELLED) {
			this.cancelled.add(jobId);
		}
		if (outcome == CancelOutcome.REQUESTED) {
			this.cancelRequests.add(jobId);
			this.recall = true;
		}
		return outcome != CancelOutcome.NOT_FOUND;
	}

	private boolean purge(SchemaJdbc jdbc, UUID jobId) {
		if (jdbc.update(REQUEST_JOB_PURGE, AuditValues.of(this.audit).addValue("id", jobId)) > 0) {
			this.recall = true;
		}
		else {
			new JobRemoval(jdbc, AuditValues.json(this.audit).toString()).purge(jobId);
		}
		return true;
	}

	private boolean madeReady(List<String> queues) {
		this.readyQueues.addAll(queues);
		return !queues.isEmpty();
	}

	void cancelChildren(SchemaJdbc jdbc) {
		CancelChildren.of(jdbc, this.cancelled);
	}

	void announce(WakeUps wakeUps) {
		this.cancelRequests.forEach((jobId) -> wakeUps.tell((listener) -> listener.onCancelRequested(jobId, false)));
		if (this.recall) {
			wakeUps.tell(WakeUps.Listener::onRecall);
		}
		this.readyQueues.forEach((queue) -> wakeUps.accepted(queue, 0));
		wakeUps.scheduled(Duration.ZERO);
	}

}
