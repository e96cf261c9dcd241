package dev.workhorse.autoconfigure.internal.handler;

import java.lang.reflect.Method;
import java.util.stream.Stream;

import dev.workhorse.internal.handler.CurrentCall;

import org.springframework.transaction.interceptor.DelegatingTransactionAttribute;
import org.springframework.transaction.interceptor.RuleBasedTransactionAttribute;

/**
 * The rules of one call of a {@code @Transactional} method in a job. Spring commits on a
 * checked exception, which it takes for a result that the method has chosen. This rolls
 * back if the exception comes from a stop, or passes undeclared from the work of a step.
 * A rule of the application, such as {@code noRollbackFor}, wins.
 */
final class JobTransactionAttribute extends DelegatingTransactionAttribute {

	private final RuleBasedTransactionAttribute rules;

	private final Method method;

	private final CurrentCall call;

	private final long cancellationsSeenBefore;

	/** Advice around the transaction may catch an exception, and rely on the commit. */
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
					|| (!this.mayHaveFallback && !declares(ex) && this.call.mayRollBackForStep(ex));
		}
		// the handler may catch the exception of a service, and rely on its commit
		return this.call.hasStopReachedCodeSince(this.cancellationsSeenBefore);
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
