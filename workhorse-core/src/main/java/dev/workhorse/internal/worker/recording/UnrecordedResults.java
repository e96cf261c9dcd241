package dev.workhorse.internal.worker.recording;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;

import dev.workhorse.internal.durable.Lease;
import dev.workhorse.internal.json.HeapShare;
import org.jspecify.annotations.Nullable;

/**
 * The results of this node that are not known to be stored. Each waits in a queue, or is
 * in the {@link ResultRecorder}'s batch, or is carried by a claim. It counts until it is
 * {@linkplain #remove removed}. None is dropped while the heap is full.
 */
final class UnrecordedResults {

	private static final int MAX_BATCH_SIZE = 500;

	/**
	 * The node stops claiming jobs when this many results wait to be recorded. If the
	 * node died, the jobs of those results would run again.
	 */
	private static final int MAX_RESULTS = 4 * MAX_BATCH_SIZE;

	private final Queue<PendingResult> waiting = new ConcurrentLinkedQueue<>();

	/**
	 * The rest of a batch that could not be put back into the queue, because the heap was
	 * full. The next batch begins with it.
	 */
	private final AtomicReference<@Nullable Map<Lease, PendingResult>> notRequeued = new AtomicReference<>();

	private final AtomicInteger count = new AtomicInteger();

	private final AtomicLong bytes = new AtomicLong();

	void add(PendingResult pending) {
		// Count the result only after adding it, because adding can run out of memory.
		this.waiting.add(pending);
		this.count.incrementAndGet();
		this.bytes.addAndGet(pending.bytes());
	}

	/**
	 * Run an action that adds several results, so that a batch takes all or none of them.
	 */
	synchronized void addTogether(Runnable action) {
		action.run();
	}

	void remove(Map<Lease, PendingResult> batch, PendingResult pending) {
		batch.remove(pending.lease());
		this.count.decrementAndGet();
		this.bytes.addAndGet(-pending.bytes());
	}

	Map<Lease, PendingResult> beginBatch() {
		Map<Lease, PendingResult> rest = this.notRequeued.getAndSet(null);
		return (rest != null) ? rest : new LinkedHashMap<>();
	}

	/**
	 * Move as many waiting results into a batch as one statement may store.
	 */
	synchronized void fill(Map<Lease, PendingResult> batch) {
		long batchBytes = 0;
		while (!this.waiting.isEmpty()) {
			PendingResult next = this.waiting.element();
			batchBytes += next.bytes();
			int max = (next.result().postponement() != null) ? MAX_RESULTS : MAX_BATCH_SIZE;
			if (batch.size() >= max || (batchBytes > HeapShare.MAX_STATEMENT_BYTES && !batch.isEmpty())) {
				break;
			}
			batch.put(next.lease(), next);
			this.waiting.remove();
		}
	}

	/**
	 * Queue the results of a batch again that it has not recorded, because the database
	 * is down or their rows are locked.
	 */
	void endBatch(Map<Lease, PendingResult> batch) {
		try {
			this.waiting.addAll(batch.values());
		}
		catch (OutOfMemoryError ex) {
			this.notRequeued.set(batch);
			throw ex;
		}
	}

	/**
	 * Take the waiting results that a claim can store.
	 */
	synchronized List<PendingResult> takeForClaim() {
		List<PendingResult> taken = waiting().filter(PendingResult::mayBeCarried).toList();
		taken.forEach(this.waiting::remove);
		return taken;
	}

	Stream<PendingResult> waiting() {
		return this.waiting.stream();
	}

	boolean isAnyWaiting() {
		return !this.waiting.isEmpty();
	}

	int count() {
		return this.count.get();
	}

	boolean isFull() {
		return count() >= MAX_RESULTS || isByteLimitReached();
	}

	boolean isByteLimitReached() {
		return this.bytes.get() >= HeapShare.MAX_UNRECORDED_RESULT_BYTES;
	}

}
