package dev.workhorse.internal.wakeup;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Semaphore;
import java.util.function.UnaryOperator;

import dev.workhorse.CoreDatabase;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.internal.operations.reports.Internals;
import dev.workhorse.runtime.Loops;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.runtime.WorkhorseBuilder;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.Polling;
import dev.workhorse.testsupport.StatementCounter;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Several nodes share a limited queue. They poll so seldom that only hints start jobs.
 */
@Tag(Kind.EXHAUSTIVE)
class FleetIntegrationTests {

	/** Polls are a minute apart. */
	private static final Duration PATIENCE = Duration.ofSeconds(45);

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.create();

	private final String queue = database.unique("fleet");

	private final StatementCounter counter = StatementCounter.on(database.dataSource());

	private final List<Workhorse> nodes = new ArrayList<>();

	private final Semaphore mayEnd = new Semaphore(0);

	@AfterEach
	void stop() {
		this.mayEnd.release(1_000);
		this.nodes.forEach((node) -> node.stop(Duration.ofSeconds(10)));
	}

	@Test
	@Tag(Kind.COST)
	void jobOfALimitedKeyCostsAlikeNodesNoHintAndAtMostFiveStatements() {
		for (int i = 0; i < 4; i++) {
			start("work", 5, (node) -> node.limitPerKey(this.queue, 1));
		}
		this.mayEnd.release(1_000);
		this.counter.reset();
		int jobs = 40;
		for (int i = 0; i < jobs; i++) {
			awaitEnd(enqueue(this.nodes.get(i % 4), "work"));
		}
		List<String> statements = this.counter.sql()
			.stream()
			.filter((sql) -> sql.contains("job_run") || sql.contains("unlike"))
			.toList();
		assertThat(statements).hasSizeBetween(3 * jobs, 5 * jobs + 10);
		// each node sends itself an echo every ten seconds
		assertThat(this.counter.sql()).filteredOn((sql) -> sql.contains("pg_notify")).hasSizeLessThan(jobs);
	}

	@ParameterizedTest
	@ValueSource(strings = { "ordered", "per key", "total" })
	void successorThatOnlyAnotherNodeHandlesStarts(String limit) {
		UnaryOperator<WorkhorseBuilder> limited = (node) -> switch (limit) {
			case "ordered" -> node.ordered(this.queue);
			case "per key" -> node.limitPerKey(this.queue, 1);
			default -> node.limitTotal(this.queue, 1);
		};
		Workhorse first = start("work", 5, limited);
		Workhorse second = start("mail", 5, limited);
		Loops.of(first).advance(Duration.ofSeconds(1));
		awaitStart(enqueue(first, "work"));
		UUID successor = enqueue(second, "mail");
		Loops.of(second).dispatch();
		assertThat(state(successor)).isEqualTo("ready");
		this.mayEnd.release(2);
		awaitEnd(successor);
	}

	@Test
	void successorStartsElsewhereWhenItsNodeStops() throws InterruptedException {
		Workhorse first = start("work", 5, (node) -> node.ordered(this.queue));
		awaitStart(enqueue(first, "work"));
		UUID successor = enqueue(first, "work");
		Workhorse second = start("work", 5, (node) -> node.ordered(this.queue));
		Thread stopping = new Thread(() -> first.stop(Duration.ofMinutes(1)));
		stopping.start();
		Polling.await("the stop").until(() -> !Internals.of(first).workerStatus().working());
		Loops.of(second).dispatch();
		this.mayEnd.release(2);
		awaitEnd(successor);
		stopping.join();
	}

	@Test
	void jobThatItsNodeHasNoSlotForStartsElsewhere() {
		Workhorse first = start("work", 1, (node) -> node.limitPerKey(this.queue, 2));
		awaitStart(enqueue(first, "work"));
		start("work", 1, (node) -> node.limitPerKey(this.queue, 2));
		awaitStart(enqueue(first, "work"));
	}

	private Workhorse start(String type, int slots, UnaryOperator<WorkhorseBuilder> limits) {
		Workhorse node = limits.apply(Workhorse.builder(this.counter.dataSource())
			.workerDataSource(this.counter.dataSource())
			.pollInterval(Duration.ofMinutes(1))
			.lease(Duration.ofHours(1))
			.workOn(this.queue, slots)
			.handler(HandlerDefinition.of(type, Integer.class, (payload, context) -> {
				this.mayEnd.acquire();
				return null;
			}))).build();
		node.start();
		this.nodes.add(node);
		Polling.await("listening").until(() -> Internals.of(node).workerStatus().listening());
		Loops loops = Loops.of(node);
		loops.heartbeat();
		loops.poll();
		loops.dispatch();
		return node;
	}

	private UUID enqueue(Workhorse node, String type) {
		return node.queue().enqueue(type, 1, EnqueueOptions.defaults().queue(this.queue).concurrencyKey("key"));
	}

	private static void awaitStart(UUID job) {
		Polling.await("the start").atMost(PATIENCE).until(() -> state(job).equals("running"));
	}

	private static void awaitEnd(UUID job) {
		Polling.await("the end").atMost(PATIENCE).until(() -> state(job).equals("ended"));
	}

	private static String state(UUID job) {
		return database.jdbc()
			.queryForObject(
					"select coalesce((select cast(state as text) from workhorse.job_run where job_id = ?), 'ended')",
					String.class, job);
	}

}
