package dev.workhorse.docs;

import java.io.StringReader;
import java.io.StringWriter;
import java.sql.Connection;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

import dev.workhorse.CoreDatabase;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.EnqueueRequest;
import dev.workhorse.Queue;
import dev.workhorse.conductor.EmitOptions;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.handler.Subscription;
import dev.workhorse.internal.key.KeySecretException;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.CancelOutcome;
import dev.workhorse.operations.JobFilter;
import dev.workhorse.operations.JobSearch;
import dev.workhorse.operations.JobState;
import dev.workhorse.operations.Jobs;
import dev.workhorse.operations.SearchHit;
import dev.workhorse.operations.TimelineEntry;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.runtime.WorkhorseBuilder;
import dev.workhorse.testsupport.Kind;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.postgresql.PGConnection;
import org.postgresql.copy.CopyManager;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Follows {@code docs/operating/retention.md}, and the search after a failover in
 * {@code runbook.md}. Tables are moved with {@code COPY}, as {@code pg_dump} moves them,
 * so the test needs no client of the server's version.
 */
@Tag(Kind.DOCS)
class BackupDocsIntegrationTests {

	private static final Audit AUDIT = new Audit("operator", "Ran after the backup");

	private static final HandlerDefinition SHIP = HandlerDefinition.of("ship", String.class, (payload, job) -> null);

	@AutoClose
	private final CoreDatabase original = CoreDatabase.unused();

	@AutoClose
	private final CoreDatabase restored = CoreDatabase.unused();

	@Test
	void jobsAndKeysAreAsTheyWereAtTheBackup() throws Exception {
		UUID kept = enqueue(this.original.queue(), "kept");
		UUID unwanted = enqueue(this.original.queue(), "unwanted");
		Map<String, String> dump = dump();
		UUID lost = enqueue(this.original.queue(), "lost");
		restore(dump);
		this.restored.jobs().cancel(unwanted, AUDIT);
		Workhorse node = this.restored.builder()
			.manual()
			.handler(HandlerDefinition.of("ship", String.class, (payload, job) -> null))
			.build();
		node.start();
		assertThat(node.runNext().orElseThrow().jobId()).isEqualTo(kept);
		assertThat(node.runNext()).isEmpty();
		node.stop(Duration.ZERO);
		assertThat(enqueue(node.queue(), "kept")).isEqualTo(kept);
		assertThat(enqueue(node.queue(), "lost")).isNotEqualTo(lost);
	}

	@Test
	void searchFindsLostLeasesButNotAttemptsThatTheDatabaseHasLost() throws Exception {
		UUID interrupted = enqueue(this.original.queue(), "interrupted");
		UUID forgotten = enqueue(this.original.queue(), "forgotten");
		restoreAsDuringTheRunOf(interrupted);
		Instant outage = this.restored.clock().now();
		assertThat(runAll(this.original, SHIP)).containsExactly(forgotten);
		assertThat(runAll(this.restored, SHIP)).containsExactlyInAnyOrder(interrupted, forgotten);
		Jobs jobs = this.restored.jobs();
		assertThat(jobs.search(JobSearch.all().everFailed().activeFrom(outage), null, 10).hits())
			.extracting(SearchHit::id)
			.containsExactly(interrupted);
		assertThat(jobs.timeline(interrupted)).extracting(TimelineEntry::kind).contains("lease-expired");
		assertThat(jobs.timeline(forgotten)).extracting(TimelineEntry::kind)
			.isEqualTo(this.original.jobs().timeline(forgotten).stream().map(TimelineEntry::kind).toList());
	}

	@Test
	void jobThatIsRestoredAsRunningAndCancelledEndsWithoutRunning() throws Exception {
		UUID job = enqueue(this.original.queue(), "running");
		restoreAsDuringTheRunOf(job);
		assertThat(this.restored.jobs().cancel(job, AUDIT)).isEqualTo(CancelOutcome.REQUESTED);
		assertThat(runAll(this.restored, SHIP)).isEmpty();
		assertThat(this.restored.jobs().find(job).orElseThrow().state()).isEqualTo(JobState.CANCELLED);
	}

	@Test
	void onlyRestoredJobsAndJobsOfRestoredEventsKeepTheirIds() throws Exception {
		HandlerDefinition[] handlers = { SHIP.subscribedTo(Subscription.to("paid")),
				HandlerDefinition.of("order", String.class, (order, job) -> {
					job.emit("paid", order);
					return job.invokeChild("ship", "ship", order);
				}) };
		runAll(this.original, handlers);
		UUID parent = this.original.queue().enqueue("order", "parcel");
		this.original.conductor().emit("paid", "letter");
		restore(dump());
		List<UUID> lost = runAll(this.original, handlers);
		UUID ofRestoredEvent = lost.stream()
			.filter((job) -> this.original.payload(job).contains("letter"))
			.findFirst()
			.orElseThrow();
		assertThat(runAll(this.restored, handlers)).hasSize(4)
			.hasSameSizeAs(lost)
			.filteredOn(lost::contains)
			.containsExactlyInAnyOrder(parent, ofRestoredEvent);
	}

	@Test
	void jobOfARestoredEventCanBeCancelledInAPausedQueue() throws Exception {
		HandlerDefinition subscriber = SHIP.subscribedTo(Subscription.to("paid"));
		runAll(this.original, subscriber);
		this.original.conductor().emit("paid", "letter");
		restore(dump());
		Jobs jobs = this.restored.jobs();
		jobs.pause("default", AUDIT);
		assertThat(this.restored.count("job")).isZero();
		assertThat(runAll(this.restored, subscriber)).isEmpty();
		UUID job = jobs.list(JobFilter.all(), null, 1).items().get(0).id();
		assertThat(jobs.cancel(job, AUDIT)).isEqualTo(CancelOutcome.CANCELLED);
		jobs.resume("default");
		assertThat(runAll(this.restored, subscriber)).isEmpty();
	}

	private void restoreAsDuringTheRunOf(UUID running) throws Exception {
		Map<String, String> dump = new TreeMap<>();
		Workhorse node = this.original.builder()
			.manual()
			.handler(HandlerDefinition.of("ship", String.class, (payload, job) -> {
				dump.putAll(dump());
				return null;
			}))
			.build();
		node.start();
		node.run(running);
		node.stop(Duration.ZERO);
		restore(dump);
		this.restored.clock().advance(Duration.ofHours(2));
	}

	private static List<UUID> runAll(CoreDatabase database, HandlerDefinition... handlers) {
		WorkhorseBuilder builder = database.builder().manual();
		List.of(handlers).forEach(builder::handler);
		Workhorse node = builder.build();
		node.start();
		try {
			return Stream.generate(node::runNext)
				.takeWhile(Optional::isPresent)
				.map((run) -> run.get().jobId())
				.toList();
		}
		finally {
			node.stop(Duration.ZERO);
		}
	}

	@ParameterizedTest
	@CsvSource({ "job,true", "job,false", "event,true" })
	void startNoticesKeysThatCameWithoutTheirSecret(String kind, boolean startedBefore) throws Exception {
		Function<CoreDatabase, UUID> request = (store) -> (kind.equals("job")) ? enqueue(store.queue(), "kept")
				: store.conductor().emit("shipped", 1, EmitOptions.dedupeKey("kept"));
		this.original.jdbc().update("update workhorse.key_secret set generated = default");
		UUID stored = request.apply(this.original);
		if (startedBefore) {
			start(this.restored.builder());
		}
		Map<String, String> dump = dump();
		String secret = dump.remove("key_secret");
		restore(dump);
		assertThatExceptionOfType(KeySecretException.class).isThrownBy(() -> start(this.restored.builder()))
			.withMessageContainingAll("another secret", "replace the row in workhorse.key_secret");
		// a declared store that could not start still takes requests
		Queue unstarted = this.restored.builder().build().queue();
		assertThatExceptionOfType(KeySecretException.class).isThrownBy(() -> enqueue(unstarted, "kept"));
		restore(Map.of("key_secret", secret));
		start(this.restored.builder());
		assertThat(request.apply(this.restored)).isEqualTo(stored);
	}

	@Test
	void keysThatCameWithoutTheirSecretCanBeForgotten() throws Exception {
		this.original.jdbc().update("update workhorse.key_secret set generated = default");
		UUID stored = enqueue(this.original.queue(), "kept");
		Map<String, String> dump = dump();
		dump.remove("key_secret");
		restore(dump);
		String forget = "update workhorse.key_secret set known_tags = null";
		assertThatExceptionOfType(KeySecretException.class).isThrownBy(() -> start(this.restored.builder()))
			.withMessageContaining(forget);
		this.restored.jdbc().update(forget);
		start(this.restored.builder());
		assertThat(enqueue(this.restored.queue(), "kept")).isNotEqualTo(stored);
	}

	@Test
	void keysOfTheSamePepperNeedNoStoredSecret() throws Exception {
		this.original.jdbc().update("update workhorse.key_secret set generated = default");
		UUID stored = enqueue(this.original.builder().pepper("shared").build().queue(), "kept");
		Map<String, String> dump = dump();
		dump.remove("key_secret");
		restore(dump);
		start(this.restored.builder().pepper("shared"));
		assertThat(enqueue(this.restored.builder().pepper("shared").build().queue(), "kept")).isEqualTo(stored);
	}

	private static void start(WorkhorseBuilder builder) {
		Workhorse node = builder.manual().build();
		node.start();
		node.stop(Duration.ZERO);
	}

	@Test
	void runningNodeTakesOverTheRestoredSecret() throws Exception {
		this.original.jdbc().update("update workhorse.key_secret set generated = default, check_value = null");
		UUID job = enqueue(this.original.queue(), "kept");
		List<Consumer<Workhorse>> requests = List.of((node) -> enqueue(node.queue(), "kept"),
				(node) -> node.queue()
					.enqueueAll(List.of(new EnqueueRequest("ship", "letter"),
							new EnqueueRequest("ship", "parcel", EnqueueOptions.idempotencyKey("kept")))),
				(node) -> node.conductor().emit("shipped", 1, EmitOptions.dedupeKey("kept")));
		for (Consumer<Workhorse> request : requests) {
			afterRestoreUnderANode((node) -> this.restored.transaction().executeWithoutResult((status) -> {
				assertThatExceptionOfType(KeySecretException.class).isThrownBy(() -> request.accept(node))
					.withMessageContaining("send it again");
				assertThat(enqueue(node.queue(), "kept")).isEqualTo(job);
			}));
			assertThat(this.restored.count("job") + this.restored.count("event")).isOne();
		}
	}

	@Test
	void runningNodeWithoutThePepperRefusesKeys() throws Exception {
		this.original.jdbc().update("update workhorse.key_secret set check_value = null");
		enqueue(this.original.builder().pepper("the pepper of another installation").build().queue(), "kept");
		afterRestoreUnderANode((node) -> {
			for (String advice : List.of("send it again", "workhorse.keys.pepper")) {
				assertThatExceptionOfType(KeySecretException.class).isThrownBy(() -> enqueue(node.queue(), "kept"))
					.withMessageContaining(advice);
			}
		});
	}

	private void afterRestoreUnderANode(Consumer<Workhorse> check) throws Exception {
		this.restored.jdbc().update("update workhorse.key_secret set generated = default, check_value = null");
		Workhorse node = this.restored.builder()
			.workerEnabled(false)

			.build();
		node.start();
		try {
			restore(dump());
			check.accept(node);
		}
		finally {
			node.stop(Duration.ZERO);
		}
	}

	private static UUID enqueue(Queue queue, String key) {
		return queue.enqueue("ship", "parcel", EnqueueOptions.idempotencyKey(key));
	}

	private Map<String, String> dump() throws Exception {
		Map<String, String> tables = new TreeMap<>();
		try (Connection connection = this.original.database().newConnection()) {
			for (String table : this.original.jdbc()
				.queryForList("select tablename from pg_tables where schemaname = 'workhorse'", String.class)) {
				StringWriter rows = new StringWriter();
				connection.unwrap(PGConnection.class)
					.getCopyAPI()
					.copyOut("copy workhorse." + table + " to stdout", rows);
				tables.put(table, rows.toString());
			}
		}
		return tables;
	}

	private void restore(Map<String, String> dump) throws Exception {
		try (Connection connection = this.restored.database().newConnection();
				Statement statement = connection.createStatement()) {
			connection.setAutoCommit(false);
			CopyManager copy = connection.unwrap(PGConnection.class).getCopyAPI();
			for (Map.Entry<String, String> table : dump.entrySet()) {
				statement.execute("delete from workhorse." + table.getKey());
				copy.copyIn("copy workhorse." + table.getKey() + " from stdin", new StringReader(table.getValue()));
			}
			connection.commit();
		}
	}

}
