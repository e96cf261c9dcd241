package dev.workhorse.model;

import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;

import dev.workhorse.EnqueueOptions;
import dev.workhorse.operations.JobState;
import dev.workhorse.workflow.LinkedJob;
import dev.workhorse.workflow.Workflows;

/** Dependent jobs and groups: their steps, and when a waiter is released or ended. */
final class Links {

	static List<Move> moves() {
		return List.of(Move.sometimes(4, Links::dependent), Move.sometimes(1, Links::group));
	}

	private static Step dependent(Draw draw) {
		draw.assumeShortBacklog();
		List<String> prerequisites = Stream
			.generate(() -> draw.job((job) -> job.isLive() || Recovery.isDead(job) || draw.oneIn(10)))
			.limit(draw.upTo(2))
			.distinct()
			.toList();
		return new SendDependent(request(draw, Mode.ENQUEUE), prerequisites, !draw.oneIn(4));
	}

	private static Step group(Draw draw) {
		draw.assumeShortBacklog();
		List<Request> members = List.of(request(draw, Mode.ENQUEUE), request(draw, Mode.IDEMPOTENT));
		return new SendGroup(request(draw, Mode.ENQUEUE), members.subList(0, draw.upTo(3) - 1));
	}

	private static Request request(Draw draw, Mode mode) {
		int number = draw.number();
		return new Request(number, mode, Request.Key.K1, draw.program(), draw.options(), number);
	}

	/** Poll until every waiter that can be decided has been. */
	static void check(World world, Node node) {
		boolean changed = !world.jobs(Job::isHeld).isEmpty();
		while (changed) {
			node.worker.poll();
			world.schedules.checkOutdated(world);
			List<Job> due = world.jobs((job) -> job.isHeld() && (job.options.deadlineTime() < world.now
					|| job.prerequisites.stream().map(Links::target).noneMatch(Job::isLive)));
			due.forEach((job) -> decide(world, job));
			changed = !due.isEmpty();
		}
	}

	/** The commit of a success may release a plain link of a chain. */
	static void onResultsRecorded(World world) {
		List<Job> links = world.jobs((job) -> job.isHeld() && job.prerequisites.size() == 1
				&& job.options.group() == null && target(job.prerequisites.get(0)).state == Job.State.SUCCEEDED);
		for (Job job : links) {
			if (world.api().jobs().find(job.id).orElseThrow().state() != JobState.WAITING) {
				decide(world, job);
			}
		}
	}

	private static void decide(World world, Job job) {
		List<Job.State> required = job.prerequisites.stream()
			.filter((each) -> job.needsSuccess)
			.map((each) -> target(each).state)
			.toList();
		if (job.dueAt <= world.now) {
			// a retry returns a job to its old place, which is before its new due time
			long earliest = (job.retryRequests.isEmpty()) ? job.dueAt : job.place.earliest();
			job.place = Place.atEndOfWindow(world.now);
			if (job.options.group() != null) {
				// it joins its key as of the end of its last prerequisite that is stored
				job.place = job.place.or(job.prerequisites.stream()
					.map(Links::target)
					.filter((each) -> each.state != Job.State.REMOVED)
					.mapToLong((each) -> each.finishedAt)
					.reduce(earliest, Math::max));
			}
		}
		if (job.options.deadlineTime() < world.now || required.contains(Job.State.FAILED)
				|| required.contains(Job.State.REMOVED)) {
			job.firstPlace = job.place;
			job.requestedAt = job.dueAt;
			job.failedAtLink = job.options.deadlineTime() >= world.now;
			world.finish(job, Job.State.FAILED);
			world.reached("waiter failed");
		}
		else if (required.stream().anyMatch((state) -> state != Job.State.SUCCEEDED)) {
			world.finish(job, Job.State.CANCELLED);
			world.reached("waiter cancelled");
		}
		else {
			job.unreleased = false;
			world.reached("waiter released");
		}
	}

	static void onRedrive(Job dead, Job redrive) {
		dead.redrives.add(redrive);
		redrive.prerequisites = dead.prerequisites;
		redrive.needsSuccess = dead.needsSuccess;
		redrive.unreleased = dead.unreleased;
	}

	/** Waiters that have not begun wait again for a prerequisite that was recovered. */
	static void holdAgain(World world, List<Job> recovered) {
		world.jobs((job) -> job.state == Job.State.PENDING && job.attempts == 0 && !job.postponed && !job.suspended
				&& !job.holdsGroup
				&& job.prerequisites.stream()
					.map(Links::target)
					.anyMatch((target) -> recovered.contains(target) || (recovered.contains(job) && target.isLive())))
			.forEach((job) -> job.unreleased = true);
	}

	/** Whether a job failed because of one of these, and so is retried with them. */
	static boolean failedWith(Job job, List<Job> others) {
		return Recovery.isDead(job) && job.failedAtLink && !job.dismissed && !job.redriven
				&& !Failures.preventsRetry(job)
				&& job.prerequisites.stream().map(Links::target).anyMatch(others::contains);
	}

	static boolean isNeeded(World world, Job job) {
		return world.jobs((waiter) -> waiter.isLive() || Recovery.isDead(waiter))
			.stream()
			.flatMap((waiter) -> waiter.prerequisites.stream())
			.anyMatch((prerequisite) -> line(prerequisite).contains(job));
	}

	static boolean hasOneLine(Job job) {
		return line(job).stream().allMatch((each) -> each.origin.redrives.size() <= 1 && each.redrives.size() <= 1);
	}

	static Job target(Job prerequisite) {
		List<Job> line = line(prerequisite);
		return line.get(line.size() - 1);
	}

	/** A job, followed by those that took over from it. */
	private static List<Job> line(Job job) {
		List<Job> line = new ArrayList<>(List.of(job));
		if (job.newer != null && (job.state == Job.State.SUPERSEDED || Recovery.isDead(job))) {
			line.addAll(line(job.newer));
		}
		else if (!job.redrives.isEmpty()) {
			line.addAll(line(job.redrives.get(0)));
		}
		return line;
	}

	private static Job hold(World world, Request request, UUID id, List<Job> prerequisites) {
		world.keys.apply(request, Decision.CREATE, id);
		Job job = world.jobs.get(id);
		job.prerequisites = prerequisites;
		job.unreleased = true;
		return job;
	}

	record SendDependent(Request request, List<String> after, boolean needsSuccess) implements Step {

		@Override
		public void run(World world) {
			List<Job> prerequisites = this.after.stream().map(world::job).toList();
			// which of several redrives a link follows depends on when it is checked
			Step.assume(prerequisites.stream().allMatch(Links::hasOneLine));
			Step.assume(prerequisites.stream().noneMatch((job) -> job.state == Job.State.REMOVED));
			List<UUID> ids = prerequisites.stream().map((job) -> job.id).toList();
			EnqueueOptions.Schedulable options = this.request.options().applyWithDelayTo(EnqueueOptions.defaults());
			UUID id = world.api()
				.queue()
				.enqueue(this.request.program().type, this.request.content(),
						(this.needsSuccess) ? options.after(ids) : options.afterEnd(ids));
			hold(world, this.request, id, prerequisites).needsSuccess = this.needsSuccess;
		}

	}

	record SendGroup(Request callback, List<Request> members) implements Step {

		@Override
		public void run(World world) {
			Step.assume(this.members.stream().allMatch((member) -> world.keys.decide(member) == Decision.CREATE));
			Workflows workflows = world.api().workflows();
			UUID id = workflows
				.enqueueGroup(this.callback.forQueue(), this.members.stream().map(Request::forQueue).toList())
				.jobId();
			List<UUID> ids = workflows.prerequisites(id).map(LinkedJob::jobId).toList();
			Violation.expect(this.members.size(), ids.size(), "number of members", this.callback);
			for (int i = 0; i < ids.size(); i++) {
				world.keys.apply(this.members.get(i), Decision.CREATE, ids.get(i));
				world.now++;
			}
			List<Job> created = ids.stream().map(world.jobs::get).toList();
			hold(world, this.callback, id, created);
			world.jobs.get(id).members = created;
			world.reached("group accepted");
		}

	}

}
