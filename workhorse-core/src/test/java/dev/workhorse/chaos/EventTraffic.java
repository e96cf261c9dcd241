package dev.workhorse.chaos;

import java.util.List;
import java.util.UUID;

import dev.workhorse.conductor.EmitOptions;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.handler.Subscription;

/**
 * Events that are emitted several times and have several subscribers.
 */
final class EventTraffic implements Traffic {

	private static final String EVENT = "event";

	private static final List<String> SUBSCRIBERS = List.of("event-mail", "event-stock", "event-search");

	private static final String EMIT = "select workhorse.emit(?, jsonb_build_object('subject', ?, 'version', 1))";

	private static final String SEVERAL_EVENTS = """
			select format('%s: %s', subject, array_agg(distinct answer))
			from request
			where kind = ? and lasting and answer is not null
			group by subject
			having count(distinct answer) > 1
			""";

	private static final String NOT_ONE_JOB_EACH = """
			select format('%s of %s: %s', subscriber, asked.subject, coalesce(string_agg(stored.state, ', '), 'no job'))
			from (
			  select distinct subject, answer from request where kind = ? and lasting and answer is not null
			) as asked
			cross join unnest(string_to_array(?, ',')) as subscriber
			left join stored on stored.type = subscriber and stored.event ->> 'id' = asked.answer::text
			group by subscriber, asked.subject, asked.answer
			having count(stored.id) <> 1 or bool_or(stored.state <> 'succeeded')
			""";

	@Override
	public List<HandlerDefinition> handlers(Node node) {
		return SUBSCRIBERS.stream().map((type) -> node.handler(type).subscribedTo(Subscription.to(EVENT))).toList();
	}

	@Override
	public void call(Caller caller) {
		if (caller.chance(25)) {
			Work work = Caller.fresh("sql-" + EVENT);
			caller.askWithSql(EVENT, work,
					(jdbc) -> new Answer(jdbc.queryForObject(EMIT, UUID.class, EVENT, work.subject()), "emitted"));
			return;
		}
		Work work = new Work(EVENT + (Caller.number() / 16 - caller.random().nextInt(10)), 1);
		caller.ask(EVENT, work,
				(event) -> new Answer(caller.conductor().emit(EVENT, event, EmitOptions.dedupeKey(event.subject())),
						"emitted"));
	}

	@Override
	public void check(Evidence evidence) {
		evidence.check("an event's dedupe key has one event", SEVERAL_EVENTS, EVENT);
		checkSubscribers(evidence, EVENT, SUBSCRIBERS);
	}

	static void checkSubscribers(Evidence evidence, String kind, List<String> subscribers) {
		evidence.check(kind + ": an event makes one job for each subscriber", NOT_ONE_JOB_EACH, kind,
				String.join(",", subscribers));
		subscribers.forEach(evidence::checkNobodyElseAsked);
	}

}
