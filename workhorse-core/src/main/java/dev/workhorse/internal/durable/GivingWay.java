package dev.workhorse.internal.durable;

import org.springframework.transaction.support.TransactionSynchronization;

/**
 * Thrown through a handler whose transaction may keep an effect from being stored, so
 * that the handler rolls back and runs again. It is an {@code Error}, so that no
 * {@code catch (Exception)} mistakes it for a failure of the effect's work. If the
 * handler catches it anyway, it prevents the commit as a transaction synchronization.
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
