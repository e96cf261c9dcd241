package dev.workhorse.model;

import java.util.List;
import java.util.Optional;
import java.util.UUID;

import dev.workhorse.conductor.Conductor;
import dev.workhorse.conductor.InvokeRequest;
import dev.workhorse.operations.CancelOutcome;
import dev.workhorse.operations.Jobs;

/** Steps of operators on live jobs, keys and queues. */
final class Operators {

	static List<Move> moves() {
		return List.of(
				Move.sometimes(3,
						(draw) -> new Cancel(draw.job((job) -> job.isLive() || draw.oneIn(10)), draw.oneIn(3))),
				Move.sometimes(3,
						(draw) -> new CancelByKey(
								draw.job((job) -> job.request != null && job.request.mode().dedupes()))),
				Move.sometimes(3, (draw) -> new RunNow(draw.job((job) -> job.state == Job.State.PENDING))),
				Move.sometimes(2, (draw) -> new ReleaseKey(draw.job((job) -> job.request != null))),
				Move.sometimes(1, (draw) -> new Purge(draw.queue())),
				Move.sometimes(1, (draw) -> new Pause(draw.queue())),
				Move.always(6, (draw) -> new Resume(draw.queue())));
	}

	static CancelOutcome cancel(World world, Job job) {
		if (job.state == Job.State.CLAIMED) {
			job.cancelRequested = true;
			return CancelOutcome.REQUESTED;
		}
		if (!job.isLive()) {
			return (job.state == Job.State.REMOVED) ? CancelOutcome.NOT_FOUND : CancelOutcome.ALREADY_FINISHED;
		}
		if (job.request != null && (job.isBehind() || (job.hasNeverStarted() && !job.request.mode().dedupes()))) {
			world.keys.free(job);
		}
		world.finish(job, Job.State.CANCELLED);
		world.children.cancelWith(job);
		return CancelOutcome.CANCELLED;
	}

	static void purge(World world, Job job) {
		world.keys.free(job);
		world.finish(job, Job.State.REMOVED);
		world.reached("purged");
	}

	record Cancel(String job, boolean interrupt) implements Step.Call {

		@Override
		public Runnable send(World world) {
			Job job = world.job(this.job);
			Jobs jobs = world.api().jobs();
			CancelOutcome outcome = (this.interrupt) ? jobs.cancelAndInterrupt(job.id, World.AUDIT)
					: jobs.cancel(job.id, World.AUDIT);
			return () -> {
				Violation.expect(cancel(world, job), outcome, "outcome of cancel", job);
				job.interruptRequested |= this.interrupt && outcome == CancelOutcome.REQUESTED;
				world.reached("cancel " + outcome);
			};
		}

	}

	/** Finds and cancels by the key that a job was requested with. */
	record CancelByKey(String job) implements Step.Call {

		@Override
		public Runnable send(World world) {
			Request request = world.job(this.job).request;
			Step.assume(request != null && request.mode().dedupes());
			InvokeRequest invoke = request.forConductor();
			Conductor conductor = world.api().conductor();
			Optional<UUID> found = conductor.findUnfinished(invoke.task(), invoke.options());
			CancelOutcome outcome = conductor.cancel(invoke.task(), invoke.options(), World.AUDIT);
			return () -> {
				Optional<Job> holder = Optional.ofNullable(world.keys.holder(request)).filter(Job::isLive);
				Violation.expect(holder.map((job) -> job.id), found, "unfinished job of a key", request);
				Violation.expect(holder.map((job) -> cancelWithEarlierJob(world, job)).orElse(CancelOutcome.NOT_FOUND),
						outcome, "outcome of a cancel by key", request);
				world.reached("cancel by key " + outcome);
			};
		}

		private static CancelOutcome cancelWithEarlierJob(World world, Job holder) {
			Job earlier = (holder.isBehind()) ? holder.after : null;
			CancelOutcome outcome = cancel(world, holder);
			return (earlier != null) ? cancel(world, earlier) : outcome;
		}

	}

	record RunNow(String job) implements Step.Call {

		@Override
		public Runnable send(World world) {
			Job job = world.job(this.job);
			Step.assume(job.state == Job.State.PENDING);
			boolean moved = world.api().jobs().runNow(job.id, World.AUDIT);
			return () -> {
				Violation.require(moved || job.dueAt <= world.now || job.mayRunEarly,
						"A job that is due later can be run now", job);
				if (moved) {
					update(world, job);
				}
			};
		}

		static void update(World world, Job job) {
			if (job.dueAt > world.now) {
				// a job whose wait was cut short is due already, and keeps that place
				long earliest = (job.mayRunEarly) ? Math.min(job.place.earliest(), world.now) : world.now;
				job.makeDue(world.now, world.now);
				job.place = job.place.or(earliest);
				world.reached("run now");
			}
			job.wait = null;
			if (job.request != null && job.request.mode().replaces() && !job.request.mode().dedupes()) {
				job.keyExpiresAt = world.now;
				job.forced = true;
				job.ranNow = job.after == null;
			}
		}

	}

	record ReleaseKey(String job) implements Step.Call {

		@Override
		public Runnable send(World world) {
			Job job = world.job(this.job);
			boolean released = world.api().jobs().releaseKeyOf(job.id, World.AUDIT);
			return () -> {
				boolean held = world.keys.isHeldBy(job);
				if (held && job.request.mode() == Mode.WHILE_UNFINISHED) {
					held = job.isLive();
					Violation.expect(held, released, "release of a key that is held while unfinished", job);
				}
				Violation.require(released || !held || job.keyExpiresAt < world.now, "A live key can be released", job);
				if (held) {
					world.keys.release(job);
					world.reached("key released");
				}
			};
		}

	}

	record Purge(String queue) implements Step.Call {

		@Override
		public Runnable send(World world) {
			long removed = world.api().jobs().purge(this.queue, World.AUDIT);
			return () -> {
				List<Job> waiting = world
					.jobs((job) -> job.options.queue().equals(this.queue) && job.state == Job.State.PENDING);
				Violation.expect((long) waiting.size(), removed, "number of purged jobs", waiting);
				waiting.forEach((job) -> purge(world, job));
				// only its node knows whether a job that was claimed ahead has begun
				world.claims((claim) -> claim.ahead && claim.options.queue().equals(this.queue))
					.forEach((claim) -> claim.purged = true);
			};
		}

	}

	record Pause(String queue) implements Step.Call {

		@Override
		public Runnable send(World world) {
			boolean changed = world.api().jobs().pause(this.queue, World.AUDIT);
			return () -> Violation.expect(world.outages.pause(this.queue, Time.NEVER), changed, "answer of pause",
					this.queue);
		}

	}

	record Resume(String queue) implements Step.Call {

		@Override
		public Runnable send(World world) {
			Step.assume(world.paused.contains(this.queue));
			boolean changed = world.api().jobs().resume(this.queue);
			return () -> Violation.expect(world.outages.resume(this.queue), changed, "answer of resume", this.queue);
		}

	}

}
