package dev.workhorse.internal.accept;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;

import dev.workhorse.CoreDatabase;
import dev.workhorse.Debounce;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.EnqueueOutcome;
import dev.workhorse.EnqueueResult;
import dev.workhorse.RetryPolicy;
import dev.workhorse.conductor.Conductor;
import dev.workhorse.conductor.InvokeOptions;
import dev.workhorse.conductor.InvokeOutcome;
import dev.workhorse.conductor.InvokeResult;
import dev.workhorse.handler.Handler;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.handler.JobContext;
import dev.workhorse.internal.worker.Nodes;
import dev.workhorse.operations.JobDetails;
import dev.workhorse.operations.JobState;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.Polling;
import dev.workhorse.testsupport.Race;
import dev.workhorse.testsupport.Race.Outcomes;
import dev.workhorse.testsupport.TestSeed;
import dev.workhorse.testsupport.TestSize;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.jdbc.core.RowCallbackHandler;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Jobs that wait behind a started one, with workers that run both.
 */
class LatestIntegrationTests {

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.create();

	@AutoClose
	private final Nodes nodes = new Nodes(database);

	private final Conductor elsewhere = database.conductor();

	private final CountDownLatch goOn = new CountDownLatch(1);

	private final ConcurrentLinkedQueue<String> begun = new ConcurrentLinkedQueue<>();

	@AfterEach
	void stopNodes() {
		this.goOn.countDown();
	}

	@Test
	void jobBehindStartsOnceTheOneBeforeItHasEnded() {
		start("after", (payload, context) -> payload);
		UUID first = invoke("after", "1").jobId();
		awaitBegun("1");
		UUID second = invoke("after", "2").jobId();
		invoke("after", "3");
		assertThat(this.nodes.job(second).state()).isEqualTo(JobState.WAITING);
		this.goOn.countDown();
		this.nodes.await(first, JobState.SUCCEEDED);
		assertThat(this.nodes.await(second, JobState.SUCCEEDED).result()).isEqualTo("\"3\"");
		assertThat(this.begun).containsExactly("1", "3");
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void jobBehindNeedsNoPollToStart(boolean transactional) {
		HandlerDefinition handler = HandlerDefinition.of("no-poll", Integer.class, (payload, context) -> (payload < 3)
				? this.elsewhere.invoke("no-poll", payload + 1, InvokeOptions.latest("k")) : "last");
		Workhorse node = this.nodes.start((builder) -> builder.lease(Duration.ofHours(1))
			.pollInterval(Duration.ofMinutes(1))
			.handler((transactional) ? handler.inTransaction() : handler));
		UUID first = Objects.requireNonNull(node.conductor().invoke("no-poll", 1, InvokeOptions.latest("k")));
		Polling.await("the last").until(() -> database.count("job_run where type = 'no-poll'") == 0);
		assertThat(this.nodes.job(first).state()).isEqualTo(JobState.SUCCEEDED);
	}

	@Test
	void jobBehindWaitsForItsOwnTimeAsWell() {
		start("later", (payload, context) -> payload);
		UUID first = invoke("later", "1").jobId();
		awaitBegun("1");
		UUID second = Objects
			.requireNonNull(this.elsewhere.invoke("later", "2", InvokeOptions.latest("k").delay(Duration.ofHours(1))));
		this.goOn.countDown();
		this.nodes.await(first, JobState.SUCCEEDED);
		this.nodes.await(second, JobState.SCHEDULED);
		assertThat(invoke("later", "3")).isEqualTo(new InvokeResult(second, InvokeOutcome.UPDATED));
		this.nodes.await(second, JobState.SUCCEEDED);
		assertThat(this.begun).containsExactly("1", "3");
	}

	@Test
	void failedAttemptIsNotRepeatedWhenANewerJobWaits() {
		start("fails", (payload, context) -> {
			if (payload.equals("1")) {
				throw new IllegalStateException("out of date");
			}
			return payload;
		});
		UUID first = invoke("fails", "1").jobId();
		awaitBegun("1");
		UUID second = invoke("fails", "2").jobId();
		this.goOn.countDown();
		this.nodes.await(second, JobState.SUCCEEDED);
		assertThat(this.nodes.job(first)).returns(JobState.FAILED, JobDetails::state).returns(1, JobDetails::attempt);
		assertThat(this.nodes.job(first).errors()).extracting(JobDetails.AttemptError::message)
			.containsExactly("out of date", "superseded by reinvoke");
		assertThat(this.begun).containsExactly("1", "2");
	}

	@Test
	void jobOfADeadNodeIsNotRepeatedWhenANewerJobWaits() {
		Workhorse dead = start("dies", (payload, context) -> payload);
		UUID first = invoke("dies", "1").jobId();
		awaitBegun("1");
		UUID second = invoke("dies", "2").jobId();
		// a lease that nobody renews looks like this to the others
		database.jdbc()
			.update("update workhorse.job_run set fence = fence + 1, worker = gen_random_uuid(), "
					+ "lease_until = workhorse.clock() where job_id = ?", first);
		this.nodes.await(second, JobState.RUNNING);
		this.goOn.countDown();
		this.nodes.await(second, JobState.SUCCEEDED);
		assertThat(this.nodes.job(first).state()).isEqualTo(JobState.FAILED);
		dead.stop(Duration.ofSeconds(10));
	}

	@Test
	void jobGivenBackByAStoppingNodeGoesOnBeforeTheOneBehindIt() {
		Workhorse stopping = start("given-back", (payload, context) -> payload);
		UUID first = invoke("given-back", "1").jobId();
		awaitBegun("1");
		UUID second = invoke("given-back", "2").jobId();
		stopping.stop(Duration.ZERO);
		this.goOn.countDown();
		start("given-back", (payload, context) -> payload);
		this.nodes.await(second, JobState.SUCCEEDED);
		assertThat(this.nodes.job(first).state()).isEqualTo(JobState.SUCCEEDED);
		assertThat(this.begun).containsExactly("1", "1", "2");
	}

	@Test
	void transactionalHandlerMayAskForItsOwnNextRun() {
		this.nodes.start(
				(builder) -> builder.handler(
						HandlerDefinition
							.of("itself", Integer.class,
									(payload, context) -> (payload < 3)
											? this.elsewhere.invoke("itself", payload + 1, InvokeOptions.latest("k"))
											: "last")
							.inTransaction()));
		this.elsewhere.invoke("itself", 1, InvokeOptions.latest("k"));
		Polling.await("the last")
			.until(() -> database.jdbc()
				.queryForList("select payload::text from workhorse.job join workhorse.job_outcome on job_id = id "
						+ "where type = 'itself' and state = 'succeeded' order by finished_at", String.class)
				.equals(List.of("1", "2", "3")));
	}

	@ParameterizedTest
	@ValueSource(strings = { "latest", "followUp" })
	@Tag(Kind.PROCESS)
	void lastCommittedRequestOfEachKeyRunsLastAndNeverBesideAnother(String way) {
		Runs runs = new Runs();
		BiConsumer<String, String> request = (way.equals("latest")) ? this::invokeLatest : this::enqueueFollowUp;
		database.jdbc().execute("drop table if exists request");
		database.jdbc()
			.execute("create table request (id bigint generated always as identity, key text, payload text)");
		for (int node = 0; node < 2; node++) {
			this.nodes.start((builder) -> builder.lease(Duration.ofMinutes(5))
				.workOn("default", 8)
				.handler(HandlerDefinition.of("sync", String.class, runs)));
		}
		int keys = 12;
		Outcomes<Integer> callers = Race.of(8).run((thread) -> {
			for (int i = 0; i < TestSize.of(50, 150); i++) {
				commit(request, "key-" + TestSeed.shared().nextInt(keys), thread + "-" + i);
			}
			return thread;
		});
		assertThat(callers.failures()).isEmpty();
		Polling.await("all jobs ended").until(() -> database.count("job_run where type = 'sync'") == 0);
		Map<String, String> last = new ConcurrentHashMap<>();
		RowCallbackHandler collect = (row) -> last.put(row.getString("key"), row.getString("payload"));
		database.jdbc().query("select distinct on (key) key, payload from request order by key, id desc", collect);
		assertThat(last).hasSize(keys);
		assertThat(runs.succeeded).isEqualTo(last);
		assertThat(runs.overlaps).hasValue(0);
	}

	/** The order of the rows of a key is that in which its requests are committed. */
	private static void commit(BiConsumer<String, String> request, String key, String payload) {
		database.transaction().executeWithoutResult((status) -> {
			request.accept(key, payload);
			database.jdbc().update("insert into request (key, payload) values (?, ?)", key, payload);
			if (TestSeed.shared().nextInt(10) == 0) {
				status.setRollbackOnly();
			}
		});
	}

	private void invokeLatest(String key, String payload) {
		this.elsewhere.invoke("sync", key + "/" + payload,
				InvokeOptions.latest(key).maxAttempts(100).retryPolicy(RetryPolicy.fixed(Duration.ofMillis(1))));
	}

	private void enqueueFollowUp(String key, String payload) {
		EnqueueResult result = database.queue()
			.enqueueWithResult("sync", key + "/" + payload,
					EnqueueOptions.debounce(Debounce.reset(key, Duration.ofMillis(5)))
						.maxAttempts(100)
						.retryPolicy(RetryPolicy.fixed(Duration.ofMillis(1))));
		assertThat(result.outcome()).isIn(EnqueueOutcome.ACCEPTED, EnqueueOutcome.REPLACED);
	}

	private Workhorse start(String task, TextHandler handler) {
		Handler<String> gated = (payload, context) -> {
			this.begun.add(payload);
			this.goOn.await();
			return handler.handle(payload, context);
		};
		return this.nodes
			.start((builder) -> builder.workOn("default", 4).handler(HandlerDefinition.of(task, String.class, gated)));
	}

	private InvokeResult invoke(String task, String payload) {
		return this.elsewhere.invokeWithResult(task, payload, InvokeOptions.latest("k"));
	}

	private void awaitBegun(String payload) {
		Polling.await("begun").until(() -> this.begun.contains(payload));
	}

	private interface TextHandler {

		Object handle(String payload, JobContext context) throws Exception;

	}

	/**
	 * Notes what succeeded last for each key, and whether two ran at the same time. Fails
	 * now and then, or waits without a thread.
	 */
	private static final class Runs implements Handler<String> {

		private final Map<String, AtomicInteger> running = new ConcurrentHashMap<>();

		private final Map<String, String> succeeded = new ConcurrentHashMap<>();

		private final AtomicInteger overlaps = new AtomicInteger();

		@Override
		public Object handle(String payload, JobContext context) {
			String[] parts = payload.split("/", -1);
			AtomicInteger running = this.running.computeIfAbsent(parts[0], (key) -> new AtomicInteger());
			if (running.incrementAndGet() > 1) {
				this.overlaps.incrementAndGet();
			}
			try {
				int chance = TestSeed.shared().nextInt(10);
				if (chance < 3) {
					throw new IllegalStateException("now and then");
				}
				if (chance < 5) {
					context.sleep("nap", Duration.ofMillis(5));
				}
				this.succeeded.put(parts[0], parts[1]);
				return parts[1];
			}
			finally {
				running.decrementAndGet();
			}
		}

	}

}
