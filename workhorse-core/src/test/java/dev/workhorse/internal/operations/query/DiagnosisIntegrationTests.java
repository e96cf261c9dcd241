package dev.workhorse.internal.operations.query;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

import dev.workhorse.CoreDatabase;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.handler.EventMatch;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.internal.operations.AbstractRecoveryTests;
import dev.workhorse.operations.ChildJob;
import dev.workhorse.operations.FailedAttempt;
import dev.workhorse.operations.JobDiagnosis;
import dev.workhorse.operations.JobHold;
import dev.workhorse.operations.JobState;
import dev.workhorse.operations.JobStep;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.runtime.WorkhorseBuilder;
import dev.workhorse.testsupport.Polling;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

class DiagnosisIntegrationTests extends AbstractRecoveryTests {

	private static final Duration HOUR = Duration.ofHours(1);

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.frozenAt(START);

	DiagnosisIntegrationTests() {
		super(database);
	}

	@BeforeEach
	void removeLinks() {
		database.jdbc()
			.execute(
					"delete from workhorse.job_link; delete from workhorse.job_waiter; delete from workhorse.link_notice");
	}

	@Test
	void waitNamesItsEventAndSaysHowItEnded() {
		handle("order", (payload, job) -> job.awaitEvent("payment", EventMatch.of("paid").where("/order", 7),
				String.class, HOUR));
		UUID late = enqueueAndRun("order");
		UUID cancelled = enqueueAndRun("order");
		assertThat(diagnose(late).holds()).extracting(JobHold::kind, JobHold::name, JobHold::filter, JobHold::until)
			.contains(tuple("event", "paid", "{\"/order\": 7}", job(late).createdAt().plus(HOUR)));

		this.jobs.cancel(cancelled, ADA);
		advanceAndRun(HOUR);
		assertThat(diagnose(late).holds()).isEmpty();
		assertThat(this.jobs.steps(late)).extracting(JobStep::state).containsExactly("timed-out");
		assertThat(this.jobs.steps(cancelled)).extracting(JobStep::state).containsExactly("abandoned");
	}

	@Test
	void logKeepsTheLastLinesOfAFailureAndNothingOfASuccess() {
		handle("chatty", (payload, job) -> {
			IntStream.range(0, 150).forEach((line) -> job.log("line " + line));
			return call(payload);
		});
		handle("wordy", (payload, job) -> {
			IntStream.range(0, 20).forEach((line) -> job.log("\0".repeat(5_000)));
			return call(payload);
		});
		FailedAttempt chatty = diagnose(enqueueAndRun("chatty")).failedAttempts().items().get(0);
		assertThat(chatty.log()).hasSize(100).startsWith("line 50").endsWith("line 149");
		assertThat(chatty.droppedLines()).isEqualTo(50);
		assertThat(diagnose(enqueueAndRun("wordy")).failedAttempts().items().get(0).log()).hasSize(7)
			.containsOnly("\uFFFD".repeat(1_000) + "…");

		this.down = false;
		long events = database.count("job_event");
		assertThat(job(enqueueAndRun("chatty")).state()).isEqualTo(JobState.SUCCEEDED);
		assertThat(database.count("job_event")).isEqualTo(events);
	}

	@ParameterizedTest
	@CsvSource({ "20, false, 20", "21, true, 0" })
	void manyChildrenAreCountedAndStayOutOfTheSteps(int children, boolean capped, int steps) {
		handle("parent", (payload, job) -> {
			IntStream.rangeClosed(1, children)
				.forEach((row) -> job.invokeChild("row " + row, (row != children) ? "work" : "call", "row"));
			return null;
		});
		JobDiagnosis parent = diagnose(enqueueAndRun("parent"));
		assertThat(parent.childCounts()).isEqualTo(Map.of(JobState.FAILED, 1L, JobState.SUCCEEDED, children - 1L));
		assertThat(parent.children().items()).hasSize(20)
			.first()
			.extracting(ChildJob::name, ChildJob::errorMessage)
			.containsExactly("row " + children, "The provider is down");
		assertThat(parent.children().capped()).isEqualTo(capped);
		assertThat(parent.steps().items()).hasSize(steps);
	}

	@Test
	void pausedQueueAndMissingHandlerAreBothNamed() {
		this.jobs.pause("night", ADA);
		UUID job = this.node.queue().enqueue("unknown", 1, EnqueueOptions.defaults().queue("night"));
		assertThat(diagnose(job).holds()).extracting(JobHold::kind).containsExactly("paused", "unhandled");
		assertThat(this.jobs.diagnose(UUID.randomUUID())).isEmpty();
	}

	@Test
	void eachLimitIsNamedOnlyWhereItBlocksAJob() {
		CountDownLatch finish = new CountDownLatch(1);
		List<String> limits = List.of("concurrency", "total-concurrency", "concurrency-per-key", "ordered",
				"rate-limit", "rate-limit-per-key");
		WorkhorseBuilder builder = database.builder()
			.name("node-1")
			.handler(HandlerDefinition.of("block", String.class, (payload, job) -> finish.await(1, TimeUnit.MINUTES)));
		limits.forEach((queue) -> builder.workOn(queue, 5));
		Workhorse worker = builder.workOn("concurrency", 1)
			.limitTotal("total-concurrency", 1)
			.limitPerKey("concurrency-per-key", 1)
			.ordered("ordered")
			.limitRate("rate-limit", 1, HOUR)
			.limitRatePerKey("rate-limit-per-key", 1, HOUR)
			.build();
		worker.start();
		try {
			for (String limit : limits) {
				UUID first = worker.queue()
					.enqueue("block", "first", EnqueueOptions.defaults().queue(limit).concurrencyKey("acme"));
				Polling.await("the first job to run").until(() -> "node-1".equals(diagnose(first).node()));
				UUID second = worker.queue()
					.enqueue("block", "second", EnqueueOptions.defaults().queue(limit).concurrencyKey("acme"));
				assertThat(diagnose(second).holds()).extracting(JobHold::kind, JobHold::limit)
					.containsExactly(tuple(limit, 1));
				assertThat(diagnose(first).holds()).isEmpty();
			}
		}
		finally {
			finish.countDown();
			worker.stop(Duration.ofSeconds(10));
		}
	}

	@Test
	void sleepChildrenAndPrerequisitesAreToldApart() {
		handle("nap", (payload, job) -> {
			job.sleep("nap", HOUR);
			return null;
		});
		handle("parent", (payload, job) -> {
			job.invokeChild("child", "nap", "nap");
			return job.awaitChild("child", String.class);
		});
		UUID parent = enqueueAndRun("parent");
		UUID dependent = this.node.queue().enqueue("work", "work", EnqueueOptions.defaults().after(parent));
		assertThat(List.of(parent, diagnose(parent).children().items().get(0).id(), dependent))
			.extracting((job) -> diagnose(job).holds().get(0).kind())
			.containsExactly("children", "sleep", "prerequisites");
		advanceAndRun(HOUR);
		assertThat(diagnose(dependent).holds()).isEmpty();
	}

	private JobDiagnosis diagnose(UUID job) {
		return this.jobs.diagnose(job).orElseThrow();
	}

}
