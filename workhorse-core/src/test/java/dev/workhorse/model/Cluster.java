package dev.workhorse.model;

import java.util.List;

/** Steps of nodes and the clock. The promoter runs only when a step says so. */
final class Cluster {

	static List<Move> moves() {
		return List.of(Move.always(7, (draw) -> new Advance(draw.upTo(3))),
				Move.always(4, (draw) -> new Poll(draw.node())), Move.sometimes(20, Cluster::wakeParent),
				Move.sometimes(8, (draw) -> new Poll(draw.node())), Move.sometimes(3, (draw) -> new Beat(draw.node())),
				Move.sometimes(1, (draw) -> new Crash(draw.node())),
				Move.sometimes(1, (draw) -> new Freeze(draw.node())),
				Move.sometimes(12, Cluster::freezeBeforeAFollower),
				Move.sometimes(1, (draw) -> new ChangeRates(draw.upTo(4), draw.upTo(6))));
	}

	private static Step wakeParent(Draw draw) {
		draw.job((job) -> job.wait == DurableSteps.Wait.CHILDREN && !job.promoted && Children.haveEnded(job));
		return new Poll(draw.node());
	}

	/** A job seldom has a follower while it runs, so a random freeze misses it. */
	static Step freezeBeforeAFollower(Draw draw) {
		return new Freeze(draw.nodeOf(draw.anyJob((job) -> job.after != null && job.after.claim != null).after.claim));
	}

	static void kill(World world, Node node) {
		node.crashed = true;
		for (Claim claim : world.claims((each) -> each.node == node && each.handler.isRunning())) {
			claim.handler.fail(new IllegalStateException("killed"));
		}

	}

	private static void beat(World world, Node node) {
		node.worker.heartbeat();
		node.aliveUntil = world.now + Time.minutes(Node.LEASE_MINUTES);
		for (Claim claim : world.claims((each) -> each.node == node)) {
			claim.leaseUntil = node.aliveUntil;
			claim.ahead &= !claim.begun;
			claim.awaitsHeartbeat &= !claim.begun;
			boolean unwanted = !claim.hasLease() || claim.job.cancelRequested
					|| world.paused.contains(claim.options.queue());
			Violation.require(!unwanted || !claim.awaitsSlot(), "A heartbeat releases jobs that must not begin", claim);
			if (claim.handler.isRunning() && claim.result == null) {
				Violation.expect(!claim.hasLease(), claim.held.context().isLeaseLost(), "isLeaseLost()", claim);
				if (claim.hasLease()) {
					Violation.expect(claim.job.cancelRequested, claim.held.isCancelled(), "isCancelled()", claim);
				}
			}
		}
	}

	/** Move the clock. The given nodes send a heartbeat only if they need one to live. */
	private static void advance(World world, int minutes, List<Node> alive) {
		for (Node node : alive) {
			if (node.aliveUntil < world.now + Time.minutes(minutes + 1)) {
				beat(world, node);
			}
		}
		world.now += Time.minutes(minutes);
		world.tick();
	}

	record Advance(int minutes) implements Step {

		@Override
		public void run(World world) {
			advance(world, this.minutes, world.nodes);
		}

	}

	record Beat(int node) implements Step {

		@Override
		public void run(World world) {
			beat(world, world.nodes.get(this.node));
		}

	}

	/** Run the promoter until it has nothing left to do. */
	record Poll(int node) implements Step {

		@Override
		public void run(World world) {
			boolean changed = true;
			while (changed) {
				world.nodes.get(this.node).worker.poll();
				world.outages.onPoll();
				world.parts.onPoll();
				world.ownLimits.onPoll(world.nodes.get(this.node));
				world.schedules.checkOutdated(world);
				changed = world.children.cancelOrphans();
				for (Claim claim : world.claims((each) -> each.leaseUntil < world.now)) {
					if (claim.hasLease()) {
						Results.recover(world, claim);
						changed = true;
					}
				}
				changed |= world.claims.removeIf((claim) -> claim.node.crashed && claim.leaseUntil < world.now);
			}
			Links.check(world, world.nodes.get(this.node));
			for (Job job : world.jobs((each) -> each.state == Job.State.PENDING && !each.isBehind())) {
				job.after = null;
				job.promoted = (job.wait != null) ? DurableSteps.mustResume(world, job) : job.dueAt <= world.now;
			}
		}

	}

	/** Kill a node and start another. Unrecorded results are lost. */
	record Crash(int node) implements Step {

		@Override
		public void run(World world) {
			kill(world, world.nodes.get(this.node));
			world.nodes.set(this.node, new Node(world));
		}

	}

	/** Stop a node until another has taken over its jobs. Its handlers then continue. */
	record Freeze(int node) implements Step {

		@Override
		public void run(World world) {
			Node frozen = world.nodes.get(this.node);
			List<Node> others = world.nodes.stream().filter((node) -> node != frozen).toList();
			advance(world, Node.LEASE_MINUTES / 2, others);
			advance(world, Node.LEASE_MINUTES / 2, others);
			new Poll((this.node + 1) % World.NODES).run(world);
			world.claims((claim) -> claim.node == frozen).forEach((claim) -> claim.presumedDead = true);
			beat(world, frozen);
		}

	}

	/** Replace all nodes with nodes that have other rates. */
	record ChangeRates(int starts, int minutes) implements Step {

		@Override
		public void run(World world) {
			Step.assume(world.configured.isEmpty() && world.queues.values().stream().anyMatch(QueueKind::hasRate));
			world.queues.replaceAll((queue, kind) -> kind.withRate(this.starts, this.minutes));
			world.limits.onRateChange();
			for (int node = 0; node < World.NODES; node++) {
				new Crash(node).run(world);
			}
			world.reached("rates changed");
		}

	}

}
