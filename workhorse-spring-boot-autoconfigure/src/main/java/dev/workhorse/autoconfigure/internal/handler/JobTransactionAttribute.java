package dev.workhorse.autoconfigure.internal.handler;

import java.lang.reflect.Method;
import java.util.stream.Stream;

import dev.workhorse.internal.handler.CurrentCall;

import org.springframework.transaction.interceptor.DelegatingTransactionAttribute;
import org.springframework.transaction.interceptor.RuleBasedTransactionAttribute;

/**
 * The rollback rules for one call of a {@code @Transactional} method inside a job. By
 * default, Spring commits on a checked exception, because it assumes that the method has
 * thrown it deliberately. This class rolls back instead if Workhorse has stopped the
 * handler, or if the work of a step has thrown a checked exception that the method does
 * not declare. An explicit rule of the application, such as {@code noRollbackFor}, takes
 * precedence.
 */
final class JobTransactionAttribute extends DelegatingTransactionAttribute {

	private final RuleBasedTransactionAttribute rules;

	private final Method method;

	private final CurrentCall call;

	private final long cancellationsSeenBefore;

	/**
	 * Whether around advice runs outside the transaction. Such advice may catch an
	 * exception as a fallback, and rely on the transaction having committed.
	 */
	private final boolean mayHaveFallback;

	JobTransactionAttribute(RuleBasedTransactionAttribute rules, Method method, CurrentCall call) {
		super(rules);
		this.rules = rules;
		this.method = method;
		this.call = call;
		this.cancellationsSeenBefore = call.cancellationsSeen();
		AdvisedCall proxyCall = AdvisedCall.of(method);
		this.mayHaveFallback = proxyCall != null && proxyCall.hasEnteredAroundAdvice();
	}

	@Override
	public boolean rollbackOn(Throwable ex) {
		if (ex instanceof RuntimeException || ex instanceof Error || hasRuleFor(ex)) {
			return super.rollbackOn(ex);
		}
		if (AdvisedCall.of(this.method) != null) {
			return this.call.isStopped()
					|| (!this.mayHaveFallback && !declares(ex) && this.call.mayRollBackForFailedStep(ex));
		}
		// This is a service that the handler calls. The handler may catch its exception
		// and rely on its commit, so roll back only if the stop of the job has reached
		// this code.
		return this.call.wasCodeCutShortByStopSince(this.cancellationsSeenBefore);
	}

	private boolean hasRuleFor(Throwable ex) {
		return this.rules.getRollbackRules()
			.stream()
			.anyMatch((rule) -> !(rule instanceof RollbackOnStopRule) && rule.getDepth(ex) >= 0);
	}

	private boolean declares(Throwable ex) {
		return Stream.of(this.method.getExceptionTypes()).anyMatch((type) -> type.isInstance(ex));
	}

}
