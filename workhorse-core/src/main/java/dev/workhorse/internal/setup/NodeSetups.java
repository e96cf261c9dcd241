package dev.workhorse.internal.setup;

import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

/**
 * The starter's access to the set-ups that a {@code Workhorse} knows. That class
 * registers an accessor here, because a public method would become part of the API.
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
	 * Return those of a {@code Workhorse}. A mock has none.
	 */
	public static NodeSetups of(Object workhorse) {
		return Objects.requireNonNullElseGet(accessor.apply(workhorse),
				() -> new NodeSetups(new SetupWarnings(), List::of));
	}

	/**
	 * Report further warnings as those of this node.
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
