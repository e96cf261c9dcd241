package dev.workhorse.model;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** Steps of a queue dispatcher: it claims jobs, begins them or releases them. */
final class Claims {

	private static final int MAX_CRASHES = 3;

	static List<Move> moves() {
		return List.of(Move.always(28, (draw) -> new Work(draw.node(), draw.busyQueue(), draw.upTo(QueueKind.SLOTS))),
				Move.sometimes(8, (draw) -> new ClaimAhead(draw.node(), draw.busyQueue(), draw.upTo(3))),
				Move.sometimes(6, (draw) -> new ReleaseAhead(draw.node())), Move.always(10, Claims::tick));
	}

	private static Step tick(Draw draw) {
		String queue = draw.unlimitedQueue();
		String handler = draw.handler((claim) -> claim.options.queue().equals(queue));
		return new Tick(new Handlers.Handle(handler, Handlers.Action.FINISH, false, draw.options()));
	}

	static List<Claim> register(World world, Node node, List<SteppedWorker.Held> attempts) {
		List<Claim> claims = new ArrayList<>();
		for (SteppedWorker.Held held : attempts) {
			Job job = world.jobs.get(held.context().jobId());
			Order.checkClaimable(world, job, held.isProbe());
			if (job.crashes > 0) {
				world.store.markRecoveredAsBegun(job.id);
			}
			job.claims++;
			job.dueAt = Math.min(job.dueAt, world.now);
			job.attempts += (job.suspended) ? 0 : 1;
			job.state = Job.State.CLAIMED;
			job.after = null;
			job.wait = null;
			job.mayHoldGroup = true;
			job.claim = new Claim(job, node, held, world.now);
			job.claim.keyLimit = world.ownLimits.inForce(job.options);
			job.claim.secondRate = world.ownLimits.secondRate(job.options);
			job.claim.version = world.version;
			claims.add(job.claim);
		}
		world.claims.addAll(claims);
		return claims;
	}

	static void begin(World world, Claim claim, Runnable attempt) {
		Job job = claim.job;
		Integer payload = claim.handler.start(attempt);
		claim.begun = true;
		if (job.firstPlace == null && claim.hasLease()) {
			job.firstPlace = job.place;
		}
		boolean overdue = claim.options.deadlineTime() < claim.claimedAt;
		boolean exhausted = job.attempts > job.lastAttempt();
		if (payload == null) {
			Violation.require(overdue || exhausted || job.crashes >= MAX_CRASHES || !claim.hasLease(),
					"A job with attempts and time left runs", claim);
			world.reached((overdue) ? "deadline passed" : "attempts used up by crashes");
			claim.end(Claim.Result.FAILED_PERMANENTLY);
			if (!overdue) {
				world.limits.onRefusal(claim);
			}
			return;
		}
		if (claim.hasLease()) {
			Violation.require(!overdue && !exhausted, "No job runs past its deadline or attempts", claim);
			Violation.expect(job.content, payload, "payload in the handler", claim);
			Violation.expect(job.attempts, claim.held.context().attempt(), "attempt in the handler", claim);
			job.holdsGroup = true;
		}
		world.limits.onStart(claim);
	}

	/** Fill free slots, with jobs that were claimed ahead if there are any. */
	record Work(int node, String queue, int max) implements Step {

		@Override
		public void run(World world) {
			Node node = world.nodes.get(this.node);
			Predicate<Claim> here = (claim) -> claim.node == node && claim.options.queue().equals(this.queue);
			int free = Math.min(this.max,
					QueueKind.SLOTS - world.claims(here.and((claim) -> claim.handler.isRunning())).size());
			Step.assume(free > 0);
			List<Claim> claims = world.claims(here.and(Claim::awaitsSlot));
			if (claims.isEmpty()) {
				Step.assume(
						!world.jobs((job) -> job.state == Job.State.PENDING && job.options.queue().equals(this.queue))
							.isEmpty());
				claims = claim(world, node, free);
			}
			else {
				world.reached("job claimed ahead begins");
			}
			beginAll(world, node, claims, free);
		}

		private void beginAll(World world, Node node, List<Claim> claims, int free) {
			Predicate<Claim> batched = (claim) -> claim.held.context().type().equals(Program.BATCH.type);
			claims.stream()
				.limit(free)
				.filter(batched.negate())
				.forEach((claim) -> begin(world, claim, claim.held::run));
			Batches.run(world, node, claims.stream().filter(batched).toList());
		}

		private List<Claim> claim(World world, Node node, int free) {
			boolean continuesRound = node.worker.isWithinRound(this.queue);
			SteppedWorker.Claimed claimed = node.worker.claim(this.queue, free);
			List<Claim> claims = register(world, node, claimed.attempts());
			if (claimed.parked()) {
				world.parts.onParking(this.queue);
				if (claims.isEmpty()) {
					// a dispatcher claims again at once
					return claim(world, node, free);
				}
			}
			if (!continuesRound && !node.worker.isWithinRound(this.queue)) {
				Order.checkNothingSkipped(world, this.queue, claims);
			}
			Results.followClaim(world, node);
			return claims;
		}

	}

	/** A handler ends, and its node claims for that slot before the result is stored. */
	record Tick(Handlers.Handle end) implements Step {

		@Override
		public void run(World world) {
			Claim ended = world.handler(this.end.handler());
			Node node = ended.node;
			Step.assume(!ended.freed && world.claims((claim) -> claim.node == node && claim.awaitsSlot()).isEmpty());
			this.end.run(world);
			Work work = new Work(world.nodes.indexOf(node), ended.options.queue(), 1);
			work.beginAll(world, node, work.claim(world, node, 1), 1);
		}

	}

	record ClaimAhead(int node, String queue, int max) implements Step {

		@Override
		public void run(World world) {
			Step.assume(!world.queues.get(this.queue).hasRate() && !world.ownLimits.haveRate(this.queue));
			Node node = world.nodes.get(this.node);
			for (Claim claim : register(world, node, node.worker.claimAhead(this.queue, this.max))) {
				claim.ahead = true;
				claim.awaitsHeartbeat = true;
				Violation.require(claim.job.maxAttempts > 1, "A job with one attempt is not claimed ahead", claim);
			}
		}

	}

	/** The node's handlers have turned slow. */
	record ReleaseAhead(int node) implements Step {

		@Override
		public void run(World world) {
			Node node = world.nodes.get(this.node);
			List<Claim> waiting = world.claims((claim) -> claim.node == node && claim.awaitsSlot());
			Step.assume(!waiting.isEmpty());
			waiting.forEach((claim) -> claim.held.release());
			Results.record(world, node);
		}

	}

}
