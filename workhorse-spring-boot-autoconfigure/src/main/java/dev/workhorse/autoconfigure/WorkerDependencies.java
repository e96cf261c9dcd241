package dev.workhorse.autoconfigure;

import java.util.HashSet;
import java.util.Set;
import java.util.stream.Stream;

import dev.workhorse.autoconfigure.internal.handler.JobHandlerBeans;
import dev.workhorse.observation.WorkhorseInterceptor;
import dev.workhorse.observation.WorkhorseListener;
import dev.workhorse.runtime.Workhorse;

import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.ApplicationListener;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.event.ContextClosedEvent;

/**
 * Makes the worker depend on the lifecycle beans that its handlers use, so that it stops
 * before them. No phase can do that, because the default phase is the highest. Other
 * beans keep their order, since they may await jobs while they stop.
 */
final class WorkerDependencies implements SmartInitializingSingleton, ApplicationListener<ContextClosedEvent> {

	static final String WORKER = "workhorseLifecycle";

	private final ConfigurableListableBeanFactory beans;

	WorkerDependencies(ConfigurableListableBeanFactory beans) {
		this.beans = beans;
	}

	@Override
	public void afterSingletonsInstantiated() {
		dependOnUsedBeans();
	}

	@Override
	public void onApplicationEvent(ContextClosedEvent event) {
		if (!this.beans.equals(event.getApplicationContext().getAutowireCapableBeanFactory())) {
			return;
		}
		// lazy beans have added dependencies since the start
		Set<String> used = dependOnUsedBeans();
		// Those must not pull the worker ahead of the others. Before now, this would
		// change the order of a start.
		namesOf(SmartLifecycle.class).takeWhile((name) -> !name.equals(WORKER))
			.filter((name) -> !used.contains(name) && hasDefaultPhase(name))
			.forEach((name) -> this.beans.registerDependentBean(WORKER, name));
	}

	private boolean hasDefaultPhase(String name) {
		return this.beans.getSingleton(name) instanceof SmartLifecycle bean
				&& bean.getPhase() == SmartLifecycle.DEFAULT_PHASE;
	}

	private Set<String> dependOnUsedBeans() {
		Set<String> used = new HashSet<>();
		this.beans.getBeanProvider(JobHandlerBeans.class)
			.ifAvailable((handlers) -> handlers.beanNames().forEach((name) -> collect(name, used)));
		Stream.of(Workhorse.class, WorkhorseCustomizer.class, WorkhorseInterceptor.class, WorkhorseListener.class)
			.flatMap(this::namesOf)
			.forEach((name) -> collect(name, used));
		namesOf(SmartLifecycle.class).filter(used::contains)
			.forEach((name) -> this.beans.registerDependentBean(name, WORKER));
		return used;
	}

	private void collect(String name, Set<String> used) {
		if (used.add(name)) {
			for (String dependency : this.beans.getDependenciesForBean(name)) {
				collect(dependency, used);
			}
		}
	}

	private Stream<String> namesOf(Class<?> type) {
		return Stream.of(this.beans.getBeanNamesForType(type, false, false));
	}

}
