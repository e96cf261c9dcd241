package dev.workhorse.autoconfigure.internal.handler;

import java.io.Serializable;
import java.lang.reflect.Method;

import dev.workhorse.handler.SuspendExecution;
import org.jspecify.annotations.Nullable;

import org.springframework.transaction.interceptor.DelegatingTransactionAttribute;
import org.springframework.transaction.interceptor.RuleBasedTransactionAttribute;
import org.springframework.transaction.interceptor.TransactionAspectSupport;
import org.springframework.transaction.interceptor.TransactionAttribute;
import org.springframework.transaction.interceptor.TransactionAttributeSource;

/**
 * Makes every exception roll back the transaction of a handler method that the worker has
 * called. Spring would commit on a checked one, and the retry would repeat those writes.
 * A service keeps Spring's rule, because the handler may catch its exception.
 *
 * @param source the application's source
 */
record HandlerAttributeSource(TransactionAttributeSource source) implements TransactionAttributeSource, Serializable {

	/**
	 * Put this source in front of that of a transaction interceptor or a woven aspect,
	 * which asks it at the start of each call.
	 */
	static void addTo(TransactionAspectSupport advice) {
		TransactionAttributeSource source = advice.getTransactionAttributeSource();
		if (source != null && !(source instanceof HandlerAttributeSource)) {
			advice.setTransactionAttributeSource(new HandlerAttributeSource(source));
		}
	}

	@Override
	public boolean isCandidateClass(Class<?> targetClass) {
		return this.source.isCandidateClass(targetClass);
	}

	@Override
	public @Nullable TransactionAttribute getTransactionAttribute(Method method, @Nullable Class<?> targetClass) {
		TransactionAttribute attribute = this.source.getTransactionAttribute(method, targetClass);
		return (attribute instanceof RuleBasedTransactionAttribute rules && AdvisedCall.isCalledByWorker(method))
				? new HandlerAttribute(rules) : attribute;
	}

	private static final class HandlerAttribute extends DelegatingTransactionAttribute {

		private final RuleBasedTransactionAttribute rules;

		HandlerAttribute(RuleBasedTransactionAttribute rules) {
			super(rules);
			this.rules = rules;
		}

		@Override
		public boolean rollbackOn(Throwable ex) {
			if (ex instanceof SuspendExecution) {
				return false;
			}
			boolean hasRule = this.rules.getRollbackRules().stream().anyMatch((rule) -> rule.getDepth(ex) >= 0);
			return !hasRule || this.rules.rollbackOn(ex);
		}

	}

}
