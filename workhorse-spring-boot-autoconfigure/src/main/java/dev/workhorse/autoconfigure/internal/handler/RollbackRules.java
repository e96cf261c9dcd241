package dev.workhorse.autoconfigure.internal.handler;

import dev.workhorse.handler.SuspendExecution;

import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.core.PriorityOrdered;
import org.springframework.transaction.annotation.AnnotationTransactionAttributeSource;
import org.springframework.transaction.interceptor.NoRollbackRuleAttribute;

/**
 * Adds two default rules to every {@code @Transactional} method, which match only in
 * jobs. A wait commits, although {@link SuspendExecution} is an {@code Error}, and
 * {@linkplain StopsRollBack a stop rolls back}. Runs first, since Spring caches the rules
 * of a method when it creates the proxy.
 */
public final class RollbackRules implements BeanPostProcessor, PriorityOrdered {

	@Override
	public Object postProcessBeforeInitialization(Object bean, String beanName) {
		if (bean instanceof AnnotationTransactionAttributeSource annotations) {
			annotations.addDefaultRollbackRule(new NoRollbackRuleAttribute(SuspendExecution.class));
			annotations.addDefaultRollbackRule(new StopsRollBack());
		}
		return bean;
	}

	@Override
	public int getOrder() {
		return HIGHEST_PRECEDENCE;
	}

}
