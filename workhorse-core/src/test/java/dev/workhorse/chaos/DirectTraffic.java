package dev.workhorse.chaos;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.locks.LockSupport;

import dev.workhorse.EnqueueOptions;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.operations.Audit;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.runtime.WorkhorseBuilder;

import org.springframework.jdbc.core.JdbcTemplate;

/**
 * Requests that claim their own jobs. Callers have no workers, so they ask for a relay,
 * whose handler makes the requests on its node, outside a transaction.
 */
final class DirectTraffic implements Traffic {

	static final String TABLES = """
			create table direct_start (job_id uuid not null, fence bigint not null);
			create function note_direct_start() returns trigger language plpgsql as $$
			begin
			  insert into public.direct_start values (new.job_id, new.fence);
			  return null;
			end
			$$;
			create trigger note_direct_start after insert on workhorse.job_run
			for each row when (new.state = 'running') execute function note_direct_start();
			""";

	private static final String RELAY = "relay";

	private static final String DIRECT = "direct";

	/** Odd versions have an idempotency key, and a wild node cancels the last. */
	private static final int VERSIONS = 6;

	private static final Duration GAP = Duration.ofMillis(20);

	private static final String NOT_DONE = """
			select format('%s %s: %s', relay.subject, asked.version, array_agg(job.state))
			from stored as relay
			cross join generate_series(1, ?) as asked (version)
			left join stored as job on job.type = 'direct' and job.subject = relay.subject and job.version = asked.version
			where relay.type = 'relay'
			group by relay.id, relay.subject, asked.version
			having count(job.id) = 0
			  or (asked.version % 2 = 1 and count(job.id) > 1)
			  or bool_or(job.state <> 'succeeded' and (job.state <> 'cancelled' or asked.version < ?))
			""";

	private static final String NOT_THE_FIRST_ATTEMPT = """
			select format('%s ran as attempt %s with fence %s', job_id, effect.attempt, effect.fence)
			from direct_start
			join effect using (job_id)
			where effect.fence < direct_start.fence or (effect.fence = direct_start.fence and effect.attempt <> 1)
			""";

	private static final String COUNTS = """
			select
			  count(*) as claimed,
			  count(*) filter (where (job_id, fence) not in (select job_id, fence from effect)) as not_begun,
			  count(*) filter (
			    where job_id in (select job_id from workhorse.job_event where kind = 'lease-expired')
			  ) as taken_over
			from direct_start
			""";

	/**
	 * Whether a request has claimed its job.
	 */
	static boolean hasClaimed(JdbcTemplate jdbc) {
		return jdbc.queryForObject("select exists (select from direct_start)", Boolean.class);
	}

	static Map<String, Object> counts(JdbcTemplate jdbc) {
		return jdbc.queryForMap(COUNTS);
	}

	@Override
	public void configure(WorkhorseBuilder node) {
		node.workOn(RELAY, 2).workOn(DIRECT, 6);
	}

	@Override
	public List<HandlerDefinition> handlers(Node node) {
		return List.of(node.handler(DIRECT), node.handler(RELAY, (work, job) -> {
			relay(node, work.subject());
			return node.run(work, job);
		}));
	}

	private static void relay(Node node, String subject) {
		Workhorse workhorse = node.workhorse().get();
		for (int version = 1; version <= VERSIONS; version++) {
			LockSupport.parkNanos(GAP.toNanos());
			EnqueueOptions.Schedulable options = (version % 2 == 1)
					? EnqueueOptions.idempotencyKey(subject + "/" + version) : EnqueueOptions.withoutKey();
			UUID job = workhorse.queue()
				.enqueue(DIRECT, new Work(subject, version), options.queue(DIRECT).priority(version % 3));
			if (version == VERSIONS && node.nature() == Nature.WILD) {
				workhorse.jobs().cancel(job, new Audit("relay", "chaos"));
			}
		}
	}

	@Override
	public void call(Caller caller) {
		caller.ask(RELAY, Caller.fresh(RELAY), (work) -> Answer
			.of(caller.queue().enqueueWithResult(RELAY, work, EnqueueOptions.defaults().queue(RELAY))));
	}

	@Override
	public void check(Evidence evidence) {
		evidence.checkRequests(RELAY);
		evidence.check("the requests of a node are done, and each key once", NOT_DONE, VERSIONS, VERSIONS);
		evidence.check("a request's claim is the first attempt of its job", NOT_THE_FIRST_ATTEMPT);
	}

}
