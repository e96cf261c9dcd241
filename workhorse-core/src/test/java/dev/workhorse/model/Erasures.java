package dev.workhorse.model;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

import dev.workhorse.operations.BulkProgress;
import dev.workhorse.operations.JobSearch;

/** Erasing a job with its relatives. */
final class Erasures {

	/** The content of a job whose payload is gone. */
	static final int NO_CONTENT = -1;

	static List<Move> moves() {
		return List.of(Move.sometimes(2, (draw) -> new Erase(draw.job((job) -> job.isLive() || draw.oneIn(2)))));
	}

	private static Set<Job> family(World world, Job job) {
		Set<Job> family = new LinkedHashSet<>(List.of(job));
		boolean grown = true;
		while (grown) {
			grown = family.addAll(world.jobs((other) -> family.stream().anyMatch((member) -> takes(member, other))));
		}
		return family;
	}

	private static boolean takes(Job job, Job other) {
		return other.parent == job || other.origin == job.origin || other.failureOf == job || job.failureOf == other
				|| job.members.contains(other) || (job.isBehind() && job.after == other);
	}

	record Erase(String job) implements Step.Call {

		@Override
		public Runnable send(World world) {
			Job job = world.job(this.job);
			Set<Job> family = family(world, job);
			// The model does not follow an event or an occurrence beyond its job.
			Step.assume(!job.erased && family.stream()
				.noneMatch((each) -> each.state == Job.State.REMOVED || each.forEvent || each.schedule != null));
			BulkProgress erased = world.api().jobs().erase(JobSearch.all().among(List.of(job.id)), World.AUDIT);
			return () -> {
				Violation.expect(family.stream().filter((each) -> !each.erased).count(),
						erased.applied() + erased.relatives(), "number of erased jobs", family);
				world.reached("erased " + job.state);
				if (family.size() > 1) {
					world.reached("erased with relatives");
				}
				family.forEach((each) -> erase(world, each));
				family.forEach(world.limits::onErasure);
			};
		}

		private static void erase(World world, Job job) {
			job.erased = true;
			if (job.isLive()) {
				world.finish(job, Job.State.CANCELLED);
			}
			job.dismissed = Recovery.isDead(job);
			job.failedAtChild = false;
			job.failedAtLink = false;
		}

	}

}
