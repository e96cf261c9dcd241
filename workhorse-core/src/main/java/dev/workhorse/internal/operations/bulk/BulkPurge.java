package dev.workhorse.internal.operations.bulk;

import java.time.Duration;

import dev.workhorse.internal.removal.JobRemoval;
import dev.workhorse.internal.sql.AuditValues;
import dev.workhorse.internal.transaction.Session;
import dev.workhorse.internal.wakeup.WakeUps;

/**
 * Removes jobs that are not running. A node may have prefetched a job, claiming it before
 * a handler thread is free. That node is asked to remove the job, and does so unless the
 * handler has begun. Such a job does not count as removed here.
 *
 * @param wakeUps notifies the workers
 */
record BulkPurge(WakeUps wakeUps) implements BulkOperation {

	@Override
	public Effect effect() {
		return Effect.DELETES;
	}

	@Override
	public Changes apply(Session session, Slice slice) {
		JobRemoval removal = new JobRemoval(session.jdbc(), AuditValues.json(slice.audit()).toString());
		boolean claimed = removal.requestPurge(slice.ids());
		int removed = removal.purge(slice.ids());
		return new Changes(removed, removed, () -> notifyWorkers(claimed));
	}

	private void notifyWorkers(boolean claimed) {
		if (claimed) {
			this.wakeUps.revokeClaimsAhead();
		}
		this.wakeUps.wakePromoterAfter(Duration.ZERO);
	}

}
