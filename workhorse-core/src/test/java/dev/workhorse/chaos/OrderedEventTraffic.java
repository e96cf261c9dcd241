package dev.workhorse.chaos;

import java.time.Duration;
import java.util.List;

import dev.workhorse.ConcurrencyKey;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.handler.Subscription;
import dev.workhorse.runtime.WorkhorseBuilder;

/**
 * Events with a concurrency key, and two subscribers in one ordered queue. A subject is
 * the key of one caller, so its versions are the order of its events.
 */
final class OrderedEventTraffic implements Traffic {

	private static final String KIND = "ordered-event";

	private static final List<String> SUBSCRIBERS = List.of("ordered-event-book", "ordered-event-mail");

	private static final String OVERTAKEN = """
			with claimed as (
			  select subject, version, min(claim.at) as first_claim, max(claim.at) as last_claim
			  from claim
			  join stored on stored.id = claim.job_id
			  where claim.queue = ?
			  group by subject, version
			)
			select format('%s: version %s overtook %s', subject, later.version, earlier.version)
			from claimed as earlier
			join claimed as later using (subject)
			where earlier.version < later.version and later.first_claim <= earlier.last_claim
			""";

	private static final String WRONG_KEY = """
			select id from workhorse.job where queue = ? and concurrency_key is distinct from payload ->> 'subject'
			""";

	@Override
	public void configure(WorkhorseBuilder node) {
		node.workOn(KIND, 4).ordered(KIND);
	}

	@Override
	public List<HandlerDefinition> handlers(Node node) {
		return SUBSCRIBERS.stream()
			.map((type) -> node.handler(type, (work, job) -> node.runFor(Duration.ofMillis(5), work, job))
				.subscribedTo(Subscription.to(KIND).queue(KIND)))
			.toList();
	}

	@Override
	public void call(Caller caller) {
		for (int left = caller.random().nextInt(2, 4); left > 0; left--) {
			caller.ask(KIND, caller.next(KIND),
					(work) -> new Answer(caller.conductor().emit(KIND, new KeyedWork(work.subject(), work.version())),
							"emitted"));
		}
	}

	@Override
	public void check(Evidence evidence) {
		EventTraffic.checkSubscribers(evidence, KIND, SUBSCRIBERS);
		evidence.check("a subscriber's job has the key of its event", WRONG_KEY, KIND);
		evidence.check("the subscribers of a key run in the order of their events", OVERTAKEN, KIND);
		Timeline.checkHandlers(evidence, KIND, "concurrency_key", 1);
	}

	record KeyedWork(@ConcurrencyKey String subject, int version) {
	}

}
