package dev.workhorse.internal.event;

import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;

import dev.workhorse.internal.worker.AbstractStatementTests;
import dev.workhorse.internal.worker.Call;
import dev.workhorse.internal.worker.Rows;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The statements that store events and subscriptions, and turn events into jobs.
 */
class EventStatementsIntegrationTests extends AbstractStatementTests {

	@Test
	void eventWithManySubscribersIsContinuedAfterTheLastOne() {
		Stream.of("a", "b", "c").forEach((type) -> subscribe(type).run());
		event("{}", NOW);
		assertThat(dispatch().row("jobs", "unfinished")).containsExactly(2, true);
		assertThat(dispatch().row("jobs", "unfinished")).containsExactly(1, false);
		assertThat(dispatch().value("events")).isEqualTo(0);
	}

	@Test
	void endedSubscriptionAndThoseThatDoNotMatchGetNoJob() {
		subscribe("ended").run();
		execute("update workhorse.subscription set ended_at = ?, ended_by = 'ada', end_reason = 'test'", NOW);
		subscribe("other").with("event", List.of("sent")).run();
		subscribe("picky").with("filter", List.of("{\"/id\": 2}")).run();
		event("{\"id\": 1}", NOW);
		assertThat(dispatch().row("events", "jobs")).containsExactly(1, 0);
	}

	@Test
	void oldestEventThatIsNotLockedComesFirst() {
		event("1", NOW);
		UUID older = event("2", at(-1));
		event("3", at(-2));
		whileLocked("select from workhorse.event where payload = '3' for update", this::dispatch);
		assertThat(select("select id from workhorse.event where dispatched_at is not null").column())
			.containsExactly(older);
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|',
			value = { "[1] | {}", "{\"other\": 1} | {}", "{\"id\": 1, \"other\": 1} | {\"id\": 1}" })
	void subscriberThatNamesMembersGetsAnObjectWithOnlyThose(String payload, String reduced) {
		subscribe("a").with("payload_fields", List.of("{id}")).run();
		subscribe("b").run();
		event(payload, NOW);
		dispatch();
		assertThat(select("select payload from workhorse.job order by type").column()).containsExactly(reduced,
				payload);
	}

	@ParameterizedTest
	@CsvSource({ "acme, -9, -9", "acme, 9, 0", ", -9, 0" })
	void jobWithAKeyIsReadySinceItsEvent(String key, int emittedAt, int dueAt) {
		subscribe("a").run();
		execute("update workhorse.event set concurrency_key = ? where id = ?", key, event("{}", at(emittedAt)));
		assertThat(dispatch().value("due_for_ms")).hasToString(Integer.toString(-dueAt * 1_000));
		assertThat(select("select state, run_at from workhorse.job_run").row()).containsExactly("ready", at(dueAt));
	}

	@Test
	void waitingJobsAreWokenOnlyByTheFirstRoundOfAnEvent() {
		Stream.of("a", "b").forEach((type) -> subscribe(type).run());
		execute("""
				insert into workhorse.job_wait (job_id, name, kind, seq, fence, since, event, filter, emitted_from)
				values (?, 'wait', 'event', 1, 0, ?, 'paid', '{}', ?)""", job(), NOW, NOW);
		event("{}", NOW);
		assertThat(dispatch().value("awaited")).isEqualTo(true);
		assertThat(dispatch().row("events", "awaited")).containsExactly(1, false);
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', quoteCharacter = '"',
			value = { "queue = 'q' | -9", "queue = 'other' | 0", "filter = '{}' | 0", "payload_fields = '{id}' | 0",
					"options = '1' | 0", "ended_at = declared_at, ended_by = 'ada', end_reason = 'test' | 0" })
	void subscriptionIsReplacedOnlyIfItDiffersOrWasEnded(String stored, int declaredAt) {
		subscribe("a").run();
		execute("update workhorse.subscription set declared_at = ?, " + stored, at(-9));
		subscribe("a").run();
		assertThat(select(
				"select declared_at, queue, filter, payload_fields, options, ended_at from workhorse.subscription")
			.row()).containsExactly(at(declaredAt), "q", null, null, "{}", null);
	}

	@ParameterizedTest
	@CsvSource({ ", true", "-86399, true", "-86400, false" })
	void keyIsReservedUntilItsEventHasBeenDispatchedForTheRetention(Integer dispatchedAt, boolean live) {
		Object held = emit().run().value("emitted_id");
		execute("update workhorse.event set dispatched_at = ?", (dispatchedAt != null) ? at(dispatchedAt) : null);
		execute("update workhorse.event set dispatched_at = ? where id = ?", at(-99_999), event("{}", NOW));
		assertThat(emit().run().row()).containsExactly(null, held, live, null);
		statement("event/forget-event").with("held", held).run();
		assertThat(select("select key_hash is not null from workhorse.event where id = ?", held).value())
			.isEqualTo(live);
	}

	@ParameterizedTest
	@CsvSource({ "acme, false", "globex, true", "," })
	void hashOfTheConcurrencyKeyIsComparedUntilTheKeyIsForgotten(String repeat, Boolean forOther) {
		Object held = emit().with("concurrency_key_hash", "acme").run().value("emitted_id");
		execute("update workhorse.event set dispatched_at = ?", at(-99_999));
		assertThat(emit().with("concurrency_key_hash", repeat).run().value("held_for_other")).isEqualTo(forOther);
		statement("event/forget-event").with("held", held).run();
		assertThat(select("select concurrency_key_hash is null from workhorse.event").value()).isEqualTo(true);
	}

	@Test
	void keyThatWasHashedWithAnOutdatedSecretIsNotStored() {
		assertThat(emit().with("secret_check", "outdated").run().row()).containsExactly(null, null, null, null);
	}

	@ParameterizedTest
	@CsvSource({ "emit-event, 7s, 7s", "emit-event, , 9s", "forget-event, 7s, 7s", "forget-event, , 9s" })
	void waitForAKeyIsBoundedOnlyIfAsked(String statement, String maxWait, String lockTimeout) {
		Object held = emit().with("key_hash", "o".repeat(32)).run().value("emitted_id");
		execute("update workhorse.event set dispatched_at = ?", at(-99_999));
		Call call = (statement.equals("emit-event")) ? emit() : statement("event/forget-event").with("held", held);
		assertThat(inTransaction(() -> {
			execute("set local lock_timeout = '9s'");
			call.with("max_wait", maxWait).run();
			return select("show lock_timeout").value();
		})).isEqualTo(lockTimeout);
	}

	private Call emit() {
		return statement("event/emit-event").with("id", newId())
			.with("name", "paid")
			.with("payload", "{}")
			.with("key_hash", "k".repeat(32))
			.with("key_preview", "k")
			.with("key_length", 1);
	}

	private UUID event(String payload, Instant emittedAt) {
		UUID id = new UUID(newId().getLeastSignificantBits(), 0);
		execute("insert into workhorse.event (id, name, payload, emitted_at) values (?, 'paid', ?, ?)", id, payload,
				emittedAt);
		return id;
	}

	private Call subscribe(String type) {
		return statement("event/declare-subscriptions").with("event", List.of("paid"))
			.with("type", List.of(type))
			.with("queue", List.of("q"))
			.with("payload_fields", List.of("{}"))
			.with("options", List.of("{}"));
	}

	private Rows dispatch() {
		return statement("worker/poll/dispatch-events").with("max_events", 1).with("max_subscribers", 2).run();
	}

}
