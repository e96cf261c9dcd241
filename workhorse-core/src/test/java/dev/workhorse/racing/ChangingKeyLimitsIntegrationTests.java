package dev.workhorse.racing;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import dev.workhorse.EnqueueOptions;
import dev.workhorse.InvalidRequestException;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.handler.JobContext;
import dev.workhorse.racing.Allowances.Limit;
import dev.workhorse.racing.Allowances.Setting;
import dev.workhorse.racing.Allowances.Start;
import dev.workhorse.runtime.SchemaMode;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.runtime.WorkhorseBuilder;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.Polling;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Three nodes work on a backlog that never ends, while the limits of its key change. The
 * key must reach each limit, and pass none.
 */
@Tag(Kind.PROCESS)
class ChangingKeyLimitsIntegrationTests {

	private static final String QUEUE = OwnLimits.PLAIN;

	private static final String KEY = "acme";

	private static final String OTHER_KEY = "initech";

	private static final int OF_QUEUE = 3;

	private static final int HIGHEST = 5;

	/** How often the key must reach a limit before the next one is set. */
	private static final int TIMES_REACHED = 3;

	private static Database database;

	private final List<Workhorse> nodes = new ArrayList<>();

	private final History history = new History();

	private final Allowances allowances = new Allowances();

	private Measure measure;

	private Limit ofQueue;

	private int calls;

	@BeforeAll
	static void startDatabase() {
		database = new Database();
	}

	@AfterAll
	static void stopDatabase() {
		database.close();
	}

	@AfterEach
	void stopNodes() {
		this.nodes.forEach((node) -> node.stop(Duration.ofSeconds(5)));
		database.empty(false);
	}

	@ParameterizedTest(name = "{0}, queue with a limit per key: {1}")
	@CsvSource({ "CONCURRENCY, false", "CONCURRENCY, true", "RATE, false", "RATE, true" })
	void keyReachesEachOfItsLimitsAndPassesNone(Measure measure, boolean limitedQueue) {
		this.measure = measure;
		this.ofQueue = (limitedQueue) ? measure.limit(OF_QUEUE) : Limit.NONE;
		List.of("a", "b", "c").forEach(this::startNode);
		set(measure.limit(2));
		for (int i = 0; i < 2 * HIGHEST; i++) {
			enqueue(KEY);
		}
		enqueue(OTHER_KEY);
		awaitReaching(2);

		set(measure.limit(HIGHEST));
		awaitReaching(HIGHEST);
		set(measure.limit(1));
		awaitReaching(1);

		override(measure.limit(4), null);
		awaitReaching(4);
		set(measure.limit(2));
		awaitReaching(4);
		override(Limit.NONE, null);
		awaitReaching(2);

		overrideForAMoment(measure.limit(1));
		awaitReaching(2);

		set(Limit.NONE);
		if (limitedQueue) {
			awaitReaching(OF_QUEUE);
		}
		else {
			awaitPassing(2);
		}
	}

	private void startNode(String name) {
		WorkhorseBuilder builder = Workhorse.builder(database.application())
			.name(name)
			.schemaMode(SchemaMode.NONE)
			.lease(Duration.ofMinutes(10))
			.pollInterval(Duration.ofMillis(100))
			.workOn(QUEUE, Round.SLOTS)
			.handler(HandlerDefinition.of("work", String.class, this::work));
		if (this.ofQueue.concurrency() != Limit.ANY) {
			builder.limitPerKey(QUEUE, OF_QUEUE);
		}
		if (this.ofQueue.starts() != Limit.ANY) {
			builder.limitRatePerKey(QUEUE, OF_QUEUE, Allowances.PERIOD);
		}
		Workhorse node = builder.build();
		this.nodes.add(node);
		node.start();
	}

	private void enqueue(String key) {
		this.nodes.get(0).queue().enqueue("work", key, EnqueueOptions.withoutKey().queue(QUEUE).concurrencyKey(key));
	}

	private @Nullable Object work(String key, JobContext job) {
		Run run = new Run(job.jobId(), new Work(0, 30, 0, false));
		this.history.add(run);
		Time.spend(run.work.millis());
		enqueue(key);
		run.end = Time.now();
		return null;
	}

	private void set(Limit limit) {
		store(new Setting(QUEUE, KEY, false, limit, null));
	}

	private void override(Limit limit, @Nullable Instant until) {
		store(new Setting(QUEUE, KEY, true, limit, until));
	}

	// A busy machine can take longer than that moment to store the override.
	private void overrideForAMoment(Limit limit) {
		Polling.await("an override that has not ended yet").ignoreException(InvalidRequestException.class).until(() -> {
			override(limit, Instant.now().plusMillis(400).truncatedTo(ChronoUnit.MILLIS));
			return true;
		});
	}

	/** The nodes take turns at making the changes. */
	private void store(Setting setting) {
		long start = Time.now();
		setting.store(this.nodes.get(this.calls++ % this.nodes.size()).jobs().keyLimits());
		this.allowances.add(setting, start, Time.now());
	}

	private void awaitReaching(int limit) {
		long since = Time.now();
		Polling.await("starts at the limit of " + limit)
			.until(() -> checkedStarts(since).stream()
				.filter((start) -> start.limit().equals(this.measure.limit(limit))
						&& this.measure.count(start) == limit)
				.count() >= TIMES_REACHED);
	}

	// A key without limits fills the slots, whichever limit it had.
	private void awaitPassing(int limit) {
		long since = Time.now();
		Polling.await("more than " + limit + " handlers")
			.until(() -> checkedStarts(since).stream().anyMatch((start) -> start.running().size() > limit));
	}

	/** Check all starts so far, and return those of the key since a time. */
	private List<Start> checkedStarts(long since) {
		// Each of these runs has a claim that the query then sees.
		List<Run> runs = this.history.runs();
		List<Start> starts = this.allowances.judge(Placement.load(database, this.history), runs,
				Map.of(QUEUE, this.ofQueue));
		assertThat(starts)
			.filteredOn((start) -> start.running().size() > start.limit().concurrency()
					|| start.recent().size() > start.limit().starts())
			.as("starts beyond a limit")
			.isEmpty();
		return starts.stream()
			.filter((start) -> KEY.equals(start.claim().key()) && start.claim().transactionStart() > since)
			.toList();
	}

	enum Measure {

		CONCURRENCY, RATE;

		Limit limit(int jobs) {
			return (this == CONCURRENCY) ? new Limit(jobs, Limit.ANY) : new Limit(Limit.ANY, jobs);
		}

		int count(Start start) {
			return ((this == CONCURRENCY) ? start.running() : start.recent()).size();
		}

	}

}
