package dev.workhorse.docs.inspecting;

import java.util.ArrayList;
import java.util.List;

import dev.workhorse.operations.Audit;
import dev.workhorse.operations.BulkAction;
import dev.workhorse.operations.BulkProgress;
import dev.workhorse.operations.JobFilter;
import dev.workhorse.operations.JobSearch;
import dev.workhorse.operations.JobState;
import dev.workhorse.operations.JobSummary;
import dev.workhorse.operations.Jobs;
import dev.workhorse.operations.Page;

import org.springframework.stereotype.Service;

// tag::list[]
@Service
class CustomerJobs {

	private final Jobs jobs; // dev.workhorse.operations.Jobs

	CustomerJobs(Jobs jobs) {
		this.jobs = jobs;
	}

	List<JobSummary> scheduledFor(long customerId) {
		JobFilter filter = JobFilter.all().tagged("customer:" + customerId).in(JobState.SCHEDULED);
		List<JobSummary> found = new ArrayList<>();
		String cursor = null;
		do {
			Page<JobSummary> page = this.jobs.list(filter, cursor, 100);
			found.addAll(page.items());
			cursor = page.next();
		}
		while (cursor != null);
		return found;
	}

	// end::list[]
	// tag::cancel[]
	BulkProgress cancelAll(long customerId, Audit audit) {
		JobSearch search = JobSearch.of(JobFilter.all().tagged("customer:" + customerId));
		BulkProgress prepared = this.jobs.prepareBulk(BulkAction.cancel(), search);
		return this.jobs.completeBulk(prepared.id(), audit);
	}
	// end::cancel[]

	// tag::list[]

}
// end::list[]
