package dev.workhorse.docs.inspecting;

import java.util.List;

import dev.workhorse.operations.Audit;
import dev.workhorse.operations.BulkAction;
import dev.workhorse.operations.BulkProgress;
import dev.workhorse.operations.JobFilter;
import dev.workhorse.operations.JobSearch;
import dev.workhorse.operations.JobState;
import dev.workhorse.operations.Jobs;
import dev.workhorse.operations.SearchHit;

import org.springframework.stereotype.Service;

// tag::list[]
@Service
class CustomerJobs {

	private final Jobs jobs; // dev.workhorse.operations.Jobs

	CustomerJobs(Jobs jobs) {
		this.jobs = jobs;
	}

	List<SearchHit> scheduledFor(String customer) {
		JobSearch search = JobSearch.of(JobFilter.all().in(JobState.SCHEDULED)).withConcurrencyKey(customer);
		return this.jobs.stream(search).toList();
	}

	// end::list[]
	// tag::cancel[]
	BulkProgress cancelAll(String customer, Audit audit) {
		JobSearch search = JobSearch.all().withConcurrencyKey(customer);
		BulkProgress prepared = this.jobs.prepareBulk(BulkAction.cancel(), search);
		return this.jobs.completeBulk(prepared.id(), audit);
	}
	// end::cancel[]

	// tag::list[]

}
// end::list[]
