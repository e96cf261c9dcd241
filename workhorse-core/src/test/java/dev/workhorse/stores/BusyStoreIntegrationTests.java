package dev.workhorse.stores;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

import dev.workhorse.CoreDatabase;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.internal.loop.NodeClock;
import dev.workhorse.internal.operations.reports.Internals;
import dev.workhorse.internal.wakeup.SteadyFlow;
import dev.workhorse.runtime.JobStore;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.Polling;
import dev.workhorse.testsupport.StatementCounter;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * One of two stores in a database gets a steady flow of jobs from a web node. The workers
 * poll so seldom that only hints and the rotation start jobs.
 */
@Tag(Kind.EXHAUSTIVE)
class BusyStoreIntegrationTests {

	/** Polls are a minute apart. */
	private static final Duration PATIENCE = Duration.ofSeconds(45);

	private static final List<String> STORES = List.of("busy", "quiet");

	@AutoClose
	private final CoreDatabase database = CoreDatabase.create();

	private final StatementCounter counter = StatementCounter.on(this.database.dataSource());

	private final Tenants tenants = new Tenants(null,
			STORES.stream()
				.map((name) -> JobStore.named(name).inDatabase(this.counter.dataSource()).inSharedSchema(name))
				.toArray(JobStore[]::new));

	private final List<Workhorse> nodes = new ArrayList<>();

	private final Queue<String> ran = new ConcurrentLinkedQueue<>();

	@AfterEach
	void stop() {
		this.nodes.forEach((node) -> node.stop(Duration.ofSeconds(10)));
	}

	@ParameterizedTest
	@ValueSource(ints = { 1, 5 })
	void onlyThatStoreClaimsInRotationAndBothRunTheirJobs(int sharedSlots) {
		startWorker(sharedSlots);
		startWorker(sharedSlots);
		Workhorse web = start(this.tenants.builder().workerEnabled(false).build());
		List<String> sent = new ArrayList<>();
		// A worker reads the rotation of a busy queue anew for each of these flows.
		for (int flow = 0; flow < 5; flow++) {
			NodeClock.advance(Duration.ofSeconds(3));
			long earlierReads = readsOfRotation("busy");
			SteadyFlow.send((job) -> {
				sent.add(enqueue(web, "busy", sent.size()));
				if (job % 10 == 0) {
					sent.add(enqueue(web, "quiet", sent.size()));
				}
			}, () -> readsOfRotation("busy") > earlierReads);
		}
		Polling.await("all jobs").atMost(PATIENCE).until(() -> this.ran.size() >= sent.size());
		assertThat(this.ran).containsExactlyInAnyOrderElementsOf(sent);
		assertThat(readsOfRotation("quiet")).as("one read for each worker that lost a job to the other")
			.isLessThanOrEqualTo(2);
	}

	private void startWorker(int slots) {
		Workhorse node = start(this.tenants.builder()
			.pollInterval(Duration.ofMinutes(1))
			.workOn("default", slots)
			.handler(HandlerDefinition.of("work", Integer.class,
					(job, context) -> this.ran.add(this.tenants.current() + " " + job)))
			.build());
		for (String store : STORES) {
			Polling.await("listening")
				.until(() -> node.inStore(store, () -> Internals.of(node).workerStatus().listening()));
		}
	}

	private Workhorse start(Workhorse node) {
		this.nodes.add(node);
		node.start();
		return node;
	}

	private static String enqueue(Workhorse node, String store, int job) {
		node.inStore(store, () -> node.queue().enqueue("work", job));
		return store + " " + job;
	}

	private long readsOfRotation(String store) {
		return this.counter.sql()
			.stream()
			.filter((sql) -> sql.contains("count(*) as others") && sql.contains(store + ".worker"))
			.count();
	}

}
