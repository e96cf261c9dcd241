package dev.workhorse.model;

/** The last step of a sequence: with healthy nodes and enough time, every job ends. */
record Drain() implements Step {

	private static final int MINUTES_PER_ROUND = 6;

	/** Long enough for a lease to expire and for any rate or wait after that. */
	private static final int MAX_IDLE_ROUNDS = 4;

	private static final int MAX_ROUNDS = 300;

	@Override
	public void run(World world) {
		world.queues.keySet().forEach((queue) -> world.run(new Operators.Resume(queue)));
		world.parts.all().forEach((part) -> world.run(new Parts.Resume(part, true)));
		world.run(new Deployments.Deploy(Deployments.Version.ORIGINAL));
		world.run(new Events.DispatchEvents(0));
		for (int node = 0; node < World.NODES; node++) {
			world.run(new Claims.ReleaseAhead(node));
		}
		int idle = 0;
		for (int round = 0; !world.jobs(Job::isLive).isEmpty(); round++) {
			Violation.require(idle <= MAX_IDLE_ROUNDS && round < MAX_ROUNDS, "Every job ends", world.jobs(Job::isLive));
			if (work(world)) {
				idle = 0;
			}
			else {
				idle++;
				world.run(new Cluster.Advance(MINUTES_PER_ROUND));
				world.run(new Cluster.Poll(0));
			}
		}
	}

	private static boolean hasWork(World world, String queue) {
		return !world.limits.isRateUsedUp(queue)
				&& !world.jobs((job) -> job.isLive() && job.dueAt <= world.now && job.options.queue().equals(queue))
					.isEmpty();
	}

	private static boolean work(World world) {
		boolean worked = false;
		for (int node = 0; node < World.NODES; node++) {
			for (String queue : world.queues.keySet()) {
				if (hasWork(world, queue)) {
					world.run(new Claims.Work(node, queue, QueueKind.SLOTS));
				}
			}
			for (Claim claim : world.claims((each) -> each.handler.isRunning())) {
				worked |= world.run(new Handlers.Handle(claim.name, Handlers.Action.FINISH, true, Options.in("b")));
			}
			worked |= world.run(new Results.RecordResults(node));
		}
		return worked;
	}

}
