package dev.workhorse.model;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

import dev.workhorse.internal.operations.bulk.SteppedCount;
import dev.workhorse.operations.BulkAction;
import dev.workhorse.operations.BulkProgress;
import dev.workhorse.operations.JobFilter;
import dev.workhorse.operations.JobSearch;
import dev.workhorse.operations.JobState;
import dev.workhorse.operations.Jobs;
import org.jspecify.annotations.Nullable;

/** Bulk actions on the live jobs of a queue. */
final class Bulk {

	static List<Move> moves() {
		return List.of(
				Move.sometimes(1, (draw) -> new CancelAll(draw.queue(), (draw.oneIn(2)) ? "x" : null, draw.call())),
				Move.sometimes(1, (draw) -> new RunAllNow(draw.queue())),
				Move.sometimes(1, (draw) -> new Reschedule(draw.job((job) -> job.state == Job.State.PENDING))),
				Move.sometimes(1, (draw) -> new PurgeOne(draw.job(Job::isLive))));
	}

	private static JobSearch in(String queue) {
		return JobSearch.of(JobFilter.all().inQueue(queue));
	}

	private static long apply(World world, BulkAction action, JobSearch search) {
		Jobs jobs = world.api().jobs();
		return jobs.completeBulk(jobs.prepareBulk(action, search).id(), World.AUDIT).applied();
	}

	/** Another call comes between the count and the action. A group narrows it. */
	record CancelAll(String queue, @Nullable String group, Step.Call between) implements Step {
		@Override
		public void run(World world) {
			List<Job> counted = world.jobs((job) -> job.isLive() && job.options.queue().equals(this.queue)
					&& (this.group == null || this.group.equals(job.options.group())));
			// which of two linked jobs goes first decides who keeps their key
			Step.assume(!counted.isEmpty() && counted.stream().noneMatch(Job::isBehind));
			Map<Job, Integer> contents = counted.stream().collect(Collectors.toMap((job) -> job, (job) -> job.content));
			Map<Job, Request> requests = new HashMap<>();
			counted.forEach((job) -> requests.put(job, job.request));
			JobSearch search = (this.group != null) ? in(this.queue).withConcurrencyKey(this.group) : in(this.queue);
			BulkProgress count = SteppedCount.begin(world.api(), BulkAction.cancel(), search).finish();
			Violation.expect((long) counted.size(), count.total(), "count of a bulk cancel", counted);
			world.run(this.between);
			world.api().jobs().completeBulk(count.id(), World.AUDIT);
			if (counted.stream().anyMatch((job) -> job.displaced && !job.options.queue().equals(this.queue))) {
				world.reached("bulk action skips a job that has left its queue");
			}
			counted.stream()
				.filter((job) -> job.options.queue().equals(this.queue))
				.filter((job) -> job.content == contents.get(job) && Objects.equals(job.request, requests.get(job)))
				.forEach((job) -> Operators.cancel(world, job));
			world.reached("bulk cancel");
		}
	}

	record RunAllNow(String queue) implements Step {
		@Override
		public void run(World world) {
			List<Job> scheduled = world.api()
				.jobs()
				.list(JobFilter.all().inQueue(this.queue).in(JobState.SCHEDULED), null, 1000)
				.items()
				.stream()
				.map((job) -> world.jobs.get(job.id()))
				.collect(Collectors.toCollection(ArrayList::new));
			// a dependent job loses its delay, and keeps waiting for its links
			scheduled.addAll(world
				.jobs((job) -> job.options.queue().equals(this.queue) && job.isHeld() && job.dueAt > world.now));
			Step.assume(!scheduled.isEmpty());
			Violation.expect((long) scheduled.size(), apply(world, BulkAction.runNow(), in(this.queue)),
					"number of jobs run now", scheduled);
			scheduled.forEach((job) -> Operators.RunNow.update(world, job));
			world.reached("bulk run now");
		}
	}

	record Reschedule(String job) implements Step {
		@Override
		public void run(World world) {
			Job job = world.job(this.job);
			Step.assume(job.state == Job.State.PENDING && !job.suspended);
			long time = world.now + Time.minutes(1);
			if (apply(world, BulkAction.rescheduleTo(Instant.EPOCH.plus(time, ChronoUnit.MICROS)),
					JobSearch.all().among(List.of(job.id))) > 0) {
				Violation.require(!job.isBehind(), "Rescheduling ends no wait", job);
				job.makeDue(time, world.now);
				if (job.attempts == 0 && job.firstPlace != null) {
					// it has begun without using an attempt, and may now begin from here
					job.firstPlace = job.firstPlace.or(time);
				}
				world.reached("rescheduled");
			}
		}
	}

	record PurgeOne(String job) implements Step {
		@Override
		public void run(World world) {
			Job job = world.job(this.job);
			long applied = apply(world, BulkAction.purge(), JobSearch.all().among(List.of(job.id)));
			Violation.expect((job.state == Job.State.PENDING) ? 1L : 0L, applied, "count of a bulk purge", job);
			if (job.state == Job.State.PENDING) {
				Operators.purge(world, job);
			}
			world.claims((claim) -> claim.ahead && claim.job == job).forEach((claim) -> claim.purged = true);
		}
	}

}
