package dev.workhorse.internal.failure;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;

import dev.workhorse.CoreDatabase;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.RetryPolicy;
import dev.workhorse.conductor.InvokeOptions;
import dev.workhorse.handler.EventMatch;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.handler.JobFailure;
import dev.workhorse.handler.PermanentFailureException;
import dev.workhorse.handler.Subscription;
import dev.workhorse.operations.JobDetails;
import dev.workhorse.operations.JobState;
import dev.workhorse.recurring.Recurrence;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.Polling;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Each way to fail permanently creates one failure job, and nothing else does.
 */
class FailureJobsIntegrationTests extends AbstractFailureTests {

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.frozenAt(START);

	private static final String DOWN = "java.lang.IllegalStateException after ";

	FailureJobsIntegrationTests() {
		super(database);
		onFailure("call", this::note);
	}

	private void note(JobFailure failure) {
		effect(failure.errorType() + " after " + failure.attempts());
	}

	@Test
	void runsAfterTheLastAttempt() {
		UUID letter = this.node.queue()
			.enqueue("call", "a", EnqueueOptions.defaults().maxAttempts(2).retryPolicy(RetryPolicy.fixed(HOUR)));
		runDue();
		assertThat(job(letter).failureJob()).isNull();
		advanceAndRun(HOUR);
		assertThat(this.effects).containsExactly(DOWN + 2);
		assertThat(job(failureJob(letter)).state()).isEqualTo(JobState.SUCCEEDED);
	}

	@Test
	void failureJobHasTheContentOfItsDeadLetterButNotItsKeyOrAttempts() {
		handle(failureHandler("work", this::note).maxAttempts(7));
		UUID letter = this.node.queue()
			.enqueue("work", "a",
					EnqueueOptions.idempotencyKey("order-1")
						.queue("billing")
						.priority(9)
						.tags("shop")
						.concurrencyKey("ada")
						.maxAttempts(3)
						.deadline(START.plusSeconds(1)));
		database.jdbc().update("update workhorse.job set trace_context = '{\"mdc.tenant\": \"acme\"}'");
		advanceAndRun(HOUR);
		JobDetails failure = job(failureJob(letter));
		assertThat(failure)
			.extracting(JobDetails::type, JobDetails::queue, JobDetails::priority, JobDetails::tags,
					JobDetails::payload, JobDetails::maxAttempts, JobDetails::failureOf, JobDetails::key)
			.containsExactly("work:failure", "billing", 9, List.of("shop"), "\"a\"", 7, letter, null);
		assertThat(failure.id().version()).isEqualTo(7);
		assertThat(database.jdbc()
			.queryForMap(
					"select concurrency_key, trace_context ->> 'mdc.tenant' as tenant from workhorse.job where id = ?",
					failure.id()))
			.isEqualTo(Map.of("concurrency_key", "ada", "tenant", "acme"));
		assertThat(this.effects).containsExactly("deadline-passed after 0");
	}

	@Test
	void runsAfterAPermanentFailure() {
		handle(HandlerDefinition.of("charge", String.class, (payload, job) -> {
			throw new PermanentFailureException("Declined");
		}).maxAttempts(5));
		onFailure("charge", (failure) -> effect(failure.jobId() + " " + failure.errorMessage()));
		assertThat(enqueueAndRun("charge") + " Declined").isEqualTo(this.effects.get(0));
	}

	@Test
	void runsAfterCrashes() {
		this.node.queue().enqueue("call", "a");
		database.jdbc().update("update workhorse.job_run set crashes = 3");
		runDue();
		assertThat(this.effects).containsExactly("node-died after 0");
	}

	@Test
	void runsAfterATimeout() {
		handle(HandlerDefinition.of("slow", String.class, (payload, job) -> {
			new CountDownLatch(1).await();
			return null;
		}).executionTimeout(Duration.ofMillis(20)));
		onFailure("slow", this::note);
		enqueueAndRun("slow");
		assertThat(this.effects).containsExactly("java.util.concurrent.TimeoutException after 1");
	}

	@Test
	void runsForAnUnreadablePayloadIfItTakesAnyPayload() {
		this.node.queue().enqueue("call", Map.of("not", "a string"));
		runDue();
		assertThat(this.effects).containsExactly("dev.workhorse.payload.PayloadException after 1");
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void runsForEachFailedItemOfABatch(boolean transactional) {
		HandlerDefinition batch = HandlerDefinition.ofBatch("rows", String.class, 10,
				(items) -> items.stream()
					.filter((item) -> item.payload().startsWith("bad"))
					.forEach((item) -> item.fail(new IllegalStateException(item.payload()))));
		handle((transactional) ? batch.inTransaction() : batch);
		onFailure("rows", (failure) -> effect(failure.errorMessage()));
		List.of("bad 1", "good", "bad 2").forEach((row) -> this.node.queue().enqueue("rows", row));
		runDue();
		assertThat(this.effects).containsExactlyInAnyOrder("bad 1", "bad 2");
	}

	@Test
	void runsForAnEventAndAnOccurrence() {
		handle(HandlerDefinition.of("report", Object.class, (payload, job) -> call("report"))
			.subscribedTo(Subscription.to("month.closed"))
			.recurring(Recurrence.every(HOUR)));
		onFailure("report", this::note);
		this.node.start();
		this.node.conductor().emit("month.closed", "may");
		this.node.recurringJobs().runNow("report", ADA);
		runDue();
		assertThat(this.effects).containsExactly(DOWN + 1, DOWN + 1);
	}

	@Test
	void doesNotDependOnTheNodeThatRecordsTheFailure() {
		handle("first", (payload, job) -> call(payload));
		this.node.start();
		UUID first = this.node.queue().enqueue("other", "a");
		UUID dependent = this.node.queue().enqueue("call", "b", EnqueueOptions.defaults().after(first));
		Workhorse other = database.builder()
			.manual()
			.handler(HandlerDefinition.of("other", String.class, (payload, job) -> call(payload)))
			.build();
		other.start();
		assertThat(other.runNext()).isPresent();
		assertThat(other.runNext()).isEmpty();
		other.stop(Duration.ZERO);
		assertThat(job(failureJob(dependent)).state()).isEqualTo(JobState.READY);
		runDue();
		assertThat(this.effects).containsExactly("prerequisite-failed after 0");
	}

	@Test
	void succeededCancelledAndSupersededJobsGetNone() {
		handle("sync", (payload, job) -> {
			if (payload.equals("old")) {
				this.node.conductor().invoke("sync", "new", InvokeOptions.latest("key"));
				call(payload);
			}
			return payload;
		});
		handle("stop", (payload, job) -> call(this.jobs.cancel(job.jobId(), ADA).label()));
		onFailure("sync", this::note);
		onFailure("stop", this::note);
		this.node.start();
		UUID superseded = this.node.conductor().invoke("sync", "old", InvokeOptions.latest("key"));
		this.jobs.cancel(this.node.queue().enqueue("call", "a"), ADA);
		assertThat(job(enqueueAndRun("stop")).state()).isEqualTo(JobState.CANCELLED);
		assertThat(job(superseded).newerJob()).isNotNull();
		assertThat(database.count("job")).isEqualTo(4);
		assertThat(this.effects).isEmpty();
	}

	@Test
	void failureJobThatFailsGetsNone() {
		onFailure("work", (failure) -> call("undo"));
		UUID letter = this.node.queue().enqueue("work", List.of());
		runDue();
		assertThat(job(failureJob(letter)).state()).isEqualTo(JobState.FAILED);
		assertThat(database.count("job")).isEqualTo(2);
	}

	@Test
	void jobThatIsEnqueuedForAFailureHandlerFails() {
		assertThat(job(enqueueAndRun("call:failure")).errors()).singleElement()
			.satisfies((error) -> assertThat(error.type()).isEqualTo("not-a-failure"));
	}

	@Test
	void seesTheFinishedStepsAndTheirValues() {
		String large = "x".repeat(10_000);
		handle("order", (payload, job) -> {
			job.checkpoint("charge", Integer.class, () -> 4711);
			job.checkpoint("note", String.class, () -> null);
			job.checkpoint("label", String.class, () -> large);
			job.invokeChild("pack", "work", large);
			job.invokeChild("ship", "call", "ship");
			job.awaitChild("pack", String.class);
			job.awaitEvent("approval", EventMatch.of("approved"), String.class);
			return job.checkpoint("mail", String.class, () -> call("mail"));
		});
		List<Object> seen = new ArrayList<>();
		onFailure("order", (failure) -> {
			seen.add(failure.steps());
			seen.add(failure.step("charge", int.class).orElseThrow());
			List.of("note", "label", "pack", "ship", "approval", "mail")
				.forEach((name) -> seen.add(failure.step(name, String.class).orElse("none")));
		});
		enqueueAndRun("order");
		this.node.conductor().emit("approved", "by Ada");
		runDue();
		assertThat(seen).containsExactly(List.of("charge", "note", "label", "approval", "pack"), 4711, "none", large,
				large, "none", "by Ada", "none");
	}

	@Test
	void joinsTheEndOfItsOrderedKey() {
		Workhorse ordered = database.builder()
			.manual()
			.maxAttempts(1)
			.ordered("default")
			.handler(HandlerDefinition.of("post", String.class,
					(text, job) -> (text.equals("bad")) ? call(text) : effect(text)))
			.handler(failureHandler("post", (failure) -> effect("failure")))
			.build();
		ordered.start();
		List.of("bad", "next")
			.forEach((text) -> ordered.queue().enqueue("post", text, EnqueueOptions.defaults().concurrencyKey("ada")));
		database.clock().advance(HOUR);
		assertThat(List.of(ordered.runNext(), ordered.runNext(), ordered.runNext())).allMatch((run) -> run.isPresent());
		ordered.stop(Duration.ZERO);
		assertThat(this.effects).containsExactly("next", "failure");
	}

	@Test
	void workerStartsItWithoutAPoll() {
		Workhorse worker = database.builder()
			.maxAttempts(1)
			.lease(HOUR)
			.pollInterval(Duration.ofMinutes(1))
			.handler(HandlerDefinition.of("call", String.class, (text, job) -> call(text)))
			.handler(failureHandler("call", this::note))
			.build();
		worker.start();
		try {
			UUID first = worker.queue().enqueue("call", "a");
			Polling.await("the failure job").until(() -> this.effects.size() == 1);
			worker.queue().enqueue("call", "b", EnqueueOptions.defaults().after(first));
			Polling.await("the failure job of the dependent").until(() -> this.effects.size() == 2);
		}
		finally {
			worker.stop(Duration.ofSeconds(5));
			database.jdbc().update("delete from workhorse.worker");
		}
	}

}
