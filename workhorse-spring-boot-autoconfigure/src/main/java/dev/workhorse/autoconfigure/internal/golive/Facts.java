package dev.workhorse.autoconfigure.internal.golive;

import java.util.List;
import java.util.function.Supplier;

import dev.workhorse.internal.setup.LocalNode;
import dev.workhorse.internal.setup.NodeSetup;
import org.jspecify.annotations.Nullable;

/**
 * The facts for one run of the checks. The database is asked once, when the first check
 * needs it, so that an outage costs a single timeout.
 */
final class Facts {

	private final Application application;

	private final LocalNode node;

	private final Supplier<List<NodeSetup>> liveNodes;

	private @Nullable Reading<Database> database;

	Facts(Application application, LocalNode node, Supplier<List<NodeSetup>> liveNodes) {
		this.application = application;
		this.node = node;
		this.liveNodes = liveNodes;
	}

	Application application() {
		return this.application;
	}

	LocalNode node() {
		return this.node;
	}

	Database database() {
		if (this.database == null) {
			this.database = Reading.of("This node could not get a connection to the database.",
					() -> Database.read(this.node.pools().connections(), this.node.schema()));
		}
		return this.database.get();
	}

	/**
	 * List the running nodes of the job store, with or without a worker.
	 */
	List<NodeSetup> liveNodes() {
		// Fail at once if there was no connection, instead of waiting for another.
		database();
		return this.liveNodes.get();
	}

	DriverProperties driverProperties() {
		return DriverProperties.of(database().url(), this.node.pools().application());
	}

}
