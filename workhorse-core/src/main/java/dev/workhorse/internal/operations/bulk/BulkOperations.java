package dev.workhorse.internal.operations.bulk;

import dev.workhorse.internal.key.KeyHasher;
import dev.workhorse.internal.operations.recovery.Dismissals;
import dev.workhorse.internal.operations.recovery.Redrives;
import dev.workhorse.internal.operations.recovery.Retries;
import dev.workhorse.internal.transaction.CallerTransaction;
import dev.workhorse.internal.wakeup.WakeUps;
import dev.workhorse.operations.BulkAction;

import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;

/**
 * Creates the operation for each kind of bulk action.
 *
 * @param retries retries dead letters
 * @param redrives starts dead letters over
 * @param dismissals dismisses dead letters
 * @param wakeUps notifies the workers
 */
record BulkOperations(Retries retries, Redrives redrives, Dismissals dismissals, WakeUps wakeUps) {

	BulkOperations(CallerTransaction transaction, KeyHasher hasher, WakeUps wakeUps) {
		this(new Retries(transaction, hasher, wakeUps), new Redrives(transaction, hasher, wakeUps),
				new Dismissals(transaction), wakeUps);
	}

	BulkOperation of(BulkAction.Kind kind) {
		return switch (kind) {
			case CANCEL -> new BulkCancel(this.wakeUps);
			case ABORT -> new BulkAbort(this.wakeUps);
			case PURGE -> new BulkPurge(this.wakeUps);
			case RUN_NOW -> new BulkRunNow(this.wakeUps);
			case RESCHEDULE -> new BulkReschedule(this.wakeUps);
			case CHANGE_PRIORITY -> new BulkChangePriority(this.wakeUps);
			case MOVE -> new BulkMove(this.wakeUps);
			case RETRY -> new BulkRetry(this.retries);
			case REDRIVE -> new BulkRedrive(this.redrives);
			case ERASE -> new BulkErase(this.wakeUps);
			case DISMISS -> new BulkDismiss(this.dismissals);
		};
	}

	/**
	 * Return the parameters that the statements of a count share.
	 */
	MapSqlParameterSource countParameters(PreparedAction action) {
		BulkOperation.Effect effect = of(action.kind()).effect();
		return action.values()
			.addValue("removes", effect.removes())
			.addValue("recovers", effect == BulkOperation.Effect.RECOVERS)
			.addValue("linked_id", CountList.LINKED.idFor(action.id()))
			.addValue("notes_id", CountList.RELATIVES.idFor(action.id()));
	}

}
