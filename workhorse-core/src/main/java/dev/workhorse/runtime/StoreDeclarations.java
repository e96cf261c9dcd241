package dev.workhorse.runtime;

import java.time.Duration;
import java.util.Collection;
import java.util.UUID;

import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.internal.event.PostgresSubscriptions;
import dev.workhorse.internal.failure.FailureHandlers;
import dev.workhorse.internal.sql.SchemaJdbc;
import dev.workhorse.internal.worker.WorkerPool;
import org.jspecify.annotations.Nullable;

/**
 * Stores the event subscriptions and failure handlers that this node's handlers declare,
 * and reviews them while the node runs.
 */
final class StoreDeclarations {

	private final PostgresSubscriptions subscriptions;

	private final FailureHandlers failureHandlers;

	private final SchemaMode schemaMode;

	private final boolean workerEnabled;

	StoreDeclarations(StoreSettings configuration, SchemaJdbc workerJdbc, Duration reviewInterval) {
		this.subscriptions = new PostgresSubscriptions(workerJdbc, configuration.enqueue, reviewInterval);
		this.failureHandlers = new FailureHandlers(workerJdbc, configuration.enqueue);
		this.schemaMode = configuration.schemaMode;
		this.workerEnabled = configuration.workerEnabled;
	}

	void declareSubscriptions(Collection<HandlerDefinition> handlers) {
		this.subscriptions.declare(handlers);
	}

	/**
	 * Declare the failure handlers before the worker starts. If this ran in the
	 * background, a job that failed meanwhile would get no failure job.
	 * @param reachable whether the database has answered during this start
	 */
	void declareFailureHandlers(Collection<HandlerDefinition> handlers, boolean reachable) {
		if (!FailureHandlers.among(handlers).isEmpty() || (reachable && this.schemaMode != SchemaMode.NONE)) {
			this.failureHandlers.declare(handlers);
		}
	}

	/**
	 * Compare the stored declarations with this node's handlers. Only a worker that can
	 * tell which other nodes are gone may restore its own declarations.
	 * @param worker this node's worker, {@code null} if the store is not started
	 */
	void review(Collection<HandlerDefinition> handlers, @Nullable WorkerPool worker) {
		UUID restorer = (this.workerEnabled && worker != null && worker.isSteady()) ? worker.id() : null;
		this.subscriptions.review(handlers, restorer != null);
		if (restorer != null) {
			this.failureHandlers.reviewAndRestoreOptions(handlers, restorer);
		}
		else if (this.workerEnabled) {
			this.failureHandlers.review(handlers);
		}
	}

}
