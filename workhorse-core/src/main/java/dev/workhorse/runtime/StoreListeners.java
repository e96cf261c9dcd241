package dev.workhorse.runtime;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;

import dev.workhorse.internal.api.DurableListener;
import dev.workhorse.internal.event.ListenerDeclarations;
import dev.workhorse.internal.event.NodeListeners;
import dev.workhorse.internal.event.StoredListeners;
import dev.workhorse.internal.sql.DatabaseFailure;
import dev.workhorse.internal.sql.SchemaJdbc;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.dao.DataAccessException;

/**
 * Shares durable listeners through one job store: declares those of this node, and reads
 * those of all nodes.
 */
final class StoreListeners {

	private static final Logger logger = LoggerFactory.getLogger(Workhorse.class);

	private final ListenerDeclarations declarations;

	private final StoredListeners stored;

	private final SchemaJdbc workerJdbc;

	private final SchemaMode schemaMode;

	private final AtomicReference<@Nullable StoredListeners> ofAnyStore;

	StoreListeners(StoreSettings configuration, NodeListeners node, StoreComponents components,
			Duration reviewInterval) {
		this.workerJdbc = components.workerJdbc;
		this.declarations = new ListenerDeclarations(this.workerJdbc, node, configuration.workerEnabled,
				reviewInterval);
		this.stored = new StoredListeners(components.callerTransaction, node.classLoader(), !configuration.manualMode);
		this.schemaMode = configuration.schemaMode;
		this.ofAnyStore = configuration.listenersOfAnyStore;
	}

	void start(Collection<String> handledTypes) {
		try {
			this.declarations.refuseRenamed(handledTypes);
			this.declarations.declare();
			read();
		}
		catch (DataAccessException ex) {
			if (this.schemaMode != SchemaMode.NONE) {
				throw ex;
			}
			logger.info("Could not declare or read the durable listeners yet; retrying in the background: {}",
					DatabaseFailure.cause(ex));
		}
	}

	/**
	 * Repeat the declarations and the reading.
	 * @param judge this node's worker, if it can tell which other nodes are gone
	 */
	void review(@Nullable UUID judge) {
		this.declarations.renew();
		if (judge != null) {
			this.declarations.endAbandoned(judge);
		}
		read();
	}

	private void read() {
		if (!this.stored.read(this.workerJdbc).isEmpty()) {
			this.ofAnyStore.set(this.stored);
		}
	}

	List<DurableListener> current() {
		return this.stored.current();
	}

	void stop() {
		this.ofAnyStore.compareAndSet(this.stored, null);
	}

}
