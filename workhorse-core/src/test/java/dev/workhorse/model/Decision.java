package dev.workhorse.model;

import dev.workhorse.EnqueueOutcome;
import dev.workhorse.NonReplaceableReason;
import dev.workhorse.conductor.InvokeOutcome;
import org.jspecify.annotations.Nullable;

/** What a request does, according to the tables of outcomes in the manual. */
enum Decision {

	CREATE, REPLAY, COALESCE, CONFLICT, REPLACE, NOT_PENDING, WINDOW_ELAPSED, INCOMPATIBLE, FOLLOW, SUPERSEDE, RETAIN,
	DROP;

	static Decision of(Request request, @Nullable Job holder, long now) {
		if (holder == null) {
			return CREATE;
		}
		Decision decision = forSameWork(request, holder, now);
		if (decision == INCOMPATIBLE) {
			return (request.mode().follows()) ? CONFLICT : decision;
		}
		boolean touchesHolder = decision != CREATE && decision != REPLAY && decision != COALESCE;
		return (touchesHolder && request.isForOtherWorkThan(holder)) ? CONFLICT : decision;
	}

	private static Decision forSameWork(Request request, Job holder, long now) {
		boolean open = (holder.request.mode() == Mode.WHILE_UNFINISHED) ? holder.isLive() : now < holder.keyExpiresAt;
		if (holder.erased && !request.isOfAnotherCustomerThan(holder)) {
			return afterErasure(request, holder, now);
		}
		return switch (request.mode()) {
			case ENQUEUE, INVOKE -> CREATE;
			case IDEMPOTENT, WHILE_UNFINISHED, THROTTLE -> (open) ? repeat(request, holder.request) : CREATE;
			case DEBOUNCE, FOLLOW_UP -> debounce(request, holder, open);
			case DEDUPE -> dedupe(holder, now);
			case LATEST -> latest(holder);
			case THROTTLE_SLOT -> (open && holder.isLive()) ? DROP : CREATE;
			case DEBOUNCE_SLOT -> debounceSlot(holder, open);
		};
	}

	private static Decision afterErasure(Request request, Job holder, long now) {
		if ((request.mode().dedupes()) ? Retention.isOver(holder, now) : now >= holder.keyExpiresAt) {
			return CREATE;
		}
		return switch (request.mode()) {
			case IDEMPOTENT, WHILE_UNFINISHED -> REPLAY;
			case THROTTLE -> COALESCE;
			case DEBOUNCE, FOLLOW_UP -> (holder.request.mode().debounces()) ? NOT_PENDING : INCOMPATIBLE;
			case THROTTLE_SLOT -> DROP;
			default -> RETAIN;
		};
	}

	private static Decision repeat(Request request, Request first) {
		if (request.mode() != first.mode() || request.content() != first.content()) {
			return CONFLICT;
		}
		return (request.mode() == Mode.THROTTLE) ? COALESCE : REPLAY;
	}

	private static Decision debounce(Request request, Job holder, boolean open) {
		if (!holder.request.mode().debounces()) {
			return (open) ? INCOMPATIBLE : CREATE;
		}
		if (request.mode().follows()) {
			return latest(holder);
		}
		if (holder.hasNeverStarted() && !holder.ranNow && !holder.recovered) {
			return (open) ? REPLACE : WINDOW_ELAPSED;
		}
		if (!open && holder.isLive() && (holder.forced || holder.recovered)) {
			return overtake(holder);
		}
		return (open) ? NOT_PENDING : CREATE;
	}

	private static Decision debounceSlot(Job holder, boolean open) {
		if (holder.request.mode() != Mode.DEBOUNCE_SLOT || !holder.isLive()) {
			return CREATE;
		}
		// a job that an operator ran early has started, even if its attempt was aborted
		if (holder.isNew() && !holder.recovered && !(holder.forced && holder.aborted)) {
			// it stays behind a job that has ended until the next poll
			return (open || holder.after != null) ? REPLACE : CREATE;
		}
		return (!open && (holder.forced || holder.recovered)) ? overtake(holder) : CREATE;
	}

	private static Decision dedupe(Job holder, long now) {
		return switch (holder.state) {
			case PENDING -> REPLACE;
			case CLAIMED -> SUPERSEDE;
			default -> (Retention.isOver(holder, now)) ? CREATE : RETAIN;
		};
	}

	private static Decision latest(Job holder) {
		if (!holder.isLive()) {
			return CREATE;
		}
		if (holder.isNew()) {
			return REPLACE;
		}
		return overtake(holder);
	}

	private static Decision overtake(Job holder) {
		return (holder.state == Job.State.CLAIMED || holder.suspended) ? FOLLOW : SUPERSEDE;
	}

	boolean createsJob() {
		return this == CREATE || this == FOLLOW || this == SUPERSEDE;
	}

	/** The outcome that the queue reports, or its reason if it has one. */
	Enum<?> ofQueue() {
		return switch (this) {
			case CREATE, FOLLOW, SUPERSEDE -> EnqueueOutcome.ACCEPTED;
			case REPLAY -> EnqueueOutcome.REPLAYED;
			case COALESCE -> EnqueueOutcome.COALESCED;
			case REPLACE -> EnqueueOutcome.REPLACED;
			case NOT_PENDING -> NonReplaceableReason.NOT_PENDING;
			case WINDOW_ELAPSED -> NonReplaceableReason.WINDOW_ELAPSED_PENDING;
			case INCOMPATIBLE -> NonReplaceableReason.INCOMPATIBLE_KEY_MODE;
			default -> this;
		};
	}

	Enum<?> ofConductor() {
		return switch (this) {
			case CREATE, FOLLOW -> InvokeOutcome.CREATED;
			case REPLACE -> InvokeOutcome.UPDATED;
			case SUPERSEDE -> InvokeOutcome.SUPERSEDED;
			case RETAIN -> InvokeOutcome.RETAINED;
			case DROP -> InvokeOutcome.THROTTLED;
			default -> this;
		};
	}

}
