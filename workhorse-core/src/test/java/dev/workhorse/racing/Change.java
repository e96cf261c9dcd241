package dev.workhorse.racing;

import java.util.List;
import java.util.UUID;

import org.jspecify.annotations.Nullable;

/**
 * A committed change of a job, as {@code history.sql} records it.
 *
 * @param detail the dead letter of a redrive or failure job, the error type of a failure,
 * the work that replaced another, or whether a claim was made ahead
 * @param call the call that made the change, {@code null} if a worker did
 */
record Change(UUID job, Kind kind, @Nullable String detail, long at, long transactionStart, String transaction,
		@Nullable Call call) {

	boolean is(Kind... kinds) {
		return List.of(kinds).contains(this.kind);
	}

	boolean isEnd() {
		return is(Kind.SUCCEEDED, Kind.FAILED, Kind.CANCELLED, Kind.SUPERSEDED, Kind.PURGED);
	}

	boolean isRemoval() {
		return is(Kind.CANCELLED, Kind.PURGED);
	}

	boolean isRecovery() {
		return is(Kind.RETRIED, Kind.REDRIVE);
	}

	/** A time by which everyone could see the change. */
	long visibleAt() {
		return (this.call != null) ? this.call.end : Time.NEVER;
	}

	@Override
	public String toString() {
		return "%s%s in transaction %s since %s%s".formatted(this.kind,
				(this.detail != null) ? " (" + this.detail + ")" : "", this.transaction,
				Time.format(this.transactionStart), (this.call != null) ? " by " + this.call.label() : "");
	}

	enum Kind {

		SCHEDULED, READY, RUNNING, WAITING, SUCCEEDED, FAILED, CANCELLED, SUPERSEDED, PURGED, REPLACED, MOVED,
		ASKED_TO_STOP, RETRIED, REDRIVE, DISMISSED, FAILURE_JOB, ERASED

	}

}
