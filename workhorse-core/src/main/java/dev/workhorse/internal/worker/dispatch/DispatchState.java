package dev.workhorse.internal.worker.dispatch;

/**
 * The state of a {@link QueueDispatcher}, as of its latest claim.
 */
enum DispatchState {

	/**
	 * The last claim found fewer jobs than there were free handler threads. The
	 * dispatcher claims again when it is notified of ready jobs, when a poll finds some,
	 * or after the delay that the last claim returned. A new dispatcher is idle, too.
	 */
	IDLE(false),

	/**
	 * The queue's circuit breaker is open. The dispatcher claims only a single trial job
	 * (a probe) whenever one is due.
	 */
	PROBING(false),

	/**
	 * The last claim filled all handler threads, so more jobs may be ready. The
	 * dispatcher claims again whenever a thread becomes free.
	 */
	BACKLOG(true),

	/**
	 * All handler threads are busy and jobs are short, so the dispatcher prefetches jobs
	 * before threads become free.
	 */
	CLAIMING_AHEAD(true),

	/**
	 * Too many results of attempts still wait to be written to the database. The
	 * dispatcher claims nothing until that backlog has shrunk.
	 */
	WAITING_FOR_RECORDER(true);

	private final boolean mayHaveBacklog;

	DispatchState(boolean mayHaveBacklog) {
		this.mayHaveBacklog = mayHaveBacklog;
	}

	/**
	 * Whether the queue may still have ready jobs, so that the dispatcher will claim
	 * again without being notified.
	 */
	boolean mayHaveBacklog() {
		return this.mayHaveBacklog;
	}

}
