package dev.workhorse.internal.accept;

import java.util.List;
import java.util.UUID;

import dev.workhorse.internal.accept.Acceptance.EntryPoint;
import dev.workhorse.internal.job.JobDefinition;
import dev.workhorse.internal.observation.Listeners;

/**
 * Enqueues a job for each occurrence (scheduled run) of a recurring job that is due.
 * These jobs need no key: the caller has locked the recurring job's row, which prevents a
 * second job for the same occurrence.
 */
public final class Occurrences {

	private final RequestReader requestReader;

	private final Acceptance jobEnqueuer;

	private final EntryPoint outcomeReporting;

	public Occurrences(RequestReader reader, Acceptance acceptance, Listeners listeners) {
		this.requestReader = reader;
		this.jobEnqueuer = acceptance;
		this.outcomeReporting = new EntryPoint(Decision::outcome,
				(decided) -> listeners.tell((listener) -> listener.onEnqueue(decided)));
	}

	/**
	 * Enqueue a job for each occurrence (scheduled run) of a recurring job.
	 * @return the job ids, in the order of the occurrences
	 */
	public List<UUID> accept(List<OccurrenceRequest> occurrences) {
		List<JobRequest> requests = occurrences.stream()
			.map((occurrence) -> this.requestReader.read(occurrence.job(), occurrence.text()))
			.toList();
		return this.jobEnqueuer.acceptAll(requests, this.outcomeReporting).stream().map(Decision::jobId).toList();
	}

	/**
	 * A request to enqueue an occurrence (one scheduled run) of a recurring job, because
	 * it is due.
	 *
	 * @param job the job to create
	 * @param text the occurrence as JSON text
	 */
	public record OccurrenceRequest(JobDefinition job, String text) {

	}

}
