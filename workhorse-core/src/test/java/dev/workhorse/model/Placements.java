package dev.workhorse.model;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;

import dev.workhorse.internal.operations.bulk.SteppedCount;
import dev.workhorse.operations.BulkAction;
import dev.workhorse.operations.BulkProgress;
import dev.workhorse.operations.JobFilter;
import dev.workhorse.operations.JobSearch;
import dev.workhorse.operations.MoveOutcome;

/** Operators change the queue or the priority of jobs, one by one and in bulk. */
final class Placements {

	static List<Move> moves() {
		return List.of(Move.sometimes(6, (draw) -> moveAway(draw, (job) -> job.state == Job.State.PENDING)),
				Move.sometimes(2, (draw) -> new MoveJob(draw.job((job) -> true), draw.oneOf(List.of("a", "b")))),
				Move.sometimes(3,
						(draw) -> new Prioritize(draw.job((job) -> job.isLive() || draw.oneIn(10)), draw.upTo(3) - 1)),
				Move.sometimes(2, Placements::moveAll),
				Move.sometimes(1, (draw) -> new PrioritizeAll(draw.queue(), draw.upTo(3) - 1, between(draw))),
				Move.sometimes(1, (draw) -> new Bulk.CancelAll(draw.queue(), null, moveAway(draw, Job::isLive))),
				Move.always(5, (draw) -> new Repeat(draw.job((job) -> job.displaced && job.request != null),
						draw.oneIn(2), draw.number())));
	}

	private static Step moveAll(Draw draw) {
		String queue = draw.queue();
		return new MoveAll(queue, other(queue), between(draw));
	}

	private static Step.Call between(Draw draw) {
		return (draw.oneIn(2)) ? moveAway(draw, Job::isLive) : draw.call();
	}

	private static MoveJob moveAway(Draw draw, Predicate<Job> filter) {
		Job job = draw.anyJob(filter);
		return new MoveJob(job.name, other(job.options.queue()));
	}

	private static String other(String queue) {
		return (queue.equals("a")) ? "b" : "a";
	}

	/**
	 * The outcomes that a move may have. A pause that has ended may count until a poll.
	 */
	private static List<MoveOutcome> outcomes(World world, Job job, String queue) {
		if (!job.isLive()) {
			return List.of((job.state == Job.State.REMOVED) ? MoveOutcome.NOT_FOUND : MoveOutcome.ALREADY_FINISHED);
		}
		if (job.options.queue().equals(queue)) {
			return List.of(MoveOutcome.UNCHANGED);
		}
		if (job.state == Job.State.CLAIMED) {
			return List.of(MoveOutcome.RUNNING);
		}
		Options there = job.options.inQueue(queue);
		if (world.parts.mustHold(job) && !world.parts.mayHold(job.program, there)) {
			return List.of(MoveOutcome.PAUSED);
		}
		boolean ordered = job.options.group() != null && (world.queues.get(job.options.queue()).ordered()
				|| (job.parent != null && world.queues.get(queue).ordered()));
		MoveOutcome unpaused = (ordered) ? MoveOutcome.ORDERED : MoveOutcome.MOVED;
		return (world.parts.mayHold(job) && !world.parts.mustHold(job.program, there))
				? List.of(MoveOutcome.PAUSED, unpaused) : List.of(unpaused);
	}

	private static void move(World world, Job job, String queue) {
		job.options = job.options.inQueue(queue);
		job.displaced = true;
		job.holdsGroup = false;
		job.mayHoldGroup = false;
		if (world.queues.get(queue).ordered() && job.options.group() != null) {
			world.reached("move into an ordered group");
		}
	}

	private static void prioritize(Job job, int priority) {
		job.displaced |= job.options.priority() != priority;
		job.options = job.options.withPriority(priority);
	}

	record MoveJob(String job, String queue) implements Step.Call {

		@Override
		public Runnable send(World world) {
			Job job = world.job(this.job);
			MoveOutcome outcome = world.api().jobs().move(job.id, this.queue, World.AUDIT);
			return () -> {
				List<MoveOutcome> allowed = outcomes(world, job, this.queue);
				Violation.require(allowed.contains(outcome), "A job moves unless it has a reason to stay", job, allowed,
						outcome);
				if (outcome == MoveOutcome.MOVED) {
					move(world, job, this.queue);
				}
				world.reached("move " + outcome);
			};
		}

	}

	record Prioritize(String job, int priority) implements Step.Call {

		@Override
		public Runnable send(World world) {
			Job job = world.job(this.job);
			boolean unfinished = world.api().jobs().changePriority(job.id, this.priority, World.AUDIT);
			return () -> {
				Violation.expect(job.isLive(), unfinished, "answer to a change of priority", job);
				if (unfinished) {
					prioritize(job, this.priority);
					world.reached("priority of a job that is " + job.state);
				}
			};
		}

	}

	/** Another call comes between the count and the action. */
	record MoveAll(String from, String to, Step.Call between) implements Step {

		@Override
		public void run(World world) {
			List<Job> live = world.jobs((job) -> job.isLive() && job.options.queue().equals(this.from));
			Step.assume(!live.isEmpty() && live.stream().allMatch((job) -> outcomes(world, job, this.to).size() == 1));
			List<Job> counted = live.stream()
				.filter((job) -> outcomes(world, job, this.to).contains(MoveOutcome.MOVED))
				.toList();
			Prepared action = new Prepared(world, BulkAction.moveTo(this.to), this.from, counted);
			world.run(this.between);
			long applied = action.complete();
			List<Job> moved = action.remaining().stream().filter((job) -> hasMoved(world, job)).toList();
			Violation.expect((long) moved.size(), applied, "number of moved jobs", moved);
			moved.forEach((job) -> move(world, job, this.to));
			if (!moved.isEmpty()) {
				world.reached("bulk move");
			}
		}

		private boolean hasMoved(World world, Job job) {
			List<MoveOutcome> allowed = outcomes(world, job, this.to);
			return allowed.contains(MoveOutcome.MOVED)
					&& (allowed.size() == 1 || world.stored(job).orElseThrow().queue().equals(this.to));
		}

	}

	/** Another call comes between the count and the action. */
	record PrioritizeAll(String queue, int priority, Step.Call between) implements Step {

		@Override
		public void run(World world) {
			List<Job> counted = world.jobs((job) -> job.isLive() && job.options.queue().equals(this.queue));
			Step.assume(!counted.isEmpty());
			Prepared action = new Prepared(world, BulkAction.changePriorityTo(this.priority), this.queue, counted);
			world.run(this.between);
			long applied = action.complete();
			List<Job> remaining = action.remaining();
			Violation.expect((long) remaining.size(), applied, "number of jobs that got a priority", remaining);
			remaining.forEach((job) -> prioritize(job, this.priority));
			world.reached("bulk change of priority");
		}

	}

	/**
	 * Repeat the request of a job that an operator has changed, with the queue of that
	 * request or the job's present one.
	 */
	record Repeat(String job, boolean inPresentQueue, int number) implements Step.Call {

		@Override
		public Runnable send(World world) {
			Job job = world.job(this.job);
			Step.assume(job.request != null && world.keys.isHeldBy(job));
			Request request = job.request.again(this.number);
			boolean moved = !request.options().queue().equals(job.options.queue());
			boolean replays = List.of(Decision.REPLAY, Decision.COALESCE).contains(world.keys.decide(request));
			// Otherwise, a later repeat of the first request would conflict with this
			// one.
			Step.assume(!this.inPresentQueue || replays || request.mode().replaces() || request.mode().usesConductor());
			Runnable check = new Requests.Send(
					List.of((this.inPresentQueue) ? request.inQueue(job.options.queue()) : request))
				.send(world);
			return () -> {
				check.run();
				if (moved && replays) {
					world.reached(
							"replay that names the " + ((this.inPresentQueue) ? "present" : "requested") + " queue");
				}
			};
		}

	}

	/** A bulk action on a queue that has been counted. */
	private static final class Prepared {

		private final World world;

		private final String queue;

		private final BulkProgress count;

		private final Map<Job, Request> requests = new HashMap<>();

		Prepared(World world, BulkAction action, String queue, List<Job> counted) {
			this.world = world;
			this.queue = queue;
			this.count = SteppedCount.begin(world.api(), action, JobSearch.of(JobFilter.all().inQueue(queue))).finish();
			Violation.expect((long) counted.size(), this.count.total(), "count of a bulk change", counted);
			counted.forEach((job) -> this.requests.put(job, job.request));
		}

		long complete() {
			return this.world.api().jobs().completeBulk(this.count.id(), World.AUDIT).applied();
		}

		/**
		 * The counted jobs that have not ended, been replaced or left the queue since.
		 */
		List<Job> remaining() {
			return this.world.jobs((job) -> this.requests.containsKey(job) && job.isLive()
					&& Objects.equals(job.request, this.requests.get(job)) && job.options.queue().equals(this.queue));
		}

	}

}
