package dev.workhorse.autoconfigure.internal.handler;

import dev.workhorse.internal.handler.CurrentCall;

import org.springframework.transaction.interceptor.RollbackRuleAttribute;

/**
 * A rollback rule that matches any exception once Workhorse has stopped the handler on
 * the current thread. Without it, a service that the handler calls would commit
 * half-finished work on a checked exception, such as {@link InterruptedException}. A rule
 * of the application, such as {@code noRollbackFor}, is a closer match and takes
 * precedence. The rule never matches on threads that run no handler.
 */
final class RollbackOnStopRule extends RollbackRuleAttribute {

	private static final int NO_MATCH = -1;

	/**
	 * Spring applies the matching rollback rule with the lowest depth, so any other
	 * matching rule wins against this depth.
	 */
	private static final int WEAKEST_MATCH_DEPTH = Integer.MAX_VALUE - 1;

	RollbackOnStopRule() {
		super(RollbackOnStopRule.class.getName());
	}

	@Override
	public int getDepth(Throwable exception) {
		CurrentCall call = CurrentCall.current();
		return (call != null && call.wasCutShort()) ? WEAKEST_MATCH_DEPTH : NO_MATCH;
	}

}
