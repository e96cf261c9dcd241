package dev.workhorse.racing;

import dev.workhorse.operations.BulkAction;
import dev.workhorse.operations.JobFilter;
import dev.workhorse.operations.JobSearch;
import org.jspecify.annotations.Nullable;

/**
 * The jobs that an action on many jobs is for.
 *
 * @param tag {@code null} for any
 */
record Selection(String queue, @Nullable String tag) {

	static Selection draw(Caller caller) {
		return new Selection(caller.queue(), (caller.oneIn(2)) ? caller.pick(Caller.TAGS) : null);
	}

	boolean includes(Request request) {
		return request.queue.equals(this.queue) && (this.tag == null || request.tag.equals(this.tag));
	}

	/** Prepare a bulk action and complete it. */
	Call apply(Caller caller, String name, BulkAction action) {
		JobFilter filter = JobFilter.all().inQueue(this.queue);
		JobSearch search = JobSearch.of((this.tag != null) ? filter.tagged(this.tag) : filter);
		return caller.call(name, this,
				(node) -> node.jobs().completeBulk(node.jobs().prepareBulk(action, search).id(), Caller.AUDIT));
	}

}
