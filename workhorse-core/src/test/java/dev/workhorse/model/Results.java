package dev.workhorse.model;

import java.util.List;
import java.util.Objects;

/** What becomes of a job when its result is recorded or its lease is recovered. */
final class Results {

	static List<Move> moves() {
		return List.of(Move.always(8, (draw) -> new RecordResults(draw.node())));
	}

	static void record(World world, Node node) {
		node.worker.recordResults();
		for (Claim claim : unrecorded(world, node)) {
			if (claim.hasLease()) {
				apply(world, claim, Objects.requireNonNullElse(claim.result, Claim.Result.RELEASED));
			}
			if (!claim.handler.isRunning()) {
				world.claims.remove(claim);
			}
		}
		Links.onResultsRecorded(world);
	}

	/** A claim may have stored successes. If so, let the recorder store the rest. */
	static void followClaim(World world, Node node) {
		if (unrecorded(world, node).stream()
			.anyMatch((claim) -> claim.hasLease() && world.store.hasEnded(claim.job.id))) {
			world.reached("claim stores a result");
			record(world, node);
		}
	}

	private static List<Claim> unrecorded(World world, Node node) {
		return world.claims((claim) -> claim.node == node && (claim.result != null || claim.held.isReleased()));
	}

	private static void apply(World world, Claim claim, Claim.Result result) {
		Job job = claim.job;
		if (result == Claim.Result.SUCCEEDED) {
			world.finish(job, Job.State.SUCCEEDED);
		}
		else if (result == Claim.Result.RELEASED) {
			release(world, claim);
		}
		else if (job.cancelRequested) {
			world.finish(job, Job.State.CANCELLED);
		}
		else if (result == Claim.Result.SUSPENDED) {
			requeue(job);
			DurableSteps.suspend(world, job, claim.wait);
		}
		else {
			fail(world, claim);
		}
		world.reached("attempt " + result + ", job " + job.state);
	}

	private static void release(World world, Claim claim) {
		putBack(world, claim.job);
		if (claim.purged && claim.job.isLive()) {
			Operators.purge(world, claim.job);
		}
	}

	/** End an attempt without using it. */
	static void putBack(World world, Job job) {
		requeue(job);
		job.attempts -= (job.suspended) ? 0 : 1;
		if (job.cancelRequested) {
			Operators.cancel(world, job);
		}
	}

	private static void fail(World world, Claim claim) {
		Job job = claim.job;
		long backoff = claim.delay;
		job.suspended = false;
		if (claim.postpones && !isFollowed(world, job)
				&& claim.claimedAt + claim.postponement < job.options.deadlineTime()) {
			requeue(job);
			job.attempts--;
			job.postponed = true;
			job.makeDue(world.now + claim.postponement, world.now);
			world.reached((claim.probe) ? "probe fails without using an attempt" : "postponed");
			return;
		}
		job.failedAtChild = claim.failedAtChild;
		if (isFollowed(world, job)) {
			world.finish(job, Job.State.SUPERSEDED);
		}
		// a node does not see the database's clock move after the claim
		else if (claim.result == Claim.Result.FAILED_PERMANENTLY || job.attempts >= job.lastAttempt()
				|| claim.claimedAt + backoff > job.options.deadlineTime()) {
			job.diedOfRefusal = claim.throwsStoredRefusal;
			world.finish(job, Job.State.FAILED);
		}
		else {
			requeue(job);
			job.makeDue(world.now + backoff, world.now);
		}
	}

	static void recover(World world, Claim claim) {
		Job job = claim.job;
		if (job.cancelRequested || (claim.purged && claim.ahead)) {
			job.purged = !job.cancelRequested;
			world.finish(job, Job.State.CANCELLED);
		}
		else if (isFollowed(world, job)) {
			world.finish(job, Job.State.SUPERSEDED);
		}
		else {
			requeue(job);
			job.crashes++;
			if (claim.ahead) {
				job.attempts -= (job.suspended) ? 0 : 1;
				job.holdsGroup &= job.attempts > 0;
			}
			else {
				job.suspended = false;
			}
		}
		world.reached("lease recovered, job " + job.state);
	}

	private static void requeue(Job job) {
		job.state = Job.State.PENDING;
		job.claim = null;
	}

	private static boolean isFollowed(World world, Job job) {
		return !world.jobs((other) -> other.after == job).isEmpty();
	}

	record RecordResults(int node) implements Step {

		@Override
		public void run(World world) {
			Node node = world.nodes.get(this.node);
			Step.assume(!unrecorded(world, node).isEmpty());
			record(world, node);
		}

	}

}
