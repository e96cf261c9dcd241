package dev.workhorse.autoconfigure.internal.properties;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

import org.springframework.boot.context.properties.bind.BindException;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;

/**
 * Finds properties that have no effect because of another property or the Java version.
 */
final class DependentProperties {

	private final Binder binder;

	private final List<String> warnings = new ArrayList<>();

	DependentProperties(Binder binder) {
		this.binder = binder;
	}

	/**
	 * Check every property whose effect depends on another property.
	 * @param queues the prefixes of the queues
	 * @return a warning for each property that is ignored
	 */
	List<String> findIneffectiveProperties(List<ConfigurationPropertyName> queues) {
		for (ConfigurationPropertyName queue : queues) {
			warnIfPeriodLacksLimit(queue.append("rate-period"), queue.append("rate-limit"));
			warnIfPeriodLacksLimit(queue.append("rate-period-per-key"), queue.append("rate-limit-per-key"));
		}
		warnIfRolesIgnored(KnownProperties.ENDPOINT.append("roles"), KnownProperties.ENDPOINT.append("show-values"));
		warnIfPerStoreIgnored(KnownProperties.ROOT.append("metrics.per-store"),
				KnownProperties.ROOT.append("metrics.interval"));
		warnIfVirtualThreadsAreMissing(KnownProperties.ROOT.append("worker.virtual-threads"));
		return this.warnings;
	}

	private void warnIfVirtualThreadsAreMissing(ConfigurationPropertyName virtualThreads) {
		if (Runtime.version().feature() < 21 && isSetTo(virtualThreads, Boolean.class, Boolean::booleanValue)) {
			warn(virtualThreads, "Virtual threads need Java 21 or later.");
		}
	}

	private void warnIfPeriodLacksLimit(ConfigurationPropertyName period, ConfigurationPropertyName limit) {
		if (isSetTo(period, Duration.class, (value) -> true)
				&& !isSetTo(limit, String.class, (value) -> !value.isBlank())) {
			warn(period, "Set '%s' to limit the rate.".formatted(limit));
		}
	}

	private void warnIfRolesIgnored(ConfigurationPropertyName roles, ConfigurationPropertyName show) {
		if (isSetTo(roles, String[].class, (value) -> value.length > 0)
				&& !isSetTo(show, String.class, (value) -> !value.matches("(?i)never|always|"))) {
			warn(roles, "Set '%s=when-authorized' to show values to these roles only.".formatted(show));
		}
	}

	private void warnIfPerStoreIgnored(ConfigurationPropertyName perStore, ConfigurationPropertyName interval) {
		if (isSetTo(perStore, Boolean.class, Boolean::booleanValue)
				&& isSetTo(interval, Duration.class, Duration::isZero)) {
			warn(perStore, "Set '%s' to more than 0 to count jobs.".formatted(interval));
		}
	}

	private <T> boolean isSetTo(ConfigurationPropertyName name, Class<T> type, Predicate<T> condition) {
		try {
			return this.binder.bind(name, Bindable.of(type), new DurationBindHandler(BindHandler.DEFAULT))
				.map(condition::test)
				.orElseGet(() -> false);
		}
		catch (BindException ex) {
			// Ignore an invalid value here; the properties class reports it when it is
			// bound.
			return false;
		}
	}

	private void warn(ConfigurationPropertyName name, String advice) {
		this.warnings.add("Property '%s' has no effect. %s".formatted(name, advice));
	}

}
