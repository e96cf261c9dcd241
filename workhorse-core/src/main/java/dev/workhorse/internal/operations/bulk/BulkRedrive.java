package dev.workhorse.internal.operations.bulk;

import dev.workhorse.internal.operations.recovery.Redrives;
import dev.workhorse.internal.transaction.Session;

/**
 * Starts dead letters over as new jobs.
 *
 * @param redrives creates the jobs
 */
record BulkRedrive(Redrives redrives) implements BulkOperation {

	@Override
	public Effect effect() {
		return Effect.RECOVERS;
	}

	@Override
	public Changes apply(Session session, Slice slice) {
		return Changes.of(this.redrives.redriveSlice(session, slice.ids(), slice.requestId(), slice.audit()).size());
	}

}
