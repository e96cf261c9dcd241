package dev.workhorse.internal.setup;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

/**
 * Gives the Spring Boot starter access to the settings and warnings that running nodes
 * have reported ({@link NodeSetup}). {@code Workhorse} registers an accessor here,
 * because a public method on it would become part of the API.
 */
public final class NodeSetups {

	/**
	 * Gets the {@code NodeSetups} of a {@code Workhorse} instance.
	 */
	private static volatile Function<Object, @Nullable NodeSetups> accessor = (workhorse) -> null;

	private final SetupWarnings warnings;

	private final Map<String, String> listenerTypeByQueue;

	/**
	 * Reads the settings and warnings that running nodes have stored in the database.
	 */
	private final Supplier<List<NodeSetup>> storedSetups;

	private volatile @Nullable String applicationVersion;

	public NodeSetups(SetupWarnings warnings, Map<String, String> listenerTypeByQueue,
			Supplier<List<NodeSetup>> storedSetups) {
		this.warnings = warnings;
		this.listenerTypeByQueue = listenerTypeByQueue;
		this.storedSetups = storedSetups;
	}

	/**
	 * Set the function that gets the {@code NodeSetups} of a {@code Workhorse} instance.
	 */
	public static void register(Function<Object, @Nullable NodeSetups> accessor) {
		NodeSetups.accessor = accessor;
	}

	/**
	 * Return the object that lists the reported settings and warnings of the nodes of a
	 * {@code Workhorse} instance. For a mock, it lists no nodes.
	 */
	public static NodeSetups of(Object workhorse) {
		return Objects.requireNonNullElseGet(accessor.apply(workhorse),
				() -> new NodeSetups(new SetupWarnings(), new HashMap<>(), List::of));
	}

	/**
	 * Add the warnings of another collector to those that this node reports about its
	 * set-up.
	 */
	public void includeWarnings(SetupWarnings further) {
		this.warnings.include(further);
	}

	/**
	 * Have this node warn, from its next start, if no node works on the queue of a
	 * durable listener.
	 */
	public void addListenerQueue(String queue, String type) {
		this.listenerTypeByQueue.putIfAbsent(queue, type);
	}

	/**
	 * Set the version of the application, which this node reports from its next start.
	 */
	public void setApplicationVersion(@Nullable String version) {
		this.applicationVersion = version;
	}

	public @Nullable String applicationVersion() {
		return this.applicationVersion;
	}

	/**
	 * List the running nodes of the current job store.
	 */
	public List<NodeSetup> list() {
		return this.storedSetups.get();
	}

}
