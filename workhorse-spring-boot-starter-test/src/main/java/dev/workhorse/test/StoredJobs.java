package dev.workhorse.test;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;

import dev.workhorse.operations.JobDetails;
import dev.workhorse.operations.JobDetails.AttemptError;
import dev.workhorse.operations.JobFilter;
import dev.workhorse.operations.JobSummary;
import dev.workhorse.operations.Jobs;
import dev.workhorse.operations.Page;

/**
 * Reads all jobs that a test has created, and formats them for the message of a failed
 * assertion.
 */
final class StoredJobs {

	private static final int PAGE_SIZE = 1_000;

	private StoredJobs() {
	}

	/**
	 * Read the jobs, the oldest first.
	 */
	static List<JobDetails> read(Jobs jobs) {
		List<JobDetails> all = new ArrayList<>();
		String next = null;
		do {
			Page<JobSummary> page = jobs.list(JobFilter.all(), next, PAGE_SIZE);
			page.items().forEach((job) -> jobs.find(job.id()).ifPresent(all::add));
			next = page.next();
		}
		while (next != null);
		Collections.reverse(all);
		return all;
	}

	static String describe(List<JobDetails> jobs) {
		return (jobs.isEmpty()) ? "  nothing"
				: jobs.stream().map(StoredJobs::describe).collect(Collectors.joining(System.lineSeparator()));
	}

	private static String describe(JobDetails job) {
		StringBuilder line = new StringBuilder("  %s %s, %s".formatted(job.type(), job.payload(), job.state().label()));
		if (job.runAt() != null) {
			line.append(", due ").append(job.runAt());
		}
		if (!job.errors().isEmpty()) {
			AttemptError last = job.errors().get(job.errors().size() - 1);
			line.append(", attempt %d failed with %s: %s".formatted(last.attempt(), last.type(), last.message()));
		}
		return line.toString();
	}

}
