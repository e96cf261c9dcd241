package dev.workhorse.benchmarks;

import javax.sql.DataSource;

/**
 * A node of JobRunr. The id of a job is made from its key.
 */
final class JobRunrNode implements FleetNode {

	private final JobRunrContender jobRunr;

	private final Orders orders;

	private JobRunrNode(BenchmarkDatabase database, DataSource pool) {
		this.jobRunr = new JobRunrContender(database, pool);
		this.orders = new Orders(pool);
	}

	static FleetNode web(BenchmarkDatabase database, DataSource pool) {
		return new JobRunrNode(database, pool);
	}

	static FleetNode worker(BenchmarkDatabase database, DataSource pool, SteadyFlow flow) {
		JobRunrNode node = new JobRunrNode(database, pool);
		node.jobRunr.start(flow::handle, (job) -> flow.countEnd());
		return node;
	}

	@Override
	public void enqueue(String key, Payload payload) {
		this.jobRunr.enqueue(key, payload);
	}

	/**
	 * Only JobRunr Pro joins a transaction, so the job is enqueued after the commit.
	 */
	@Override
	public void enqueueInTransaction(String key, Payload payload) {
		this.orders.place(payload.number(), () -> {
		});
		enqueue(key, payload);
	}

	@Override
	public void close() {
		this.jobRunr.stop();
	}

}
