package dev.workhorse.internal.worker.dispatch;

/**
 * The state of a {@link QueueDispatcher}, as of its latest claim.
 */
enum DispatchState {

	/**
	 * The claim found fewer jobs than free slots. The dispatcher waits for a hint, a poll
	 * or the time that the claim has returned. A new dispatcher is idle, too.
	 */
	IDLE(false),

	/** The breaker is open. The dispatcher claims a single job when a probe is due. */
	PROBING(false),

	/** No slot was left, so more jobs may be ready. Each freed slot causes a claim. */
	BACKLOG(true),

	/** As in a backlog, but jobs are short, and are claimed before slots are free. */
	CLAIMING_AHEAD(true),

	/** Too many results are unrecorded. The dispatcher claims nothing until fewer are. */
	WAITING_FOR_RECORDER(true);

	private final boolean mayHaveBacklog;

	DispatchState(boolean mayHaveBacklog) {
		this.mayHaveBacklog = mayHaveBacklog;
	}

	/**
	 * Whether ready jobs may be left, which the dispatcher will claim without a hint.
	 */
	boolean mayHaveBacklog() {
		return this.mayHaveBacklog;
	}

}
