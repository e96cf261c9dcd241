package dev.workhorse.runtime;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.internal.api.JobField;
import dev.workhorse.internal.event.NodeListeners;
import dev.workhorse.internal.job.TypeDefaults;
import dev.workhorse.internal.maintenance.UnservedQueues;
import dev.workhorse.internal.recurring.MovedSchedules;
import dev.workhorse.internal.setup.SetupWarnings;
import dev.workhorse.internal.view.WorkerNode;
import dev.workhorse.internal.worker.NodeWorker;
import dev.workhorse.recurring.Recurrence;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The checks for set-up warnings that a job store runs at its start and repeats
 * afterwards. No job depends on them, so a failure is only logged.
 */
final class StoreSetupChecks {

	private static final Logger logger = LoggerFactory.getLogger(StoreSetupChecks.class);

	private final StoreSettings configuration;

	private final StoreComponents components;

	private final SetupWarnings warnings;

	private List<Runnable> checks = List.of();

	StoreSetupChecks(StoreSettings configuration, StoreComponents components, SetupWarnings warnings) {
		this.configuration = configuration;
		this.components = components;
		this.warnings = warnings;
	}

	synchronized void prepare(NodeWorker node) {
		MovedSchedules schedules = new MovedSchedules(this.components.workerJdbc,
				TypeDefaults.queuesByType(node.handlers().values(), this.configuration.placeholderResolver),
				TypeDefaults.typesWithOpenQueue(node.handlers().values()), this::liveWorkers, this.warnings);
		// A web node may be deployed long before the workers, so it cannot judge them.
		UnservedQueues queues = new UnservedQueues(
				(this.configuration.workerEnabled) ? queuesLeftToOthers(node) : Map.of(), this::liveWorkers,
				this.warnings);
		this.checks = List.of(schedules::check, queues::check);
	}

	private Map<String, String> queuesLeftToOthers(NodeWorker node) {
		Map<String, String> typeByQueue = new HashMap<>();
		NodeListeners listeners = this.configuration.durableListeners;
		if (listeners != null) {
			listeners.own().get().forEach((listener) -> typeByQueue.putIfAbsent(listener.queue(), listener.jobType()));
		}
		for (HandlerDefinition handler : node.handlers().values()) {
			handler.subscriptions()
				.forEach((subscription) -> typeByQueue.putIfAbsent(subscription.queue(), handler.type()));
			for (Recurrence recurrence : handler.recurrences().values()) {
				String queue = recurrence.given().get(JobField.QUEUE, String.class);
				if (queue != null) {
					typeByQueue.putIfAbsent(queue, handler.type());
				}
			}
		}
		typeByQueue.keySet().removeAll(node.settings().queues().keySet());
		return typeByQueue;
	}

	private List<WorkerNode> liveWorkers() {
		return this.components.jobsOnWorkerConnections.workers().stream().filter(WorkerNode::alive).toList();
	}

	synchronized void run() {
		for (Runnable check : this.checks) {
			try {
				check.run();
			}
			catch (RuntimeException ex) {
				logger.debug("Could not check the set-up of this node", ex);
			}
		}
	}

}
