package dev.workhorse.internal.durable;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

import dev.workhorse.CoreDatabase;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.handler.JobContext;
import dev.workhorse.handler.JobItem;
import dev.workhorse.internal.worker.Nodes;
import dev.workhorse.internal.worker.attempt.Attempt;
import dev.workhorse.operations.JobDetails;
import dev.workhorse.operations.JobState;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

/**
 * A handler begins no new step once its node knows that the job is cancelled.
 */
class CancelledStepsIntegrationTests {

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.frozenAt(Instant.parse("2026-03-01T00:00:00Z"));

	@AutoClose
	private final SteppedJob job = new SteppedJob(database);

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void cancelledImportStopsAtItsNextRow(boolean transactional) {
		this.job.define((handler) -> (transactional) ? handler.inTransaction() : handler);
		this.job.deploy((context) -> {
			for (int row = 1; row <= 50; row++) {
				String name = "row " + row;
				SteppedJob.tolerate(() -> this.job.effect(context, name));
				if (row == 2) {
					cancel(context);
				}
			}
		});
		this.job.run();
		assertThat(this.job.state()).isEqualTo(JobState.CANCELLED);
		assertThat(this.job.calls).containsExactly("row 1", "row 2");
	}

	// A heartbeat tells the attempt in the same way.
	private static void cancel(JobContext context) {
		CompletableFuture.runAsync(() -> database.jobs().cancel(context.jobId(), SteppedJob.AUDIT)).join();
		Attempt.of(context).cancel();
	}

	@Test
	void handlerThatHasSeenItsCancellationMayCleanUp() {
		this.job.deploy((context) -> {
			this.job.effect(context, "reserve");
			cancel(context);
			try {
				this.job.effect(context, "charge");
			}
			finally {
				if (context.isCancelled()) {
					this.job.effect(context, "release");
				}
			}
		});
		this.job.run();
		assertThat(this.job.state()).isEqualTo(JobState.CANCELLED);
		assertThat(this.job.calls).containsExactly("reserve", "release");
	}

	// The changelog advises this for steps that must finish once they have begun.
	@ParameterizedTest
	@CsvSource({ "before the child, false, ''", "after its start, false, debit credit",
			"between its steps, false, debit credit", "after its start, true, debit credit",
			"between its steps, true, debit credit" })
	void childTakesAllItsStepsOrNoneWhenItsParentIsCancelled(String moment, boolean transactional, String steps) {
		String childType = this.job.type + ".child";
		HandlerDefinition parent = HandlerDefinition.of(this.job.type, String.class, (payload, context) -> {
			if (moment.equals("before the child")) {
				cancel(context);
			}
			context.invokeChild("transfer", childType, context.jobId());
			if (moment.equals("after its start")) {
				cancel(context);
			}
			return context.awaitChild("transfer", String.class);
		});
		HandlerDefinition child = HandlerDefinition.of(childType, UUID.class, (parentId, context) -> {
			this.job.effect(context, "debit");
			if (moment.equals("between its steps")) {
				CompletableFuture.runAsync(() -> database.jobs().cancel(parentId, SteppedJob.AUDIT)).join();
			}
			this.job.effect(context, "credit");
			return "done";
		});
		UUID id = this.job.id();
		try (Nodes nodes = new Nodes(database)) {
			Nodes.runDue(nodes.start((node) -> node.manual()
				.handler((transactional) ? parent.inTransaction() : parent)
				.handler((transactional) ? child.inTransaction() : child)));
			assertThat(nodes.job(id).state()).isEqualTo(JobState.CANCELLED);
		}
		assertThat(String.join(" ", this.job.calls)).isEqualTo(steps);
	}

	@Test
	void workThatStopsEarlyDoesNotLetTheLoopGoOnNorStoreItsFailure() {
		this.job.deploy((context) -> {
			SteppedJob.tolerate(() -> context.effect("row 1", Boolean.class, () -> {
				cancel(context);
				throw new IllegalStateException("cancelled: " + context.isCancelled());
			}));
			SteppedJob.catchEverything(() -> this.job.effect(context, "row 2"));
		});
		this.job.run();
		assertThat(this.job.state()).isEqualTo(JobState.CANCELLED);
		assertThat(database.jobs().steps(this.job.id())).isEmpty();
	}

	@ParameterizedTest
	@CsvSource({ "false, false", "false, true", "true, false", "true, true" })
	void otherItemsOfABatchLoseNoAttempt(boolean transactional, boolean catchesEverything) {
		HandlerDefinition handler = HandlerDefinition.ofBatch(this.job.type, String.class, 10, (items) -> {
			for (JobItem<String> item : items) {
				if (item.payload().equals("bob")) {
					cancel(item.context());
				}
				Runnable mail = () -> item.context()
					.effect("mail", Boolean.class, () -> this.job.calls.add(item.payload()));
				if (catchesEverything) {
					SteppedJob.catchEverything(mail);
				}
				else {
					mail.run();
				}
			}
		});
		List<UUID> ids = Stream.of("ada", "bob", "cy")
			.map((customer) -> database.queue().enqueue(this.job.type, customer))
			.toList();
		try (Nodes nodes = new Nodes(database)) {
			Nodes.runDue(
					nodes.start((node) -> node.manual().handler(transactional ? handler.inTransaction() : handler)));
			assertThat(ids).map(nodes::job)
				.extracting(JobDetails::state, JobDetails::attempt)
				.containsExactly(tuple(JobState.SUCCEEDED, 1), tuple(JobState.CANCELLED, 1),
						tuple(JobState.SUCCEEDED, 1));
		}
		assertThat(this.job.calls).containsExactly("ada", "cy");
	}

	@ParameterizedTest
	@CsvSource({ "false, false, CANCELLED", "true, false, CANCELLED", "false, true, SUCCEEDED",
			"true, true, SUCCEEDED" })
	void itemThatIsSkippedForItsCancellationSucceedsOnlyIfTheHandlerSaysSo(boolean transactional, boolean saysSo,
			JobState end) {
		HandlerDefinition handler = HandlerDefinition.ofBatch(this.job.type, String.class, 10, (items) -> {
			for (JobItem<String> item : items) {
				if (item.payload().equals("bob")) {
					cancel(item.context());
				}
				if (item.context().isCancelled() && saysSo) {
					item.succeed(null);
				}
			}
		});
		List<UUID> ids = Stream.of("ada", "bob", "cy")
			.map((customer) -> database.queue().enqueue(this.job.type, customer))
			.toList();
		try (Nodes nodes = new Nodes(database)) {
			Nodes.runDue(
					nodes.start((node) -> node.manual().handler(transactional ? handler.inTransaction() : handler)));
			assertThat(ids).map(nodes::job)
				.extracting(JobDetails::state, JobDetails::attempt)
				.containsExactly(tuple(JobState.SUCCEEDED, 1), tuple(end, 1), tuple(JobState.SUCCEEDED, 1));
		}
	}

	@ParameterizedTest
	@CsvSource({ "true, SUCCEEDED", "false, SCHEDULED" })
	void cancellationExceptionSparesTheOtherItemsOnlyIfAJobWasCancelled(boolean cancelled, JobState end) {
		List<String> sent = new ArrayList<>();
		HandlerDefinition handler = HandlerDefinition.ofBatch(this.job.type, String.class, 10, (items) -> {
			for (JobItem<String> item : items) {
				if (item.payload().equals("bob")) {
					if (cancelled) {
						cancel(item.context());
					}
					throw new CancellationException("Cancelled: " + item.context().isCancelled());
				}
				sent.add(item.payload());
				item.succeed(null);
			}
		});
		List<UUID> ids = Stream.of("ada", "bob", "cy")
			.map((customer) -> database.queue().enqueue(this.job.type, customer))
			.toList();
		try (Nodes nodes = new Nodes(database)) {
			Nodes.runDue(nodes.start((node) -> node.manual().handler(handler)));
			assertThat(nodes.job(ids.get(2))).returns(end, JobDetails::state).returns(1, JobDetails::attempt);
			assertThat(sent).containsOnlyOnce("ada");
		}
	}

	@Test
	void handlerThatReturnsAfterItsCleanUpIsCancelled() {
		this.job.deploy((context) -> {
			this.job.effect(context, "reserve");
			cancel(context);
			if (context.isCancelled()) {
				this.job.effect(context, "release");
			}
		});
		this.job.run();
		assertThat(this.job.state()).isEqualTo(JobState.CANCELLED);
		assertThat(this.job.calls).containsExactly("reserve", "release");
	}

}
