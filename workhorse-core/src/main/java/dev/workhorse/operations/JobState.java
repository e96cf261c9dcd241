package dev.workhorse.operations;

import dev.workhorse.Labeled;

/**
 * The state of a job.
 */
public enum JobState implements Labeled {

	/** Will be due later: delayed, or waiting for its next attempt. */
	SCHEDULED,

	/** Due, and waiting for a free worker. */
	READY,

	/** Claimed by a node. */
	RUNNING,

	/**
	 * Suspended in a sleep or a wait for a child, event or signal, or waiting for its
	 * prerequisites or another job of its key or schedule to end.
	 */
	WAITING,

	/** Ended with a result. */
	SUCCEEDED,

	/** Failed permanently: a dead letter, unless a newer job took its place. */
	FAILED,

	/** Cancelled before it finished. */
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
