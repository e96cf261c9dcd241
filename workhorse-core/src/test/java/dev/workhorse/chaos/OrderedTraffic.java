package dev.workhorse.chaos;

import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

import dev.workhorse.conductor.InvokeOptions;
import dev.workhorse.conductor.InvokeRequest;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.runtime.WorkhorseBuilder;

/**
 * An ordered queue with plain, delayed and {@code latest} requests, single and in
 * batches. A subject is a concurrency key of one caller, so its versions are the order of
 * acceptance. The version also decides the kind of request.
 */
final class OrderedTraffic implements Traffic {

	private static final String KIND = "ordered";

	private static final Duration DELAY = Duration.ofMillis(30);

	/** A replacement keeps its place, so the first request for a job counts. */
	private static final String JOBS = """
			with job as (
			  select asked.*, version % 6 = 1 as delayed, version % 3 = 0 as latest, created_at, claims.*
			  from (
			    select answer as id, subject, min(version) as version
			    from request
			    where kind = ? and lasting
			    group by answer, subject
			  ) as asked
			  join workhorse.job using (id)
			  cross join lateral (
			    select min(at) as first_claim, max(at) as last_claim from claim where job_id = asked.id
			  ) as claims
			)
			""";

	private static final String OVERTAKEN = JOBS + """
			select format('%s: version %s overtook %s', subject, later.version, earlier.version)
			from job as earlier
			join job as later using (subject)
			where earlier.version < later.version
			  and later.first_claim <= earlier.last_claim
			  and (
			    not earlier.delayed
			    or later.delayed
			    or (not later.latest and earlier.created_at + cast(? as interval) < later.created_at)
			  )
			""";

	private static final String TOO_EARLY = JOBS + """
			select format('%s %s', subject, version)
			from job
			where delayed and first_claim < created_at + cast(? as interval)
			""";

	@Override
	public void configure(WorkhorseBuilder node) {
		node.workOn(KIND, 4).ordered(KIND);
	}

	@Override
	public List<HandlerDefinition> handlers(Node node) {
		return List.of(node.handler(KIND, (work, job) -> node.runFor(Duration.ofMillis(10), work, job)));
	}

	@Override
	public void call(Caller caller) {
		caller.ask(KIND, caller.next(KIND),
				(work) -> Answer.of(caller.conductor().invokeWithResult(KIND, work, options(caller, work))));
		caller.pause(40);
		List<Work> batch = Stream.generate(() -> caller.next(KIND)).limit(caller.random().nextInt(2, 4)).toList();
		caller.askAll(KIND, batch, (works) -> caller.conductor()
			.invokeAll(works.stream().map((work) -> new InvokeRequest(KIND, work, options(caller, work))).toList())
			.stream()
			.map(Answer::of)
			.toList());
	}

	private static InvokeOptions options(Caller caller, Work work) {
		InvokeOptions.Schedulable options = (work.version() % 3 == 0) ? InvokeOptions.latest(work.subject())
				: InvokeOptions.withoutKey();
		if (work.version() % 6 == 1) {
			options = options.delay(DELAY);
		}
		return options.queue(KIND).concurrencyKey(work.subject()).priority(caller.random().nextInt(3));
	}

	@Override
	public void check(Evidence evidence) {
		evidence.checkRequests(KIND);
		evidence.checkLastRequestWins(KIND);
		evidence.check("the jobs of an ordered key run in order", OVERTAKEN, KIND, DELAY.toString());
		evidence.check("a delayed job waits until it is due", TOO_EARLY, KIND, DELAY.toString());
		Timeline.checkHandlers(evidence, KIND, "concurrency_key", 1);
	}

}
