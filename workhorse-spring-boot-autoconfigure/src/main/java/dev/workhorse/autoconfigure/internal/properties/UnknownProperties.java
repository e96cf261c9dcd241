package dev.workhorse.autoconfigure.internal.properties;

import java.util.List;
import java.util.Set;

import dev.workhorse.autoconfigure.internal.startup.StartupException;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.properties.bind.BindContext;
import org.springframework.boot.context.properties.bind.BindException;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.UnboundConfigurationPropertiesException;
import org.springframework.boot.context.properties.bind.handler.NoUnboundElementsBindHandler;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.UnboundElementsSourceFilter;
import org.springframework.core.env.SystemEnvironmentPropertySource;

/**
 * Refuses the properties under Workhorse's prefixes that nothing reads. Like Spring Boot,
 * it leaves out environment variables and system properties, which others set too.
 */
final class UnknownProperties extends NoUnboundElementsBindHandler {

	/** The properties that are not part of {@link WorkhorseProperties}. */
	private static final List<String> READ_ELSEWHERE = List.of("management.endpoint.workhorse.access",
			"management.endpoint.workhorse.anonymous-access", "management.endpoint.workhorse.cache.time-to-live",
			"management.endpoint.workhorse.enabled", "management.endpoint.workhorse.roles",
			"management.endpoint.workhorse.show-values", "management.endpoint.workhorse.startable-types",
			"workhorse.advice.hide-waits-from", "workhorse.attempt-log.level", "workhorse.enabled",
			"workhorse.go-live.accept", "workhorse.metrics.interval", "workhorse.metrics.per-store",
			"workhorse.test.emit-schema", "workhorse.test.postgres.directory", "workhorse.test.schema",
			"workhorse.test.strict", "workhorse.test.workers", "workhorse.web.problem-details");

	private UnknownProperties() {
		super(BindHandler.DEFAULT, UnknownProperties::isChecked);
	}

	private static boolean isChecked(ConfigurationPropertySource source) {
		return new UnboundElementsSourceFilter().apply(source)
				&& !(source.getUnderlyingSource() instanceof SystemEnvironmentPropertySource);
	}

	static void refuse(Binder binder) {
		// The handler remembers the names of all calls, and each call checks its prefix.
		BindHandler handler = new UnknownProperties();
		try {
			READ_ELSEWHERE.forEach((name) -> binder.bind(name, Bindable.listOf(String.class), handler));
			binder.bind("workhorse", Bindable.of(WorkhorseProperties.class), handler);
			binder.bind("management.endpoint.workhorse", Bindable.of(Object.class), handler);
		}
		catch (BindException ex) {
			throw (ex.getCause() instanceof UnboundConfigurationPropertiesException unbound)
					? refusal(unbound.getUnboundProperties()) : ex;
		}
	}

	// It has no cause, for which Spring Boot would log the values. They may be secrets.
	private static StartupException refusal(Set<ConfigurationProperty> unknown) {
		List<String> names = unknown.stream()
			.map((property) -> "'%s' (%s)".formatted(property.getName(), property.getOrigin()))
			.toList();
		return new StartupException("Workhorse has no property " + String.join(" or ", names),
				"Correct the name, or move a property of your own to another prefix. Put a queue's name in brackets "
						+ "if it has a dot, as in workhorse.worker.queues[mail.out].concurrency",
				null);
	}

	// A name is known once it is asked for. The superclass would refuse an empty value.
	@Override
	public <T> Bindable<T> onStart(ConfigurationPropertyName name, Bindable<T> target, BindContext context) {
		onSuccess(name, target, context, name);
		return target;
	}

	// An invalid value is reported when its bean is bound, with the application's
	// converters.
	@Override
	public @Nullable Object onFailure(ConfigurationPropertyName name, Bindable<?> target, BindContext context,
			Exception error) throws Exception {
		if (error instanceof UnboundConfigurationPropertiesException) {
			throw error;
		}
		return null;
	}

}
