package dev.workhorse.internal.operations.attention;

import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;

import dev.workhorse.CoreDatabase;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.handler.RetryLaterException;
import dev.workhorse.internal.operations.AbstractRecoveryTests;
import dev.workhorse.operations.Issue;
import dev.workhorse.operations.Jobs;
import dev.workhorse.operations.QueuePause;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.Polling;
import dev.workhorse.testsupport.StatementCounter;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

class IssuesIntegrationTests extends AbstractRecoveryTests {

	private static final Duration MINUTE = Duration.ofMinutes(1);

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.frozenAt(START);

	IssuesIntegrationTests() {
		super(database);
		handle("flaky", (payload, job) -> {
			throw new RetryLaterException("Down", MINUTE);
		});
	}

	@AfterEach
	void resumeQueues() {
		this.jobs.pauses().forEach((pause) -> this.jobs.resume(pause.queue()));
	}

	@Test
	void errorsComeBeforeWarningsAndMoreJobsBeforeFewer() {
		IntStream.range(0, 3).forEach((job) -> enqueueAndRun("call"));
		this.node.queue().enqueue("flaky", "x", EnqueueOptions.defaults().maxAttempts(9));
		runDue();
		assertThat(summaries()).as("one early retry is normal").containsExactly("3 × call failed");
		assertThat(this.jobs.countAwaitingRetry()).containsEntry("default", 1L);

		advanceAndRun(MINUTE);
		advanceAndRun(MINUTE);
		this.jobs.pause("night", ADA);
		IntStream.range(0, 5)
			.forEach((job) -> this.node.queue().enqueue("new", 1, EnqueueOptions.defaults().queue("night")));
		assertThat(this.jobs.issues().items()).extracting(Issue::kind, Issue::isError, Issue::jobs)
			.containsExactly(tuple("unhandled", true, 5L), tuple("failed", true, 3L), tuple("retrying", true, 1L),
					tuple("paused", false, 5L));
		assertThat(this.jobs.issues().items().get(3).details(QueuePause.class).map(QueuePause::by)).contains("ada");
	}

	@Test
	void workflowBehindAJobWithoutAHandlerIsStuck() {
		UUID first = this.node.queue().enqueue("work", "x", EnqueueOptions.defaults().queue("night"));
		this.node.queue().enqueue("work", "x", EnqueueOptions.defaults().after(first));

		assertThat(summaries()).contains("1 workflow is stuck");
	}

	@Test
	void failureNeedsAttentionUntilItIsDismissed() {
		UUID job = enqueueAndRun("call");
		database.clock().advance(Duration.ofDays(3));
		assertThat(summaries()).containsExactly("1 × call failed");
		this.jobs.dismiss(job, ADA);
		assertThat(summaries()).isEmpty();
	}

	@Test
	void queueIsLateOnlyAfterItsBatchLinger() {
		Workhorse worker = database.builder()
			.workOn("mail", 1)
			.lease(Duration.ofMinutes(10))
			.handler(HandlerDefinition.ofBatch("digest", String.class, 3, (items) -> {
			}).linger(MINUTE))
			.build();
		worker.start();
		Polling.await("the heartbeat").until(() -> !this.jobs.workers().isEmpty());
		// The stopped node's row stands for one that is too busy to claim.
		database.jdbc().execute("create table busy_node as select * from workhorse.worker");
		worker.stop(Duration.ofSeconds(10));
		database.jdbc().execute("delete from workhorse.worker; insert into workhorse.worker select * from busy_node");
		this.node.queue().enqueue("digest", "a", EnqueueOptions.defaults().queue("mail"));
		database.clock().advance(Duration.ofSeconds(69));
		assertThat(summaries()).isEmpty();
		database.clock().advance(Duration.ofSeconds(2));
		assertThat(summaries()).containsExactly("mail is late");
		database.jdbc().execute("delete from workhorse.worker");
	}

	@Test
	void quietStoreTakesOneStatement() {
		database.jdbc().execute("delete from workhorse.activity");
		StatementCounter counter = StatementCounter.on(database.dataSource());
		Jobs counted = Workhorse.builder(counter.dataSource()).build().jobs();
		counted.issues();
		counter.reset();
		assertThat(counted.issues().items()).isEmpty();
		assertThat(counter.statements()).isOne();
	}

	private List<String> summaries() {
		return this.jobs.issues().items().stream().map(Issue::summary).toList();
	}

}
