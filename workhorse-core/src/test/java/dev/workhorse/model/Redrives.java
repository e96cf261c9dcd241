package dev.workhorse.model;

import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

import dev.workhorse.internal.operations.reports.Internals;
import dev.workhorse.internal.view.DeadLetterFilter;
import dev.workhorse.operations.NotADeadLetterException;

/** Starting dead letters over as new jobs. */
final class Redrives {

	static List<Move> moves() {
		return List.of(Move.sometimes(2, (draw) -> new RedriveOne(draw.job(Recovery::isDead), draw.number())),
				Move.sometimes(1, (draw) -> new RedriveAll(draw.number())));
	}

	private static void startOver(World world, Job dead, UUID id, int request) {
		Recovery.checkRecovered(world, dead);
		Job job = world.accept(dead + "r" + request, id).define(dead.program, dead.options.untimed(), dead.content);
		if (dead.requestedAt > world.now) {
			job.makeDue(dead.requestedAt, world.now);
		}
		job.schedule = dead.schedule;
		job.recovered = true;
		job.origin = dead.origin;
		job.place = (job.isRecoveredOccurrence()) ? Place.ANY : job.place;
		dead.redriven = true;
		world.schedules.onRedrive(dead, job);
		Links.onRedrive(dead, job);
		Failures.onRedrive(dead, job);
		Links.holdAgain(world, List.of(job));
		if (dead.request != null && (dead.request.mode().passesKeyOn() || world.keys.wasReleasedFrom(dead))) {
			job.request = dead.request;
			world.keys.restore(dead, job);
		}
		world.reached((job.schedule != null) ? "occurrence redriven" : "redriven");
		world.schedules.checkOutdated(world);
		world.now++;
	}

	record RedriveOne(String job, int request) implements Step.Call {

		@Override
		public Runnable send(World world) {
			Job dead = world.job(this.job);
			Step.assume(Recovery.isDead(dead));
			// which of several redrives a link follows depends on when it is checked
			Step.assume(!dead.redriven || !Links.isNeeded(world, dead));
			try {
				UUID id = world.api().jobs().redrive(dead.id, "r" + this.request, World.AUDIT).jobId();
				return () -> startOver(world, dead, id, this.request);
			}
			catch (NotADeadLetterException ex) {
				return () -> Recovery.checkRefused(world, dead);
			}
		}

	}

	record RedriveAll(int request) implements Step {

		@Override
		public void run(World world) {
			Step.assume(!world.jobs(Recovery::isDead).isEmpty());
			List<Job> open = new ArrayList<>(Recovery.openLetters(world));
			long count = Internals.of(world.api())
				.jobs()
				.redriveAll(DeadLetterFilter.all(), "r" + this.request, World.AUDIT, false);
			List<Job> done = new ArrayList<>();
			for (Store.Row row : world.newRows()) {
				Job dead = world.jobs.get(row.redriveOf());
				Violation.require(open.remove(dead), "Bulk recovery takes each open dead letter once", dead);
				for (Job earlier : done) {
					Violation.require(earlier.parent != dead, "Bulk recovery does each piece of work once", earlier);
					Violation.require(!isOlder(world, dead.origin, earlier.origin), "Bulk recovery goes oldest first",
							earlier, dead);
					world.reached("several redriven");
				}
				startOver(world, dead, row.id(), this.request);
				done.add(dead);
			}
			Violation.expect((long) done.size(), count, "number of redriven jobs", done);
			open.forEach((dead) -> Recovery.checkRefused(world, dead));
		}

		/** Outside ordered groups, age may count from the acceptance or the due time. */
		private static boolean isOlder(World world, Job job, Job other) {
			if (world.queues.get(job.options.queue()).ordered() && job.options.sharesGroupWith(other.options)) {
				return job.firstPlace.isBefore(other.firstPlace);
			}
			return job.firstPlace.or(job.acceptedAt).isBefore(other.firstPlace.or(other.acceptedAt));
		}

	}

}
