package dev.workhorse.internal.operations.bulk;

import dev.workhorse.internal.operations.recovery.Dismissals;
import dev.workhorse.internal.transaction.Session;

/**
 * Dismisses dead letters.
 *
 * @param dismissals changes the jobs
 */
record BulkDismiss(Dismissals dismissals) implements BulkOperation {

	@Override
	public Effect effect() {
		return Effect.RECOVERS;
	}

	@Override
	public Changes apply(Session session, Slice slice) {
		return Changes.of(this.dismissals.dismissSlice(session, slice.ids(), slice.audit()));
	}

}
