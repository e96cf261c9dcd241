package dev.workhorse.operations;

import dev.workhorse.internal.api.Labeled;

/**
 * The state of a job.
 */
public enum JobState implements Labeled {

	/** The job is due later: it is delayed, or waits for its next attempt. */
	SCHEDULED,

	/** The job is due, and waits for a free worker. */
	READY,

	/** A node has claimed the job. */
	RUNNING,

	/**
	 * The job is suspended in a sleep, or in a wait for a child, event or signal. Or it
	 * waits for its prerequisites, or for another job of its key or schedule to end.
	 */
	WAITING,

	/** The job has ended successfully. */
	SUCCEEDED,

	/**
	 * The job has failed permanently. It is a dead letter, unless a newer job has
	 * replaced it.
	 */
	FAILED,

	/** The job was cancelled before it finished. */
	CANCELLED;

	private static final String SUPERSEDED = "superseded";

	/**
	 * Whether the job has ended.
	 * @return whether the job succeeded, failed or was cancelled
	 */
	public boolean isFinished() {
		return this == SUCCEEDED || this == FAILED || this == CANCELLED;
	}

	/**
	 * Find a state by its stored name.
	 * @param label the stored name
	 * @return the state
	 */
	public static JobState of(String label) {
		return (label.equals(SUPERSEDED)) ? FAILED : Labeled.of(JobState.class, label);
	}

}
