package dev.workhorse.model;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

import org.jspecify.annotations.Nullable;

/** Which job holds each key, and how requests change the model. */
final class Keys {

	private final World world;

	private final Map<List<Object>, Job> holders = new HashMap<>();

	private final Map<List<Object>, Job> released = new HashMap<>();

	/** Keys that were released, or used in a mode that lets their jobs overlap. */
	private final Set<List<Object>> overlapping = new HashSet<>();

	/** Whether the last request of each key was held while its job is unfinished. */
	private final Map<List<Object>, Boolean> lastWasWhileUnfinished = new HashMap<>();

	/** What the resolver answers during a call, by payload. */
	final Map<Object, String> resolvedGroups = new HashMap<>();

	Keys(World world) {
		this.world = world;
	}

	@Nullable Job holder(Request request) {
		return (request.mode().hasKey()) ? this.holders.get(request.identity()) : null;
	}

	/** A released key may still be stored with its job. */
	boolean isUnused(Request request) {
		return holder(request) == null && !(request.mode().hasKey() && this.released.containsKey(request.identity()));
	}

	Decision decide(Request request) {
		return Decision.of(request, holder(request), this.world.now);
	}

	void apply(Request request, Decision decision, @Nullable UUID id) {
		Job holder = holder(request);
		if (request.mode().hasKey() && mayOverlap(request)) {
			this.overlapping.add(request.identity());
		}
		if (!decision.createsJob()) {
			Violation.expect((decision != Decision.DROP) ? holder : null, this.world.jobs.get(id), "job in the answer",
					request);
		}
		if (holder != null && holder.erased && !decision.createsJob()) {
			this.world.reached("repeat of an erased job");
		}
		switch (decision) {
			case CREATE -> create(request, id, null);
			case FOLLOW -> create(request, id, holder);
			case SUPERSEDE -> supersede(holder, create(request, id, null));
			case REPLACE -> replace(holder, request);
			case RETAIN -> holder.content = (holder.erased) ? holder.content : request.content();
			default -> {
			}
		}
	}

	private boolean mayOverlap(Request request) {
		Mode mode = request.mode();
		boolean whileUnfinished = mode == Mode.WHILE_UNFINISHED;
		Boolean before = this.lastWasWhileUnfinished.put(request.identity(), whileUnfinished);
		return (!mode.isExclusive() && !mode.dedupes()) || (before != null && before != whileUnfinished);
	}

	private Job create(Request request, UUID id, @Nullable Job after) {
		long now = this.world.now;
		Mode mode = request.mode();
		Job job = this.world.accept("j" + request.number(), id)
			.define(request.program(), request.options(), request.content());
		job.after = after;
		job.keyExpiresAt = switch (mode) {
			case ENQUEUE, INVOKE, WHILE_UNFINISHED, DEDUPE, LATEST -> 0;
			case THROTTLE_SLOT, DEBOUNCE_SLOT -> Time.slotEnd(now, Request.WINDOW_MINUTES);
			default -> now + Time.minutes(Request.WINDOW_MINUTES);
		};
		boolean debounced = mode.debounces() || mode == Mode.DEBOUNCE_SLOT;
		makeDue(job, mode, (debounced) ? job.keyExpiresAt : now + Time.minutes(request.options().delay()));
		if (mode.hasKey()) {
			Optional.ofNullable(holder(request))
				.filter((earlier) -> earlier.request.mode().passesKeyOn())
				.or(() -> Optional.ofNullable(this.released.get(request.identity()))
					.filter((earlier) -> earlier.isLive() || Recovery.isDead(earlier)))
				.ifPresent((earlier) -> passKeyOn(earlier, request, job));
			job.request = request;
			bind(job);
		}
		return job;
	}

	private void passKeyOn(Job earlier, Request request, Job job) {
		earlier.keyLostToOtherWork = request.isForOtherWorkThan(earlier);
		earlier.keyTakenByOtherWork = earlier.request.mode() == Mode.WHILE_UNFINISHED
				&& (earlier.keyLostToOtherWork || earlier.content != job.content || earlier.program != job.program);
		earlier.newer = (earlier.keyTakenByOtherWork || earlier.keyLostToOtherWork) ? null : job;
		if (earlier.keyLostToOtherWork && earlier.request.mode().replaces()) {
			this.overlapping.add(request.identity());
		}
	}

	private void makeDue(Job job, Mode mode, long time) {
		job.makeDue(time, this.world.now);
		if (mode.debounces()) {
			job.place = Place.atEndOfWindow(time);
		}
	}

	private void supersede(Job old, Job job) {
		if (job.dueAt <= this.world.now) {
			job.place = job.place.or(old.place.earliest());
		}
		this.world.finish(old, Job.State.SUPERSEDED);
	}

	private void replace(Job job, Request request) {
		long now = this.world.now;
		long due = dueAfter(job, request);
		if (due <= now && job.dueAt <= now) {
			job.wait = null;
			this.world.reached("replacement keeps its place");
		}
		else if (due != job.dueAt) {
			makeDue(job, request.mode(), due);
		}
		if (request.mode().debounces()) {
			job.keyExpiresAt = due;
		}
		if (!job.options.sharesGroupWith(request.options())) {
			job.holdsGroup = false;
			job.firstPlace = null;
			job.place = job.place.or(Math.max(due, now));
			job.mayHoldGroup = false;
		}
		job.failedAtChild = false;
		job.mustReachWait = false;
		job.request = request;
		job.define(request.program(), request.options(), request.content());
	}

	private long dueAfter(Job job, Request request) {
		long now = this.world.now;
		if (request.mode().dedupes()) {
			return now + Time.minutes(request.options().delay());
		}
		if (request.mode().debounces() && request.key() == Request.Key.K1 && job.dueAt > now) {
			return Math.min(now + Time.minutes(Request.WINDOW_MINUTES),
					job.acceptedAt + Time.minutes(Request.MAX_DELAY_MINUTES));
		}
		return job.dueAt;
	}

	boolean isHeldBy(Job job) {
		return job.request != null && holder(job.request) == job;
	}

	/** Whether no other handler of the job's key may run concurrently with it. */
	boolean isExclusive(Job job) {
		return job.request != null && job.request.mode().isExclusive()
				&& !this.overlapping.contains(job.request.identity());
	}

	private void bind(Job job) {
		this.released.remove(job.request.identity());
		this.holders.put(job.request.identity(), job);
	}

	/** Free a job's key. A job that waits behind another returns the key to that one. */
	void free(Job job) {
		if (isHeldBy(job)) {
			this.holders.remove(job.request.identity());
			if (job.isBehind()) {
				bind(job.after);
				job.after.newer = null;
				job.after.keyTakenByOtherWork = false;
			}
		}
		else if (job.request != null && job.isBehind() && this.released.get(job.request.identity()) == job) {
			release(job.after);
			job.after.newer = null;
			job.after.keyTakenByOtherWork = false;
		}
	}

	/** Recovery passes a key on, even a released one, unless another job has taken it. */
	void restore(Job dead, Job recovered) {
		if (dead.request != null && dead.request.mode().passesKeyOn()
				&& (isHeldBy(dead) || this.released.get(dead.request.identity()) == dead)) {
			bind(recovered);
		}
		else if (wasReleasedFrom(dead)) {
			this.released.put(dead.request.identity(), recovered);
		}
	}

	boolean wasReleasedFrom(Job job) {
		return job.request != null && this.released.get(job.request.identity()) == job;
	}

	void release(Job job) {
		this.released.put(job.request.identity(), job);
		job.keyExpiresAt = 0;
		this.holders.remove(job.request.identity());
		this.overlapping.add(job.request.identity());
	}

}
