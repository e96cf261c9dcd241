package dev.workhorse.docs.examples;

import java.util.ArrayList;
import java.util.List;

import dev.workhorse.handler.ChildOptions;
import dev.workhorse.handler.JobContext;
import dev.workhorse.handler.JobHandler;

class Sales {

	private final Outside outside;

	Sales(Outside outside) {
		this.outside = outside;
	}

	// tag::children[]
	@JobHandler("sales.report")
	int report(List<String> regions, JobContext job) {
		List<String> names = new ArrayList<>();
		for (String region : regions) {
			job.invokeChild("sales in " + region, "sales", region, ChildOptions.defaults().cancelWithParent());
			names.add("sales in " + region);
		}
		return job.awaitAll(names, Integer.class).stream().mapToInt(Integer::intValue).sum();
	}
	// end::children[]

	@JobHandler("sales")
	int count(String region, JobContext job) {
		this.outside.call(job.jobId(), "count " + region);
		return region.length();
	}

}
