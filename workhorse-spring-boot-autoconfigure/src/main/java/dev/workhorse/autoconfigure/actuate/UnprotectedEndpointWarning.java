package dev.workhorse.autoconfigure.actuate;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.actuate.autoconfigure.web.server.ManagementPortType;
import org.springframework.context.ApplicationContext;
import org.springframework.core.env.Environment;
import org.springframework.util.ClassUtils;

/**
 * Warns if the page is on the application's port without a login. An application that
 * exposes all endpoints gets it just by adding the starter.
 */
final class UnprotectedEndpointWarning implements SmartInitializingSingleton {

	private static final Logger logger = LoggerFactory.getLogger(UnprotectedEndpointWarning.class);

	private static final String ACCESS = "management.endpoint.workhorse.access";

	private static final String SERVLET_SECURITY = "springSecurityFilterChain";

	private static final String REACTIVE_SECURITY = "org.springframework.security.web.server.WebFilterChainProxy";

	private final ApplicationContext context;

	UnprotectedEndpointWarning(ApplicationContext context) {
		this.context = context;
	}

	@Override
	public void afterSingletonsInstantiated() {
		Environment environment = this.context.getEnvironment();
		if (ManagementPortType.get(environment) == ManagementPortType.SAME && !isChosen(environment)
				&& !hasSecurity()) {
			logger
				.warn("The actuator endpoint 'workhorse' is exposed over HTTP without Spring Security, so anybody who "
						+ "reaches the application sees its jobs; add Spring Security, set management.server.port, or set "
						+ "{}=none. If it is protected in another way, set that property to read-only", ACCESS);
		}
	}

	// Spring Boot refuses "access" together with the older "enabled".
	private static boolean isChosen(Environment environment) {
		return environment.containsProperty(ACCESS)
				|| environment.containsProperty("management.endpoint.workhorse.enabled");
	}

	private boolean hasSecurity() {
		ClassLoader loader = this.context.getClassLoader();
		return this.context.containsBean(SERVLET_SECURITY) || (ClassUtils.isPresent(REACTIVE_SECURITY, loader)
				&& this.context.getBeanNamesForType(ClassUtils.resolveClassName(REACTIVE_SECURITY, loader)).length > 0);
	}

}
