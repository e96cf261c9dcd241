package dev.workhorse.chaos;

import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;

import dev.workhorse.EnqueueOptions;
import dev.workhorse.handler.HandlerDefinition;

import org.springframework.jdbc.core.JdbcTemplate;

/**
 * Requests of {@code Queue} that share the unfinished job of their key.
 */
final class WhileUnfinishedTraffic implements Traffic {

	private static final String KIND = "shared";

	private static final String TWO_UNFINISHED = """
			select format('%s: %s was accepted before %s', subject, id, before)
			from (
			  select id, subject, created_at, lag(finished_at) over (partition by subject order by created_at) as before
			  from stored
			  where type = ?
			) as shared
			where created_at < before
			""";

	private static final String STALE = "replayed-after-its-end";

	private static final String STALE_ANSWERS = "select format('%s: %s', subject, answer) from request where outcome = ?";

	private static final String REUSED_KEYS = "select count(*) - count(distinct subject) from stored where type = ?";

	private final Map<Work, UUID> lastJobs = new ConcurrentHashMap<>();

	static void checkKeys(Evidence evidence, String type) {
		evidence.check(type + ": a key has one unfinished job", TWO_UNFINISHED, type);
	}

	@Override
	public List<HandlerDefinition> handlers(Node node) {
		return List.of(node.handler(KIND));
	}

	@Override
	public void call(Caller caller) {
		Work work = new Work(KIND + caller.random().nextInt(5), 1);
		caller.maintain(KIND, () -> {
			UUID last = this.lastJobs.get(work);
			boolean hasEnded = last != null
					&& caller.jobs().find(last).filter((job) -> job.state().isFinished()).isPresent();
			caller.ask(KIND, work, (asked) -> {
				Answer answer = Answer
					.of(caller.queue().enqueueWithResult(KIND, work, EnqueueOptions.whileUnfinished(work.subject())));
				this.lastJobs.put(work, answer.id());
				return (hasEnded && answer.id().equals(last)) ? new Answer(last, STALE) : answer;
			});
		});
	}

	@Override
	public void check(Evidence evidence) {
		evidence.checkRequests(KIND);
		checkKeys(evidence, KIND);
		evidence.check("a finished job frees its key", STALE_ANSWERS, STALE);
	}

	@Override
	public Map<String, Integer> situations(JdbcTemplate jdbc, Requests requests) {
		return Map.of("replays of an unfinished job", requests.count(KIND, "replayed"),
				"reuses of a finished job's key", jdbc.queryForObject(REUSED_KEYS, Integer.class, KIND));
	}

}
