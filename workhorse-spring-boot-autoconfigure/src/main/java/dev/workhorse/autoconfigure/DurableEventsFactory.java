package dev.workhorse.autoconfigure;

import java.lang.reflect.Method;

import org.springframework.beans.factory.BeanFactory;
import org.springframework.context.ApplicationListener;
import org.springframework.context.PayloadApplicationEvent;
import org.springframework.context.event.EventListenerFactory;
import org.springframework.core.Ordered;

/**
 * Connects {@link DurableEvents} when Spring connects all {@code @EventListener} methods,
 * so that both hear the same events. The listener is not a bean, because Spring
 * disconnects those while other beans are still shutting down.
 */
final class DurableEventsFactory implements EventListenerFactory, Ordered {

	private final BeanFactory beanFactory;

	DurableEventsFactory(BeanFactory beanFactory) {
		this.beanFactory = beanFactory;
	}

	@Override
	public boolean supportsMethod(Method method) {
		return method.getDeclaringClass() == DurableEvents.class;
	}

	@Override
	public ApplicationListener<?> createApplicationListener(String beanName, Class<?> type, Method method) {
		this.beanFactory.getBean(JobHandlerBeans.class).discoverEarly();
		DurableEvents events = this.beanFactory.getBean(beanName, DurableEvents.class);
		this.beanFactory.getBean(EarlyEvents.class).report(events);
		return new Listener(events);
	}

	@Override
	public int getOrder() {
		return HIGHEST_PRECEDENCE;
	}

	private record Listener(DurableEvents events) implements ApplicationListener<PayloadApplicationEvent<?>>, Ordered {

		@Override
		public void onApplicationEvent(PayloadApplicationEvent<?> event) {
			this.events.store(event);
		}

		/**
		 * Stay on the publisher's thread, which has the transaction.
		 */
		@Override
		public boolean supportsAsyncExecution() {
			return false;
		}

		/**
		 * Come before other listeners, whose exceptions end the publication.
		 */
		@Override
		public int getOrder() {
			return HIGHEST_PRECEDENCE;
		}

	}

}
