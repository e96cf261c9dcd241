package dev.workhorse.internal.durable;

import org.springframework.transaction.support.TransactionSynchronization;

/**
 * Makes a handler roll back and run again. Thrown when the result of {@code job.effect}
 * cannot be stored, and the handler's own open transaction may be what blocks it. It is
 * an {@code Error}, so that no {@code catch (Exception)} mistakes it for a failure of the
 * effect's work. If the handler catches it anyway, this object, which is also registered
 * as a transaction synchronization, throws itself again before the commit.
 * <p>
 * Keep the name of this class: interceptors see it, and it is a value of the tag
 * {@code error} of the meter {@code workhorse.attempt}.
 */
final class GivingWay extends Error implements TransactionSynchronization {

	GivingWay(String what) {
		super("The handler runs again once %s is stored; do not catch this".formatted(what), null, false, false);
	}

	@Override
	public void beforeCommit(boolean readOnly) {
		throw this;
	}

}
