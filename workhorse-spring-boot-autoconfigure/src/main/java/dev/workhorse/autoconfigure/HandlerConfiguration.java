package dev.workhorse.autoconfigure;

import dev.workhorse.Queue;
import dev.workhorse.operations.Jobs;
import dev.workhorse.payload.PayloadCodec;
import dev.workhorse.runtime.Workhorse;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/**
 * The beans that find annotated handlers and connect durable listeners.
 */
@Configuration(proxyBeanMethods = false)
@ConditionalOnMissingBean(Workhorse.class)
final class HandlerConfiguration {

	@Bean
	static AnnotationValues workhorseAnnotationValues(ConfigurableListableBeanFactory beanFactory) {
		return new AnnotationValues(beanFactory);
	}

	@Bean
	static LateHandlerDetector workhorseLateHandlerDetector() {
		return new LateHandlerDetector();
	}

	@Bean
	static JobHandlerBeans workhorseJobHandlerBeans(ConfigurableListableBeanFactory beanFactory, DurableEvents events,
			AnnotationValues values, LateHandlerDetector lateHandlers) {
		return new JobHandlerBeans(beanFactory, events, values, lateHandlers);
	}

	@Bean
	static DurableEvents workhorseDurableEvents(ObjectProvider<Queue> queue, ObjectProvider<Workhorse> workhorse,
			ObjectProvider<Jobs> jobs, ObjectProvider<PayloadCodec> codec, AnnotationValues values) {
		return new DurableEvents(queue, workhorse, new EventKeys(jobs, codec, values));
	}

	@Bean
	static DurableEventsFactory workhorseDurableEventsFactory() {
		return new DurableEventsFactory();
	}

	@Bean
	static EarlyEvents workhorseEarlyEvents() {
		return new EarlyEvents();
	}

	@Bean
	DurableEventsShutdown workhorseDurableEventsShutdown(ConfigurableApplicationContext context, DurableEvents events) {
		return new DurableEventsShutdown(context, events);
	}

}
