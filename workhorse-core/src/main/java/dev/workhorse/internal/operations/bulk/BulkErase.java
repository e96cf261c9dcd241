package dev.workhorse.internal.operations.bulk;

import java.time.Duration;
import java.util.List;
import java.util.UUID;

import dev.workhorse.internal.removal.JobErasure;
import dev.workhorse.internal.transaction.Session;
import dev.workhorse.internal.wakeup.WakeUps;

/**
 * Erases the data of jobs in any state, and asks running handlers to stop.
 *
 * @param wakeUps notifies the workers
 */
record BulkErase(WakeUps wakeUps) implements BulkOperation {

	@Override
	public Effect effect() {
		return Effect.ERASES;
	}

	@Override
	public Changes apply(Session session, Slice slice) {
		ErasedSlice jobs = new ErasedSlice(session.jdbc(), slice);
		JobErasure.ErasureResult erased = new JobErasure(session).erase(jobs::findJobsToErase, slice.audit());
		return new Changes(jobs.matchingJobCount(), erased.jobs(), () -> notifyWorkers(erased.claimed()));
	}

	private void notifyWorkers(List<UUID> claimed) {
		claimed.forEach(this.wakeUps::jobDataErased);
		this.wakeUps.dependenciesChanged();
		this.wakeUps.wakePromoterAfter(Duration.ZERO);
	}

}
