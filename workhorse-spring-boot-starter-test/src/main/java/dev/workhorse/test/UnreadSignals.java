package dev.workhorse.test;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;

import dev.workhorse.internal.operations.reports.Internals;
import dev.workhorse.internal.view.SentSignal;
import dev.workhorse.operations.JobDetails;
import dev.workhorse.operations.JobState;
import dev.workhorse.operations.Page;
import dev.workhorse.runtime.Workhorse;

/**
 * Finds the signals that were accepted for a job, but that the job never read before it
 * succeeded.
 */
final class UnreadSignals {

	private static final int PAGE_SIZE = 100;

	private UnreadSignals() {
	}

	static Optional<String> describe(Workhorse workhorse, UUID jobId) {
		JobDetails job = workhorse.jobs().find(jobId).orElse(null);
		// Skip erased jobs (jobs whose data was deleted on request). An erasure also
		// removes the record of which steps read the signals, so all signals would look
		// unread.
		if (job == null || job.state() != JobState.SUCCEEDED || job.erasure() != null) {
			return Optional.empty();
		}
		List<String> names = unreadSignalNames(workhorse, jobId);
		return (names.isEmpty()) ? Optional.empty() : Optional
			.of("Job '%s' (%s) succeeded without reading its signals %s".formatted(job.type(), jobId, names));
	}

	private static List<String> unreadSignalNames(Workhorse workhorse, UUID jobId) {
		Set<String> names = new TreeSet<>();
		String next = null;
		do {
			Page<SentSignal> page = Internals.of(workhorse).workflows().sentSignals(jobId, next, PAGE_SIZE);
			page.items()
				.stream()
				.filter((sent) -> sent.step() == null && !sent.isDiscarded())
				.forEach((sent) -> names.add(sent.signal()));
			next = page.next();
		}
		while (next != null);
		return List.copyOf(names);
	}

}
