package dev.workhorse.autoconfigure.internal.handler;

import dev.workhorse.internal.handler.CurrentCall;

import org.springframework.transaction.interceptor.RollbackRuleAttribute;

/**
 * Rolls back for any exception once Workhorse has stopped the thread's handler. Spring
 * would commit half the work on a checked one, such as {@link InterruptedException}. A
 * rule that the application has written, such as {@code noRollbackFor}, is closer and
 * wins. Other threads never match. If the interceptor is a bean,
 * {@link JobTransactionAttribute} decides instead.
 */
final class RollbackOnStopRule extends RollbackRuleAttribute {

	private static final int NO_MATCH = -1;

	private static final int WEAKEST_MATCH_DEPTH = Integer.MAX_VALUE - 1;

	RollbackOnStopRule() {
		super(RollbackOnStopRule.class.getName());
	}

	@Override
	public int getDepth(Throwable exception) {
		CurrentCall call = CurrentCall.current();
		return (call != null && call.isStopped()) ? WEAKEST_MATCH_DEPTH : NO_MATCH;
	}

}
