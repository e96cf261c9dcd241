package dev.workhorse.internal.worker.recording;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.UUID;

import dev.workhorse.CoreDatabase;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.RetryPolicy;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.handler.PermanentFailureException;
import dev.workhorse.handler.RetryLaterException;
import dev.workhorse.internal.worker.Logs;
import dev.workhorse.internal.worker.Nodes;
import dev.workhorse.operations.Audit;
import dev.workhorse.runtime.Workhorse;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for what a node logs when jobs fail.
 */
class FailureLogIntegrationTests {

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.frozenAt(Instant.parse("2030-01-01T00:00:00Z"));

	private static final EnqueueOptions OPTIONS = EnqueueOptions.defaults();

	@AutoClose
	private final Nodes nodes = new Nodes(database);

	@AutoClose
	private final Logs logs = new Logs();

	private final String type = database.unique("type");

	private final Workhorse node = start();

	@Test
	void firstFailureWithEachErrorWarnsAndTheRestIsCounted() {
		this.nodes.freezeClock();
		for (int i = 0; i < 3; i++) {
			run("io", OPTIONS);
		}
		run("state", OPTIONS);
		assertThat(this.logs.containing("WARN Failed, next attempt in")).hasSize(2);
		assertThat(this.logs.traces()).hasSize(2);
		this.node.stop(Duration.ZERO);
		assertThat(this.logs.containing("WARN Jobs of type '" + this.type)).singleElement()
			.asString()
			.contains("failed with java.io.IOException: 2 more");
	}

	@Test
	void eachNodeWarnsForItself() {
		run("io", OPTIONS);
		start().run(this.node.queue().enqueue(this.type, "io"));
		assertThat(this.logs.traces()).hasSize(2);
	}

	@Test
	void requestToRunLaterAndACancelledJobAreNoFailures() {
		run("later", OPTIONS);
		run("cancel", OPTIONS.maxAttempts(1));
		assertThat(this.logs.containing("INFO Postponing")).hasSize(1);
		assertThat(this.logs.containing("(" + this.type + ")")).allMatch((line) -> line.startsWith("INFO"));
	}

	@Test
	void deadLetterIsAnErrorWithItsException() {
		assertDeadLetter(run("io", OPTIONS.maxAttempts(1)), "java.io.IOException");
		assertDeadLetter(run("permanent", OPTIONS), "Declined");
		assertDeadLetter(run("io", OPTIONS.deadline(Instant.parse("2030-01-01T12:00:00Z"))), "would miss the deadline");
		assertThat(this.logs.traces()).hasSize(3);
	}

	@Test
	void deadLetterWhoseHandlerIsNotCalledIsAnError() {
		UUID crashed = this.node.queue().enqueue(this.type, "io");
		database.jdbc().update("update workhorse.job_run set crashes = 3 where job_id = ?", crashed);
		UUID dependent = this.node.queue().enqueue(this.type, "io", EnqueueOptions.defaults().after(crashed));
		Nodes.runDue(this.node);
		assertDeadLetter(crashed, "node-died");
		assertDeadLetter(dependent, "prerequisite");
	}

	@Test
	void errorThatQuotesALargePayloadIsShortened() {
		run("x".repeat(1_000_000), OPTIONS);
		run("x".repeat(1_000_000), OPTIONS.maxAttempts(1));
		assertThat(this.logs.printedErrors()).hasSize(2)
			.allSatisfy((error) -> assertThat(error).hasSizeLessThan(30_000)
				.contains("IllegalStateException: xxx", getClass().getName()));
	}

	private void assertDeadLetter(UUID job, String reason) {
		assertThat(this.logs.containing("job " + job)).singleElement()
			.asString()
			.startsWith("ERROR Failed permanently")
			.contains(reason);
	}

	private UUID run(String payload, EnqueueOptions options) {
		UUID job = this.node.queue().enqueue(this.type, payload, options);
		this.node.run(job);
		return job;
	}

	private Workhorse start() {
		HandlerDefinition handler = HandlerDefinition.of(this.type, String.class, (payload, job) -> {
			if (payload.equals("cancel")) {
				database.jobs().cancel(job.jobId(), new Audit("ada", "test"));
			}
			throw switch (payload) {
				case "io" -> new IOException("Down for " + job.jobId());
				case "permanent" -> new PermanentFailureException("Declined");
				case "later" -> RetryLaterException.withoutAttempt("429", Duration.ofDays(1));
				default -> new IllegalStateException(payload);
			};
		});
		return this.nodes
			.start((builder) -> builder.manual().handler(handler.retryPolicy(RetryPolicy.fixed(Duration.ofDays(1)))));
	}

}
