package dev.workhorse.chaos;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;

import dev.workhorse.EnqueueOptions;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.handler.JobItem;

import org.springframework.jdbc.core.JdbcTemplate;

/**
 * Batch handlers whose items fail alone or together, with and without a transaction.
 */
final class BatchTraffic implements Traffic {

	private static final String PLAIN = "batched";

	private static final String TRANSACTIONAL = "batched-posting";

	private static final String NOT_ONCE = """
			select format('%s: %s postings', stored.id, count(posting.job_id))
			from stored
			left join posting on posting.job_id = stored.id
			where stored.type = ?
			group by stored.id
			having count(posting.job_id) <> 1
			""";

	private static final String SHARED_CALLS = """
			select count(*) from (select from posting group by receipt having count(*) > 1) as shared
			""";

	@Override
	public List<HandlerDefinition> handlers(Node node) {
		return List.of(
				HandlerDefinition.ofBatch(PLAIN, Work.class, 8, (items) -> handle(node, items))
					.linger(Duration.ofMillis(100)),
				HandlerDefinition.ofBatch(TRANSACTIONAL, Work.class, 4, (items) -> {
					UUID call = UUID.randomUUID();
					items.forEach((item) -> node.jdbc()
						.update("insert into posting (job_id, receipt) values (?, ?)", item.context().jobId(), call));
					handle(node, items);
				}).inTransaction());
	}

	private static void handle(Node node, List<JobItem<Work>> items) {
		node.nature().work();
		for (JobItem<Work> item : items) {
			UUID run = node.effects().record(item.payload(), item.context(), node.name());
			try {
				node.nature().mayFail(5);
				item.succeed(run);
			}
			catch (IllegalStateException ex) {
				item.fail(ex);
			}
		}
	}

	@Override
	public void call(Caller caller) {
		String kind = (caller.chance(50)) ? PLAIN : TRANSACTIONAL;
		caller.askAll(kind, List.of(Caller.fresh(kind), Caller.fresh(kind)),
				(works) -> works.stream()
					.map((work) -> Answer.of(caller.queue().enqueueWithResult(kind, work, EnqueueOptions.defaults())))
					.toList());
	}

	@Override
	public Map<String, Integer> situations(JdbcTemplate jdbc, Requests requests) {
		return Map.of("calls that jobs shared", jdbc.queryForObject(SHARED_CALLS, Integer.class));
	}

	@Override
	public void check(Evidence evidence) {
		evidence.checkRequests(PLAIN);
		evidence.checkRequests(TRANSACTIONAL);
		evidence.check("a transactional batch writes once for each item", NOT_ONCE, TRANSACTIONAL);
	}

}
