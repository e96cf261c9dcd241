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
 * Says which property is to blame when the core finds a setting out of its bounds. The
 * bounds themselves are known in one place, the core.
 */
public final class PropertyBounds {

	private static final Map<String, Property> PROPERTIES = new HashMap<>();

	static {
		add("schema", "workhorse.schema.name", (properties) -> properties.schema().name());
		// never the value, which is a secret
		add("pepper", "workhorse.keys.pepper", (properties) -> "");
		add("idempotencyTtl", "workhorse.enqueue.idempotency-ttl",
				(properties) -> properties.enqueue().idempotencyTtl());
		add("maxAttempts", "workhorse.enqueue.max-attempts", (properties) -> properties.enqueue().maxAttempts());
		add("retryPolicy", "workhorse.enqueue.retry-policy", (properties) -> properties.enqueue().retryPolicy());
		add("keyWait", "workhorse.enqueue.key-wait", (properties) -> properties.enqueue().keyWait());
		add("maxPayloadBytes", "workhorse.payload.max-size", (properties) -> properties.payload().maxSize());
		add("lease", "workhorse.worker.lease", (properties) -> properties.worker().lease());
		add("pollInterval", "workhorse.worker.poll-interval", (properties) -> properties.worker().pollInterval());
		add("maxPostponement", "workhorse.worker.max-postponement",
				(properties) -> properties.worker().maxPostponement());
		add("queue", "workhorse.worker.queues", (properties) -> properties.worker().queues().keySet());
		add("retention.succeeded", "workhorse.retention.succeeded", (properties) -> properties.retention().succeeded());
		add("retention.failed", "workhorse.retention.failed", (properties) -> properties.retention().failed());
		add("retention.cancelled", "workhorse.retention.cancelled", (properties) -> properties.retention().cancelled());
		add("dedupeRetention", "workhorse.events.dedupe-retention",
				(properties) -> properties.events().dedupeRetention());
		add("retention.interval", "workhorse.retention.interval", (properties) -> properties.retention().interval());
	}

	private final WorkhorseProperties properties;

	public PropertyBounds(WorkhorseProperties properties) {
		this.properties = properties;
	}

	private static void add(String field, String property, Function<WorkhorseProperties, @Nullable Object> value) {
		PROPERTIES.put(field, new Property(property, value));
	}

	public <T> T check(Supplier<T> configuration) {
		try {
			return configuration.get();
		}
		catch (InvalidRequestException ex) {
			throw toPropertyViolation(ex);
		}
	}

	/**
	 * Blame the property of one queue, which has the name of the setting.
	 */
	public static void checkQueue(String name, Runnable configuration) {
		try {
			configuration.run();
		}
		catch (InvalidRequestException ex) {
			String property = DataObjectPropertyName.toDashedForm(ex.field());
			InvalidConfigurationPropertyValueException invalid = violation(
					"workhorse.worker.queues." + name + "." + property, ex.found(), ex.bound());
			invalid.initCause(ex);
			throw invalid;
		}
	}

	private RuntimeException toPropertyViolation(InvalidRequestException ex) {
		// retryPolicy.delay is a part of retryPolicy
		Property property = PROPERTIES.getOrDefault(ex.field(), PROPERTIES.get(ex.field().split("\\.", 2)[0]));
		if (property == null) {
			return ex;
		}
		InvalidConfigurationPropertyValueException invalid = violation(property.name(),
				property.value().apply(this.properties), ex.bound());
		invalid.initCause(ex);
		return invalid;
	}

	public static InvalidConfigurationPropertyValueException violation(String property, @Nullable Object value,
			String bound) {
		return new InvalidConfigurationPropertyValueException(property, value,
				"'%s' must be %s".formatted(property, bound));
	}

	/**
	 * A property that ends in a setting of the core.
	 *
	 * @param name the name of the property
	 * @param value reads what it is set to
	 */
	private record Property(String name, Function<WorkhorseProperties, @Nullable Object> value) {

	}

}
