package dev.workhorse.model;

import java.util.List;
import java.util.Objects;

import dev.workhorse.internal.operations.reports.Internals;
import dev.workhorse.internal.view.DeadLetterFilter;
import dev.workhorse.internal.view.OperatorJobs;
import dev.workhorse.operations.BulkAction;
import dev.workhorse.operations.BulkProgress;
import dev.workhorse.operations.JobSearch;
import dev.workhorse.operations.NotADeadLetterException;
import dev.workhorse.operations.Retry;

/** Retrying dead letters in place. Request ids are few, so that some are repeats. */
final class Retries {

	static List<Move> moves() {
		return List.of(Move.sometimes(4, (draw) -> new RetryOne(draw.job(Recovery::isDead), draw.upTo(3))),
				Move.always(12,
						(draw) -> new RetryOne(draw.job((job) -> job.schedule != null && Recovery.isDead(job)), 1)),
				Move.always(8, (draw) -> new RetryOne(draw.job(Retries::failedWithFamily), draw.upTo(3))),
				Move.always(60, (draw) -> new RetryOne(draw.job(Retries::failedItsParent), draw.upTo(3))),
				Move.sometimes(2, (draw) -> new RetryAll(draw.upTo(3), false)),
				Move.sometimes(2, (draw) -> new RetryAll(-draw.number(), true)));
	}

	private static void revive(World world, List<Job> jobs, int request) {
		for (Job job : jobs) {
			Recovery.checkRecovered(world, job);
			Violation.require(!job.compensated, "A compensated job is not retried", job);
			Violation.require(!job.redriven, "A job that has started over is not also retried", job);
			Violation.require(!lacksChild(job, jobs), "A parent is not retried only to fail again", job);
			for (Job relative : world.jobs((other) -> failedBecauseOf(job, other)
					|| (failedBecauseOf(other, job) && !other.dismissed && !lacksChild(other, jobs)))) {
				Violation.require(jobs.contains(relative), "A parent and its failed children are retried together", job,
						relative);
				world.reached("parent and child retried");
			}
		}
		for (Job dependent : world.jobs((job) -> Links.failedWith(job, jobs))) {
			Violation.require(jobs.contains(dependent), "A dependent is retried with its prerequisite", dependent);
			world.reached("dependent retried");
		}
		jobs.forEach((job) -> revive(world, job, request));
		Links.holdAgain(world, jobs);
		world.schedules.checkOutdated(world);
	}

	private static void checkRefused(World world, Job dead) {
		if (Failures.preventsRetry(dead)) {
			world.reached((dead.compensated) ? "retry of a compensated job refused" : "retry waits for a failure job");
			return;
		}
		// a parent needs its dismissed child even if it failed for another reason
		boolean needsDismissed = !dead.dismissed
				&& dead.children.values().stream().anyMatch((child) -> child.dismissed);
		if (!needsDismissed && !lacksChild(dead, (dead.dismissed) ? List.copyOf(dead.children.values()) : List.of())) {
			Recovery.checkRefused(world, dead);
		}
	}

	private static boolean lacksChild(Job parent, List<Job> retried) {
		return parent.failedAtChild && parent.children.values()
			.stream()
			.anyMatch((child) -> child.erased || child.redriven || child.state == Job.State.CANCELLED
					|| child.state == Job.State.REMOVED || (child.dismissed && !retried.contains(child)));
	}

	private static boolean failedWithFamily(Job job) {
		Job parent = Objects.requireNonNullElse(job.parent, job);
		return Recovery.isDead(job) && Recovery.isDead(parent) && parent.failedAtChild;
	}

	private static boolean failedItsParent(Job job) {
		return job.parent != null && failedBecauseOf(job.parent, job);
	}

	private static boolean failedBecauseOf(Job parent, Job child) {
		return child.parent == parent && parent.failedAtChild && Recovery.isDead(parent) && Recovery.isDead(child)
				&& !child.redriven;
	}

	private static void revive(World world, Job job, int request) {
		job.state = Job.State.PENDING;
		job.attempts = 0;
		job.attemptsBeforeProgress = 0;
		job.postponed = false;
		job.crashes = 0;
		job.recovered = true;
		job.dismissed = false;
		job.failedAtChild = false;
		job.failedAtLink = false;
		job.retryRequests.add(request);
		job.define(job.program, (job.options.deadlineTime() < world.now) ? job.options.untimed() : job.options,
				job.content);
		job.makeDue(Math.max(world.now, job.requestedAt), world.now);
		job.requestedAt = 0;
		boolean ordered = world.queues.get(job.options.queue()).ordered() && job.options.group() != null;
		job.place = (ordered) ? job.firstPlace : job.firstPlace.or(job.acceptedAt).or(world.now);
		job.place = (job.dueAt > world.now) ? job.place.or(job.dueAt) : job.place;
		job.place = (job.isRecoveredOccurrence()) ? Place.ANY : job.place;
		job.mustReachWait = false;
		restartWait(world, job);
		Questions.onRetry(world, job);
		Agents.onRetry(world, job);
		world.keys.restore(job, job);
		Job parent = job.parent;
		if (parent != null && parent.state == Job.State.PENDING && parent.attempts > 0) {
			// the parent need not wait out its backoff
			parent.mayRunEarly = true;
			parent.place = parent.place.or(world.now);
		}
		world.reached((job.schedule != null) ? "occurrence retried" : "retried");
	}

	private static void restartWait(World world, Job job) {
		if (!(job.steps.get(DurableSteps.WAIT) instanceof Long until)) {
			return;
		}
		if ((job.program == Program.WAITER || job.program == Program.SIGNALLED) && until <= world.now
				&& !job.received) {
			job.steps.remove(DurableSteps.WAIT);
		}
		else if (job.program == Program.SLEEPER && until > world.now) {
			// it may sleep for the rest of a sleep that was cut short
			job.dueAt = until;
			job.promoted = false;
			job.mayRunEarly = true;
			job.place = job.place.or(until);
		}
	}

	record RetryOne(String job, int request) implements Step.Call {

		@Override
		public Runnable send(World world) {
			Job dead = world.job(this.job);
			Step.assume(Recovery.isDead(dead));
			try {
				Retry retry = world.api().jobs().retry(dead.id, "r" + this.request, World.AUDIT);
				return () -> check(world, dead, retry);
			}
			catch (NotADeadLetterException ex) {
				return () -> checkRefused(world, dead);
			}
		}

		private void check(World world, Job dead, Retry retry) {
			Violation.expect(dead.retryRequests.contains(this.request), retry.isRepeat(), "isRepeat()", dead);
			if (retry.isRepeat()) {
				world.reached("retry repeated");
				return;
			}
			List<Job> jobs = retry.jobIds().stream().map(world.jobs::get).toList();
			Violation.require(
					jobs.contains(dead)
							&& jobs.stream().allMatch((job) -> dead.isRelatedTo(job) || Links.failedWith(job, jobs)),
					"A retry takes the job and only its relatives", dead, jobs);
			revive(world, jobs, this.request);
		}

	}

	record RetryAll(int request, boolean prepared) implements Step {
		private long send(OperatorJobs jobs) {
			if (!this.prepared) {
				return jobs.retryAll(DeadLetterFilter.all(), "r" + this.request, World.AUDIT, false);
			}
			BulkProgress counted = jobs.prepareBulk(BulkAction.retry(), JobSearch.all());
			jobs.completeBulk(counted.id(), World.AUDIT);
			return counted.total() + counted.relatives();
		}

		@Override
		public void run(World world) {
			Step.assume(!world.jobs(Recovery::isDead).isEmpty());
			List<Job> open = Recovery.openLetters(world)
				.stream()
				.filter((job) -> !job.retryRequests.contains(this.request))
				.toList();
			long count = send(Internals.of(world.api()).jobs());
			List<Job> jobs = world.store.read()
				.stream()
				.filter((row) -> row.state() == Job.State.PENDING || row.state() == Job.State.SUPERSEDED)
				.map((row) -> world.jobs.get(row.id()))
				.filter(Recovery::isDead)
				.toList();
			// a relative that this request has already retried is not counted again
			Violation.expect(jobs.stream().filter((job) -> !job.retryRequests.contains(this.request)).count(), count,
					"number of retried jobs", jobs);
			for (Job job : jobs) {
				Violation.require(
						!job.dismissed && (open.stream().anyMatch(job::isRelatedTo) || Links.failedWith(job, jobs)),
						"Bulk recovery takes each open dead letter once", job);
			}
			open.stream().filter((job) -> !jobs.contains(job)).forEach((job) -> checkRefused(world, job));
			revive(world, jobs, this.request);
		}

	}

}
