package dev.workhorse.chaos;

import java.util.List;
import java.util.UUID;

import dev.workhorse.EnqueueOptions;
import dev.workhorse.handler.HandlerDefinition;

/**
 * Transactional handlers that write to the database and ask for more work.
 */
final class PostingTraffic implements Traffic {

	private static final String POSTING = "posting";

	private static final String RECEIPT = "receipt";

	private static final String NOT_ONCE = """
			select format('%s %s: %s postings, %s receipts', stored.state, stored.id, postings, receipts)
			from stored
			cross join lateral (
			  select count(*) as postings, count(receipt.id) as receipts
			  from posting
			  left join stored as receipt on receipt.id = posting.receipt and receipt.state = 'succeeded'
			  where posting.job_id = stored.id
			) as effects
			where stored.type = ?
			  and (postings <> 1 or receipts <> 1)
			""";

	private static final String RECEIPT_WITHOUT_POSTING = """
			select format('%s', id) from stored where type = ? and not exists (select from posting where receipt = stored.id)
			""";

	@Override
	public List<HandlerDefinition> handlers(Node node) {
		return List.of(node.handler(RECEIPT), node.handler(POSTING, (payload, job) -> {
			UUID receipt = node.workhorse().get().queue().enqueue(RECEIPT, payload, EnqueueOptions.defaults());
			node.jdbc().update("insert into posting (job_id, receipt) values (?, ?)", job.jobId(), receipt);
			SecondManager.afterCompletion(() -> node.workhorse().get().jobs().find(receipt).orElseThrow());
			job.progress("posted");
			return node.run(payload, job);
		}).inTransaction());
	}

	@Override
	public void call(Caller caller) {
		caller.ask(POSTING, Caller.fresh(POSTING),
				(work) -> Answer.of(caller.queue().enqueueWithResult(POSTING, work, EnqueueOptions.defaults())));
	}

	@Override
	public void check(Evidence evidence) {
		evidence.checkRequests(POSTING);
		evidence.check("what a transactional handler writes is there once", NOT_ONCE, POSTING);
		evidence.check("what a transactional handler enqueued and rolled back is gone", RECEIPT_WITHOUT_POSTING,
				RECEIPT);
	}

}
