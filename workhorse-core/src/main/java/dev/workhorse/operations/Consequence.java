package dev.workhorse.operations;

import java.util.List;
import java.util.UUID;

/**
 * Other jobs that an action will start or end, as of the time when it was prepared.
 */
public final class Consequence {

	private final String kind;

	private final long jobs;

	private final List<String> types;

	private final UUID jobId;

	/**
	 * Create an instance, for example in a test double.
	 * @param kind what happens to the jobs
	 * @param jobs the number of jobs
	 * @param types some of their types
	 * @param jobId the id of the oldest
	 */
	public Consequence(String kind, long jobs, List<String> types, UUID jobId) {
		this.kind = kind;
		this.jobs = jobs;
		this.types = List.copyOf(types);
		this.jobId = jobId;
	}

	/**
	 * Return what happens to the jobs. Children and dependents are {@code cancelled},
	 * dependents become {@code failed}, callbacks and {@code afterEnd} dependents are
	 * {@code started}, or {@code scheduled} if they are not due, waiting parents are
	 * {@code resumed}, failed relatives are {@code retried}, and the relatives of erased
	 * jobs are {@code erased}. Selected or retried jobs that still lack a prerequisite
	 * are {@code failed-again}. Failing jobs whose failure handler will run are also
	 * {@code failure-handled}. A dependent ends only once all of its prerequisites have.
	 * Later releases may add other kinds.
	 * @return what happens to the jobs
	 */
	public String kind() {
		return this.kind;
	}

	/**
	 * Return how many jobs it happens to.
	 * @return the number of jobs
	 */
	public long jobs() {
		return this.jobs;
	}

	/**
	 * Return up to five of their types.
	 * @return some of their types
	 */
	public List<String> types() {
		return this.types;
	}

	/**
	 * Return the oldest of the jobs.
	 * @return the id of the oldest
	 */
	public UUID jobId() {
		return this.jobId;
	}

	@Override
	public String toString() {
		return this.jobs + " " + this.kind + " " + this.types;
	}

}
