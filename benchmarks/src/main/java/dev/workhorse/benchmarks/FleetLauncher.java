package dev.workhorse.benchmarks;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;

import javax.sql.DataSource;

/**
 * Starts fleets on connections that stay open, so that their caches and plans stay warm
 * from round to round. The nodes themselves must stop between rounds, because their polls
 * would count towards the case that is measured next.
 */
final class FleetLauncher {

	/** As Spring Boot's default. */
	static final int POOL = 10;

	private final BenchmarkDatabase database;

	private final SteadyFlow flow;

	private final Map<String, DataSource> pools = new HashMap<>();

	private final StatementCosts costs;

	FleetLauncher(BenchmarkDatabase database, SteadyFlow flow, StatementCosts costs) {
		this.costs = costs;
		this.database = database;
		this.flow = flow;
	}

	Started start(Fleet fleet) {
		List<FleetNode> workers = new ArrayList<>();
		for (int i = 0; i < fleet.workers(); i++) {
			workers.add(startWorker(fleet, i));
		}
		List<FleetNode> webNodes = new ArrayList<>();
		for (int i = 0; i < fleet.webNodes(); i++) {
			webNodes.add(fleet.system().startWebNode(this.database, pool(fleet.system() + " web " + i)));
		}
		return new Started(fleet, workers, webNodes);
	}

	/**
	 * Start a single node. If its system removes finished jobs, it does that too.
	 */
	FleetNode startWithRemoval(JobSystem system, Traffic traffic) {
		if (system == JobSystem.WORKHORSE) {
			return WorkhorseNode.workerWithRemoval(pool(system + " 0"), workerPool(0), traffic, this.flow);
		}
		return startWorker(new Fleet(system, 1, 0, QueueLimit.NONE, true), 0);
	}

	private FleetNode startWorker(Fleet fleet, int number) {
		DataSource pool = pool(fleet.system() + " " + number);
		Duration poll = (fleet.webNodes() > 0) ? DbSchedulerNode.POLL_FOR_WEB_NODE : DbSchedulerNode.POLL;
		return switch (fleet.system()) {
			case WORKHORSE -> WorkhorseNode.worker(pool, workerPool(number), fleet.limit(), this.flow);
			case JOBRUNR -> JobRunrNode.worker(this.database, pool, this.flow);
			case DBOS -> DbosNode.worker(pool, this.flow);
			case DB_SCHEDULER -> DbSchedulerNode.worker(pool, poll, this.flow);
		};
	}

	private DataSource pool(String node) {
		return this.pools.computeIfAbsent(node, (name) -> this.costs.watch(this.database.pool(POOL)));
	}

	private DataSource workerPool(int number) {
		return this.pools.computeIfAbsent("worker pool " + number,
				(name) -> this.costs.watch(this.database.workerPool()));
	}

	/**
	 * A fleet whose nodes are running.
	 *
	 * @param fleet its layout
	 * @param workers the nodes that run jobs
	 * @param webNodes the nodes that only enqueue
	 */
	record Started(Fleet fleet, List<FleetNode> workers, List<FleetNode> webNodes) implements AutoCloseable {

		/**
		 * Enqueue a job on a random node, as behind a load balancer.
		 */
		void enqueue(String key, Payload payload) {
			List<FleetNode> nodes = (this.webNodes.isEmpty()) ? this.workers : this.webNodes;
			FleetNode node = nodes.get(ThreadLocalRandom.current().nextInt(nodes.size()));
			if (this.fleet.inTransaction()) {
				node.enqueueInTransaction(key, payload);
			}
			else {
				node.enqueue(key, payload);
			}
		}

		/**
		 * The workers stop at the same time, because each can take a second.
		 */
		@Override
		public void close() {
			this.webNodes.forEach(FleetNode::close);
			this.workers.stream()
				.map((node) -> CompletableFuture.runAsync(node::close, (stop) -> new Thread(stop).start()))
				.toList()
				.forEach(CompletableFuture::join);
		}

	}

}
