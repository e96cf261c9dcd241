package dev.workhorse.internal.history;

import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

import dev.workhorse.internal.observation.AttemptFailureListener;
import dev.workhorse.internal.observation.FailedAttempts;
import dev.workhorse.internal.observation.RequestEffect;
import dev.workhorse.observation.AttemptOutcome;
import dev.workhorse.observation.DependentOutcome;

/**
 * Counts this node's requests, attempt outcomes and errors by job type, in memory.
 */
public final class HistoryCounter implements AttemptFailureListener {

	/**
	 * The max number of job types that are counted by name. Further types are counted
	 * together as {@link #OTHER_TYPES_KEY}.
	 */
	static final int MAX_TYPES = 1_000;

	/** Stands for all types beyond {@link #MAX_TYPES}. No real job has this type. */
	static final String OTHER_TYPES_KEY = "";

	/** A tally is read and changed only under the map's lock for its type. */
	private final Map<String, Tally> talliesByType = new ConcurrentHashMap<>();

	private final Set<String> typesCountedByName = ConcurrentHashMap.newKeySet();

	@Override
	public void onEnqueue(EnqueueDecided decided) {
		RequestEffect effect = RequestEffect.of(decided.outcome().label());
		if (effect == RequestEffect.ACCEPTED) {
			count(decided.type(), (tally) -> tally.acceptedRequests++);
		}
		else if (effect == RequestEffect.REPEATED) {
			count(decided.type(), (tally) -> tally.repeatedRequests++);
		}
	}

	@Override
	public void onInvoke(EnqueueDecided decided) {
		onEnqueue(decided);
	}

	@Override
	public void onAttemptStart(AttemptStarted started) {
		count(started.type(), (tally) -> tally.waitDurations.add(started.waited()));
	}

	@Override
	public void onAttemptEnd(AttemptEnded ended) {
		AttemptOutcome outcome = ended.outcome();
		// A job can end without a call of its handler, for example at its deadline.
		boolean ran = !ended.duration().isZero();
		count(ended.type(), (tally) -> {
			if (ran) {
				tally.runDurations.add(ended.duration());
			}
			if (outcome == AttemptOutcome.SUCCEEDED || outcome == AttemptOutcome.SUSPENDED) {
				tally.longestRunMillis = Math.max(Objects.requireNonNullElse(tally.longestRunMillis, 0L),
						ended.duration().toMillis());
			}
			if (outcome == AttemptOutcome.SUCCEEDED) {
				tally.succeeded++;
			}
			if (outcome == AttemptOutcome.FAILED) {
				tally.failed++;
			}
			if (FailedAttempts.includes(ended)) {
				tally.failedAttempts++;
			}
		});
	}

	@Override
	public void onAttemptLost(String type) {
		count(type, (tally) -> tally.failedAttempts++);
		onError(type, "lease-expired");
	}

	@Override
	public void onError(String type, String error) {
		count(type, (tally) -> tally.errors.count(error));
	}

	@Override
	public void onPostponement(AttemptEnded ended) {
		count(ended.type(), (tally) -> tally.postponements++);
	}

	@Override
	public void onDependentDecided(UUID jobId, String queue, String type, DependentOutcome outcome) {
		if (outcome == DependentOutcome.FAILED) {
			count(type, (tally) -> tally.failed++);
		}
	}

	private void count(String type, Consumer<Tally> change) {
		this.talliesByType.compute(keyForType(type), (name, found) -> {
			Tally tally = (found != null) ? found : new Tally();
			change.accept(tally);
			return tally;
		});
	}

	private String keyForType(String type) {
		if (this.typesCountedByName.contains(type)) {
			return type;
		}
		if (this.typesCountedByName.size() >= MAX_TYPES) {
			return OTHER_TYPES_KEY;
		}
		this.typesCountedByName.add(type);
		return type;
	}

	/**
	 * Forget the types seen so far, so that new types can be counted by name again.
	 */
	void forgetTypes() {
		this.typesCountedByName.clear();
	}

	/**
	 * Return the counts and begin again at zero.
	 */
	Map<String, Tally> drainTallies() {
		Map<String, Tally> taken = new HashMap<>();
		for (String type : Set.copyOf(this.talliesByType.keySet())) {
			Tally tally = this.talliesByType.remove(type);
			if (tally != null) {
				taken.put(type, tally);
			}
		}
		return taken;
	}

	/**
	 * Return a copy of the counts.
	 */
	Map<String, Tally> copyTallies() {
		Map<String, Tally> copies = new HashMap<>();
		for (String type : this.talliesByType.keySet()) {
			this.talliesByType.computeIfPresent(type, (name, tally) -> {
				copies.computeIfAbsent(name, (same) -> new Tally()).add(tally);
				return tally;
			});
		}
		return copies;
	}

}
