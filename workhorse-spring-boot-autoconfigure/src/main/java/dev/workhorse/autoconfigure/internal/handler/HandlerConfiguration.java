package dev.workhorse.autoconfigure.internal.handler;

import dev.workhorse.runtime.Workhorse;

import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/**
 * The beans that find annotated handlers.
 */
@Configuration(proxyBeanMethods = false)
@ConditionalOnMissingBean(Workhorse.class)
public final class HandlerConfiguration {

	@Bean
	static AnnotationValues workhorseAnnotationValues(ConfigurableListableBeanFactory beanFactory) {
		return new AnnotationValues(beanFactory);
	}

	@Bean
	static LateHandlerDetector workhorseLateHandlerDetector() {
		return new LateHandlerDetector();
	}

	@Bean
	static HandlerAdvice workhorseHandlerAdvice() {
		return new HandlerAdvice();
	}

	@Bean
	static JobHandlerBeans workhorseJobHandlerBeans(ConfigurableListableBeanFactory beanFactory,
			AnnotationValues values, LateHandlerDetector lateHandlers) {
		return new JobHandlerBeans(beanFactory, values, lateHandlers);
	}

}
