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

	private final long cancellationsSeenAtStart;

	/**
	 * Whether an AOP around advice encloses the handler's transaction. Such advice may
	 * catch the handler's checked exception and run fallback code, which may rely on
	 * Spring having committed the transaction.
	 */
	private final boolean enclosedByAroundAdvice;

	JobTransactionAttribute(RuleBasedTransactionAttribute rules, Method method, CurrentCall call) {
		super(rules);
		this.rules = rules;
		this.method = method;
		this.call = call;
		this.cancellationsSeenAtStart = call.cancellationsSeen();
		AdvisedCall proxyCall = AdvisedCall.of(method);
		this.enclosedByAroundAdvice = proxyCall != null && proxyCall.hasEnteredAroundAdvice();
	}

	@Override
	public boolean rollbackOn(Throwable ex) {
		if (ex instanceof RuntimeException || ex instanceof Error || hasRuleFor(ex)) {
			return super.rollbackOn(ex);
		}
		if (AdvisedCall.of(this.method) != null) {
			return this.call.isStopped() || (!this.enclosedByAroundAdvice && !methodDeclaresException(ex)
					&& this.call.mayRollBackForFailedStep(ex));
		}
		// This transactional method is not the handler, but a service that the handler
		// calls. The handler may catch its exception and rely on its commit. So roll back
		// only if Workhorse has stopped the job in a way that may have cut this method
		// short, such as by an interrupt.
		return this.call.wasCodeCutShortByStopSince(this.cancellationsSeenAtStart);
	}

	private boolean hasRuleFor(Throwable ex) {
		return this.rules.getRollbackRules()
			.stream()
			.anyMatch((rule) -> !(rule instanceof RollbackOnStopRule) && rule.getDepth(ex) >= 0);
	}

	private boolean methodDeclaresException(Throwable ex) {
		return Stream.of(this.method.getExceptionTypes()).anyMatch((type) -> type.isInstance(ex));
	}

}
