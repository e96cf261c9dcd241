package dev.workhorse.internal.event;

import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

import dev.workhorse.CoreDatabase;
import dev.workhorse.handler.EventMatch;
import dev.workhorse.handler.EventMetadata;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.handler.Subscription;
import dev.workhorse.internal.api.Bounds;
import dev.workhorse.internal.job.EnqueueSettings;
import dev.workhorse.internal.json.JsonCanonicalizer;
import dev.workhorse.internal.sql.TimeOrderedIds;
import dev.workhorse.operations.Audit;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.Polling;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

import org.springframework.dao.DataAccessException;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for the function {@code workhorse.emit}.
 */
class EmitFromSqlIntegrationTests {

	private static final int MAX_BYTES = EnqueueSettings.DEFAULT_MAX_PAYLOAD_BYTES;

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.create();

	@AutoClose
	private final Emitters emitters = new Emitters(database);

	private final String event = database.unique("event");

	private final String type = database.unique("type");

	@Test
	void eachCommittedCallRunsEachSubscriberOnce() {
		List<EventMetadata> received = new CopyOnWriteArrayList<>();
		Workhorse node = this.emitters.start((builder) -> builder.manual()
			.handler(HandlerDefinition.of(this.type, Map.class, (payload, job) -> received.add(job.event()))
				.subscribedTo(Subscription.to(this.event))));
		UUID first = emit(this.event, "{\"id\": 1}");
		database.transaction().executeWithoutResult((status) -> {
			emit(this.event, "{\"id\": 2}");
			status.setRollbackOnly();
		});
		UUID second = emit(this.event, "{\"id\": 1}");
		runAll(node);
		assertThat(received).extracting(EventMetadata::id).containsExactlyInAnyOrder(first, second);
		assertThat(this.emitters.payloads(this.type)).containsExactly("{\"id\": 1}", "{\"id\": 1}");
	}

	@Test
	void idIsOrderedByTimeLikeThoseOfNodes() {
		UUID before = new TimeOrderedIds().next();
		UUID id = emitAnyway(this.event, "1");
		assertThat(id).extracting(UUID::version, UUID::variant).containsExactly(7, 2);
		assertThat(Duration.ofMillis((id.getMostSignificantBits() >>> 16) - (before.getMostSignificantBits() >>> 16))
			.abs()).isLessThan(Duration.ofMinutes(10));
	}

	@ParameterizedTest
	@MethodSource
	void badInputFailsTheStatementWithItsCure(String name, String payload, String message) {
		long stored = database.count("event");
		assertThatExceptionOfType(DataAccessException.class).isThrownBy(() -> emitAnyway(name, payload))
			.havingRootCause()
			.withMessageContainingAll(message, "Hint: ")
			.satisfies((ex) -> assertThat(((SQLException) ex).getSQLState()).isEqualTo("22023"));
		assertThat(database.count("event")).isEqualTo(stored);
	}

	static Stream<Arguments> badInputFailsTheStatementWithItsCure() {
		String name = "event must be a name of 1 to %d bytes".formatted(Bounds.MAX_NAME_BYTES);
		return Stream.of(Arguments.of(null, "1", name), Arguments.of("", "1", name), Arguments.of(" \t", "1", name),
				Arguments.of("é".repeat(Bounds.MAX_NAME_BYTES / 2) + "x", "1", name),
				Arguments.of(Bounds.signalEvent(UUID.randomUUID(), "approved"), "1", "reserved prefix"),
				Arguments.of("paid", null, "is SQL null"), Arguments.of("paid", "{\"n\": [1e1000]}", "1000 digits"),
				Arguments.of("paid", "1e-1000", "1000 digits"),
				Arguments.of("paid", Named.of("too long", text(MAX_BYTES + 1)),
						"at most %d bytes of JSON, but has %d".formatted(MAX_BYTES, MAX_BYTES + 1)),
				Arguments.of("paid", Named.of("too deep", nested(JsonCanonicalizer.MAX_DEPTH + 1, "")), "levels deep"));
	}

	@Test
	void handlerGetsInputAtTheBounds() {
		String name = "é".repeat(Bounds.MAX_NAME_BYTES / 2);
		this.emitters.start((builder) -> builder.handler(Emitters.subscriber(this.type, Subscription.to(name))));
		List.of(text(MAX_BYTES), nested(JsonCanonicalizer.MAX_DEPTH, "1"), "[null, -1e999, -1e-999]", "null")
			.forEach((payload) -> emit(name, payload));
		Polling.await("all jobs have succeeded").until(() -> succeeded() == 4);
	}

	@Test
	void eventWithoutASubscriberIsRefused() {
		assertNobodySubscribes();
		this.emitters.declare(Emitters.subscriber(this.type, Subscription.to(this.event)));
		assertThat(emit(this.event, "1")).isNotNull();
		database.jobs().endSubscription(this.event, this.type, new Audit("ada", "no longer needed"));
		assertNobodySubscribes();
	}

	@Test
	void eventThatWasEmittedAnywayReachesTheFirstNodeThatStarts() {
		emitAnyway(this.event, "1");
		this.emitters.start((builder) -> builder.handler(Emitters.subscriber(this.type, Subscription.to(this.event))));
		Polling.await("the job has succeeded").until(() -> succeeded() == 1);
	}

	@Test
	void eventThatWasEmittedAnywayEndsAWait() {
		Workhorse node = this.emitters.start((builder) -> builder.manual()
			.handler(HandlerDefinition.of(this.type, Object.class,
					(payload, job) -> job.awaitEvent("payment", EventMatch.of(this.event), Integer.class))));
		node.queue().enqueue(this.type, null);
		runAll(node);
		assertThat(succeeded()).isZero();
		emitAnyway(this.event, "1");
		runAll(node);
		assertThat(succeeded()).isOne();
	}

	private static void runAll(Workhorse node) {
		Polling.await("no job is left").until(() -> node.runNext().isEmpty());
	}

	private void assertNobodySubscribes() {
		assertThatExceptionOfType(DataAccessException.class).isThrownBy(() -> emit(this.event, "1"))
			.havingRootCause()
			.withMessageContainingAll("no handler subscribes to event '" + this.event + "'", "@JobHandler",
					"require_subscriber => false");
	}

	private long succeeded() {
		return database.jdbc().queryForObject("""
				select count(*)
				from workhorse.job
				join workhorse.job_outcome on job_outcome.job_id = job.id
				where job.type = ? and job_outcome.state = 'succeeded'""", Long.class, this.type);
	}

	private static UUID emit(String event, String payload) {
		return database.jdbc().queryForObject("select workhorse.emit(?, cast(? as jsonb))", UUID.class, event, payload);
	}

	// Callers rely on the names of the parameters.
	private static UUID emitAnyway(String event, String payload) {
		return database.jdbc()
			.queryForObject(
					"select workhorse.emit(event => ?, payload => cast(? as jsonb), require_subscriber => false)",
					UUID.class, event, payload);
	}

	private static String text(int bytes) {
		return '"' + "x".repeat(bytes - 2) + '"';
	}

	private static String nested(int depth, String value) {
		return "[".repeat(depth) + value + "]".repeat(depth);
	}

}
