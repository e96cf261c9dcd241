package dev.workhorse.internal.event;

import java.util.List;
import java.util.function.Supplier;

import dev.workhorse.internal.api.DurableListener;
import org.jspecify.annotations.Nullable;

/**
 * The durable listeners of a node that takes part in application events.
 *
 * @param application the name and the active profiles of the application
 * @param classLoader loads the classes of events
 * @param own supplies the listeners among the node's beans, which are known at its start
 */
public record NodeListeners(String application, @Nullable ClassLoader classLoader,
		Supplier<List<DurableListener>> own) {

}
