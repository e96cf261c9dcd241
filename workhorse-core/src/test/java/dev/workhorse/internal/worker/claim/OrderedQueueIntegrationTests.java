package dev.workhorse.internal.worker.claim;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;

import dev.workhorse.CoreDatabase;
import dev.workhorse.Debounce;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.EnqueueRequest;
import dev.workhorse.RetryPolicy;
import dev.workhorse.conductor.InvokeOptions;
import dev.workhorse.conductor.InvokeRequest;
import dev.workhorse.handler.ChildOptions;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.internal.worker.Nodes;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.JobState;
import dev.workhorse.operations.QueueLimits;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.Polling;
import dev.workhorse.testsupport.TestSeed;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The jobs of one key run one at a time and in the order in which they were accepted.
 */
class OrderedQueueIntegrationTests {

	private static final int JOBS = 4_000;

	private static final int KEYS = 100;

	private static final List<String> LISTED = List.of("a", "b", "c", "d", "e", "f");

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.create();

	@AutoClose
	private final Nodes nodes = new Nodes(database);

	@ParameterizedTest
	@ValueSource(ints = { 1, 2 })
	void waitForADescendantOfTheOwnKeyIsRefused(int levels) {
		String queue = database.unique("family");
		this.nodes.start((node) -> node.workOn(queue, 3)
			.ordered(queue)
			.handler(Nodes.handling("family", Integer.class, (level, job) -> {
				if (level > 0) {
					// late enough for the parent to be waiting by then
					job.invokeChild("child", "family", level - 1,
							ChildOptions.defaults()
								.queue(queue)
								.concurrencyKey((level == 1) ? "own" : "other")
								.delay(Duration.ofMillis(300)));
					job.awaitChild("child", Integer.class);
				}
				return level;
			})));
		UUID job = database.queue()
			.enqueue("family", levels, EnqueueOptions.defaults().queue(queue).concurrencyKey("own").maxAttempts(1));
		assertThat(this.nodes.await(job, JobState.FAILED).errors().toString())
			.contains("cannot start until job " + job + " ends");
	}

	@Test
	@Tag(Kind.PROCESS)
	void noJobStartsBeforeTheOneBeforeItHasEndedWhateverHappens() {
		recordStarts();
		RetryPolicy soon = RetryPolicy.fixed(Duration.ofMillis(20));
		for (int batch = 0; batch < JOBS; batch += 500) {
			List<EnqueueRequest> requests = new ArrayList<>();
			for (int i = batch; i < batch + 500; i++) {
				requests.add(new EnqueueRequest("step", i,
						EnqueueOptions.defaults()
							.queue("steps")
							.concurrencyKey("key-" + i % KEYS)
							.priority(i / KEYS % 3)
							.maxAttempts(5)
							.retryPolicy(soon)));
			}
			database.queue().enqueueAll(requests);
		}
		Workhorse leaving = startNode();
		for (int i = 0; i < 3; i++) {
			startNode();
		}
		Polling.await("half of them have ended").until(() -> left() < JOBS / 2);
		// gives its jobs back
		leaving.stop(Duration.ZERO);
		startNode();
		Polling.await("all have ended").until(() -> {
			// as if nodes had died with some of their jobs
			database.jdbc()
				.update("update workhorse.job_run set lease_until = workhorse.clock() - interval '1 s'"
						+ " where state = 'running' and random() < 0.1");
			return left() == 0;
		});
		assertThat(database.count("start where attempt > 1")).as("starts after the first one").isGreaterThan(JOBS / 20);
		assertThat(database.count("start where others > 0")).as("starts beside others of the key").isZero();
		assertThat(database.jdbc()
			.queryForList(
					"""
							select number
							from (select *, max(number) over (partition by concurrency_key order by id) as latest from workhorse.start)
							  as start
							where number < latest
							""",
					Integer.class))
			.as("jobs that started after a later one")
			.isEmpty();
	}

	private Workhorse startNode() {
		return this.nodes.start((node) -> node.workOn("steps", 20)
			.ordered("steps")
			.handler(HandlerDefinition.of("step", Integer.class, (number, job) -> {
				if (TestSeed.shared().nextInt(8) == 0) {
					throw new IllegalStateException("once more");
				}
				return null;
			})));
	}

	private static long left() {
		return database.count("job_run where queue = 'steps'");
	}

	/**
	 * Claims of one key come one after the other, so their transactions know the order.
	 */
	private static void recordStarts() {
		database.jdbc()
			.execute(
					"""
							create table workhorse.start (
							  id bigint generated always as identity, concurrency_key text, number integer, attempt integer, others integer
							);
							create function workhorse.record_start() returns trigger language plpgsql as $$
							begin
							  insert into workhorse.start (concurrency_key, number, attempt, others)
							  select new.concurrency_key, cast(job.payload as integer), new.attempt, (
							    select count(*) from workhorse.job_run
							    where job_run.queue = new.queue and job_run.concurrency_key = new.concurrency_key
							      and job_run.fence > 0 and job_run.job_id <> new.job_id
							  )
							  from workhorse.job where job.id = new.job_id;
							  return null;
							end $$;
							create trigger start after update on workhorse.job_run for each row
							when (old.state <> 'running' and new.state = 'running') execute function workhorse.record_start();
							""");
	}

	@Test
	void jobThatMovesToAnotherKeyBlocksNeither() {
		List<String> ran = new CopyOnWriteArrayList<>();
		HandlerDefinition handler = HandlerDefinition.of("moved", String.class, (payload, job) -> {
			if ("fails".equals(payload)) {
				throw new IllegalStateException("not yet");
			}
			return ran.add(String.valueOf(payload));
		});
		InvokeOptions.Schedulable options = InvokeOptions.dedupeKey("moved")
			.queue("moves")
			.retryPolicy(RetryPolicy.fixed(Duration.ofHours(1)));
		UUID moved = database.conductor().invoke("moved", "fails", options.concurrencyKey("one"));
		this.nodes.start((node) -> node.workOn("moves", 4).ordered("moves").handler(handler));
		this.nodes.await(moved, JobState.SCHEDULED);
		UUID behind = database.queue().enqueue("moved", "behind", ofKey("one"));
		UUID other = database.queue().enqueue("moved", "other", ofKey("two"));
		this.nodes.await(other, JobState.SUCCEEDED);
		assertThat(this.nodes.job(behind).state()).as("behind a job that is retried").isEqualTo(JobState.READY);
		database.conductor().invoke("moved", "later", options.concurrencyKey("two").delay(Duration.ofHours(1)));
		this.nodes.await(behind, JobState.SUCCEEDED);
		this.nodes.await(database.queue().enqueue("moved", "last", ofKey("two")), JobState.SUCCEEDED);
		assertThat(ran).containsExactly("other", "behind", "last");
	}

	@Test
	void delayedJobTakesItsPlaceWhenItIsDue() {
		List<String> ran = new CopyOnWriteArrayList<>();
		database.clock().freezeAt(database.clock().now());
		database.queue().enqueue("place", "delayed", ofKey("place").delay(Duration.ofMillis(300)));
		database.queue().enqueue("place", "first", ofKey("place"));
		database.queue().enqueue("place", "second", ofKey("place").priority(9));
		database.clock().thaw();
		this.nodes.start((node) -> node.workOn("moves", 4)
			.ordered("moves")
			.handler(HandlerDefinition.of("place", String.class, (payload, job) -> ran.add(String.valueOf(payload)))));
		Polling.await("all have run").until(() -> ran.size() == 3);
		assertThat(ran).containsExactly("first", "second", "delayed");
	}

	@Test
	void urgentJobSpeedsUpOnlyTheJobsAheadOfItInItsKey() {
		List<String> ran = new CopyOnWriteArrayList<>();
		String queue = database.unique("urgent");
		EnqueueOptions.Schedulable options = EnqueueOptions.defaults().queue(queue);
		database.queue().enqueue("urgent", "other key", options.concurrencyKey("a").priority(5));
		database.queue().enqueue("urgent", "ahead", options.concurrencyKey("b"));
		database.queue().enqueue("urgent", "urgent", options.concurrencyKey("b").priority(9));
		database.queue().enqueue("urgent", "behind", options.concurrencyKey("b"));
		// Without this limit, the node may claim its next job while key b still counts as
		// running.
		database.jobs()
			.overrideLimits(queue, QueueLimits.none().withTotalConcurrency(1), new Audit("ada", "one by one"));
		this.nodes.start((node) -> node.workOn(queue, 1)
			.ordered(queue)
			.handler(HandlerDefinition.of("urgent", String.class, (payload, job) -> ran.add(String.valueOf(payload)))));
		Polling.await("all have run").until(() -> ran.size() == 4);
		assertThat(ran).containsExactly("ahead", "urgent", "other key", "behind");
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void debouncedBatchKeepsItsOrderWhenKeysWereUsedBefore(boolean earlierJobsEnded) {
		String queue = database.unique("debounced");
		for (String name : List.of("a", "c", "d", "f")) {
			database.queue().enqueue("listed", "earlier", debounced(queue, name));
		}
		if (earlierJobsEnded) {
			endJobsOf(queue);
		}
		database.queue()
			.enqueueAll(
					LISTED.stream().map((name) -> new EnqueueRequest("listed", name, debounced(queue, name))).toList());
		assertThat(orderOf(queue)).isEqualTo(LISTED);
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void delayedInvokesKeepTheirOrderWhenKeysWereUsedBefore(boolean earlierJobsEnded) {
		String queue = database.unique("invoked");
		for (String name : List.of("a", "c", "d", "f")) {
			database.conductor().invoke("listed", "earlier", latest(queue, name));
		}
		if (earlierJobsEnded) {
			endJobsOf(queue);
		}
		database.conductor()
			.invokeAll(LISTED.stream().map((name) -> new InvokeRequest("listed", name, latest(queue, name))).toList());
		assertThat(orderOf(queue)).isEqualTo(LISTED);
	}

	/**
	 * Run the jobs as if their delay were over. They still have their keys afterwards.
	 */
	private void endJobsOf(String queue) {
		database.jdbc()
			.update("update workhorse.job set key_expires_at = created_at where queue = ? and key_mode = 'debounce'",
					queue);
		database.jdbc().update("update workhorse.job_run set run_at = workhorse.clock() where queue = ?", queue);
		Workhorse node = this.nodes.start((builder) -> builder.workOn(queue, 4)
			.handler(HandlerDefinition.of("listed", String.class, (payload, job) -> null)));
		Polling.await("the earlier jobs have ended").until(() -> orderOf(queue).isEmpty());
		node.stop(Duration.ZERO);
	}

	private static EnqueueOptions debounced(String queue, String name) {
		return EnqueueOptions.debounce(Debounce.reset(queue + name, Duration.ofHours(1)))
			.queue(queue)
			.concurrencyKey("one");
	}

	private static InvokeOptions latest(String queue, String name) {
		return InvokeOptions.latest(name).queue(queue).concurrencyKey("one").delay(Duration.ofHours(1));
	}

	/**
	 * The payloads in the order of {@code job_run_order_idx}, which claims follow.
	 */
	private static List<String> orderOf(String queue) {
		return database.jdbc().queryForList("""
				select job.payload #>> '{}'
				from workhorse.job_run as run
				join workhorse.job on job.id = run.job_id
				where run.queue = ?
				order by greatest(run.run_at, run.placed_at), coalesce(run.place_id, run.job_id)
				""", String.class, queue);
	}

	private static EnqueueOptions.Schedulable ofKey(String key) {
		return EnqueueOptions.defaults().queue("moves").concurrencyKey(key);
	}

}
