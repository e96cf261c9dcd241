package dev.workhorse.payload;

import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;

import com.fasterxml.jackson.annotation.JsonIncludeProperties;
import dev.workhorse.CoreDatabase;
import dev.workhorse.EnqueueIdempotencyConflictException;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.EnqueueRequest;
import dev.workhorse.Idempotency;
import dev.workhorse.JobKey;
import dev.workhorse.Queue;
import dev.workhorse.conductor.Conductor;
import dev.workhorse.conductor.EmitOptions;
import dev.workhorse.conductor.InvokeOptions;
import dev.workhorse.handler.EventMatch;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.payload.EquivalentPayloadsIntegrationTests.Circle;
import dev.workhorse.payload.EquivalentPayloadsIntegrationTests.Shape;
import dev.workhorse.payload.EquivalentPayloadsIntegrationTests.Square;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.runtime.WorkhorseBuilder;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.StatementCounter;
import dev.workhorse.workflow.SignalOptions;
import dev.workhorse.workflow.SignalOutcome;
import dev.workhorse.workflow.Workflows;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.aop.framework.ProxyFactory;
import org.springframework.core.ParameterizedTypeReference;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Repeats of requests that earlier releases stored in another form. Each test first
 * stores that form explicitly, and removes its tag as those releases store none.
 */
@Tag(Kind.COMPATIBILITY)
class EarlierReleaseRequestsIntegrationTests {

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.frozenAt(Instant.parse("2030-01-01T00:00:00Z"));

	@RegisterExtension
	private static final CoreDatabase fresh = CoreDatabase.create();

	private final String type = database.unique("type");

	private final EnqueueOptions once = EnqueueOptions.idempotencyKey(this.type);

	private final Queue queue = database.queue();

	private final Conductor conductor = database.conductor();

	@BeforeAll
	static void markAsUpgraded() {
		database.jdbc().update("update workhorse.key_secret set upgraded = true");
	}

	private static void asEarlierRelease() {
		database.jdbc()
			.execute("update workhorse.job set secret_tag = null; update workhorse.event set secret_tag = null");
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void keysOfThisReleaseHaveNoOlderForm(boolean upgraded) {
		CoreDatabase store = (upgraded) ? database : fresh;
		OffsetDateTime utc = OffsetDateTime.parse("2027-01-04T09:00Z");
		OffsetDateTime local = OffsetDateTime.parse("2027-01-04T10:00+01:00");
		Queue queue = store.queue();
		Conductor conductor = store.conductor();
		List<UUID> answers = new ArrayList<>();
		HandlerDefinition handler = HandlerDefinition.of(this.type, OffsetDateTime.class, (at, job) -> {
			answers.add(conductor.invoke("open", at, InvokeOptions.latest("open-" + at)));
			answers.add(queue.enqueue("open", at, keyInScope("open-" + at)));
			return answers.add(conductor.emit("open", at, EmitOptions.dedupeKey("open-" + at)));
		});
		run(store.builder(), utc, EnqueueOptions.defaults(), handler);
		run(store.builder(), local, EnqueueOptions.defaults(), handler);
		assertThat(answers).hasSize(6).doesNotHaveDuplicates();
		assertThat(store.payload(answers.get(0))).contains("09:00");

		queue.enqueue("open", utc, this.once);
		assertThatExceptionOfType(EnqueueIdempotencyConflictException.class)
			.isThrownBy(() -> queue.enqueue("open", local, this.once));

		UUID empty = queue.enqueue(this.type, Map.of("id", 7), keyInScope("0"));
		assertThat(queue.enqueue(this.type, proxy(7))).isNotEqualTo(empty);
	}

	@Test
	void newDatabaseNeverLooksForOlderForms() {
		StatementCounter counter = fresh.countStatements();
		Queue queue = Workhorse.builder(counter.dataSource()).build().queue();
		queue.enqueue(this.type, new Order(1));
		long before = counter.statements();
		queue.enqueue(this.type, proxy(2));
		assertThat(counter.statements() - before).isOne();
	}

	@Test
	void jobThatTakesOverAnOlderKeyIsFoundByItsOlderForm() {
		OffsetDateTime time = OffsetDateTime.parse("2029-01-04T10:00+01:00");
		UUID stored = this.conductor.invoke(this.type, time, InvokeOptions.latest("open-2029-01-04T09:00Z"));
		asEarlierRelease();
		List<UUID> answers = new ArrayList<>();
		Workhorse node = database.builder()
			.manual()
			.handler(HandlerDefinition.of(this.type, OffsetDateTime.class, (at, job) -> {
				answers.add(this.conductor.invoke(this.type, at, InvokeOptions.latest("open-" + at)));
				return answers.add(this.conductor.invoke(this.type, at, InvokeOptions.latest("open-" + at)));
			}))
			.build();
		node.start();
		node.runNext();
		node.stop(Duration.ZERO);
		assertThat(answers).hasSize(2).containsOnly(answers.get(0)).doesNotContain(stored);
		assertThat(database.jobs().find(stored).orElseThrow().newerJob()).isEqualTo(answers.get(0));
	}

	@Test
	void payloadThatWasStoredInUtcIsRepeatedWithItsOffset() {
		UUID stored = this.queue.enqueue(this.type, OffsetDateTime.parse("2027-01-04T09:00Z"), this.once);
		asEarlierRelease();
		assertThat(this.queue.enqueue(this.type, OffsetDateTime.parse("2027-01-04T10:00+01:00"), this.once))
			.isEqualTo(stored);
	}

	@Test
	void batchHandlerFindsTheKeyInUtc() {
		OffsetDateTime time = OffsetDateTime.parse("2031-01-01T00:30+01:00");
		List<UUID> stored = passOn(time.withOffsetSameInstant(ZoneOffset.UTC));
		asEarlierRelease();
		List<UUID> answers = new ArrayList<>();
		run(time, HandlerDefinition.ofBatch(this.type, OffsetDateTime.class, 2,
				(items) -> answers.addAll(passOn(items.get(0).payload()))));
		assertThat(answers).isEqualTo(stored);
	}

	@Test
	void fluentPayloadIsRefusedUnlessItRepeatsAStoredRequest() {
		List<Function<Object, UUID>> calls = List.of((payload) -> this.queue.enqueue(this.type, payload, this.once),
				(payload) -> this.queue
					.enqueueAll(List.of(new EnqueueRequest(this.type, payload, EnqueueOptions.idempotencyKey("batch"))))
					.get(0)
					.jobId(),
				(payload) -> this.queue.enqueue(this.type, payload, EnqueueOptions.whileUnfinished("open")),
				(payload) -> database.builder()
					.build()
					.workflows()
					.enqueueGroup(new EnqueueRequest(this.type, null, EnqueueOptions.idempotencyKey("group")),
							List.of(new EnqueueRequest(this.type, payload, EnqueueOptions.defaults())))
					.jobId(),
				(payload) -> this.conductor.emit(this.type, payload, EmitOptions.dedupeKey("k")));
		for (Function<Object, UUID> call : calls) {
			assertThatExceptionOfType(PayloadException.class).isThrownBy(() -> call.apply(new Fluent().id(7)));
			UUID stored = call.apply(Map.of());
			assertThat(call.apply(new Fluent().id(7))).isEqualTo(stored);
			asEarlierRelease();
			assertThat(call.apply(new Fluent().id(7))).isEqualTo(stored);
		}
	}

	@Test
	void fluentPayloadDoesNotReplaceThatOfAWaitingJob() {
		for (InvokeOptions options : List.of(InvokeOptions.dedupeKey("k"), InvokeOptions.latest("l"))) {
			this.conductor.invoke(this.type, Map.of(), options);
			assertThatExceptionOfType(PayloadException.class)
				.isThrownBy(() -> this.conductor.invoke(this.type, new Fluent().id(7), options));
		}
	}

	@Test
	void fluentPayloadRepeatsTheDedupeKeyOfAFinishedJob() {
		UUID stored = this.conductor.invoke(this.type, Map.of(), InvokeOptions.dedupeKey("k"));
		Workhorse node = database.builder()
			.manual()
			.handler(HandlerDefinition.of(this.type, Map.class, (payload, job) -> null))
			.build();
		node.start();
		try {
			node.run(stored);
		}
		finally {
			node.stop(Duration.ZERO);
		}
		assertThat(this.conductor.invoke(this.type, new Fluent().id(7), InvokeOptions.dedupeKey("k")))
			.isEqualTo(stored);
		assertThatExceptionOfType(PayloadException.class)
			.isThrownBy(() -> this.conductor.invoke(this.type, new Fluent().id(7), InvokeOptions.latest("k")));
	}

	@Test
	void fluentSignalIsRefusedUnlessItRepeatsAStoredOne() {
		UUID job = this.queue.enqueue(this.type, null);
		Workflows workflows = database.builder().build().workflows();
		SignalOptions keyed = SignalOptions.idempotencyKey("k");
		assertThatExceptionOfType(PayloadException.class)
			.isThrownBy(() -> workflows.signal(job, "go", new Fluent().id(7), keyed));
		workflows.signal(job, "go", Map.of(), keyed);
		assertThat(workflows.signal(job, "go", new Fluent().id(7), keyed)).isEqualTo(SignalOutcome.REPLAYED);
	}

	@Test
	void keyFromTheEmptyFieldOfAProxyAnswersOnlyItsOwnRequest() {
		UUID stored = this.queue.enqueue(this.type, Map.of("id", 7), keyInScope("0"));
		asEarlierRelease();
		assertThat(this.queue.enqueue(this.type, proxy(7))).isEqualTo(stored);
		assertThat(this.queue.enqueue(this.type, proxy(8))).isNotEqualTo(stored)
			.isEqualTo(this.queue.enqueue(this.type, new Order(8)));
	}

	@Test
	void keyWithAReceivedTimeFindsItsFormInUtc() {
		OffsetDateTime time = OffsetDateTime.parse("2027-01-01T00:30+01:00");
		List<UUID> stored = passOn(time.withOffsetSameInstant(ZoneOffset.UTC));
		asEarlierRelease();
		List<List<UUID>> answers = new ArrayList<>();
		run(time, HandlerDefinition.of(this.type, OffsetDateTime.class, (received, job) -> {
			answers.add(passOn(received));
			answers.add(passOn(received.withOffsetSameInstant(ZoneOffset.ofHours(2))));
			return null;
		}));
		assertThat(answers.get(0)).isEqualTo(stored);
		assertThat(answers.get(1)).doesNotContainAnyElementsOf(stored);
		assertThat(passOn(time)).as("outside the handler").doesNotContainAnyElementsOf(stored);
	}

	@Test
	void unfinishedJobIsFoundByItsKeyInUtc() {
		UUID stored = this.conductor.invoke("remind", 1, InvokeOptions.latest("2032-01-01T09:00Z"));
		asEarlierRelease();
		List<UUID> found = new ArrayList<>();
		run(OffsetDateTime.parse("2032-01-01T10:00+01:00"),
				HandlerDefinition.of(this.type, OffsetDateTime.class, (received, job) -> {
					this.conductor.findUnfinished("remind", InvokeOptions.latest(received.toString()))
						.ifPresent(found::add);
					return null;
				}));
		assertThat(found).containsExactly(stored);
	}

	@Test
	void timeFromAReplayedCheckpointCountsAsReceived() {
		OffsetDateTime time = OffsetDateTime.parse("2028-01-01T23:30:01.5-05:00");
		List<UUID> stored = passOn(time.withOffsetSameInstant(ZoneOffset.UTC));
		asEarlierRelease();
		List<UUID> answers = new ArrayList<>();
		HandlerDefinition handler = HandlerDefinition.of(this.type, String.class, (payload, job) -> {
			OffsetDateTime due = job.checkpoint("due", OffsetDateTime.class, () -> time);
			job.sleep("rest", Duration.ofMinutes(1));
			return answers.addAll(passOn(due));
		});
		run("x", handler);
		database.clock().advance(Duration.ofMinutes(1));
		run("x", handler);
		assertThat(answers).isEqualTo(stored);
	}

	private List<UUID> passOn(OffsetDateTime time) {
		return List.of(this.queue.enqueue("remind", new Reminder(time)),
				this.queue.enqueue("remind", "x", keyInScope("at-" + time.toZonedDateTime())),
				this.conductor.invoke("remind", new Reminder(time)), this.conductor.emit("due", time,
						EmitOptions.dedupeKey(DateTimeFormatter.ISO_OFFSET_DATE_TIME.format(time))));
	}

	@Test
	void listForAHandlerOfMapsIsStoredAsEarlierReleasesStoreIt() {
		List<Map<String, Long>> seen = new ArrayList<>();
		UUID stored = run(List.of(new Circle(1)),
				HandlerDefinition.of(this.type, new ParameterizedTypeReference<List<Map<String, Long>>>() {
				}, (maps, job) -> seen.addAll(maps)));
		assertThat(seen).containsExactly(Map.of("size", 1L));
		assertThat(database.payload(stored)).isEqualToIgnoringWhitespace("[{\"size\":1}]");
		assertThat(this.queue.enqueue(this.type, List.of(new Circle(1)), this.once)).isEqualTo(stored);
	}

	@Test
	void listFromANodeWithoutTheHandlerIsReadableAsMaps() {
		List<Map<String, Long>> seen = new ArrayList<>();
		UUID stored = this.queue.enqueue(this.type, List.of(new Circle(1)), this.once);
		assertThat(run(List.of(new Circle(1)),
				HandlerDefinition.of(this.type, new ParameterizedTypeReference<List<Map<String, Long>>>() {
				}, (maps, job) -> seen.addAll(maps))))
			.isEqualTo(stored);
		assertThat(seen).containsExactly(Map.of("size", 1L));
	}

	@Test
	void listForAHandlerOfShapesArrivesWhole() {
		List<Shape> seen = new ArrayList<>();
		run(List.of(new Circle(1), new Square(1)),
				HandlerDefinition.of(this.type, new ParameterizedTypeReference<List<Shape>>() {
				}, (shapes, job) -> seen.addAll(shapes)));
		assertThat(seen).containsExactly(new Circle(1), new Square(1));
	}

	@ParameterizedTest
	@CsvSource({ "true,false", "false,true", "true,true" })
	void filterMatchesWithAndWithoutAddedTypeIds(boolean typedFilter, boolean typedEvent) {
		List<?> typed = List.of(new Circle(1), new Square(2));
		List<?> plain = List.of(Map.of("size", 1), Map.of("size", 2));
		EventMatch match = EventMatch.of(this.type).where("/shapes", (typedFilter) ? typed : plain);
		List<Object> seen = new ArrayList<>();
		HandlerDefinition handler = HandlerDefinition.of(this.type, String.class,
				(payload, job) -> seen.add(job.awaitEvent("drawn", match, Object.class)));
		run("x", handler);
		this.conductor.emit(this.type, Map.of("shapes", List.of(new Circle(1), new Square(3))));
		this.conductor.emit(this.type, Map.of("shapes", (typedEvent) ? typed : plain));
		run("x", handler);
		assertThat(seen).containsExactly(Map.of("shapes", plain));
	}

	private UUID run(Object payload, HandlerDefinition handler) {
		return run(database.builder(), payload, this.once, handler);
	}

	private UUID run(WorkhorseBuilder builder, Object payload, EnqueueOptions options, HandlerDefinition handler) {
		Workhorse workhorse = builder.manual().handler(handler).build();
		workhorse.start();
		try {
			UUID job = workhorse.queue().enqueue(this.type, payload, options);
			workhorse.runNext();
			return job;
		}
		finally {
			workhorse.stop(Duration.ZERO);
		}
	}

	private EnqueueOptions keyInScope(String key) {
		return EnqueueOptions.idempotency(Idempotency.key(key).scope(this.type));
	}

	private static Object proxy(long id) {
		ProxyFactory factory = new ProxyFactory(new Order(id));
		factory.setOpaque(true);
		return factory.getProxy();
	}

	record Reminder(@JobKey OffsetDateTime at) {
	}

	@JsonIncludeProperties("id")
	public static class Order {

		@JobKey
		private final long id;

		Order(long id) {
			this.id = id;
		}

		public long getId() {
			return this.id;
		}

	}

	static class Fluent {

		private long id;

		long id() {
			return this.id;
		}

		Fluent id(long id) {
			this.id = id;
			return this;
		}

	}

}
