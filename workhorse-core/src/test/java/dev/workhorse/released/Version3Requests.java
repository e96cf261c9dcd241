package dev.workhorse.released;

import dev.workhorse.EnqueueOptions;
import dev.workhorse.RetryPolicy;

/**
 * The keyed requests that only dumps of schema version 3 and later have. This class is
 * also compiled against those releases. Do not change a request: the dumps hold its
 * answer.
 */
final class Version3Requests {

	private Version3Requests() {
	}

	static StoredRequests started() {
		StoredRequests all = new StoredRequests();
		all.enqueue("postponed", "postponing", EnqueueOptions.idempotencyKey("postponed"));
		all.enqueue("throttled", "pausing", EnqueueOptions.idempotencyKey("throttled").queue("throttled"));
		all.enqueue("broken", "failing",
				EnqueueOptions.idempotencyKey("broken")
					.queue("broken")
					.retryPolicy(RetryPolicy.fixed(StoredRequests.HOUR)));
		all.enqueue("compensated", "booking", EnqueueOptions.idempotencyKey("compensated"));
		all.enqueue("compensating", "booking", EnqueueOptions.idempotencyKey("compensating"));
		all.enqueue("asking", "asking", EnqueueOptions.idempotencyKey("asking"));
		all.enqueue("erased", "sleeping", EnqueueOptions.idempotencyKey("erased").tags("customer:7"));
		return all;
	}

	/**
	 * Requests that the release has accepted after its worker was killed.
	 */
	static StoredRequests accepted() {
		StoredRequests all = new StoredRequests();
		all.enqueue("maintained", "echo", EnqueueOptions.idempotencyKey("maintained").queue("maintained"));
		return all;
	}

}
