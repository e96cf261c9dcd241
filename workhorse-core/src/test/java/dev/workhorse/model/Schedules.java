package dev.workhorse.model;

import java.time.Duration;
import java.util.List;
import java.util.Objects;

import dev.workhorse.recurring.Recurrence;
import dev.workhorse.recurring.RecurringJobs;
import org.jspecify.annotations.Nullable;

/** A recurring job that is put, paused, removed and fired. */
final class Schedules {

	private static final String NAME = "report";

	private static final int EVERY_MINUTES = 2;

	private @Nullable PutSchedule definition;

	private @Nullable Job last;

	private long nextAt = Time.NEVER;

	private boolean paused;

	private boolean runRequested;

	static List<Move> moves() {
		return List.of(
				Move.sometimes(2, (draw) -> new PutSchedule(draw.number(), draw.program(), draw.options().untimed())),
				Move.sometimes(3, (draw) -> new ControlSchedule(draw.oneOf(List.of(Control.values())))),
				Move.always(8, (draw) -> new Fire(draw.node(), "s" + draw.number())));
	}

	boolean hasChangedSince(Job job) {
		return job.schedule != null && this.definition != null && (this.definition.content() != job.content
				|| !this.definition.program().type.equals(job.program.type));
	}

	boolean wasRemovedSince(Job job) {
		return job.schedule != null && this.definition == null;
	}

	/** A recovered occurrence gives way to a later one with other content. */
	void checkOutdated(World world) {
		for (Job old : world.jobs((job) -> job.isRecoveredOccurrence() && job.state == Job.State.PENDING)) {
			if (world.stored(old).orElseThrow().state() == Job.State.SUPERSEDED) {
				Violation.require(this.last.content != old.content || !this.last.program.type.equals(old.program.type),
						"Only an outdated occurrence is superseded while it is held", old);
				old.newer = this.last;
				world.finish(old, Job.State.SUPERSEDED);
			}
		}
	}

	void onRedrive(Job dead, Job redrive) {
		if (this.last == dead) {
			this.last = redrive;
		}
	}

	private void plan(long now) {
		this.runRequested = false;
		this.nextAt = (this.paused) ? Time.NEVER : Time.slotEnd(now, EVERY_MINUTES);
	}

	private void onDue(World world, String name, List<Store.Row> made) {
		List<Job> live = world.jobs((job) -> job.schedule != null && job.isLive());
		for (Job job : live) {
			if (job.recovered && job.state == Job.State.PENDING && !job.suspended) {
				job.holdsGroup = false;
				job.place = Place.ANY;
			}
		}
		if (made.isEmpty()) {
			List<Claim> claims = world.claims((claim) -> claim.job.schedule != null);
			Violation.require(!claims.isEmpty() || live.stream().anyMatch((job) -> job.suspended || job.recovered),
					"An occurrence is skipped only while another runs", live);
			world.reached("occurrence skipped");
			return;
		}
		Job job = world.accept(name, made.get(0).id())
			.define(this.definition.program(), this.definition.options(), this.definition.content());
		job.schedule = NAME;
		this.last = job;
		job.place = job.place.or(this.nextAt);
		for (Job old : live) {
			if (!old.recovered || world.stored(old).orElseThrow().state() == Job.State.SUPERSEDED) {
				Violation.require(old.state == Job.State.PENDING && !old.suspended,
						"An occurrence is skipped while the last one runs", old);
				boolean sameLine = old.options.queue().equals(job.options.queue())
						&& Objects.equals(old.options.group(), job.options.group());
				job.place = (old.isNew() && !old.recovered && sameLine) ? old.place
						: job.place.or(old.place.earliest());
				old.newer = job;
				world.finish(old, Job.State.SUPERSEDED);
				world.reached("occurrence replaced");
			}
		}

	}

	enum Control {

		REMOVE, PAUSE, RESUME, RUN_NOW

	}

	record PutSchedule(int content, Program program, Options options) implements Step.Call {

		@Override
		public Runnable send(World world) {
			world.api()
				.recurringJobs()
				.put(NAME, this.program.type, this.content,
						this.options.applyTo(Recurrence.every(Duration.ofMinutes(EVERY_MINUTES))));
			return () -> {
				if (world.schedules.definition == null) {
					world.schedules.plan(world.now);
				}
				world.schedules.definition = this;
			};
		}

	}

	record ControlSchedule(Control control) implements Step.Call {

		@Override
		public Runnable send(World world) {
			Schedules model = world.schedules;
			Step.assume(model.definition != null && (this.control != Control.PAUSE || !model.paused)
					&& (this.control != Control.RESUME || model.paused));
			RecurringJobs product = world.api().recurringJobs();
			boolean done = switch (this.control) {
				case REMOVE -> product.remove(NAME);
				case PAUSE -> product.pause(NAME, World.AUDIT);
				case RESUME -> product.resume(NAME);
				case RUN_NOW -> product.runNow(NAME, World.AUDIT);
			};
			return () -> {
				Violation.expect(true, done, "answer of RecurringJobs", this);
				update(model, world.now);
			};
		}

		private void update(Schedules model, long now) {
			model.nextAt = switch (this.control) {
				case REMOVE -> Time.NEVER;
				case PAUSE -> (model.runRequested) ? model.nextAt : Time.NEVER;
				case RESUME -> Math.min(model.nextAt, Time.slotEnd(now, EVERY_MINUTES));
				case RUN_NOW -> Math.min(model.nextAt, now);
			};
			if (this.control == Control.RUN_NOW) {
				model.runRequested = true;
			}
			else {
				model.paused = this.control == Control.PAUSE;
			}
			if (this.control == Control.REMOVE) {
				model.definition = null;

			}
		}

	}

	record Fire(int node, String job) implements Step {

		@Override
		public void run(World world) {
			Schedules model = world.schedules;
			Step.assume(model.definition != null);
			// until an expired lease is recovered, it is open whether its job still runs
			Step.assume(world.claims((claim) -> claim.job.schedule != null && claim.leaseUntil < world.now).isEmpty());
			world.nodes.get(this.node).worker.fireSchedules();
			if (model.nextAt <= world.now) {
				model.onDue(world, this.job, world.newRows());
				model.plan(world.now);
			}
		}

	}

}
