package dev.workhorse.internal.view;

import java.time.Instant;
import java.util.UUID;

/**
 * A handler that still runs although its attempt has ended. Until the handler returns or
 * its node dies, it counts against the queue's limits and ordering, and blocks the next
 * job of its key or schedule. Do not implement this interface: later versions may add
 * methods.
 */
public interface LingeringHandler {

	/**
	 * Return the job that the handler was called for.
	 * @return the job id
	 */
	UUID jobId();

	/**
	 * Return the job's queue. The handler counts against its concurrency limits for as
	 * long as it runs.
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
	 * @return {@code superseded} (a newer job replaced it), {@code timed-out},
	 * {@code stopped} (by a shutdown or an abort), {@code erased} (the job's data was
	 * erased) or {@code lease-lost}
	 */
	String cause();

	/**
	 * Return when the attempt ended.
	 * @return the time
	 */
	Instant since();

}
