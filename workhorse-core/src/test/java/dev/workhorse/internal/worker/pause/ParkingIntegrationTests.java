package dev.workhorse.internal.worker.pause;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.stream.IntStream;

import dev.workhorse.CoreDatabase;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.EnqueueRequest;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.handler.RetryLaterException;
import dev.workhorse.internal.operations.reports.Internals;
import dev.workhorse.internal.worker.Nodes;
import dev.workhorse.observation.WorkhorseListener;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.JobState;
import dev.workhorse.operations.PartPause;
import dev.workhorse.operations.PartPauses;
import dev.workhorse.operations.QueuePart;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.runtime.WorkhorseBuilder;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.Polling;
import dev.workhorse.testsupport.StatementCounter;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Real workers park the jobs of a paused type or key, and return them after the resume.
 */
class ParkingIntegrationTests {

	private static final Audit AUDIT = new Audit("ada", "harmful");

	private static final Duration HOUR = Duration.ofHours(1);

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.create();

	@AutoClose
	private final Nodes nodes = new Nodes(database);

	private final PartPauses pauses = database.jobs().partPauses();

	private final String queue = database.unique("queue");

	private final QueuePart harmful = QueuePart.ofType(this.queue, "harmful");

	private final List<String> started = new CopyOnWriteArrayList<>();

	@ParameterizedTest
	@ValueSource(strings = { "none", "total", "per-key", "ordered", "rate", "rate-per-key" })
	void otherJobsPassAPausedBacklogAndEachPausedJobRunsOnceAfterTheResume(String limit) {
		this.pauses.pause(this.harmful, AUDIT);
		database.queue()
			.enqueueAll(IntStream.range(0, 60)
				.mapToObj((number) -> new EnqueueRequest("harmful", "paused " + number,
						options((number % 3 == 0) ? null : "key " + number % 5).priority(number % 2)))
				.toList());
		List<UUID> others = List.of(enqueue("good", "keyed", "other"), enqueue("good", "keyless", null));
		for (int node = 0; node < 2; node++) {
			this.nodes.start((builder) -> limit(handlers(builder), limit));
		}
		others.forEach((job) -> this.nodes.await(job, JobState.SUCCEEDED));
		awaitParked(60);
		this.nodes.pollAndClaim();
		assertThat(this.started).containsExactlyInAnyOrder("keyed", "keyless");

		this.pauses.resume(this.harmful, AUDIT);
		awaitAllEnded();
		assertThat(this.started).hasSize(62).doesNotHaveDuplicates();
	}

	private WorkhorseBuilder limit(WorkhorseBuilder builder, String limit) {
		return switch (limit) {
			case "total" -> builder.limitTotal(this.queue, 2);
			case "per-key" -> builder.limitPerKey(this.queue, 1);
			case "ordered" -> builder.ordered(this.queue);
			// The rates are used up unless parking leaves them alone.
			case "rate" -> builder.limitRate(this.queue, 62, HOUR);
			case "rate-per-key" -> builder.limitRatePerKey(this.queue, 8, HOUR);
			default -> builder;
		};
	}

	@Test
	void laterJobsOfAnOrderedKeyWaitBehindAPausedOne() {
		this.pauses.pause(this.harmful, AUDIT);
		enqueue("harmful", "first", "acme");
		enqueue("good", "second", "acme");
		UUID other = enqueue("good", "other", "globex");
		this.nodes.start((builder) -> handlers(builder).ordered(this.queue));
		this.nodes.await(other, JobState.SUCCEEDED);
		awaitParked(1);
		this.nodes.pollAndClaim();
		this.pauses.resume(this.harmful, AUDIT);
		awaitAllEnded();
		assertThat(this.started).containsExactly("other", "first", "second");
	}

	@Test
	void jobsThatArriveBehindAParkedOneInAnOrderedKeyAreParkedToo() {
		this.pauses.pause(QueuePart.ofKey(this.queue, "acme"), AUDIT);
		enqueue("good", "first", "acme");
		this.nodes.start((builder) -> handlers(builder).ordered(this.queue));
		awaitParked(1);
		// Jobs that no node handles fill the first slice.
		database.queue().enqueueAll(Collections.nCopies(1_000, new EnqueueRequest("unhandled", "", options("globex"))));
		enqueue("good", "second", "acme");
		awaitParked(2);
	}

	@Test
	void requestDoesNotStartAPausedJobDirectlyAndListenersHearOfNoClaim() {
		List<Integer> claims = new CopyOnWriteArrayList<>();
		Workhorse node = this.nodes.start((builder) -> handlers(builder).listener(new WorkhorseListener() {
			@Override
			public void onClaim(String name, int jobs) {
				claims.add(jobs);
			}
		}));
		this.nodes.await(node.queue().enqueue("good", "good", options(null)), JobState.SUCCEEDED);
		this.pauses.pause(this.harmful, AUDIT);
		node.queue().enqueue("harmful", "paused", options(null));
		awaitParked(1);
		this.nodes.pollAndClaim();
		assertThat(this.started).containsExactly("good");
		assertThat(claims).containsExactly(1);
	}

	@Test
	void jobsThatWereClaimedAheadAreGivenBack() {
		Semaphore mayEnd = new Semaphore(100);
		database.queue()
			.enqueueAll(IntStream.range(0, 400)
				.mapToObj((number) -> new EnqueueRequest("harmful", "job " + number, options(null)))
				.toList());
		this.nodes.freezeClock();
		Workhorse node = this.nodes.start((builder) -> builder.workOn(this.queue, 1)
			.handler(Nodes.handling("harmful", String.class, (payload, job) -> {
				this.started.add(payload);
				mayEnd.acquire();
				return null;
			})));
		Polling.await("jobs behind the blocked one")
			.until(() -> this.started.size() == 101
					&& Internals.of(node).workerStatus().inFlight().get(this.queue) > 1);
		node.jobs().partPauses().pause(this.harmful, AUDIT);
		mayEnd.release(1_000);
		awaitParked(299);
		assertThat(this.started).hasSize(101);
	}

	@Test
	void batchLeavesOutAPausedKeyAndAnItemPausesOnlyItsOwn() {
		this.pauses.pause(QueuePart.ofKey(this.queue, "acme"), AUDIT);
		List.of("acme", "globex", "acme", "initech").forEach((key) -> enqueue("batch", key, key));
		this.nodes.start((builder) -> builder.workOn(this.queue, 1)
			.handler(HandlerDefinition.ofBatch("batch", String.class, 10, (items) -> items.forEach((item) -> {
				this.started.add(item.payload());
				if (item.payload().equals("globex")) {
					item.fail(RetryLaterException.pausingKey("429", HOUR));
				}
			}))));
		Polling.await("two pauses").until(() -> pausedParts().size() == 2 && this.started.size() == 2);
		awaitParked(2);
		assertThat(this.started).containsExactlyInAnyOrder("globex", "initech");
		assertThat(pausedParts()).extracting(QueuePart::concurrencyKey).containsExactly("acme", "globex");
	}

	@Test
	void batchThatThrowsPausesItsTypeWithOneStatement() {
		StatementCounter counter = StatementCounter.on(database.dataSource());
		List<UUID> jobs = List.of(enqueue("harmful", "first", null), enqueue("harmful", "second", null));
		Workhorse node = this.nodes.start(counter.dataSource(), (builder) -> builder.manual()
			.handler(HandlerDefinition.ofBatch("harmful", String.class, 10, (items) -> {
				throw RetryLaterException.pausingType("503", HOUR);
			})));
		node.runNext();
		assertThat(jobs).allMatch((job) -> this.nodes.job(job).state() == JobState.SCHEDULED);
		assertThat(pausedParts()).containsExactly(this.harmful);
		assertThat(counter.sql()).filteredOn((sql) -> sql.contains("store_handler_pause")).hasSize(1);
	}

	@Test
	void pollReturnsJobsThatAreParkedWithoutAPause() {
		this.pauses.pause(this.harmful, AUDIT);
		UUID job = enqueue("harmful", "stranded", null);
		this.nodes.start(this::handlers);
		awaitParked(1);
		// as after a claim that raced with the end of the pause
		database.jdbc().update("delete from workhorse.part_pause where queue = ?", this.queue);
		this.nodes.await(job, JobState.SUCCEEDED);
	}

	@Test
	@Tag(Kind.COST)
	void pollNoticesTheDeadEntriesThatParkingLeavesUnderAnOldSnapshot() throws SQLException {
		this.pauses.pause(this.harmful, AUDIT);
		for (int batch = 0; batch < 3; batch++) {
			database.queue()
				.enqueueAll(IntStream.range(0, 1_000)
					.mapToObj((number) -> new EnqueueRequest("harmful", "", options(null)))
					.toList());
		}
		StatementCounter counter = StatementCounter.on(database.dataSource());
		try (Connection report = database.database().newConnection()) {
			report.setAutoCommit(false);
			report.setTransactionIsolation(Connection.TRANSACTION_REPEATABLE_READ);
			report.createStatement().execute("select 1");
			this.nodes.start(counter.dataSource(), this::handlers);
			awaitParked(3_000);
			assertThat(counter.sql()).filteredOn((sql) -> sql.contains("with met as")).hasSizeLessThan(6);
			Polling.await("a claim that skips the dead entries").until(() -> {
				counter.reset();
				this.nodes.pollAndClaim();
				return counter.sql().stream().anyMatch((sql) -> sql.contains("left_since, claimed.*"));
			});
		}
	}

	private WorkhorseBuilder handlers(WorkhorseBuilder builder) {
		List.of("harmful", "good")
			.forEach((type) -> builder
				.handler(Nodes.handling(type, String.class, (payload, job) -> this.started.add(payload))));
		return builder.workOn(this.queue, 4);
	}

	private UUID enqueue(String type, String payload, String key) {
		return database.queue().enqueue(type, payload, options(key));
	}

	private EnqueueOptions.Schedulable options(String key) {
		EnqueueOptions.Schedulable options = EnqueueOptions.defaults().queue(this.queue);
		return (key != null) ? options.concurrencyKey(key) : options;
	}

	private List<QueuePart> pausedParts() {
		return this.pauses.list()
			.stream()
			.map(PartPause::part)
			.filter((part) -> part.queue().equals(this.queue))
			.toList();
	}

	private void awaitParked(int jobs) {
		Polling.await(jobs + " parked jobs")
			.until(() -> countRuns("-priority > workhorse.last_claimed_rank()") >= jobs);
	}

	private void awaitAllEnded() {
		Polling.await("the end of all jobs").until(() -> countRuns("true") == 0);
	}

	private int countRuns(String condition) {
		return database.jdbc()
			.queryForObject("select count(*) from workhorse.job_run where queue = ? and " + condition, Integer.class,
					this.queue);
	}

}
