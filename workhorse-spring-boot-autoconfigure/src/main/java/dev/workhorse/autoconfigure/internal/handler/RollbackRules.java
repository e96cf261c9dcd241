package dev.workhorse.autoconfigure.internal.handler;

import dev.workhorse.handler.SuspendExecution;

import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.core.PriorityOrdered;
import org.springframework.transaction.annotation.AnnotationTransactionAttributeSource;
import org.springframework.transaction.interceptor.NoRollbackRuleAttribute;

/**
 * Lets every {@code @Transactional} method commit when a handler leaves it to wait.
 * Spring would roll back, because {@link SuspendExecution} is an {@code Error}. Runs
 * first, since Spring caches the rules of a method when it creates the proxy.
 */
public final class WaitsCommit implements BeanPostProcessor, PriorityOrdered {

	@Override
	public Object postProcessBeforeInitialization(Object bean, String beanName) {
		if (bean instanceof AnnotationTransactionAttributeSource annotations) {
			annotations.addDefaultRollbackRule(new NoRollbackRuleAttribute(SuspendExecution.class));
		}
		return bean;
	}

	@Override
	public int getOrder() {
		return HIGHEST_PRECEDENCE;
	}

}
