package dev.workhorse.racing;

import dev.workhorse.internal.operations.bulk.SteppedCount;
import dev.workhorse.operations.BulkAction;
import dev.workhorse.operations.BulkProgress;
import dev.workhorse.operations.JobFilter;
import dev.workhorse.operations.JobSearch;
import org.jspecify.annotations.Nullable;

/**
 * The jobs that an action on many jobs is for.
 *
 * @param tag {@code null} for any
 * @param concurrencyKey {@code null} for any
 */
record Selection(String queue, @Nullable String tag, @Nullable String concurrencyKey) {

	Selection(String queue, @Nullable String tag) {
		this(queue, tag, null);
	}

	static Selection draw(Caller caller) {
		String queue = caller.queue();
		String key = (!queue.equals(Round.FREE) && caller.oneIn(3)) ? "account-" + caller.random.nextInt(4) : null;
		return new Selection(queue, (caller.oneIn(2)) ? caller.pick(Caller.TAGS) : null, key);
	}

	boolean includes(Request request) {
		return request.queue.equals(this.queue) && (this.tag == null || request.tag.equals(this.tag))
				&& (this.concurrencyKey == null || this.concurrencyKey.equals(request.concurrencyKey));
	}

	/** Prepare a bulk action and complete it. */
	Call apply(Caller caller, String name, BulkAction action) {
		JobFilter filter = JobFilter.all().inQueue(this.queue);
		JobSearch ofAnyKey = JobSearch.of((this.tag != null) ? filter.tagged(this.tag) : filter);
		JobSearch search = (this.concurrencyKey != null) ? ofAnyKey.withConcurrencyKey(this.concurrencyKey) : ofAnyKey;
		boolean inSteps = caller.oneIn(2);
		return caller.call(name, this, (node) -> {
			BulkProgress count = (inSteps) ? SteppedCount.begin(node, action, search).finish()
					: node.jobs().prepareBulk(action, search);
			return node.jobs().completeBulk(count.id(), Caller.AUDIT);
		});
	}

}
