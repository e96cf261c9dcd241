package dev.workhorse.released;

import java.time.Duration;
import java.util.Map;
import java.util.UUID;

import dev.workhorse.EnqueueOptions;
import dev.workhorse.conductor.InvokeOptions;
import dev.workhorse.operations.BulkAction;
import dev.workhorse.operations.JobSearch;
import dev.workhorse.runtime.Workhorse;

/**
 * The requests with which 0.10.0 stores new kinds of values in schema version 8. The
 * writer of a dump compiles this class against its release. Do not change a request: the
 * dumps hold its answer.
 */
final class Release10Calls {

	private Release10Calls() {
	}

	/**
	 * Requests that the release has accepted after its worker was killed.
	 */
	static StoredRequests accepted() {
		StoredRequests all = new StoredRequests();
		all.enqueue("overdue-delay", "echo",
				EnqueueOptions.idempotencyKey("overdue-delay").delay(Duration.ofSeconds(-1)));
		all.enqueue("computed-delay", "echo",
				EnqueueOptions.idempotencyKey("computed-delay").delay(StoredRequests.HOUR.minusNanos(7_654_321)));
		all.invoke("same-customer", "echo", InvokeOptions.dedupeKey("same-customer").concurrencyKey("leaving"));
		all.invoke("new-customer", "echo", InvokeOptions.dedupeKey("new-customer").concurrencyKey("staying"));
		return all;
	}

	/**
	 * Count two jobs for the erasure of a customer, and then give one of them to another
	 * customer.
	 */
	static Map<String, UUID> accept(Workhorse node) {
		node.conductor().invoke("echo", "first", InvokeOptions.dedupeKey("same-customer").concurrencyKey("leaving"));
		node.conductor().invoke("echo", "first", InvokeOptions.dedupeKey("new-customer").concurrencyKey("leaving"));
		node.jobs().prepareBulk(BulkAction.erase(), JobSearch.all().withConcurrencyKey("leaving"));
		return accepted().sendTo(node);
	}

}
