package dev.workhorse.model;

import java.util.List;

/** The rules on which jobs a claim may take, and which it must not skip. */
final class Order {

	static void checkClaimable(World world, Job job, boolean probe) {
		Violation.require(job.state == Job.State.PENDING, "Only waiting jobs are claimed", job);
		Violation.require(job.dueAt <= world.now || job.mayRunEarly, "No job is claimed before it is due", job);
		Violation.require(probe || !world.paused.contains(job.options.queue()), "A paused queue is not claimed", job);
		Violation.require(!world.parts.mustHold(job), "A paused job is not claimed", job);
		Violation.require(!job.isHeld(), "A job waits for its prerequisites", job, job.prerequisites);
		Violation.require(!job.isBehind(), "A job waits for the started job of its key", job, job.after);
		for (Job other : orderedWith(world, job)) {
			Violation.require(!other.holdsGroup, "A started job holds up its ordered group", job, other);
			Violation.require(job.mayHoldGroup || !other.place.isBefore(job.place),
					"An ordered group runs in the order of acceptance", job, other);
			world.reached("claim in an ordered backlog");
		}
	}

	/** Check a claim for free slots against the due jobs that it has left. */
	static void checkNothingSkipped(World world, String queue, List<Claim> claims) {
		if (world.paused.contains(queue)) {
			return;
		}
		boolean roundRobin = world.queues.get(queue).isRoundRobin() || world.ownLimits.mayBeExpected(queue);
		for (Job left : world
			.jobs((job) -> job.state == Job.State.PENDING && job.promoted && job.options.queue().equals(queue))) {
			if (left.isHeld() || world.parts.mayHold(left) || mayWaitForGroup(world, left)
					|| world.limits.mayHoldBack(left)) {
				continue;
			}
			Violation.require(!claims.isEmpty() || world.limits.mayBeFull(queue),
					"A free slot gets a due job that no limit holds back", left);
			for (Claim claim : claims) {
				int lead = left.options.priority() - claim.options.priority();
				Violation.require(lead <= 0 || world.queues.get(queue).ordered(), "Higher priorities go first", claim,
						left);
				Violation.require(roundRobin || lead < 0 || !goesFirst(left, claim.job),
						"Jobs of one priority keep their places", claim, left);
			}
		}
	}

	/** Jobs that one batch made due have the same due time, so their age decides. */
	private static boolean goesFirst(Job job, Job other) {
		boolean sameStep = job.place.latest() / Time.TICK == other.place.earliest() / Time.TICK;
		return job.place.isBefore(other.place) && (!sameStep || job.acceptedAt < other.acceptedAt);
	}

	private static boolean mayWaitForGroup(World world, Job job) {
		return !job.holdsGroup && orderedWith(world, job).stream()
			.anyMatch((other) -> other.mayHoldGroup || !job.place.isBefore(other.place));
	}

	private static List<Job> orderedWith(World world, Job job) {
		if (!world.queues.get(job.options.queue()).ordered()) {
			return List.of();
		}
		return world.jobs((other) -> other != job && other.isLive() && !other.isHeld()
				&& other.options.sharesGroupWith(job.options));
	}

}
