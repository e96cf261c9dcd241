package dev.workhorse.model;

import java.util.List;

/** The rules that retries and redrives share, and dismissing a dead letter. */
final class Recovery {

	static List<Move> moves() {
		return List.of(Move.sometimes(1, (draw) -> new Dismiss(draw.job(Recovery::isDead))));
	}

	static boolean isDead(Job job) {
		return job.state == Job.State.FAILED;
	}

	/** The dead letters that a bulk action considers. */
	static List<Job> openLetters(World world) {
		return world.jobs((job) -> isDead(job) && !job.redriven && !job.dismissed
				&& !(isDead(root(job)) && world.schedules.wasRemovedSince(root(job))));
	}

	static void checkRecovered(World world, Job dead) {
		Violation.require(isDead(dead), "Only dead letters are recovered", dead);
		Violation.require(!Failures.preventsRecovery(dead), "A job and its failure job never both run again", dead);
		Violation.require(!isUnwanted(world, dead), "Cancelled, displaced or redefined work is not recovered", dead);
		Violation.require(dead.newer == null || dead.request == null || dead.request.mode() != Mode.WHILE_UNFINISHED,
				"A dead letter is not recovered once a newer job has taken its key", dead);
		for (Job newer : newer(world, dead)) {
			Violation.require(!newer.isLive() && newer.firstPlace == null, "Old content never runs after newer content",
					dead, newer);
		}
		Job parent = dead.origin.parent;
		Violation.require(parent == null || !parent.redriven,
				"A child is not recovered after its parent has started over", dead);
	}

	static void checkRefused(World world, Job dead) {
		Violation.require(hasSuccessor(world, dead) || isUnwanted(world, dead) || Failures.preventsRecovery(dead),
				"A dead letter without a successor can be recovered", dead);
		world.reached("recovery refused");
	}

	private static boolean isUnwanted(World world, Job job) {
		Job root = root(job);
		return job.erased || job.abandoned || (isDead(root) && root.keyTakenByOtherWork)
				|| (job.cancelWithParent && root.isLive() && root.cancelRequested)
				|| (isDead(root) && world.schedules.hasChangedSince(root));
	}

	private static Job root(Job job) {
		return (job.parent != null) ? job.parent : job;
	}

	private static boolean hasSuccessor(World world, Job job) {
		return job.redriven || job.superseded || job.newer != null || job.origin.newer != null || job.keyLostToOtherWork
				|| isKeyTaken(world, job) || (job.origin.parent != null && hasSuccessor(world, job.origin.parent));
	}

	private static boolean isKeyTaken(World world, Job dead) {
		return !world
			.jobs((job) -> job.sharesKeyWith(dead) && dead.request.mode().passesKeyOn()
					&& job.acceptedAt > dead.acceptedAt)
			.isEmpty();
	}

	private static List<Job> newer(World world, Job dead) {
		return world
			.jobs((job) -> job.sharesKeyWith(dead) && !dead.keyLostToOtherWork && !dead.origin.keyLostToOtherWork
					&& dead.request.mode().replaces() && job.request.mode().replaces() && job.content > dead.content);
	}

	record Dismiss(String job) implements Step.Call {

		@Override
		public Runnable send(World world) {
			Job job = world.job(this.job);
			boolean dismissed = world.api().jobs().dismiss(job.id, World.AUDIT);
			return () -> {
				Violation.expect(isDead(job) && !job.dismissed, dismissed, "answer of dismiss", job);
				if (dismissed) {
					job.dismissed = true;
					world.reached("dismissed");
				}
			};
		}

	}

}
