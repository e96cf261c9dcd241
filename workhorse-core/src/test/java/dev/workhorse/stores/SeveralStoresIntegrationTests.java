package dev.workhorse.stores;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

import javax.sql.DataSource;

import com.example.mail.Provider;
import com.zaxxer.hikari.HikariDataSource;
import dev.workhorse.CoreDatabase;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.EnqueueRequest;
import dev.workhorse.JobStoreException;
import dev.workhorse.conductor.Conductor;
import dev.workhorse.conductor.InvokeOptions;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.handler.Subscription;
import dev.workhorse.internal.api.SearchCriteria;
import dev.workhorse.internal.maintenance.Review;
import dev.workhorse.internal.operations.attention.NextStep;
import dev.workhorse.internal.operations.reports.Internals;
import dev.workhorse.internal.operations.reports.StarterWiring;
import dev.workhorse.internal.schema.JobSchema;
import dev.workhorse.internal.setup.SetupWarnings;
import dev.workhorse.internal.view.JobCatalog;
import dev.workhorse.internal.view.WorkerNode;
import dev.workhorse.internal.worker.Logs;
import dev.workhorse.internal.worker.poll.JobPromoter;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.BulkAction;
import dev.workhorse.operations.JobFilter;
import dev.workhorse.operations.JobHistory;
import dev.workhorse.operations.JobSearch;
import dev.workhorse.operations.KeyLimit;
import dev.workhorse.operations.KeyLimits;
import dev.workhorse.operations.MoveOutcome;
import dev.workhorse.operations.PartPauses;
import dev.workhorse.operations.QueueLimits;
import dev.workhorse.operations.QueuePart;
import dev.workhorse.operations.SearchHit;
import dev.workhorse.operations.SearchStep;
import dev.workhorse.recurring.Recurrence;
import dev.workhorse.runtime.JobStore;
import dev.workhorse.runtime.Loops;
import dev.workhorse.runtime.StoreStatus;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.runtime.WorkhorseBuilder;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.OnEachLiquibase;
import dev.workhorse.testsupport.Polling;
import dev.workhorse.testsupport.TcpProxy;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import org.springframework.core.io.ClassPathResource;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

@Tag(Kind.EXHAUSTIVE)
class SeveralStoresIntegrationTests {

	private static final Duration MINUTE = Duration.ofMinutes(1);

	private static final Audit ADA = new Audit("ada", "incident");

	@RegisterExtension
	private static final CoreDatabase first = CoreDatabase.unused();

	@RegisterExtension
	private static final CoreDatabase second = CoreDatabase.unused();

	private final Tenants tenants = new Tenants(first.dataSource(), JobStore.named("a").inDatabase(first.dataSource()),
			JobStore.named("b").inDatabase(second.dataSource()),
			JobStore.named("c").inDatabase(first.dataSource()).inSchema("c"));

	private final String type = first.unique("type");

	private final List<String> ran = new CopyOnWriteArrayList<>();

	private final HandlerDefinition handler = HandlerDefinition.of(this.type, String.class, (payload, job) -> {
		assertThat(job.store()).isEqualTo(this.tenants.current());
		return this.ran.add(payload + " in " + job.store());
	});

	private final List<Workhorse> nodes = new ArrayList<>();

	@AfterEach
	void stop() {
		this.nodes.forEach((node) -> node.stop(Duration.ZERO));
	}

	@Test
	void keysAndJobsStayInTheirStore() {
		Workhorse node = start(this.tenants.builder().handler(this.handler));
		for (String store : List.of("a", "b", "c")) {
			Supplier<UUID> request = () -> node.queue()
				.enqueue(this.type, store, EnqueueOptions.idempotencyKey("same"));
			UUID job = node.inStore(store, request);
			assertThat(node.inStore(store, request)).isEqualTo(job);
			assertThat(this.tenants.stores.keySet())
				.filteredOn((name) -> node.inStore(name, () -> node.jobs().find(job).isPresent()))
				.containsExactly(store);
		}
		awaitRuns("a in a", "b in b", "c in c");
	}

	@Test
	void nodeReportsToEachStoreOnlyTheAttemptsOfThatStore() {
		Workhorse node = start(this.tenants.builder().handler(this.handler));
		node.inStore("c", () -> node.queue().enqueue(this.type, "job"));
		Supplier<Long> successes = () -> {
			Loops.of(node).heartbeat();
			WorkerNode worker = Internals.of(node)
				.jobs()
				.workers()
				.stream()
				.filter((each) -> each.types().contains(this.type))
				.findFirst()
				.orElseThrow();
			return Internals.of(node).reports().workloads().byNode().get(worker.id()).workload().succeeded();
		};
		Polling.await("the success").until(() -> node.inStore("c", successes) == 1);
		assertThat(node.inStore("a", successes)).isZero();
	}

	@Test
	void storeWhoseSlotsAnotherStoreHasSaysSoAndRunsWithMoreSlots() {
		String queue = first.unique("shared");
		CompletableFuture<String> answer = new CompletableFuture<>();
		Workhorse node = start(this.tenants.builder()
			.workOn(queue, 1)
			.handler(HandlerDefinition.of(this.type, String.class, (payload, job) -> {
				this.ran.add(payload);
				return answer.get();
			})));
		node.inStore("a", () -> node.queue().enqueue(this.type, "slow", EnqueueOptions.defaults().queue(queue)));
		awaitRuns("slow");
		UUID late = node.inStore("c",
				() -> node.queue().enqueue(this.type, "late", EnqueueOptions.defaults().queue(queue)));
		first.jdbc().update("update c.job_run set run_at = run_at - interval '1 minute' where job_id = ?", late);
		Polling.await("the advice").until(() -> node.inStore("c", () -> {
			Loops.of(node).heartbeat();
			return node.jobs()
				.issues()
				.items()
				.stream()
				.anyMatch((issue) -> issue.nextStep().endsWith(NextStep.OTHER_STORES.text()));
		}));

		node.inStore("c", () -> node.jobs().overrideLimits(queue, QueueLimits.none().withConcurrency(2), ADA));
		awaitRuns("slow", "late");
		answer.complete("done");
		node.inStore("c", () -> node.jobs().overrideLimits(queue, QueueLimits.none(), ADA));
		node.stop(MINUTE);
	}

	@Test
	void releaseInOneStoreFreesTheSlotForAllOfThem() throws IOException {
		try (Provider provider = new Provider()) {
			Workhorse node = start(this.tenants.builder()
				.workOn("default", 1)
				.handler(HandlerDefinition.of(this.type, String.class, (payload, job) -> {
					provider.send();
					return this.ran.add(payload + " in " + job.store());
				}).maxAttempts(1)));
			Audit audit = new Audit("ada", "it hangs");
			UUID hanging = node.inStore("c", () -> node.queue().enqueue(this.type, "first"));
			Polling.await("the handler").until(() -> provider.waiting() == 1);
			node.inStore("b", () -> node.queue().enqueue(this.type, "second"));
			provider.recover();

			Loops loops = node.inStore("c", () -> {
				JobSearch search = JobSearch.all().among(List.of(hanging));
				node.jobs().completeBulk(node.jobs().prepareBulk(BulkAction.abort(), search).id(), audit);
				node.jobs().releaseLingeringHandlers(hanging, audit);
				return Loops.of(node);
			});
			loops.heartbeat();

			awaitRuns("first in c", "second in b");
		}
	}

	@Test
	void historyThatIsKeptInAFieldFollowsTheCurrentStore() {
		Workhorse node = start(this.tenants.builder().manual().handler(this.handler));
		JobHistory history = node.jobs().history();
		node.inStore("c", () -> node.run(node.queue().enqueue(this.type, "x")));
		assertThat(List.of("a", "b", "c"))
			.filteredOn((store) -> node.inStore(store, () -> history.last(MINUTE).byType().containsKey(this.type)))
			.containsExactly("c");
		assertThatExceptionOfType(JobStoreException.class).isThrownBy(() -> history.last(MINUTE));
	}

	@Test
	void catalogThatIsKeptInAFieldFollowsTheCurrentStore() {
		Workhorse node = start(this.tenants.builder().manual().handler(this.handler));
		JobCatalog catalog = Internals.of(node).jobs().catalog();
		JobSearch search = JobSearch.of(JobFilter.all().ofType(this.type));
		node.inStore("c", () -> node.run(node.queue().enqueue(this.type, "x")));
		assertThat(List.of("a", "b", "c"))
			.map((store) -> node.inStore(store, () -> catalog.count(SearchCriteria.of(search)).all().jobs()))
			.containsExactly(0L, 0L, 1L);
	}

	@Test
	void pausesThatAreKeptInAFieldFollowTheCurrentStore() {
		Workhorse node = start(this.tenants.builder().manual().handler(this.handler));
		PartPauses pauses = node.jobs().partPauses();
		QueuePart part = QueuePart.ofType("default", this.type);
		node.inStore("c", () -> pauses.pause(part, ADA));
		List.of("a", "b", "c").forEach((store) -> node.inStore(store, () -> node.run(enqueue(node, store))));
		assertThat(this.ran).containsExactly("job in a", "job in b");
		assertThat(List.of("a", "b", "c")).filteredOn((store) -> node.inStore(store, () -> pauses.resume(part, ADA)))
			.containsExactly("c");
		assertThat(node.inStore("c", node::runNext)).isPresent();
		assertThatExceptionOfType(JobStoreException.class).isThrownBy(pauses::list);
	}

	@Test
	void keyLimitsAndMovesApplyInTheCurrentStoreOnly() {
		String from = first.unique("from");
		String to = first.unique("to");
		Workhorse node = start(this.tenants.builder().manual().workOn(to, 5).handler(this.handler));
		KeyLimits limits = node.jobs().keyLimits();
		node.inStore("b", () -> limits.set(to, this.type, KeyLimit.none().withConcurrency(1), ADA));
		node.inStore("c", () -> limits.override(to, this.type, KeyLimit.none().withRate(2, MINUTE), ADA));
		assertThat(List.of("a", "b", "c")).map((store) -> node.inStore(store, () -> {
			for (int i = 0; i < 3; i++) {
				UUID job = node.queue()
					.enqueue(this.type, "x", EnqueueOptions.defaults().queue(from).concurrencyKey(this.type));
				assertThat(node.jobs().move(job, to, ADA)).isEqualTo(MoveOutcome.MOVED);
			}
			Loops loops = Loops.of(node);
			loops.poll();
			return loops.claim(to, 5).size();
		})).containsExactly(3, 1, 2);
		UUID inA = enqueue(node, "a");
		assertThat(node.inStore("c", () -> node.jobs().move(inA, to, ADA))).isEqualTo(MoveOutcome.NOT_FOUND);
		assertThat(node.inStore("b", () -> node.jobs().changePriority(inA, 1, ADA))).isFalse();
		// A stream stays with the store that it was asked of.
		assertThat(node.inStore("b", limits::stream)).extracting(KeyLimits.Entry::isOverride).containsExactly(false);
		assertThatExceptionOfType(JobStoreException.class).isThrownBy(() -> limits.find(this.type));
	}

	@Test
	void eachStorePagesThroughItsOwnJobsOldestFirst() {
		Workhorse node = start(this.tenants.builder().manual().handler(this.handler));
		List<UUID> accepted = Stream.of("a", "b", "a", "b")
			.map((store) -> node.inStore(store, () -> node.queue().enqueue(this.type, "x")))
			.toList();
		JobSearch search = JobSearch.of(JobFilter.all().ofType(this.type)).oldestFirst();
		SearchStep first = node.inStore("b", () -> node.jobs().search(search, null, 1));
		SearchStep second = node.inStore("b", () -> node.jobs().search(search, first.next(), 1));
		assertThat(List.of(first, second)).map((step) -> step.hits().get(0).id())
			.containsExactly(accepted.get(1), accepted.get(3));
		assertThat(second.next()).isNull();
	}

	@Test
	void eachStoreCountsItsOwnFailuresAndHasItsOwnBreaker() {
		Workhorse node = start(this.tenants.builder()
			.manual()
			.workOn(this.type, 1)
			.pauseAfterFailures(this.type, 2)
			.handler(HandlerDefinition.of(this.type, String.class, (payload, job) -> {
				throw new IllegalStateException("down");
			})));
		Predicate<String> isPaused = (store) -> node.inStore(store,
				() -> node.jobs().pauses().stream().anyMatch((pause) -> pause.queue().equals(this.type)));
		Consumer<String> failIn = (store) -> node.inStore(store, () -> node
			.run(node.queue().enqueue(this.type, "x", EnqueueOptions.defaults().queue(this.type).maxAttempts(1))));
		List.of("a", "c").forEach(failIn);
		assertThat(List.of("a", "c")).noneMatch(isPaused);
		failIn.accept("c");
		assertThat(List.of("a", "c")).filteredOn(isPaused).containsExactly("c");
		node.inStore("c", () -> node.jobs().resume(this.type));
	}

	@Test
	void callWithoutItsStoreIsRefused() {
		Workhorse node = start(this.tenants.builder().manual());
		assertThatExceptionOfType(JobStoreException.class).isThrownBy(node.jobs()::countLive)
			.withMessageContaining("No job store is current");
		assertThatExceptionOfType(JobStoreException.class)
			.isThrownBy(() -> this.tenants.callIn("x", node.jobs()::countLive))
			.withMessageContaining("no job store 'x'");
		for (Supplier<?> call : List.<Supplier<?>>of(node.jobs()::countLive,
				() -> node.queue().enqueue(this.type, "b"))) {
			assertThatExceptionOfType(JobStoreException.class)
				.isThrownBy(() -> node.inStore("a",
						() -> this.tenants.transaction().execute((status) -> node.inStore("b", call))))
				.withMessageContaining("before its transaction begins");
		}
	}

	@Test
	void jobRollsBackWithATransactionOnTheRouterOrOnThePool() {
		Workhorse node = start(this.tenants.builder().manual());
		for (TransactionTemplate transaction : List.of(this.tenants.transaction(), second.transaction())) {
			UUID job = node.inStore("b", () -> transaction.execute((status) -> {
				status.setRollbackOnly();
				return enqueue(node, "b");
			}));
			assertThat(second.jobs().find(job)).isEmpty();
		}
	}

	@Test
	void storesComeAndGo() {
		JobStore store = this.tenants.stores.remove("b");
		List<HikariDataSource> pools = new ArrayList<>();
		WorkhorseBuilder builder = this.tenants.builder().handler(this.handler);
		StarterWiring.of(builder).workerPools((source) -> {
			if (!source.equals(second.dataSource())) {
				return source;
			}
			pools.add(0, second.database().newDataSource((config) -> config.setMaximumPoolSize(3)));
			return pools.get(0);
		});
		Workhorse node = start(builder);
		this.tenants.stores.put("b", store);
		enqueue(node, "b");
		awaitRuns("job in b");
		this.tenants.stores.remove("b");
		Internals.of(node).refreshStores();
		assertThat(pools).singleElement().matches(HikariDataSource::isClosed);
		assertThat(second.jobs().workers()).noneMatch(WorkerNode::alive);
		assertThatExceptionOfType(JobStoreException.class).isThrownBy(() -> enqueue(node, "b"));
		node.stop(Duration.ZERO);
		enqueue(node, "a");
		node.start();
		awaitRuns("job in b", "job in a");
	}

	@Test
	void enqueueWorksWhileAStoppingNodeClosesItsPools() {
		CompletableFuture<Void> closing = new CompletableFuture<>();
		class Pool extends DelegatingDataSource implements AutoCloseable {

			Pool(DataSource target) {
				super(target);
			}

			@Override
			public void close() {
				closing.complete(null);
			}

		}
		WorkhorseBuilder builder = this.tenants.builder();
		StarterWiring.of(builder).workerPools(Pool::new);
		Workhorse node = start(builder);
		CompletableFuture<UUID> job = closing.thenApply((none) -> enqueue(node, "b"));
		node.stop(Duration.ZERO);
		assertThat(job).isDone();
		assertThat(second.jobs().find(job.join())).isPresent();
	}

	@Test
	void stoppingNodeTellsANewStoreFromAnUnknownOne() {
		JobStore added = this.tenants.stores.remove("c");
		CompletableFuture<String> answer = new CompletableFuture<>();
		Workhorse node = start(
				this.tenants.builder().handler(HandlerDefinition.of(this.type, String.class, (payload, job) -> {
					this.ran.add(payload);
					return answer.get();
				})));
		enqueue(node, "a");
		awaitRuns("job");
		try (Logs logs = new Logs()) {
			CompletableFuture<Void> stop = CompletableFuture.runAsync(() -> node.stop(MINUTE));
			Polling.await("the grace period").until(() -> !logs.containing("Waiting up to").isEmpty());
			this.tenants.stores.put("c", added);
			assertThatExceptionOfType(JobStoreException.class).isThrownBy(() -> enqueue(node, "c"))
				.withMessageContaining("'c' cannot be opened while this node is stopping");
			assertThatExceptionOfType(JobStoreException.class).isThrownBy(() -> enqueue(node, "x"))
				.withMessageContaining("no job store 'x'");
			assertThat(stop).isNotDone();
		}
		finally {
			answer.complete("done");
		}
	}

	@Test
	void storeSharesASchemaUnlessANameIsTaken() {
		first.jdbc()
			.execute(
					"create schema shop; create table shop.orders (); create schema agency; create table agency.job ()");
		this.tenants.stores.put("shop", JobStore.named("shop").inSharedSchema("shop"));
		this.tenants.stores.put("agency", JobStore.named("agency").inSharedSchema("agency"));
		Workhorse node = start(this.tenants.builder().handler(this.handler));
		enqueue(node, "shop");
		awaitRuns("job in shop");
		assertThatExceptionOfType(JobStoreException.class).isThrownBy(() -> enqueue(node, "agency"))
			.withMessageContaining("[job]");
		assertThat(Internals.of(node).workerStatus().working()).isTrue();
	}

	@Test
	@Tag(Kind.SCHEMA)
	@OnEachLiquibase
	void upgradeOfASharedSchemaLeavesTheApplicationsTablesAlone() throws Exception {
		String version1 = new ClassPathResource("dev/workhorse/db/changelog.sql")
			.getContentAsString(StandardCharsets.UTF_8);
		first.jdbc()
			.execute("create schema aged; create table aged.databasechangeloglock as select true as locked;"
					+ version1.replace("${schema}", "aged"));
		try (Connection application = first.database().newConnection();
				Statement statement = application.createStatement()) {
			statement.execute("begin; lock table aged.databasechangeloglock in share update exclusive mode");
			new Tenants(first.dataSource(), JobStore.named("aged").inSharedSchema("aged")).builder()
				.build()
				.prepareSchema();
		}
		assertThat(first.jdbc()
			.queryForList("select aged.schema_version() from aged.databasechangeloglock", Integer.class))
			.containsExactly(JobSchema.VERSION);
	}

	@Test
	void eventFromSqlRunsInTheStoreWhoseFunctionWasCalled() {
		start(this.tenants.builder().handler(this.handler.subscribedTo(Subscription.to(this.type))));
		second.jdbc().queryForList("select workhorse.emit(?, '\"event\"')", this.type);
		first.jdbc().queryForList("select c.emit(?, '\"event\"')", this.type);
		awaitRuns("event in b", "event in c");
	}

	@Test
	void twoStoresInOnePlaceAreRefused() {
		Workhorse node = start(this.tenants.builder().manual());
		this.tenants.stores.put("twin", JobStore.named("twin").inDatabase(second.dataSource()));
		assertThatExceptionOfType(JobStoreException.class).isThrownBy(() -> enqueue(node, "twin"))
			.withMessageContaining("both in schema");
		this.tenants.stores.put("twin",
				JobStore.named("twin").inDatabase(new DelegatingDataSource(second.dataSource())));
		Internals.of(node).refreshStores();
		assertThatExceptionOfType(JobStoreException.class).isThrownBy(() -> enqueue(node, "twin"))
			.withMessageContaining("both in schema");
	}

	@Test
	void duplicateDeclarationsBlockNoOtherChange() {
		JobStore added = this.tenants.stores.remove("c");
		Workhorse node = start(this.tenants.builder().handler(this.handler));
		this.tenants.stores.put("same name", JobStore.named("a").inSchema("elsewhere"));
		this.tenants.stores.put("twin", JobStore.named("twin").inDatabase(first.dataSource()));
		this.tenants.stores.put("c", added);
		this.tenants.stores.put("exact repeat", added);
		this.tenants.stores.remove("b");
		Internals.of(node).refreshStores();
		assertThat(node.stores()).extracting(StoreStatus::name).containsExactly("a", "c", "twin");
		assertThat(node.stores().get(2).problem()).contains("both in schema");
		assertThat(first.jobs().find(enqueue(node, "a"))).isPresent();
		enqueue(node, "c");
		awaitRuns("job in a", "job in c");
	}

	@Test
	void cancelByKeyStaysInItsStore() {
		Workhorse node = start(this.tenants.builder());
		Conductor conductor = node.conductor();
		InvokeOptions key = InvokeOptions.latest("7");
		List<String> stores = List.of("a", "b", "c");
		stores.forEach((store) -> node.inStore(store, () -> conductor.invoke("remind", 7, key)));
		node.inStore("c", () -> conductor.cancel("remind", key, new Audit("ada", "Called off")));
		assertThat(stores)
			.filteredOn((store) -> node.inStore(store, () -> conductor.findUnfinished("remind", key)).isPresent())
			.containsExactly("a", "b");
	}

	@Test
	void newNodeServesNeitherSideOfAConflictUntilItIsResolved() {
		this.tenants.stores.put("twin", JobStore.named("twin").inDatabase(second.dataSource()));
		this.tenants.stores.put("same name", JobStore.named("c").inSchema("elsewhere"));
		Workhorse node = start(this.tenants.builder().manual());
		assertThat(node.stores()).filteredOn((store) -> store.problem() != null)
			.extracting(StoreStatus::name)
			.containsExactly("b", "c", "twin");
		this.tenants.stores.keySet().removeAll(List.of("twin", "same name"));
		Internals.of(node).refreshStores();
		assertThat(node.stores()).map(StoreStatus::toString).containsExactly("a: working", "b: working", "c: working");
	}

	@Test
	void otherStoresDoNotKeepTheNamesOfAConflict() {
		this.tenants.stores.put("twin", JobStore.named("twin").inDatabase(second.dataSource()));
		SetupWarnings stored = new SetupWarnings();
		try (Logs logs = new Logs()) {
			start(this.tenants.builder().manual());
			assertThat(logs.containing("'twin'")).isNotEmpty();
		}
		assertThat(stored.list()).singleElement().satisfies((warning) -> {
			assertThat(warning.name()).isEqualTo("store-conflict");
			assertThat(warning.text()).doesNotContain("twin");
		});
	}

	@Test
	void storeWithRareCleanUpsIsReviewedWithoutAThreadOfItsOwn() {
		Workhorse node = start(this.tenants.builder().maintenanceInterval(Duration.ofHours(1)));
		Loops loops = node.inStore("a", () -> Loops.of(node));
		loops.advanceAndRun(MINUTE);
		assertThat(loops.loop(Review.class).rounds()).isPositive();
		assertThat(Thread.getAllStackTraces().keySet()).extracting(Thread::getName).doesNotContain("workhorse-review");
	}

	@Test
	void storeThatIsStartingHasNoProblem() throws Exception {
		JobStore added = this.tenants.stores.remove("b");
		Workhorse node = start(this.tenants.builder());
		try (Connection blocker = second.database().newConnection(); Statement statement = blocker.createStatement()) {
			statement.execute("begin; lock table workhorse.key_secret");
			this.tenants.stores.put("b", added);
			assertThat(Internals.of(node).workerStatus("b").working()).isFalse();
			assertThat(node.stores().get(1).isStarting()).isTrue();
			assertThat(node.stores().get(1).problem()).isNull();
		}
		Polling.await("the start").until(() -> !node.stores().get(1).isStarting());
	}

	@Test
	void jobRecursInEveryStoreOrInOne() {
		Recurrence daily = Recurrence.every(Duration.ofDays(1));
		Workhorse node = start(this.tenants.builder()
			.handler(this.handler.recurring("all", daily).recurring("one", daily.store("c"))));
		for (String store : this.tenants.stores.keySet()) {
			assertThat(node.inStore(store, () -> node.recurringJobs().find("all"))).isPresent();
			assertThat(node.inStore(store, () -> node.recurringJobs().runNow("one", new Audit("test", "run"))))
				.isEqualTo(store.equals("c"));
		}
		awaitRuns("null in c");
	}

	@Test
	void storesShareTheSlotsRoundRobin() {
		CountDownLatch enqueued = new CountDownLatch(1);
		Set<Thread> threads = ConcurrentHashMap.newKeySet();
		Workhorse node = start(this.tenants.builder()
			.workOn("default", 1)
			.maxAttempts(1)
			.handler(HandlerDefinition.of(this.type, String.class, (payload, job) -> {
				enqueued.await();
				threads.add(Thread.currentThread());
				return this.ran.add(job.store());
			})));
		for (String store : this.tenants.stores.keySet()) {
			node.inStore(store,
					() -> node.queue().enqueueAll(Collections.nCopies(20, new EnqueueRequest(this.type, "job"))));
		}
		for (String store : this.tenants.stores.keySet()) {
			// A store asks for a slot only after its first poll.
			Loops loops = node.inStore(store, () -> Loops.of(node));
			loops.poll();
			loops.dispatch();
		}
		enqueued.countDown();
		Polling.await("all jobs").until(() -> this.ran.size() == 60);
		assertThat(this.ran.subList(0, 20)).contains("a", "b", "c");
		assertThat(threads).hasSize(1);
	}

	@Test
	void storeWithSlowJobsDoesNotCollectTheSlotsOfAnother() {
		Map<String, Semaphore> mayEnd = Map.of("a", new Semaphore(0), "b", new Semaphore(0));
		Workhorse node = start(this.tenants.builder()
			.workOn("default", 4)
			.handler(HandlerDefinition.of(this.type, String.class, (payload, job) -> {
				this.ran.add(job.store());
				mayEnd.get(job.store()).acquire();
				return null;
			})));
		List<EnqueueRequest> backlog = Collections.nCopies(500, new EnqueueRequest(this.type, "job"));
		node.inStore("b", () -> node.queue().enqueueAll(backlog));
		awaitRuns("b", "b", "b", "b");
		node.inStore("a", () -> node.queue().enqueueAll(backlog));
		Polling.await("both stores to advance, though no job of one ends").until(() -> {
			mayEnd.get("b").release();
			List<String> starts = List.copyOf(this.ran);
			return Collections.frequency(starts, "a") >= 2 && starts.size() - starts.lastIndexOf("a") > 30;
		});
	}

	@Test
	void lowerConcurrencyInEveryStoreLeavesSlotsForTheOthers() {
		this.tenants.stores.remove("c");
		String queue = first.unique("queue");
		for (CoreDatabase database : List.of(first, second)) {
			database.jobs()
				.overrideLimits(queue, QueueLimits.none().withConcurrency(2), new Audit("test", "leave room"));
		}
		Workhorse node = start(this.tenants.builder()
			.workOn(queue, 3)
			.handler(HandlerDefinition.of(this.type, String.class, (payload, job) -> {
				this.ran.add(job.store());
				new CountDownLatch(1).await();
				return null;
			})));
		List<EnqueueRequest> backlog = Collections.nCopies(5,
				new EnqueueRequest(this.type, "job", EnqueueOptions.defaults().queue(queue)));
		node.inStore("b", () -> node.queue().enqueueAll(backlog));
		awaitRuns("b", "b");
		node.inStore("a", () -> node.queue().enqueueAll(backlog));
		awaitRuns("b", "b", "a");
		assertThat(Internals.of(node).workerStatus().inFlight()).containsEntry(queue, 3);
	}

	@Test
	void onlyItsRunningHandlersStillUseARemovedStore() {
		CountDownLatch removed = new CountDownLatch(1);
		Workhorse node = start(
				this.tenants.builder().handler(HandlerDefinition.of(this.type, String.class, (payload, job) -> {
					this.ran.add("began");
					removed.await();
					this.nodes.get(0).queue().enqueue("follow-up", "job");
					return this.ran.add("ended");
				})));
		enqueue(node, "b");
		awaitRuns("began");
		this.tenants.stores.remove("b");
		CompletableFuture<Void> refresh = CompletableFuture.runAsync(Internals.of(node)::refreshStores);
		Polling.await("the removal").until(() -> node.stores().size() == 2);
		assertThatExceptionOfType(JobStoreException.class).isThrownBy(() -> enqueue(node, "b"));
		removed.countDown();
		refresh.join();
		assertThat(this.ran).containsExactly("began", "ended");
	}

	@Test
	void idleStoreLearnsOfAJobForLaterFromAnotherNode() {
		Workhorse worker = startThatPollsEveryMinute();
		Workhorse web = start(this.tenants.builder().workerEnabled(false));
		Loops loops = rest(worker, "c");
		web.inStore("c", () -> web.queue()
			.enqueue(this.type, "later", EnqueueOptions.withoutKey().delay(Duration.ofMillis(10))));
		awaitRunBeforeTheIdlePoll(loops, "later in c");
	}

	@Test
	void idleStoreLearnsOfAJobThatANodeWithoutItsHandlerMadeReady() {
		Workhorse worker = startThatPollsEveryMinute();
		start(this.tenants.builder()
			.pollInterval(Duration.ofMillis(10))
			.handler(HandlerDefinition.of(first.unique("other"), String.class, (payload, job) -> null)));
		UUID job = worker.inStore("c", () -> worker.queue()
			.enqueue(this.type, "later", EnqueueOptions.withoutKey().delay(Duration.ofHours(1))));
		Loops loops = rest(worker, "c");
		// Only the other node sees it become due, as if that had won the race for it.
		first.jdbc().update("update c.job_run set run_at = c.clock() where job_id = ?", job);
		awaitRunBeforeTheIdlePoll(loops, "later in c");
	}

	@Test
	void idleStoreLearnsOfAResumeFromAnotherNode() {
		Workhorse worker = startThatPollsEveryMinute();
		Workhorse web = start(this.tenants.builder().workerEnabled(false));
		QueuePart part = QueuePart.ofType("default", this.type);
		web.inStore("c", () -> web.jobs().partPauses().pause(part, ADA));
		enqueueAndAwaitParking(worker);
		rest(worker, "c");
		web.inStore("c", () -> web.jobs().partPauses().resume(part, ADA));
		awaitRuns("job in c");
	}

	@Test
	void idleStoreWakesAtTheEndOfAPause() {
		Workhorse worker = startThatPollsEveryMinute();
		Duration length = Duration.ofMinutes(15);
		worker.inStore("c",
				() -> worker.jobs()
					.partPauses()
					.pause(QueuePart.ofType("default", this.type), Instant.now().plus(length), ADA));
		enqueueAndAwaitParking(worker);
		Loops loops = rest(worker, "c", Duration.ofMinutes(5), length);
		// as if the time had passed in the database, too
		first.jdbc().update("update c.part_pause set until = c.clock()");
		loops.advance(length);
		awaitRuns("job in c");
	}

	@Test
	void idleStoreLearnsOfAMoveAndOfARaisedLimitFromAnotherNode() {
		Workhorse web = start(this.tenants.builder().workerEnabled(false));
		KeyLimits limits = web.jobs().keyLimits();
		web.inStore("c", () -> limits.set("default", this.type, KeyLimit.none().withRate(1, Duration.ofDays(1)), ADA));
		EnqueueOptions misspelt = EnqueueOptions.defaults().queue("defualt").concurrencyKey(this.type);
		List<UUID> jobs = Stream.of("first", "second")
			.map((payload) -> web.inStore("c", () -> web.queue().enqueue(this.type, payload, misspelt)))
			.toList();
		Workhorse worker = startThatPollsEveryMinute();
		rest(worker, "c");
		jobs.forEach((job) -> web.inStore("c", () -> web.jobs().move(job, "default", ADA)));
		awaitRuns("first in c");
		web.inStore("c", () -> limits.set("default", this.type, KeyLimit.none(), ADA));
		awaitRuns("first in c", "second in c");
	}

	private void enqueueAndAwaitParking(Workhorse worker) {
		UUID job = enqueue(worker, "c");
		Polling.await("the job to be parked")
			.until(() -> first.jdbc()
				.queryForObject("select -priority > c.last_claimed_rank() from c.job_run where job_id = ?",
						Boolean.class, job));
	}

	private Workhorse startThatPollsEveryMinute() {
		return start(this.tenants.builder().handler(this.handler).pollInterval(MINUTE).lease(Duration.ofHours(1)));
	}

	/** Move the clock until a store puts off its next poll for half an hour. */
	private static Loops rest(Workhorse node, String store) {
		return rest(node, store, Duration.ofMinutes(20), Duration.ofMinutes(30));
	}

	private static Loops rest(Workhorse node, String store, Duration minWait, Duration maxWait) {
		// Only a jump of the clock lets a store rest before its node listens.
		Polling.await("the node to listen").until(() -> Internals.of(node).workerStatus(store).listening());
		Loops loops = node.inStore(store, () -> Loops.of(node));
		Polling.await("the store to rest").untilAsserted(() -> {
			loops.advance(Duration.ofSeconds(5));
			loops.poll();
			Duration wait = Polling.await("the round to end")
				.until(() -> untilPoll(loops), (left) -> !left.isNegative());
			assertThat(wait).isBetween(minWait, maxWait);
		});
		return loops;
	}

	private void awaitRunBeforeTheIdlePoll(Loops loops, String run) {
		Polling.await("a run before the next idle poll").until(() -> {
			if (untilPoll(loops).compareTo(MINUTE) <= 0) {
				loops.advance(MINUTE);
			}
			return this.ran.contains(run);
		});
	}

	private static Duration untilPoll(Loops loops) {
		return loops.loop(JobPromoter.class).overdue().negated();
	}

	@Test
	void customerIsStreamedAndErasedInTheStoreOfTheCall() {
		Workhorse node = start(this.tenants.builder().manual().handler(this.handler));
		JobSearch hers = JobSearch.all().withConcurrencyKey(this.type);
		EnqueueRequest request = new EnqueueRequest(this.type, "x",
				EnqueueOptions.defaults().concurrencyKey(this.type));
		node.inStore("a", () -> node.queue().enqueueAll(List.of(request)));
		node.inStore("b", () -> node.queue().enqueueAll(Collections.nCopies(101, request)));
		Supplier<Stream<SearchHit>> ofB = () -> node.inStore("b", () -> node.jobs().stream(hers));
		assertThat(ofB.get().count()).isEqualTo(101);
		assertThat(node.inStore("a", ofB.get()::count)).isEqualTo(101);
		Stream<SearchHit> unread = ofB.get();
		assertThatExceptionOfType(JobStoreException.class)
			.isThrownBy(() -> node.inStore("a", () -> this.tenants.transaction().execute((status) -> unread.count())));
		assertThat(node.inStore("b", () -> node.jobs().erase(hers, ADA)).applied()).isEqualTo(101);
		assertThat(node.inStore("a", () -> node.jobs().erase(hers, ADA)).applied()).isOne();
	}

	@Test
	@Tag(Kind.PROCESS)
	void databaseThatHangsWithEverySlotStopsNoOther() {
		try (TcpProxy proxy = TcpProxy.inFrontOf(second.database().jdbcUrl());
				HikariDataSource pool = second.database()
					.newDataSource((config) -> config.setJdbcUrl(proxy.jdbcUrl(config.getJdbcUrl())))) {
			this.tenants.stores.put("b", JobStore.named("b").inDatabase(pool));
			Workhorse node = start(this.tenants.builder()
				.workOn("default", 1)
				.pollInterval(Duration.ofMillis(100))
				.handler(this.handler)
				.handler(HandlerDefinition.of("hang", String.class, (payload, job) -> {
					try (Connection connection = pool.getConnection()) {
						proxy.stall();
						this.ran.add("hanging");
						return connection.isValid(0);
					}
				})));
			second.queue().enqueue("hang", "job");
			awaitRuns("hanging");
			enqueue(node, "a");
			awaitRuns("hanging", "job in a");
			assertThat(node.stores()).filteredOn((store) -> store.problem() != null)
				.extracting(StoreStatus::name)
				.containsExactly("b");
			proxy.heal();
			Polling.await("the store to recover").until(() -> node.stores().get(1).problem() == null);
			stop();
		}
	}

	private Workhorse start(WorkhorseBuilder builder) {
		Workhorse node = builder.build();
		this.nodes.add(node);
		node.start();
		return node;
	}

	private UUID enqueue(Workhorse node, String store) {
		return node.inStore(store, () -> node.queue().enqueue(this.type, "job"));
	}

	private void awaitRuns(String... runs) {
		Polling.await("the runs").untilAsserted(() -> assertThat(this.ran).containsExactlyInAnyOrder(runs));
	}

}
