package dev.workhorse.released;

import dev.workhorse.Debounce;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.Idempotency;
import dev.workhorse.conductor.InvokeOptions;

/**
 * The keyed requests that only dumps of schema version 1 and later have.
 */
final class Version1Requests {

	private Version1Requests() {
	}

	static StoredRequests accepted() {
		StoredRequests all = new StoredRequests();
		all.enqueue("owned", "echo", EnqueueOptions.idempotency(Idempotency.key("owned").owner("tenant-1")));
		all.enqueue("behind", "echo", EnqueueOptions.idempotencyKey("behind").queue("ordered").concurrencyKey("a"));
		all.enqueue("follow-up", "long", EnqueueOptions.debounce(Debounce.reset("followed", StoredRequests.HOUR)));
		all.invoke("latest", "long", InvokeOptions.latest("latest"));
		return all;
	}

}
