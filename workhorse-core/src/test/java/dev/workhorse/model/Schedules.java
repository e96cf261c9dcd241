package dev.workhorse.model;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.stream.LongStream;

import dev.workhorse.recurring.Recurrence;
import dev.workhorse.recurring.RecurringJobs;
import org.jspecify.annotations.Nullable;

/** A recurring job that is put, paused, removed and fired. */
final class Schedules {

	private static final String NAME = "report";

	private static final int EVERY_MINUTES = 2;

	private final Delays delays = new Delays();

	private @Nullable PutSchedule definition;

	private @Nullable Job last;

	private long nextAt = Time.NEVER;

	private Timing timing = Timing.INTERVAL;

	private long from;

	private boolean paused;

	private boolean runRequested;

	static List<Move> moves() {
		return List.of(
				Move.sometimes(2,
						(draw) -> new PutSchedule(draw.number(), draw.program(), draw.options().untimed(),
								draw.oneOf(List.of(Timing.values())))),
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

	/** A recovered occurrence is superseded by a later one with other content. */
	void checkOutdated(World world) {
		for (Job old : world.jobs((job) -> job.isRecoveredOccurrence() && job.state == Job.State.PENDING)) {
			// a redrive is not visible before its transaction commits
			if (world.stored(old).filter((row) -> row.state() == Job.State.SUPERSEDED).isPresent()) {
				Violation.require(this.last.content != old.content || !this.last.program.type.equals(old.program.type),
						"Only an outdated occurrence is superseded while it is held", old);
				old.newer = this.last;
				world.finish(old, Job.State.SUPERSEDED);
			}
		}
	}

	void onMaintenance(World world) {
		if (this.definition != null && world.api().recurringJobs().find(NAME).isEmpty()) {
			Violation.require(
					this.timing == Timing.START_AND_END && until() < world.now && this.nextAt == Time.NEVER
							&& !this.paused && (this.last == null || !this.last.isLive()),
					"Retention removes only a schedule that has ended", this.definition);
			this.definition = null;
		}
	}

	void onRedrive(Job dead, Job redrive) {
		if (this.last == dead) {
			this.last = redrive;
		}
	}

	private void plan(long now) {
		this.runRequested = false;
		this.nextAt = (this.paused) ? Time.NEVER : next(now);
	}

	/** With a fixed delay, {@link Delays} judges every round. */
	private long next(long now) {
		return switch (this.timing) {
			case INTERVAL -> Time.slotEnd(now, EVERY_MINUTES);
			case START_AND_END ->
				LongStream.of(this.from, until()).filter((time) -> time > now).min().orElse(Time.NEVER);
			case FIXED_DELAY -> now;
		};
	}

	private long until() {
		return this.from + Time.minutes(EVERY_MINUTES);
	}

	private Recurrence recurrence() {
		Recurrence interval = Recurrence.every(Duration.ofMinutes(EVERY_MINUTES));
		return switch (this.timing) {
			case INTERVAL -> interval;
			case START_AND_END -> interval.from(Time.instant(this.from)).until(Time.instant(until()));
			case FIXED_DELAY -> Recurrence.fixedDelay(Duration.ofMinutes(Delays.MINUTES));
		};
	}

	private void fire(World world, String name) {
		List<Store.Row> made = world.newRows();
		if (this.timing == Timing.FIXED_DELAY && !this.runRequested) {
			this.delays.check(world, this.last, !made.isEmpty());
			if (made.isEmpty()) {
				supersedeRecovered(world);
				return;
			}
		}
		onDue(world, name, made);
		if (!made.isEmpty()) {
			this.delays.onRun(world.now);
		}
	}

	private static void supersedeRecovered(World world) {
		for (Job job : world.jobs((job) -> job.schedule != null && job.isLive())) {
			if (job.recovered && job.state == Job.State.PENDING && !job.suspended) {
				job.holdsGroup = false;
				job.place = Place.ANY;
			}
		}
	}

	private void onDue(World world, String name, List<Store.Row> made) {
		List<Job> live = world.jobs((job) -> job.schedule != null && job.isLive());
		supersedeRecovered(world);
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
		job.place = job.place.or((this.timing == Timing.FIXED_DELAY) ? 0 : this.nextAt);
		for (Job old : live) {
			if (!mayBeHeld(world, old) || world.stored(old).orElseThrow().state() == Job.State.SUPERSEDED) {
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

	/** Recovery also holds the later occurrences of the same concurrency key. */
	private static boolean mayBeHeld(World world, Job occurrence) {
		return occurrence.recovered || !world
			.jobs((job) -> job.schedule != null && job.recovered && job.options.sharesGroupWith(occurrence.options))
			.isEmpty();
	}

	enum Timing {

		INTERVAL, START_AND_END, FIXED_DELAY

	}

	enum Control {

		REMOVE, PAUSE, RESUME, RUN_NOW

	}

	/** The timing counts only for a new schedule. */
	record PutSchedule(int content, Program program, Options options, Timing timing) implements Step.Call {

		@Override
		public Runnable send(World world) {
			Schedules model = world.schedules;
			if (model.definition == null) {
				model.timing = this.timing;
				model.from = world.now + Time.minutes(1) - Time.TICK / 2;
			}
			world.api()
				.recurringJobs()
				.put(NAME, this.program.type, this.content, this.options.applyTo(model.recurrence()));
			return () -> {
				if (world.schedules.definition == null) {
					world.schedules.plan(world.now);
					model.delays.onRun(world.now);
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
				case RESUME -> Math.min(model.nextAt, model.next(now));
				case RUN_NOW -> Math.min(model.nextAt, now);
			};
			model.delays.restart(now);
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
				model.fire(world, this.job);
				model.plan(world.now);
			}
		}

	}

}
