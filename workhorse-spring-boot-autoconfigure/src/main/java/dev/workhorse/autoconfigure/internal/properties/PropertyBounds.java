package dev.workhorse.autoconfigure.internal.properties;

import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;

import dev.workhorse.InvalidRequestException;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.properties.bind.DataObjectPropertyName;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;

/**
 * Translates the core's error about a setting that is out of bounds into an error that
 * names the configuration property. The bounds themselves are checked only in the core.
 */
public final class PropertyBounds {

	/**
	 * The configuration property for each field name that the core's validation errors
	 * use.
	 */
	private static final Map<String, Property> PROPERTIES_BY_FIELD = new HashMap<>();

	static {
		mapFieldToProperty("schema", "workhorse.schema.name", (properties) -> properties.schema().name());
		// Never show the value in an error, because it is a secret.
		mapFieldToProperty("pepper", "workhorse.keys.pepper", (properties) -> "");
		mapFieldToProperty("idempotencyTtl", "workhorse.enqueue.idempotency-ttl",
				(properties) -> properties.enqueue().idempotencyTtl());
		mapFieldToProperty("maxAttempts", "workhorse.enqueue.max-attempts",
				(properties) -> properties.enqueue().maxAttempts());
		mapFieldToProperty("retryPolicy", "workhorse.enqueue.retry-policy",
				(properties) -> properties.enqueue().retryPolicy());
		mapFieldToProperty("keyWait", "workhorse.enqueue.key-wait", (properties) -> properties.enqueue().keyWait());
		mapFieldToProperty("maxPayloadBytes", "workhorse.payload.max-size",
				(properties) -> properties.payload().maxSize());
		mapFieldToProperty("lease", "workhorse.worker.lease", (properties) -> properties.worker().lease());
		mapFieldToProperty("pollInterval", "workhorse.worker.poll-interval",
				(properties) -> properties.worker().pollInterval());
		mapFieldToProperty("maxPostponement", "workhorse.worker.max-postponement",
				(properties) -> properties.worker().maxPostponement());
		mapFieldToProperty("worker.executionTimeout", "workhorse.worker.execution-timeout",
				(properties) -> properties.worker().executionTimeout());
		mapFieldToProperty("queue", "workhorse.worker.queues", (properties) -> properties.worker().queues().keySet());
		mapFieldToProperty("retention.succeeded", "workhorse.retention.succeeded",
				(properties) -> properties.retention().succeeded());
		mapFieldToProperty("retention.failed", "workhorse.retention.failed",
				(properties) -> properties.retention().failed());
		mapFieldToProperty("retention.cancelled", "workhorse.retention.cancelled",
				(properties) -> properties.retention().cancelled());
		mapFieldToProperty("dedupeRetention", "workhorse.events.dedupe-retention",
				(properties) -> properties.events().dedupeRetention());
		mapFieldToProperty("retention.interval", "workhorse.retention.interval",
				(properties) -> properties.retention().interval());
	}

	private final WorkhorseProperties properties;

	public PropertyBounds(WorkhorseProperties properties) {
		this.properties = properties;
	}

	private static void mapFieldToProperty(String field, String property,
			Function<WorkhorseProperties, @Nullable Object> value) {
		PROPERTIES_BY_FIELD.put(field, new Property(property, value));
	}

	/**
	 * Run code that applies the settings, and report a value that is out of bounds under
	 * the name of its configuration property.
	 */
	public <T> T withPropertyErrors(Supplier<T> configuration) {
		try {
			return configuration.get();
		}
		catch (InvalidRequestException ex) {
			throw toPropertyViolation(ex);
		}
	}

	/**
	 * Apply the settings of one queue, and report a value that is out of bounds under its
	 * property, {@code workhorse.worker.queues.<name>.<setting>}.
	 */
	public static void withQueuePropertyErrors(String name, Runnable configuration) {
		try {
			configuration.run();
		}
		catch (InvalidRequestException ex) {
			String property = DataObjectPropertyName.toDashedForm(ex.field());
			throw violation("workhorse.worker.queues." + name + "." + property, ex.found(), ex.bound());
		}
	}

	private RuntimeException toPropertyViolation(InvalidRequestException ex) {
		// For a nested field such as retryPolicy.delay, fall back to the property of its
		// first segment.
		Property property = PROPERTIES_BY_FIELD.getOrDefault(ex.field(),
				PROPERTIES_BY_FIELD.get(ex.field().split("\\.", 2)[0]));
		if (property == null) {
			return ex;
		}
		return violation(property.name(), property.value().apply(this.properties), ex.bound());
	}

	public static InvalidConfigurationPropertyValueException violation(String property, @Nullable Object value,
			String bound) {
		return new InvalidConfigurationPropertyValueException(property, value,
				"'%s' must be %s".formatted(property, bound));
	}

	/**
	 * A configuration property whose value is passed to a setting of the core.
	 *
	 * @param name the name of the property
	 * @param value reads the configured value
	 */
	private record Property(String name, Function<WorkhorseProperties, @Nullable Object> value) {

	}

}
