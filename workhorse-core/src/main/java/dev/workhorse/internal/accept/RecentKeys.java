package dev.workhorse.internal.accept;

import java.util.List;
import java.util.concurrent.atomic.AtomicReferenceArray;

import dev.workhorse.internal.key.KeyDigest;
import dev.workhorse.observation.RequestMode;
import dev.workhorse.observation.RequestOutcome;
import org.jspecify.annotations.Nullable;

/**
 * A few thousand keys that this process has recently seen held, indexed by their hashes.
 * Only a hint: it decides which statement comes first, never an outcome.
 */
final class RecentKeys {

	private static final int CAPACITY = 8_192;

	private final AtomicReferenceArray<Seen> keys = new AtomicReferenceArray<>(CAPACITY);

	/** Whether the last held key that this process had not seen had a waiting job. */
	private volatile boolean unseenWasWaiting = true;

	void note(JobRequest request, Decision decision) {
		RequestKey key = request.key();
		if (key == null) {
			return;
		}
		boolean replaced = decision.outcome() == RequestOutcome.REPLACED;
		boolean unseen = find(key) == null;
		if (unseen && (replaced || decision.supersededId() != null)) {
			this.unseenWasWaiting = replaced;
		}
		this.keys.lazySet(index(key), new Seen(key.digest(), replaced || unseen));
	}

	boolean isLikelyHeld(JobRequest request) {
		return request.key() != null && find(request.key()) != null;
	}

	boolean areLikelyHeld(List<JobRequest> requests) {
		// where all of them are held, some may have been forgotten
		return requests.stream().noneMatch((request) -> request.key() == null)
				&& requests.stream().filter(this::isLikelyHeld).count() > requests.size() / 2;
	}

	/**
	 * Whether to try a plain replacement first. It is wasted on a key whose jobs start
	 * before the next request comes.
	 */
	boolean mayReplace(JobRequest request) {
		RequestKey key = request.key();
		if (key == null || key.isCompared() || key.mode() == RequestMode.THROTTLE_SLOT) {
			return false;
		}
		Seen seen = find(key);
		return (seen != null) ? seen.waiting() : this.unseenWasWaiting;
	}

	private @Nullable Seen find(RequestKey key) {
		Seen seen = this.keys.get(index(key));
		return (seen != null && seen.key().equals(key.digest())) ? seen : null;
	}

	private static int index(RequestKey key) {
		return key.digest().hashCode() & (CAPACITY - 1);
	}

	private record Seen(KeyDigest key, boolean waiting) {
	}

}
