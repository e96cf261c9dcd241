package dev.workhorse.released;

import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.function.Function;

import dev.workhorse.EnqueueOptions;
import dev.workhorse.EnqueueRequest;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.workflow.SignalOptions;
import dev.workhorse.workflow.SignalOutcome;

/**
 * The keyed requests that only dumps of schema version 2 and later have. This class is
 * also compiled against those releases. Do not change a request: the dumps hold its
 * answer.
 */
final class Version2Requests {

	private Version2Requests() {
	}

	static StoredRequests started() {
		StoredRequests all = new StoredRequests();
		all.enqueue("approving", "approving", EnqueueOptions.idempotencyKey("approving"));
		all.enqueue("signalled", "approving", EnqueueOptions.idempotencyKey("signalled"));
		all.enqueue("retried", "failing", EnqueueOptions.idempotencyKey("retried").maxAttempts(1));
		all.enqueue("dismissed", "logging", EnqueueOptions.idempotencyKey("dismissed"));
		EnqueueRequest callback = new EnqueueRequest("echo", "group", EnqueueOptions.idempotencyKey("group"));
		List<EnqueueRequest> members = List.of(
				new EnqueueRequest("echo", "member", EnqueueOptions.idempotencyKey("member")),
				new EnqueueRequest("sleeping", "member"), new EnqueueRequest("batch", 1),
				new EnqueueRequest("batch", 2));
		all.add("group", (node) -> node.workflows().enqueueGroup(callback, members).jobId());
		return all;
	}

	/**
	 * Requests that the release has accepted after its worker was killed.
	 * @param jobs the answers to {@link StoredRequests}, by name
	 */
	static StoredRequests accepted(Function<String, UUID> jobs) {
		StoredRequests all = new StoredRequests();
		all.enqueue("dependent", "echo",
				EnqueueOptions.idempotencyKey("dependent").after(jobs.apply("echo"), jobs.apply("long")));
		all.enqueue("clean-up", "echo",
				EnqueueOptions.idempotencyKey("clean-up").afterEnd(jobs.apply("cancelled-parent")));
		all.enqueue("signalled-early", "approving", EnqueueOptions.idempotencyKey("signalled-early"));
		all.enqueue("addressed", "echo", EnqueueOptions.idempotencyKey("addressed"));
		all.enqueue("selected", "echo",
				EnqueueOptions.idempotencyKey("selected").runAt(Instant.parse("2100-01-01T00:00:00Z")));
		all.add("shapes", (node) -> node.queue()
			.enqueue("shapes", List.of(new Version2Handlers.Circle(3)), EnqueueOptions.idempotencyKey("shapes")));
		return all;
	}

	static SignalOutcome signal(Workhorse node, UUID job, String decision) {
		return node.workflows().signal(job, "decision", decision, SignalOptions.idempotencyKey("decision"));
	}

}
