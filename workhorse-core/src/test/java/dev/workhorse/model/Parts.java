package dev.workhorse.model;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;

import dev.workhorse.handler.RetryLaterException;
import dev.workhorse.operations.PartPause;
import dev.workhorse.operations.PartPauses;
import dev.workhorse.operations.QueuePart;
import org.jspecify.annotations.Nullable;

/**
 * Pauses of job types and concurrency keys. A pause must hold its jobs until its end, and
 * may hold them until the next poll.
 */
final class Parts {

	/** The pauses that no poll has lifted yet. */
	private final Map<Part, Term> terms = new LinkedHashMap<>();

	private final World world;

	Parts(World world) {
		this.world = world;
	}

	static List<Move> moves() {
		return List.of(Move.sometimes(3, Parts::pause), Move.sometimes(3,
				(draw) -> new Postpone(draw.handler((claim) -> true), draw.upTo(3) - 1, draw.oneIn(2), !draw.oneIn(5))),
				Move.always(6, (draw) -> new Resume(draw.pausedPart(), !draw.oneIn(3))));
	}

	private static Step pause(Draw draw) {
		String type = (draw.oneIn(3)) ? null : draw.program().type;
		String key = (type != null && !draw.oneIn(3)) ? null : draw.oneOf(List.of("x", "x", "y"));
		return new Pause(new Part(draw.queue(), type, key), (draw.oneIn(2)) ? 0 : draw.upTo(3));
	}

	List<Part> all() {
		return List.copyOf(this.terms.keySet());
	}

	boolean mustHold(Job job) {
		return mustHold(job.program, job.options);
	}

	boolean mustHold(Program program, Options options) {
		return all().stream().anyMatch((part) -> lasts(part) && part.covers(program, options));
	}

	boolean mayHold(Job job) {
		return mayHold(job.program, job.options);
	}

	boolean mayHold(Program program, Options options) {
		return all().stream().anyMatch((part) -> part.covers(program, options));
	}

	private boolean lasts(Part part) {
		return end(part) > this.world.now;
	}

	private long end(Part part) {
		Term term = this.terms.get(part);
		return (term != null) ? term.until() : 0;
	}

	/** A poll lifts the pauses that have ended, and returns their jobs. */
	void onPoll() {
		if (this.terms.isEmpty()) {
			return;
		}
		for (Part part : all()) {
			if (!lasts(part)) {
				boolean resumed = this.terms.remove(part).until() == 0;
				this.world.reached((resumed) ? "part resumed" : "pause of a part ends by itself");
			}
		}
		for (UUID id : this.world.store.parkedJobs()) {
			Job job = this.world.jobs.get(id);
			Violation.require(mustHold(job), "No job stays parked after its pause", job);
		}
		Set<QueuePart> listed = this.world.api()
			.jobs()
			.partPauses()
			.list()
			.stream()
			.map(PartPause::part)
			.collect(Collectors.toSet());
		Violation.expect(all().stream().map(Part::toQueuePart).collect(Collectors.toSet()), listed,
				"paused parts after a poll", this.terms);
	}

	void onParking(String queue) {
		QueueKind kind = this.world.queues.get(queue);
		String name = (kind.ordered()) ? "an ordered queue" : (kind.hasLimits()) ? "a limited queue" : "a plain queue";
		this.world.reached("job parked in " + name);
	}

	record Part(String queue, @Nullable String type, @Nullable String key) {

		boolean covers(Program program, Options options) {
			return this.queue.equals(options.queue()) && (this.type == null || this.type.equals(program.type))
					&& (this.key == null || this.key.equals(options.group()));
		}

		QueuePart toQueuePart() {
			if (this.type == null) {
				return QueuePart.ofKey(this.queue, this.key);
			}
			return (this.key != null) ? QueuePart.ofTypeAndKey(this.queue, this.type, this.key)
					: QueuePart.ofType(this.queue, this.type);
		}

	}

	/** The end of a pause, which is zero after a resume, and who has set it. */
	private record Term(long until, boolean byOperator) {
	}

	/** An operator pauses a part for some minutes, or with zero until it is resumed. */
	record Pause(Part part, int minutes) implements Step.Call {

		@Override
		public Runnable send(World world) {
			Term term = new Term((this.minutes > 0) ? world.now + Time.minutes(this.minutes) : Time.NEVER, true);
			PartPauses pauses = world.api().jobs().partPauses();
			PartPauses.Result result = (this.minutes > 0)
					? pauses.pause(this.part.toQueuePart(), Time.instant(term.until()), World.AUDIT)
					: pauses.pause(this.part.toQueuePart(), World.AUDIT);
			return () -> Violation.expect(!term.equals(world.parts.terms.put(this.part, term)), result.isChanged(),
					"answer to the pause of a part", this.part);
		}

	}

	record Resume(Part part, boolean pollAtOnce) implements Step {

		@Override
		public void run(World world) {
			boolean lasted = world.parts.lasts(this.part);
			Violation.expect(lasted, world.api().jobs().partPauses().resume(this.part.toQueuePart(), World.AUDIT),
					"answer to the resume of a part", this.part);
			if (lasted) {
				world.parts.terms.put(this.part, new Term(0, true));
			}
			if (this.pollAtOnce) {
				new Cluster.Poll(0).run(world);
			}
		}

	}

	/** A handler postpones its job, and pauses its key or its type. */
	record Postpone(String handler, int minutes, boolean ofKey, boolean recordAtOnce) implements Step {

		@Override
		public void run(World world) {
			Claim claim = world.handler(this.handler);
			Duration delay = Duration.ofMinutes(this.minutes);
			if (Outages.postpone(claim, (this.ofKey) ? RetryLaterException.pausingKey("429", delay)
					: RetryLaterException.pausingType("503", delay))) {
				extend(world, claim.job);
			}
			if (this.recordAtOnce) {
				Results.record(world, claim.node);
			}
		}

		private void extend(World world, Job job) {
			if (this.minutes == 0 || job.erased || job.state == Job.State.REMOVED
					|| (this.ofKey && job.options.group() == null)) {
				return;
			}
			Part part = (this.ofKey) ? new Part(job.options.queue(), null, job.options.group())
					: new Part(job.options.queue(), job.program.type, null);
			long until = world.now + Time.minutes(this.minutes);
			if (until > world.parts.end(part)) {
				world.parts.terms.put(part, new Term(until, false));
				world.reached("handler pauses its " + ((this.ofKey) ? "key" : "type"));
			}
		}

	}

}
