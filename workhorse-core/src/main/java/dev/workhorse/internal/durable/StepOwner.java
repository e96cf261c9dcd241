package dev.workhorse.internal.durable;

/**
 * The running attempt, as its steps see it.
 */
public interface StepOwner {

	/**
	 * Whether the node has learned or decided that the attempt no longer owns its job.
	 */
	boolean isLostOrCutShort();

	/**
	 * Whether the node knows that the job is to be cancelled.
	 */
	boolean isCancelled();

	/**
	 * Add a line to the attempt's log.
	 */
	void log(String line);

}
