package dev.workhorse.autoconfigure.internal.event;

import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

import javax.sql.DataSource;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.ContextClosedEvent;

/**
 * Lets beans publish durable events from their destroy methods. Spring does not know that
 * a publisher needs the database, and might close the connection pool first. This class
 * therefore registers each publisher as dependent on the {@code DataSource}s.
 */
final class DurableEventsShutdown implements ApplicationListener<ContextClosedEvent> {

	private static final Logger logger = LoggerFactory.getLogger(DurableEventsShutdown.class);

	private final ConfigurableApplicationContext context;

	private final DurableEvents events;

	DurableEventsShutdown(ConfigurableApplicationContext context, DurableEvents events) {
		this.context = context;
		this.events = events;
	}

	@Override
	public void onApplicationEvent(ContextClosedEvent event) {
		if (!this.context.equals(event.getApplicationContext()) || !this.events.hasListeners()) {
			return;
		}
		this.events.cacheRequiredBeans();
		ConfigurableListableBeanFactory beanFactory = this.context.getBeanFactory();
		List<String> dataSources = List.of(beanFactory.getBeanNamesForType(DataSource.class, false, false));
		Set<String> neededByDataSources = new HashSet<>();
		dataSources.forEach((name) -> addWithDependencies(name, neededByDataSources));
		List<String> singletons = Arrays.asList(beanFactory.getSingletonNames());
		// Register the event-publishing beans as dependents of the DataSources in reverse
		// order of creation, so that Spring still destroys these beans in its usual
		// order.
		Collections.reverse(singletons);
		for (String name : singletons) {
			if (!neededByDataSources.contains(name) && isPublisher(beanFactory.getSingleton(name))) {
				dataSources.forEach((dataSource) -> beanFactory.registerDependentBean(dataSource, name));
			}
		}
	}

	private void addWithDependencies(String name, Set<String> names) {
		if (names.add(name)) {
			for (String dependency : this.context.getBeanFactory().getDependenciesForBean(name)) {
				addWithDependencies(dependency, names);
			}
		}
	}

	private static boolean isPublisher(@Nullable Object bean) {
		Class<?> type = (bean != null) ? AopProxyUtils.ultimateTargetClass(bean) : null;
		try {
			while (type != null && !type.getName().startsWith("org.springframework.")) {
				if (Arrays.stream(type.getDeclaredFields())
					.anyMatch((field) -> ApplicationEventPublisher.class.isAssignableFrom(field.getType()))) {
					return true;
				}
				type = type.getSuperclass();
			}
		}
		catch (LinkageError ex) {
			logger.debug("Could not inspect the fields of {}", type, ex);
		}
		return false;
	}

	@Override
	public boolean supportsAsyncExecution() {
		return false;
	}

}
