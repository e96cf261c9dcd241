package dev.workhorse.internal.link;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import dev.workhorse.CoreDatabase;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.EnqueueOutcome;
import dev.workhorse.EnqueueResult;
import dev.workhorse.conductor.InvokeOptions;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.internal.observation.Listeners;
import dev.workhorse.internal.recurring.Dispatchers;
import dev.workhorse.internal.sql.SchemaJdbc;
import dev.workhorse.internal.transaction.Session;
import dev.workhorse.operations.JobState;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.Polling;
import dev.workhorse.testsupport.Race;
import dev.workhorse.workflow.LinkedJob;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;

@Tag(Kind.EXHAUSTIVE)
class LinkRacesIntegrationTests extends AbstractLinkTests {

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.frozenAt(START);

	LinkRacesIntegrationTests() {
		super(database);
	}

	@Test
	void prerequisiteMayFinishBeforeItsDependentCommitsAndIsKept() {
		UUID first = enqueue("first", NOW);
		database.transaction().executeWithoutResult((status) -> {
			this.queue.enqueue("join", "second", NOW.after(first));
			group(NOW, request("member", NOW));
			elsewhere(this::runDue);
			elsewhere(this::applyRetention);
			assertThat(this.ran).containsExactly("first");
		});
		runDue();
		assertThat(this.ran).containsExactlyInAnyOrder("first", "second[first]", "member", "done[member]");
	}

	@Test
	void lockedRowsDelayOnlyTheirOwnDependents() {
		UUID first = enqueue("first", LATER);
		enqueue("second", NOW.after(first));
		UUID locked = group(NOW).jobId();
		group(NOW, request("free", NOW));
		database.transaction().executeWithoutResult((status) -> {
			this.jobs.runNow(first, AUDIT);
			this.jobs.runNow(locked, AUDIT);
			elsewhere(this::runDue);
			assertThat(this.ran).containsExactly("free", "done[free]");
		});
		runDue();
		assertThat(this.ran).hasSize(5).containsSubsequence("first", "second");
	}

	@Test
	void dependentDoesNotFailWhileARetryOfItsPrerequisiteIsUncommitted() {
		UUID first = enqueueBroken("first");
		runDue();
		enqueue("second", NOW.after(first));
		this.broken.clear();
		database.transaction().executeWithoutResult((status) -> {
			this.jobs.retry(first, "again", AUDIT);
			elsewhere(this::runDue);
		});
		runDue();
		assertThat(this.ran).containsExactly("first", "second");
	}

	/** The check reads the links backwards. Locks on the outer two stop it twice. */
	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void dependentFollowsAPrerequisiteThatFailsAndIsRetriedDuringItsCheck(boolean takenOver) throws SQLException {
		UUID first = enqueueBroken("first");
		this.broken.add("flaky");
		UUID flaky = invokeFlaky();
		UUID third = enqueueBroken("third");
		runDue();
		UUID watched = enqueue("watched", LATER);
		UUID dependent = enqueue("dependent", NOW.after(first, flaky, third, watched));
		runDue();
		this.broken.retainAll(List.of("flaky"));
		for (UUID mended : List.of(first, third)) {
			this.jobs.retry(mended, "once", AUDIT);
		}
		runDue();
		if (!takenOver) {
			this.jobs.retry(flaky, "once", AUDIT);
		}
		end(watched, "succeeded");
		LinkChecker checker = new LinkChecker(new SchemaJdbc(database.dataSource(), "workhorse"), (queue, types) -> {
		}, new Listeners(List.of()));
		CompletableFuture<?> check;
		try (Connection early = lockLinkTo(third); Connection late = lockLinkTo(first)) {
			check = CompletableFuture.supplyAsync(() -> checker.checkIfDue(Duration.ZERO, "-infinity"));
			Polling.await("the check").until(() -> blocksAnother(early));
			UUID failing = (takenOver) ? invokeFlaky() : flaky;
			end(failing, "failed");
			early.rollback();
			Polling.await("the check to pass the failed job").until(() -> check.isDone() || blocksAnother(late));
			elsewhere(() -> this.jobs.retry(failing, "twice", AUDIT));
		}
		check.join();
		this.broken.clear();
		runDue();
		assertThat(state(dependent)).isEqualTo(JobState.SUCCEEDED);
		assertThat(this.ran).endsWith("flaky", "dependent");
	}

	private UUID invokeFlaky() {
		return this.node.conductor().invoke("work", "flaky", InvokeOptions.latest("k"));
	}

	// Not through the node, which would check the links itself.
	private static void end(UUID job, String state) {
		new Dispatchers(database).end(job, state);
	}

	private static Connection lockLinkTo(UUID job) throws SQLException {
		Connection connection = database.dataSource().getConnection();
		connection.setAutoCommit(false);
		on(connection).queryForList("select from workhorse.job_link where job_id = ? for update", job);
		return connection;
	}

	private static boolean blocksAnother(Connection connection) {
		return !on(connection)
			.queryForList("select from pg_locks where not granted and pg_backend_pid() = any (pg_blocking_pids(pid))")
			.isEmpty();
	}

	private static JdbcTemplate on(Connection connection) {
		return new JdbcTemplate(new SingleConnectionDataSource(connection, true));
	}

	@Test
	void groupThatLosesTheRaceForItsKeyLeavesNoMember() {
		CompletableFuture<EnqueueResult> loser = database.transaction().execute((status) -> {
			group(key("k"), request("member", NOW));
			CompletableFuture<EnqueueResult> call = CompletableFuture
				.supplyAsync(() -> group(key("k"), request("member", NOW)));
			database.awaitLockWaiters(1);
			return call;
		});
		assertThat(loser.join().outcome()).isEqualTo(EnqueueOutcome.REPLAYED);
		assertThat(database.count("job")).isEqualTo(2);
	}

	@Test
	void openTransactionsNamePrerequisitesInOppositeOrder() {
		UUID a = enqueue("a", NOW);
		UUID b = enqueue("b", NOW);
		database.transaction().executeWithoutResult((status) -> {
			enqueue("c", NOW.after(a, b));
			elsewhere(() -> this.queue.enqueueAll(List.of(request("d", NOW.after(b)), request("e", NOW.after(a)))));
		});
		runDue();
		assertThat(this.ran).hasSize(5);
	}

	@Test
	@Tag(Kind.PROCESS)
	void largeGroupsShareKeysInOppositeOrderAndKeepTheOrderOfTheirList() {
		database.clock().reset();
		List<Integer> up = IntStream.range(0, 1_500).boxed().toList();
		List<Integer> down = up.stream().sorted(Comparator.reverseOrder()).toList();
		Race.Outcomes<UUID> groups = Race.of(2)
			.run((thread) -> this.workflows
				.enqueueGroup(request("done", NOW),
						((thread == 0) ? up : down).stream()
							.map((number) -> request(number, key("m" + number).concurrencyKey("one")))
							.toList())
				.jobId());
		assertThat(groups.failures()).isEmpty();
		assertThat(groups.values())
			.allSatisfy((group) -> assertThat(this.workflows.prerequisites(group).map(LinkedJob::jobId).distinct())
				.hasSize(1_500));
		assertThat(database.jdbc().queryForList("""
				select cast(payload as integer)
				from workhorse.job_run as run join workhorse.job on job.id = job_id
				where state = 'ready'
				order by greatest(run.run_at, placed_at), job_id
				""", Integer.class)).isIn(List.of(up, down));
	}

	@Test
	@Tag(Kind.PROCESS)
	void twoNodesRunAChainAFanOutAndOneCallbackWithoutPolling() {
		database.clock().reset();
		List<Workhorse> nodes = Stream
			.generate(() -> builder().workOn("default", 20)
				.pollInterval(Duration.ofMinutes(1))
				.lease(Duration.ofHours(1))
				.build())
			.limit(2)
			.toList();
		nodes.forEach(Workhorse::start);
		try {
			Workhorse caller = nodes.get(0);
			UUID group = database.transaction().execute((status) -> {
				UUID last = caller.queue().enqueue("work", "0");
				for (int i = 1; i < 5; i++) {
					last = caller.queue().enqueue("work", Integer.toString(i), NOW.after(last));
				}
				return caller.workflows()
					.enqueueGroup(request("done", NOW), Collections.nCopies(1_100, request("member", NOW.after(last))))
					.jobId();
			});
			Polling.await("callback").until(() -> state(group) == JobState.SUCCEEDED);
			assertThat(this.workflows.progress(group)).isEqualTo(new GroupCounts(1_100, 0, 1_100, 0, 0, 0));
			assertThat(this.ran).hasSize(1_106).startsWith("0", "1", "2", "3", "4").endsWith("done");
		}
		finally {
			nodes.forEach((each) -> each.stop(Duration.ZERO));
		}
	}

	@Test
	void lastMemberThatRunsTwiceAfterAShutdownCountsOnce() {
		Workhorse stopping = database.builder().handler(HandlerDefinition.of("work", String.class, (payload, job) -> {
			work(payload);
			new CountDownLatch(1).await();
			return payload;
		})).build();
		UUID group = group(NOW, request("member", NOW)).jobId();
		stopping.start();
		Polling.await("first run").until(() -> !this.ran.isEmpty());
		stopping.stop(Duration.ZERO);
		runDue();
		assertThat(this.ran).containsExactly("member", "member", "done[member]");
		assertThat(this.workflows.progress(group)).isEqualTo(new GroupCounts(1, 0, 1, 0, 0, 0));
	}

	@Test
	void groupThatLosesTheRaceForItsKeyIsReplayedEvenIfOptionsOfMembersDiffer() {
		CompletableFuture<EnqueueResult> loser = database.transaction().execute((status) -> {
			group(key("k"), request("member", key("m").deadline(START.plusSeconds(60))));
			CompletableFuture<EnqueueResult> call = CompletableFuture
				.supplyAsync(() -> group(key("k"), request("member", key("m").deadline(START.plusSeconds(61)))));
			database.awaitLockWaiters(1);
			return call;
		});
		assertThat(loser.join().outcome()).isEqualTo(EnqueueOutcome.REPLAYED);
	}

	@Test
	void keyedMemberThatIsRemovedDuringTheCallIsAcceptedAgain() {
		UUID member = enqueue("member", key("m"));
		CompletableFuture<EnqueueResult> group = database.transaction().execute((status) -> {
			database.jdbc().queryForList("select from workhorse.job where id = ? for update", member);
			CompletableFuture<EnqueueResult> call = CompletableFuture
				.supplyAsync(() -> group(NOW, request("member", key("m"))));
			database.awaitLockWaiters(1);
			this.jobs.purge("default", AUDIT);
			return call;
		});
		assertThat(group.join().outcome()).isEqualTo(EnqueueOutcome.ACCEPTED);
		runDue();
		assertThat(this.ran).containsExactly("member", "done[member]");
	}

	@Test
	void suspendedTransactionWithADependentDoesNotShortenTheWaitForAnotherThreadsKey() {
		UUID first = enqueue("first", NOW);
		TransactionTemplate inner = new TransactionTemplate(database.transaction().getTransactionManager());
		inner.setPropagationBehavior(TransactionDefinition.PROPAGATION_REQUIRES_NEW);
		UUID[] held = new UUID[1];
		CompletableFuture<UUID> repeat = database.transaction().execute((other) -> {
			held[0] = enqueue("keyed", key("k"));
			CompletableFuture<UUID> call = CompletableFuture
				.supplyAsync(() -> database.transaction().execute((outer) -> {
					enqueue("second", NOW.after(first));
					return inner.execute((status) -> enqueue("keyed", key("k")));
				}));
			database.awaitLockWaiters(1);
			Polling.await("a longer wait than a suspended transaction allows")
				.until(() -> call.isDone() || blocksForLongerThan(Session.SELF_DEADLOCK_TIMEOUT.plusMillis(300)));
			assertThat(call).isNotDone();
			return call;
		});
		assertThat(repeat.join()).isEqualTo(held[0]);
	}

	private static boolean blocksForLongerThan(Duration time) {
		return database.jdbc()
			.queryForObject(
					"""
							select count(*) > 0
							from pg_locks
							where waitstart < clock_timestamp() - cast(? as interval) and pg_backend_pid() = any (pg_blocking_pids(pid))
							""",
					Boolean.class, time.toString());
	}

	@Test
	void dependentsOfAnOrderedKeyKeepTheirOrderWhileTheFirstIsLocked() {
		EnqueueOptions.Schedulable account = NOW.queue("ordered").concurrencyKey("account");
		UUID first = enqueue("first", NOW);
		UUID open = enqueue("open", account.after(first));
		enqueue("deposit", account.after(first));
		enqueue("close", account.after(first));
		database.transaction().executeWithoutResult((status) -> {
			this.jobs.runNow(open, AUDIT);
			elsewhere(this::runDue);
		});
		runDue();
		assertThat(this.ran).containsExactly("first", "open", "deposit", "close");
	}

	@Test
	void dependentOfAnOrderedKeyGoesBeforeJobsAcceptedAfterItsPrerequisiteEnded() {
		EnqueueOptions.Schedulable account = NOW.queue("ordered").concurrencyKey("account");
		enqueue("open", account.after(enqueue("first", NOW)));
		this.node.runNext();
		database.clock().advance(Duration.ofSeconds(1));
		enqueue("deposit", account);
		runLater();
		assertThat(this.ran).containsExactly("first", "open", "deposit");
	}

	@Test
	void dependentOfAnOrderedKeyGoesBehindJobsAcceptedBeforeItsLastPrerequisiteEnded() {
		EnqueueOptions.Schedulable account = NOW.queue("ordered").concurrencyKey("account");
		enqueue("close", account.after(enqueue("fast", NOW), enqueue("slow", LATER)));
		this.jobs.pause("ordered", AUDIT);
		runDue();
		database.clock().advance(Duration.ofSeconds(1));
		enqueue("deposit", account);
		runLater();
		this.jobs.resume("ordered");
		runDue();
		assertThat(this.ran).containsExactly("fast", "slow", "deposit", "close");
	}

	private static void elsewhere(Runnable action) {
		assertThat(CompletableFuture.runAsync(action)).succeedsWithin(Polling.TIMEOUT);
	}

}
