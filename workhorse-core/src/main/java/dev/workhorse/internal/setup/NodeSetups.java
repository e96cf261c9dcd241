package dev.workhorse.internal.setup;

import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

/**
 * Gives the starter access to the node set-ups of a {@code Workhorse} instance.
 * {@code Workhorse} registers an accessor here, because a public method on it would
 * become part of the API.
 */
public final class NodeSetups {

	private static volatile Function<Object, @Nullable NodeSetups> accessor = (workhorse) -> null;

	private final SetupWarnings warnings;

	private final Supplier<List<NodeSetup>> stored;

	public NodeSetups(SetupWarnings warnings, Supplier<List<NodeSetup>> stored) {
		this.warnings = warnings;
		this.stored = stored;
	}

	public static void register(Function<Object, @Nullable NodeSetups> accessor) {
		NodeSetups.accessor = accessor;
	}

	/**
	 * Return the node set-ups of a {@code Workhorse} instance. For a mock, the result is
	 * empty.
	 */
	public static NodeSetups of(Object workhorse) {
		return Objects.requireNonNullElseGet(accessor.apply(workhorse),
				() -> new NodeSetups(new SetupWarnings(), List::of));
	}

	/**
	 * Include the warnings of another source in this node's report.
	 */
	public void include(SetupWarnings further) {
		this.warnings.include(further);
	}

	/**
	 * List the running nodes of the current job store.
	 */
	public List<NodeSetup> list() {
		return this.stored.get();
	}

}
