package dev.workhorse.internal.durable;

import org.springframework.transaction.support.TransactionSynchronization;

/**
 * Leaves a handler whose transaction may keep an effect from being stored. It is an
 * {@code Error}, so that no {@code catch (Exception)} takes it for a failure of the
 * effect's call. If the handler catches it all the same, it prevents the commit.
 */
final class RollbackAndRerun extends Error implements TransactionSynchronization {

	RollbackAndRerun(String what) {
		super("The handler runs again once %s is stored; do not catch this".formatted(what), null, false, false);
	}

	@Override
	public void beforeCommit(boolean readOnly) {
		throw this;
	}

}
