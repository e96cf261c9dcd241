package dev.workhorse.autoconfigure.internal.golive;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.beans.factory.config.SingletonBeanRegistry;
import org.springframework.boot.actuate.endpoint.EndpointId;
import org.springframework.boot.actuate.endpoint.web.PathMappedEndpoints;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.ApplicationContext;
import org.springframework.util.ClassUtils;

/**
 * The beans and properties of the application. Libraries that it may lack are named as
 * text, or used only in nested classes.
 *
 * @param context the application's context
 */
record Application(ApplicationContext context) {

	private static final boolean ACTUATOR_PRESENT = ClassUtils.isPresent(
			"org.springframework.boot.actuate.endpoint.web.PathMappedEndpoints", Application.class.getClassLoader());

	String property(String name) {
		return Binder.get(this.context.getEnvironment()).bind(name, String.class).orElseGet(() -> "");
	}

	List<String> listProperty(String name) {
		return Binder.get(this.context.getEnvironment()).bind(name, Bindable.listOf(String.class)).orElseGet(List::of);
	}

	Optional<Class<?>> findClass(String name) {
		ClassLoader loader = this.context.getClassLoader();
		return (ClassUtils.isPresent(name, loader)) ? Optional.of(ClassUtils.resolveClassName(name, loader))
				: Optional.empty();
	}

	/**
	 * Name the beans of a type, without creating any.
	 */
	List<String> beanNames(String type) {
		return findClass(type)
			.map((found) -> List
				.of(BeanFactoryUtils.beanNamesForTypeIncludingAncestors(this.context, found, true, false)))
			.orElseGet(List::of);
	}

	/**
	 * Whether a bean exists already. A lazy one does not until something needs it.
	 */
	boolean hasCreated(String beanName) {
		return Stream.iterate(this.context, Objects::nonNull, ApplicationContext::getParent)
			.anyMatch((each) -> each.getAutowireCapableBeanFactory() instanceof SingletonBeanRegistry singletons
					&& singletons.containsSingleton(beanName));
	}

	<T> List<T> beans(Class<T> type) {
		return this.context.getBeanProvider(type).stream().toList();
	}

	boolean hasWebEndpoints() {
		return ACTUATOR_PRESENT && WebEndpoints.exist(this);
	}

	/**
	 * Whether a negative port keeps the Actuator from listening.
	 */
	boolean hasClosedManagementPort() {
		Binder binder = Binder.get(this.context.getEnvironment());
		return binder.bind("management.server.port", Integer.class)
			.orElseGet(() -> binder.bind("server.port", Integer.class).orElseGet(() -> 0)) < 0;
	}

	/**
	 * Whether an Actuator endpoint is exposed over HTTP.
	 */
	boolean exposes(String endpoint) {
		return ACTUATOR_PRESENT && WebEndpoints.include(this, endpoint);
	}

	private static final class WebEndpoints {

		static boolean exist(Application application) {
			return !application.beans(PathMappedEndpoints.class).isEmpty();
		}

		static boolean include(Application application, String endpoint) {
			return application.beans(PathMappedEndpoints.class)
				.stream()
				.anyMatch((endpoints) -> endpoints.getEndpoint(EndpointId.of(endpoint)) != null);
		}

	}

}
