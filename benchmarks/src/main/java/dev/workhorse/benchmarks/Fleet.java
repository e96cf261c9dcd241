package dev.workhorse.benchmarks;

/**
 * The nodes of one system that share a queue, and how jobs are enqueued on them.
 *
 * @param system the system of all nodes
 * @param workers how many nodes run jobs
 * @param webNodes how many further nodes enqueue the jobs; if none, the workers do
 * @param limit the limit of the queue, which only Workhorse applies
 * @param inTransaction whether each job is enqueued with a row of {@link Orders}
 * @param rate the jobs a second
 */
record Fleet(JobSystem system, int workers, int webNodes, QueueLimit limit, boolean inTransaction, int rate) {

	static final int USUAL_RATE = 200;

	Fleet(JobSystem system, int workers, int webNodes, QueueLimit limit, boolean inTransaction) {
		this(system, workers, webNodes, limit, inTransaction, USUAL_RATE);
	}

	/**
	 * Return the nodes as a table names them.
	 */
	String nodes() {
		return this.workers + ((this.webNodes > 0) ? " + " + this.webNodes + " web" : "");
	}

	@Override
	public String toString() {
		return this.system.title() + ((this.limit != QueueLimit.NONE) ? " with " + this.limit.cell() : "") + " on "
				+ nodes() + ((this.workers + this.webNodes > 1) ? " nodes" : " node")
				+ ((this.inTransaction) ? "" : " without a transaction") + " at " + this.rate + " a second";
	}

}
