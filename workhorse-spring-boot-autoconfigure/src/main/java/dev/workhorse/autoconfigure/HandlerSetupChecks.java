package dev.workhorse.autoconfigure;

import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.internal.operations.reports.Internals;
import dev.workhorse.internal.setup.SetupWarning;
import dev.workhorse.internal.setup.SetupWarnings;
import dev.workhorse.internal.view.WorkerStatus;
import dev.workhorse.runtime.Workhorse;

import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;

/**
 * The checks for handlers that would never get a job, as far as they need the
 * application's beans.
 */
final class HandlerSetupChecks {

	private final ConfigurableListableBeanFactory beanFactory;

	private final SetupWarnings warnings;

	HandlerSetupChecks(ConfigurableListableBeanFactory beanFactory, SetupWarnings warnings) {
		this.beanFactory = beanFactory;
		this.warnings = warnings;
	}

	void warnOfUnregisteredBeans(Workhorse workhorse) {
		for (String name : this.beanFactory.getBeanNamesForType(HandlerDefinition.class, false, false)) {
			if (Internals.of(workhorse).isRunning() && isForgotten(name, Internals.of(workhorse).workerStatus())) {
				this.warnings.report(SetupWarning.UNREGISTERED_HANDLER,
						"Bean '{}' is a HandlerDefinition that nothing registers, so this node does not run its jobs. "
								+ "Add: @Bean WorkhorseCustomizer register(@Qualifier(\"{}\") HandlerDefinition handler) "
								+ "{ return (builder) -> builder.handler(handler); }",
						name, name);
			}
		}
	}

	private boolean isForgotten(String name, WorkerStatus worker) {
		// Code that injects the bean may register it only on some nodes.
		if (!worker.enabled() || this.beanFactory.getDependentBeans(name).length > 0) {
			return false;
		}
		// Do not create a lazy bean: if it does not exist yet, nothing has registered it.
		if (!this.beanFactory.containsSingleton(name)) {
			return true;
		}
		return this.beanFactory.getSingleton(name) instanceof HandlerDefinition handler
				&& !worker.types().contains(handler.type());
	}

}
