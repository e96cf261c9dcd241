package dev.workhorse.internal.operations.reports;

import java.util.HashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

import dev.workhorse.internal.operations.start.JobStarts;
import dev.workhorse.internal.setup.LocalNode;
import dev.workhorse.internal.setup.NodeSetups;
import dev.workhorse.internal.setup.SetupWarnings;
import org.jspecify.annotations.Nullable;

import org.springframework.util.Assert;

/**
 * The starter's entry point to the internal parts of a {@code Workhorse}. That class
 * registers an accessor here, because a public method on it would be part of the API.
 * Reports and job starts belong to the current job store.
 */
public final class Internals {

	private static final String NO_STORE = "This Workhorse has no job store";

	private static volatile @Nullable Function<Object, @Nullable Internals> accessor;

	private final NodeSetups nodeSetups;

	private final Supplier<@Nullable StoreReports> reports;

	private final Supplier<@Nullable JobStarts> jobStarts;

	private final @Nullable LocalNode localNode;

	public Internals(NodeSetups nodeSetups, Supplier<@Nullable StoreReports> reports,
			Supplier<@Nullable JobStarts> jobStarts, @Nullable LocalNode localNode) {
		this.localNode = localNode;
		this.nodeSetups = nodeSetups;
		this.reports = reports;
		this.jobStarts = jobStarts;
	}

	public static synchronized void register(Function<Object, @Nullable Internals> accessor) {
		Assert.state(Internals.accessor == null, "Only Workhorse may register the accessor; use Internals.of");
		Internals.accessor = accessor;
	}

	/**
	 * Return the parts of a {@code Workhorse}. A mock has no nodes and no job store.
	 */
	public static Internals of(Object workhorse) {
		Internals internals = Objects.requireNonNull(accessor).apply(workhorse);
		return (internals != null) ? internals : new Internals(
				new NodeSetups(new SetupWarnings(), new HashMap<>(), List::of), () -> null, () -> null, null);
	}

	public NodeSetups nodeSetups() {
		return this.nodeSetups;
	}

	public Optional<LocalNode> findLocalNode() {
		return Optional.ofNullable(this.localNode);
	}

	public Optional<StoreReports> findReports() {
		return Optional.ofNullable(this.reports.get());
	}

	public StoreReports reports() {
		return findReports().orElseThrow(() -> new IllegalStateException(NO_STORE));
	}

	public JobStarts jobStarts() {
		return Objects.requireNonNull(this.jobStarts.get(), NO_STORE);
	}

}
