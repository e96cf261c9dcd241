package dev.workhorse.runtime;

import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.internal.api.DurableListener;
import dev.workhorse.internal.event.NodeListeners;
import dev.workhorse.internal.event.PostgresSubscriptions;
import dev.workhorse.internal.failure.FailureHandlers;
import dev.workhorse.internal.maintenance.SharedSettings;
import dev.workhorse.internal.sql.SchemaJdbc;
import dev.workhorse.internal.worker.NodeWorker;
import dev.workhorse.internal.worker.WorkerPool;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.dao.DataAccessException;

/**
 * Stores the event subscriptions, failure handlers and durable listeners that this node's
 * handlers declare, and periodically compares the stored ones with the handlers while the
 * node runs. Also stores the node's settings that concern the whole store.
 */
final class StoreDeclarations {

	private static final Logger logger = LoggerFactory.getLogger(Workhorse.class);

	private final PostgresSubscriptions subscriptions;

	private final FailureHandlers failureHandlers;

	private final @Nullable StoreListeners listeners;

	private final SharedSettings sharedSettings;

	private final SchemaMode schemaMode;

	private final boolean workerEnabled;

	StoreDeclarations(StoreSettings configuration, StoreComponents components, Duration reviewInterval) {
		SchemaJdbc workerJdbc = components.workerJdbc;
		NodeListeners node = configuration.durableListeners;
		this.listeners = (node != null) ? new StoreListeners(configuration, node, components, reviewInterval) : null;
		this.subscriptions = new PostgresSubscriptions(workerJdbc, configuration.enqueue, reviewInterval);
		this.failureHandlers = new FailureHandlers(workerJdbc, configuration.enqueue);
		this.sharedSettings = new SharedSettings(workerJdbc,
				new SharedSettings.Node((node != null) ? node.application() : "",
						configuration.workerEnabled || configuration.manualMode, configuration.retention),
				reviewInterval);
		this.schemaMode = configuration.schemaMode;
		this.workerEnabled = configuration.workerEnabled;
	}

	SharedSettings sharedSettings() {
		return this.sharedSettings;
	}

	/**
	 * Store this node's retentions and ordered queues. If that is not possible yet, its
	 * first clean-up does it.
	 * @param reachable whether the database has answered during this start
	 */
	void declareSettings(NodeWorker node, boolean reachable) {
		Map<String, Boolean> orderByQueue = new HashMap<>();
		node.settings().queues().forEach((queue, settings) -> orderByQueue.put(queue, settings.ordered()));
		this.sharedSettings.include(orderByQueue, node.handlers().values());
		if (!reachable) {
			return;
		}
		try {
			this.sharedSettings.declare();
		}
		catch (DataAccessException ex) {
			logger.debug("Could not store the retentions and ordered queues yet", ex);
		}
	}

	void declareSubscriptions(Collection<HandlerDefinition> handlers) {
		this.subscriptions.declare(handlers);
	}

	void declareAndReadListeners(Collection<String> handledTypes) {
		if (this.listeners != null) {
			this.listeners.start(handledTypes);
		}
	}

	List<DurableListener> storedListeners() {
		return (this.listeners != null) ? this.listeners.current() : List.of();
	}

	void stop() {
		if (this.listeners != null) {
			this.listeners.stop();
		}
	}

	/**
	 * Store which job types have a failure handler, before the worker starts. If this ran
	 * in the background, the failure handler would not be run for a job that failed
	 * meanwhile.
	 * @param reachable whether the database has answered during this start
	 */
	void declareFailureHandlers(Collection<HandlerDefinition> handlers, boolean reachable) {
		if (!FailureHandlers.failureHandlersAmong(handlers).isEmpty()
				|| (reachable && this.schemaMode != SchemaMode.NONE)) {
			this.failureHandlers.declare(handlers);
		}
	}

	/**
	 * Compare the declarations in the database with those that this node's handlers
	 * declare. If they differ, the node may overwrite the stored ones only if its own
	 * heartbeats have been reaching the database, because only then can it tell which
	 * other nodes are dead.
	 * @param worker this node's worker, {@code null} if the store is not started
	 */
	void compareStoredWithDeclared(Collection<HandlerDefinition> handlers, @Nullable WorkerPool worker) {
		UUID restorer = (this.workerEnabled && worker != null && worker.health().hasUnbrokenHeartbeats()) ? worker.id()
				: null;
		this.subscriptions.renewLeases(handlers, restorer != null);
		if (restorer != null) {
			this.failureHandlers.reconcileAndRestoreOptions(handlers, restorer);
		}
		else if (this.workerEnabled) {
			this.failureHandlers.reconcileDeclarations(handlers);
		}
		if (this.listeners != null) {
			this.listeners.review(restorer);
		}
	}

}
