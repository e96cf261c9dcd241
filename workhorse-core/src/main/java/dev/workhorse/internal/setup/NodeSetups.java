package dev.workhorse.internal.setup;

import java.util.List;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

/**
 * Gives the Spring Boot starter access to the settings and warnings that running nodes
 * have reported ({@link NodeSetup}).
 */
public final class NodeSetups {

	private final SetupWarnings warnings;

	/**
	 * Reads the settings and warnings that running nodes have stored in the database.
	 */
	private final Supplier<List<NodeSetup>> storedSetups;

	private volatile @Nullable String applicationVersion;

	public NodeSetups(SetupWarnings warnings, Supplier<List<NodeSetup>> storedSetups) {
		this.warnings = warnings;
		this.storedSetups = storedSetups;
	}

	/**
	 * Add the warnings of another collector to those that this node reports about its
	 * set-up.
	 */
	public void includeWarnings(SetupWarnings further) {
		this.warnings.include(further);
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
