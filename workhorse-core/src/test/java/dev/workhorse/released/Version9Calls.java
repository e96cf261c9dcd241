package dev.workhorse.released;

import java.time.Instant;
import java.util.Map;
import java.util.UUID;

import dev.workhorse.EnqueueOptions;
import dev.workhorse.conductor.InvokeOptions;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.BulkAction;
import dev.workhorse.operations.JobFilter;
import dev.workhorse.operations.JobSearch;
import dev.workhorse.operations.Jobs;
import dev.workhorse.operations.KeyLimit;
import dev.workhorse.runtime.Workhorse;

/**
 * The requests for the features of schema version 9. The writer of a dump compiles this
 * class against its release. Do not change a request: the dumps hold its answer.
 */
final class Version9Calls {

	static final Audit AUDIT = new Audit("operator", "test");

	static final KeyLimit PLAN = KeyLimit.none().withConcurrency(5).withRate(500, StoredRequests.HOUR);

	static final KeyLimit SLOW = KeyLimit.none().withRate(1, StoredRequests.HOUR);

	private Version9Calls() {
	}

	/**
	 * Requests that the release has accepted after its worker was killed.
	 */
	static StoredRequests accepted() {
		StoredRequests all = new StoredRequests();
		all.enqueue("moved", "echo", EnqueueOptions.idempotencyKey("moved").queue("misspelt").priority(10));
		all.invoke("moved-invoke", "echo", InvokeOptions.dedupeKey("moved-invoke").queue("limited"));
		all.enqueue("to-move", "echo", EnqueueOptions.idempotencyKey("to-move").queue("limited").tags("to-move"));
		return all;
	}

	/**
	 * Move two jobs, count a third for a move and a change of priority, and limit two
	 * keys.
	 */
	static Map<String, UUID> accept(Workhorse node) {
		Jobs jobs = node.jobs();
		Map<String, UUID> answers = accepted().sendTo(node);
		jobs.move(answers.get("moved"), "default", AUDIT);
		jobs.changePriority(answers.get("moved"), 80, AUDIT);
		jobs.move(answers.get("moved-invoke"), "default", AUDIT);

		JobSearch counted = JobSearch.of(JobFilter.all().inQueue("limited").tagged("to-move"));
		jobs.prepareBulk(BulkAction.changePriorityTo(60), counted);
		jobs.prepareBulk(BulkAction.moveTo("default"), counted);

		jobs.keyLimits().set("default", "slowed", PLAN, AUDIT);
		jobs.keyLimits().override("default", "slowed", SLOW, Instant.now().plus(StoredRequests.HOUR), AUDIT);
		jobs.keyLimits().override("limited", "overridden", SLOW, AUDIT);
		return answers;
	}

}
