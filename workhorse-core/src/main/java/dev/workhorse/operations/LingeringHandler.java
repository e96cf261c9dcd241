package dev.workhorse.operations;

import java.time.Instant;
import java.util.UUID;

/**
 * A handler that still runs although its attempt has ended. It counts for limits and
 * order, and holds back its key and its schedule, until it returns or its node dies. Do
 * not implement this interface: later versions may add methods.
 */
public interface LingeringHandler {

	/**
	 * Return the job that the handler was called for.
	 * @return the job id
	 */
	UUID jobId();

	/**
	 * Return the queue whose limits the handler counts for.
	 * @return the queue
	 */
	String queue();

	/**
	 * Return the type of the job.
	 * @return the job type
	 */
	String type();

	/**
	 * Return the node that runs the handler.
	 * @return the name of the node
	 */
	String node();

	/**
	 * Return why the attempt ended.
	 * @return {@code superseded}, {@code timed-out}, {@code stopped}, {@code erased} or
	 * {@code lease-lost}
	 */
	String cause();

	/**
	 * Return when the attempt ended.
	 * @return the time
	 */
	Instant since();

}
