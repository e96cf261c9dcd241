package dev.workhorse.internal.json;

import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicInteger;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.workhorse.CoreDatabase;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.EnqueueRequest;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.handler.PermanentFailureException;
import dev.workhorse.internal.worker.Nodes;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.JobDetails;
import dev.workhorse.operations.JobState;
import dev.workhorse.payload.PayloadException;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.Polling;
import dev.workhorse.workflow.LinkedJob;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for results and values of steps that lose a member in JSON.
 */
class ChangedResultIntegrationTests {

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.create();

	@AutoClose
	private final Nodes nodes = new Nodes(database);

	private final String type = database.unique("type");

	private final AtomicInteger calls = new AtomicInteger();

	@ParameterizedTest
	@ValueSource(strings = { "plain", "transactional", "batch" })
	void jobSucceedsOnceAndItsCallerIsToldWhatIsLost(String kind) {
		Workhorse node = start(switch (kind) {
			case "batch" ->
				HandlerDefinition.ofBatch(this.type, String.class, 2, (items) -> items.get(0).succeed(charge()));
			case "transactional" -> charging().inTransaction();
			default -> charging();
		});
		UUID job = node.queue().enqueue(this.type, "x");
		assertNamesTheMember(() -> node.workflows().await(job, Receipt.class, Polling.TIMEOUT));
		assertThatExceptionOfType(CompletionException.class)
			.isThrownBy(node.workflows().awaitAsync(job, Receipt.class, Polling.TIMEOUT)::join)
			.withCauseInstanceOf(PayloadException.class);
		assertThat(node.workflows().await(job, Void.class, Polling.TIMEOUT)).isNull();
		JobDetails details = this.nodes.await(job, JobState.SUCCEEDED);
		assertThat(details.result()).contains("r-1");
		assertThat(details.errors()).isEmpty();
		assertThat(this.calls).hasValue(1);
		// Nodes of the previous release take a type for an erasure.
		assertThat(database.jdbc()
			.queryForObject("select error_type from workhorse.job_outcome where job_id = ?", String.class, job))
			.isNull();
	}

	@Test
	void correctedResultArrivesAndStoresNothingElse() {
		Workhorse node = start(HandlerDefinition.of(this.type, String.class, (payload, job) -> new Corrected(4711)));
		UUID job = node.queue().enqueue(this.type, "x");
		assertThat(node.workflows().await(job, Corrected.class, Polling.TIMEOUT)).isEqualTo(new Corrected(4711));
		assertThat(database.jdbc()
			.queryForObject("select error from workhorse.job_outcome where job_id = ?", String.class, job)).isNull();
	}

	@Test
	void parentIsToldAndCanGoOnWithoutTheResult() {
		String parent = database.unique("parent");
		Workhorse node = start(charging(), HandlerDefinition.of(parent, String.class, (payload, job) -> {
			job.invokeChild("charge", this.type, "x");
			job.awaitChild("charge", Void.class);
			assertNamesTheMember(() -> job.awaitChild("charge", Receipt.class));
			assertNamesTheMember(() -> job.awaitAll(List.of("charge"), Receipt.class));
			return "told";
		}).maxAttempts(1));
		assertThat(node.workflows().await(node.queue().enqueue(parent, "x"), String.class, Polling.TIMEOUT))
			.isEqualTo("told");
	}

	@Test
	void readersOfAGroupAreTold() {
		Workhorse node = start(charging());
		EnqueueRequest request = new EnqueueRequest(this.type, "x", EnqueueOptions.defaults());
		UUID group = node.workflows().enqueueGroup(request, List.of(request)).jobId();
		this.nodes.await(group, JobState.SUCCEEDED);
		LinkedJob member = node.workflows().prerequisites(group).findFirst().orElseThrow();
		LinkedJob callback = node.workflows().dependents(member.jobId()).findFirst().orElseThrow();
		for (LinkedJob job : List.of(member, callback)) {
			assertThat(job.error()).isNull();
			assertNamesTheMember(() -> job.result(Receipt.class));
			assertThat(job.result(Void.class)).isNull();
		}
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void effectWhoseValueIsRefusedDoesNotRunAgain(boolean transactional) {
		HandlerDefinition handler = HandlerDefinition.of(this.type, String.class,
				(payload, job) -> job.effect("charge", Receipt.class, this::charge).id());
		Workhorse node = start((transactional) ? handler.inTransaction() : handler);
		UUID job = node.queue().enqueue(this.type, "x");
		assertThat(this.nodes.await(job, JobState.FAILED).errors()).singleElement()
			.satisfies((error) -> assertThat(error.message()).contains("cents", "does not run again")
				.doesNotContain("987654321"));
		node.jobs().retry(job, "again", new Audit("ada", "The handler needs only the id"));
		assertThat(this.nodes.await(job, JobState.SUCCEEDED).result()).isEqualTo("\"r-1\"");
		assertThat(this.calls).hasValue(1);
	}

	@Test
	void checkpointWhoseValueIsRefusedIsNotRetried() {
		Workhorse node = start(HandlerDefinition.of(this.type, String.class,
				(payload, job) -> job.checkpoint("charge", Receipt.class, this::charge).id()));
		assertThat(this.nodes.await(node.queue().enqueue(this.type, "x"), JobState.FAILED).errors()).singleElement()
			.satisfies((error) -> {
				assertThat(error.type()).isEqualTo(PermanentFailureException.class.getName());
				assertThat(error.message()).contains("checkpoint 'charge'", "cents");
			});
		assertThat(this.calls).hasValue(1);
	}

	private static void assertNamesTheMember(ThrowingCallable read) {
		assertThatExceptionOfType(PayloadException.class).isThrownBy(read)
			.withMessageContainingAll("has succeeded", "cents", "@JsonProperty", "Void.class")
			.withMessageNotContaining("987654321");
	}

	private Workhorse start(HandlerDefinition... handlers) {
		return this.nodes.start((builder) -> builder.handlers(() -> List.of(handlers)));
	}

	private HandlerDefinition charging() {
		return HandlerDefinition.of(this.type, String.class, (payload, job) -> charge());
	}

	private Receipt charge() {
		return new Receipt("r-" + this.calls.incrementAndGet(), 987_654_321);
	}

	record Receipt(String id, @JsonProperty(access = JsonProperty.Access.WRITE_ONLY) int cents) {
	}

	record Corrected(@JsonProperty int cents) {
	}

}
