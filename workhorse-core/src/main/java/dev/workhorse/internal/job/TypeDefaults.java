package dev.workhorse.internal.job;

import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

import dev.workhorse.JobOptions;
import dev.workhorse.JobType;
import dev.workhorse.PayloadType;
import dev.workhorse.handler.HandlerDefinition;
import org.jspecify.annotations.Nullable;

import org.springframework.core.ResolvableType;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.core.annotation.MergedAnnotations.SearchStrategy;

/**
 * The defaults that a {@link JobType} gives its requests.
 */
public final class TypeDefaults {

	/** For a node without handlers or placeholders. */
	public static final TypeDefaults PLAIN = new TypeDefaults(UnaryOperator.identity(), Map::of);

	// Asked first: PayloadType refuses a faulty @JobKey, even if a request does not use
	// it.
	private static final ClassValue<Boolean> NAMES_QUEUE = new ClassValue<>() {
		@Override
		protected Boolean computeValue(Class<?> type) {
			return MergedAnnotations.from(type, SearchStrategy.TYPE_HIERARCHY)
				.stream(JobType.class)
				.anyMatch((annotation) -> !annotation.getString("queue").isEmpty());
		}
	};

	private final UnaryOperator<String> placeholders;

	private final Supplier<Map<String, HandlerDefinition>> handlers;

	public TypeDefaults(UnaryOperator<String> placeholders, Supplier<Map<String, HandlerDefinition>> handlers) {
		this.placeholders = placeholders;
		this.handlers = handlers;
	}

	/**
	 * The ttl of the key that is read from a payload, {@code null} for the configured
	 * one.
	 */
	public @Nullable Duration keyTtl(Object payload) {
		return PayloadType.of(payload.getClass()).keyTtl(this.placeholders);
	}

	/**
	 * The queue of a request that names none. The payload's class decides if it belongs
	 * to the type, and otherwise the class that this node's handler takes.
	 */
	public String queue(String type, @Nullable Object payload) {
		String named;
		if (payload != null && NAMES_QUEUE.get(payload.getClass())
				&& type.equals(PayloadType.of(payload.getClass()).jobType())) {
			named = PayloadType.of(payload.getClass()).queue(this.placeholders);
		}
		else {
			HandlerDefinition handler = this.handlers.get().get(type);
			named = (handler != null) ? queue(handler, this.placeholders) : null;
		}
		return Objects.requireNonNullElse(named, JobOptions.DEFAULT_QUEUE);
	}

	/**
	 * The queues that the payloads of handlers name.
	 */
	public static Set<String> queues(Collection<HandlerDefinition> handlers, UnaryOperator<String> placeholders) {
		return handlers.stream()
			.map((handler) -> queue(handler, placeholders))
			.filter(Objects::nonNull)
			.collect(Collectors.toSet());
	}

	private static @Nullable String queue(HandlerDefinition handler, UnaryOperator<String> placeholders) {
		Class<?> payload = (handler.payloadType() instanceof Class<?> plain) ? plain
				: ResolvableType.forType(handler.payloadType()).toClass();
		return (NAMES_QUEUE.get(payload)) ? PayloadType.of(payload).queue(placeholders) : null;
	}

}
