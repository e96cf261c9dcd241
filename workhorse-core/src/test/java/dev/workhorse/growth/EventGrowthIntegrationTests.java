package dev.workhorse.growth;

import java.util.List;
import java.util.Map;
import java.util.UUID;

import dev.workhorse.handler.EventMatch;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.handler.Subscription;
import dev.workhorse.internal.worker.poll.EventDispatcher;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.TestSize;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Seeds waits and events with only the columns that earlier releases write.
 */
@Tag(Kind.COST)
class EventGrowthIntegrationTests extends AbstractGrowthTests {

	@Test
	void eventReadsOnlyTheWaitsThatItMatches() {
		assertFlat("blocks for an event among waits", TestSize.of(1_000, 5_000), (size) -> {
			seedWaits(size);
			this.node.conductor().emit("paid", Map.of("order", 7, "currency", "EUR"));
			long blocks = blocks(() -> this.loops.step(EventDispatcher.class));
			poll();
			assertThat(count("job_run where state = 'ready'")).isOne();
			return blocks;
		});
	}

	@Test
	void eventsOfOneStatementCostTheSameHoweverManyThereAre() {
		assertFlat("blocks for each of many events", TestSize.of(500, 5_000), (size) -> {
			start((payload, job) -> null,
					(node) -> node.handler(HandlerDefinition.of("subscriber", Integer.class, (n, job) -> null)
						.subscribedTo(Subscription.to("paid"))));
			long blocks = blocks(() -> {
				this.jdbc.execute("select count(workhorse.emit('paid', to_jsonb(n))) from generate_series(1, %d) as n"
					.formatted(size));
				this.loops.dispatchEvents();
			});
			assertThat(count("job_run")).isEqualTo(size);
			return blocks / size;
		});
	}

	@Test
	void removingAnEventReadsOnlyTheWaitsThatItMatches() {
		assertFlat("blocks to remove an event among waits", TestSize.of(500, 5_000), (size) -> {
			seedWaits(size);
			seedEvents(1);
			sql("update workhorse.event set dispatched_at = now() - interval '2 days'");
			long blocks = blocks(this::maintain);
			assertThat(count("event")).isZero();
			return blocks;
		});
	}

	@Test
	void waitReadsOnlyTheEventsThatItMatches() {
		assertFlat("blocks for a wait after other events", TestSize.of(2_000, 5_000), (size) -> {
			start((payload, job) -> job.awaitEvent("payment",
					EventMatch.of("paid").where("/currency", "EUR").where("/order", 0), Object.class));
			UUID job = this.node.queue().enqueue("work", "");
			seedEvents(size);
			long blocks = blocks(() -> {
				assertThat(this.node.run(job)).isPresent();
				assertThat(this.node.run(job)).isEmpty();
				this.node.conductor().emit("paid", Map.of("order", 0, "currency", "EUR"));
				assertThat(this.node.run(job)).isPresent();
			});
			assertThat(count("job_outcome where result ->> 'order' = '0'")).isOne();
			return blocks;
		});
	}

	@Test
	void waitWhoseFilterHasNoScalarReadsNoEventsOfOtherNames() {
		assertFlat("blocks for a wait among events of another name", 1_000, (size) -> {
			seedEvents("sent", size);
			seedEvents(10);
			return blocks(() -> assertThat(firstEvent("{\"/items\": []}")).isNull());
		});
	}

	@Test
	void waitForAnIdBesideALongArrayReadsOnlyItsEvent() {
		assertFlat("blocks for a wait among events with long arrays", 2_000, (size) -> {
			sql("""
					insert into workhorse.event (id, name, payload, emitted_at, dispatched_at)
					select gen_random_uuid(), 'paid', jsonb_build_object('order', n, 'lines', array_fill(1, '{20}')),
					  now() + n * interval '1 ms', now()
					from generate_series(1, ?) as n""", size);
			sql("vacuum (analyze) workhorse.event");
			return blocks(() -> assertThat(firstEvent("{\"/order\": 1000, \"/lines/0\": 1}")).isNotNull());
		});
	}

	@Test
	void waitThatMatchesMostEventsReadsOnlyTheFirstOnes() {
		assertFlat("blocks for a wait among matching events", 1_000, (size) -> {
			sql("insert into workhorse.event (id, name, payload, emitted_at) values (gen_random_uuid(), 'paid', '{}', now())");
			seedEvents(size);
			return blocks(() -> assertThat(firstEvent("{\"/currency\": \"EUR\"}")).isNotNull());
		});
	}

	@Test
	void lookupsFindWhatComparingEveryPairFinds() {
		seedEvents(10);
		sql("""
				insert into workhorse.event (id, name, payload, emitted_at, dispatched_at)
				select gen_random_uuid(), name, payload, now() + (copy * 100 + n) * interval '1 ms',
				  case when (n + copy) % 2 = 0 then now() end
				from jsonb_array_elements('[
				  1, null, {}, [], [1, 2], [2, 1], {"0": 1}, {"a": 1.00}, {"a": "1"}, {"a": null}, {"a": {}}, {"a": []},
				  {"a": [2, 1]}, {"a": [1, 2]}, {"a": {"0": 1, "b": 2}}, {"a": {"b": 2.0}}, {"a": [{"b": 2}, 1]},
				  {"a": {"": 1}}, {"a/~": 1, "a": 2}, [{"0": [[{"0": [[1]]}]]}]
				]') with ordinality as given (payload, n), generate_series(0, 1) as copy, unnest('{paid,sent}'::text[]) as name""");
		sql("""
				with condition as (
				  select jsonb_build_object(pointer, value) as filter
				  from unnest('{/,/0,/a,/a/,/a/0,/a/-1,/a/b,/a/0/b,/a~1~0,/0/0/0/0/0/0/0}'::text[]) as pointer,
				    jsonb_array_elements('[1, 2, null, {}, [1, 2], {"b": 2}]') as value
				  union all
				  select jsonb_array_elements('[{}, {"/a/0": 1, "/a/1": 2}, {"/a/0": 1, "/a/b": 2}, {"/a": "1"},
				    {"/a": [1, 2], "/a/0": 1}, {"/a/0/b": 2, "/a/1": 1}, {"/a": 2, "/b": null}]')
				)
				insert into workhorse.job_wait (job_id, name, kind, seq, fence, since, event, filter, emitted_from)
				select gen_random_uuid(), 'open', 'event', 1, 1, now(), 'paid', filter, '-infinity' from condition""");
		String pairs = """
				from workhorse.job_wait as wait
				join workhorse.event on event.name = wait.event and workhorse.matches(event.payload, wait.filter)
				where wait.name = 'open'
				""";
		assertThat(rows("select waiter, id from workhorse.event, workhorse.jobs_awaiting(name, payload, now()) waiter"))
			.hasSizeGreaterThan(100)
			.containsExactlyInAnyOrderElementsOf(rows("select wait.job_id, id " + pairs));
		for (int received = 0; received < 2; received++) {
			sql("""
					insert into workhorse.job_wait
					  (job_id, name, kind, seq, fence, since, event, filter, emitted_from, ended_at, event_id)
					select job_id, ?, kind, seq, fence, since, event, filter, emitted_from, now(),
					  workhorse.first_event(job_id, event, filter, emitted_from)
					from workhorse.job_wait
					where name = 'open'""", "received-" + received);
			assertThat(rows("select job_id, event_id from workhorse.job_wait where event_id is not null and name = ?",
					"received-" + received))
				.containsExactlyInAnyOrderElementsOf(
						rows("select wait.job_id, (array_agg(id order by emitted_at, id))[?] " + pairs + "group by 1",
								received + 1));
		}
	}

	private @Nullable UUID firstEvent(String filter) {
		return this.jdbc.queryForObject(
				"select workhorse.first_event(gen_random_uuid(), 'paid', cast(? as jsonb), '-infinity')", UUID.class,
				filter);
	}

	private List<String> rows(String query, Object... values) {
		return this.jdbc.query(query, (row, index) -> row.getString(1) + " " + row.getString(2), values);
	}

	private void seedWaits(int count) {
		start((payload, job) -> null);
		seedJobs("work", count);
		sql("""
				insert into workhorse.job_run (job_id, queue, type, state, priority, run_at, fence, suspended)
				select id, queue, type, 'waiting', 0, now() + interval '1 day', 1, true from workhorse.job""");
		sql("""
				insert into workhorse.job_wait (job_id, name, kind, seq, fence, since, event, filter, emitted_from)
				select id, 'payment', 'event', 1, 1, now(), 'paid',
				  jsonb_build_object('/currency', 'EUR', '/order', payload), created_at
				from workhorse.job""");
	}

	private void seedEvents(int count) {
		seedEvents("paid", count);
	}

	private void seedEvents(String name, int count) {
		sql("""
				insert into workhorse.event (id, name, payload, emitted_at, dispatched_at)
				select gen_random_uuid(), ?, jsonb_build_object('currency', 'EUR', 'order', n), clock_timestamp(), now()
				from generate_series(1, ?) as n""", name, count);
	}

}
