package dev.workhorse.model;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;

import dev.workhorse.EnqueueIdempotencyConflictException;
import dev.workhorse.conductor.EmitOptions;
import dev.workhorse.handler.EventMatch;
import dev.workhorse.handler.WaitTimeoutException;
import org.jspecify.annotations.Nullable;

/** Emitting events, turning them into jobs, and waiting for them. */
final class Events {

	static final String NAME = "happened";

	/** The queue of each subscriber. */
	static final Map<Program, String> SUBSCRIBERS = new TreeMap<>(Map.of(Program.PLAIN, "a", Program.SLEEPER, "b"));

	private final List<Event> emitted = new ArrayList<>();

	private final List<Event> pending = new ArrayList<>();

	private @Nullable UUID keyHolder;

	private @Nullable String keyHolderGroup;

	static List<Move> moves() {
		return List.of(Move.sometimes(2, (draw) -> new Emit(draw.number(), draw.oneIn(2))),
				Move.sometimes(1, (draw) -> new EmitFromSql(draw.number())),
				Move.always(4, (draw) -> new DispatchEvents(draw.node())));
	}

	/** The concurrency key that the resolver gives an event. */
	static @Nullable String groupOf(int content) {
		return Arrays.asList("x", "y", "x", null).get(content % 4);
	}

	private void add(Event event) {
		this.emitted.add(event);
		this.pending.add(event);
	}

	@Nullable Event firstFor(Job job) {
		return this.emitted.stream().filter((event) -> event.time() > job.acceptedAt).findFirst().orElse(null);
	}

	boolean isDispatchedFor(Job job) {
		Event first = firstFor(job);
		return first != null && !this.pending.contains(first);
	}

	record Event(int content, long time, @Nullable String group) {
	}

	record Emit(int content, boolean withKey) implements Step.Call {

		@Override
		public Runnable send(World world) {
			Events events = world.events;
			try {
				return check(world, world.api()
					.conductor()
					.emit(NAME, this.content, (this.withKey) ? EmitOptions.dedupeKey("key") : EmitOptions.defaults()));
			}
			catch (EnqueueIdempotencyConflictException ex) {
				return () -> {
					Violation.require(isOfAnotherCustomer(events), "Only the event of another customer conflicts",
							this);
					Violation.expect(events.keyHolder, ex.existingJobId(), "event in the conflict", this);
					world.reached("event CONFLICT");
				};
			}
		}

		private boolean isOfAnotherCustomer(Events events) {
			String group = groupOf(this.content);
			return this.withKey && group != null && events.keyHolderGroup != null
					&& !group.equals(events.keyHolderGroup);
		}

		private Runnable check(World world, UUID id) {
			Events events = world.events;
			return () -> {
				Violation.require(!isOfAnotherCustomer(events), "An event's key never crosses customers", this);
				if (this.withKey && events.keyHolder != null) {
					Violation.expect(events.keyHolder, id, "id of a repeated event", this);
					world.reached("event repeated");
					return;
				}
				if (this.withKey) {
					events.keyHolder = id;
					events.keyHolderGroup = groupOf(this.content);
				}
				events.add(new Event(this.content, world.now, groupOf(this.content)));
			};
		}

	}

	record EmitFromSql(int content) implements Step.Call {

		@Override
		public Runnable send(World world) {
			world.store.emitFromSql(NAME, this.content);
			return () -> world.events.add(new Event(this.content, world.now, null));
		}

	}

	record DispatchEvents(int node) implements Step {

		@Override
		public void run(World world) {
			Step.assume(!world.events.pending.isEmpty());
			world.nodes.get(this.node).worker.dispatchEvents();
			List<Store.Row> rows = world.newRows();
			for (Event event : world.events.pending) {
				SUBSCRIBERS.forEach((program, queue) -> {
					List<Store.Row> made = rows.stream()
						.filter((row) -> row.content() == event.content() && row.type().equals(program.type))
						.toList();
					Violation.expect(1, made.size(), "number of jobs for a subscriber", event);
					Job job = world.accept("e" + event.content() + queue, made.get(0).id())
						.define(program, Options.in(queue).inGroup(event.group()), event.content());
					job.place = (event.group() != null) ? Place.at(event.time()) : job.place.or(event.time());
					job.forEvent = true;
				});
			}
			world.events.pending.clear();
		}

	}

	record AwaitEvent() implements Program.Instruction {

		@Override
		public void perform(World world, Claim claim, Options child) {
			Object answer = Handlers.call(claim, (context) -> context.awaitEvent(DurableSteps.WAIT, EventMatch.of(NAME),
					Integer.class, Duration.ofMinutes(DurableSteps.WAIT_MINUTES)));
			if (Cancellations.stopped(world, claim, DurableSteps.isWaitNew(claim.job), answer) || !claim.hasLease()) {
				return;
			}
			long until = (long) claim.job.steps.getOrDefault(DurableSteps.WAIT, Time.NEVER);
			Event first = world.events.firstFor(claim.job);
			if (first != null && first.time() < until) {
				Violation.expect(first.content(), answer, "awaited event", claim);
				world.reached("event received");
				DurableSteps.receive(claim.job);
			}
			else if (until <= world.now) {
				Violation.require(answer instanceof WaitTimeoutException, "A wait times out", claim, answer);
				world.reached("wait timed out");
			}
			else {
				DurableSteps.expectSuspension(claim, answer, DurableSteps.Wait.EVENT);
			}
		}

	}

}
