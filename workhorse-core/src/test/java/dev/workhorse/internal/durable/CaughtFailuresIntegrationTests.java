package dev.workhorse.internal.durable;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

import dev.workhorse.CoreDatabase;
import dev.workhorse.handler.CheckpointReadException;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.handler.JobContext;
import dev.workhorse.internal.durable.SteppedJob.Refused;
import dev.workhorse.operations.JobDetails;
import dev.workhorse.operations.JobSearch;
import dev.workhorse.operations.JobState;
import dev.workhorse.operations.JobStep;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.transaction.UnexpectedRollbackException;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchException;
import static org.assertj.core.api.Assertions.catchRuntimeException;

/**
 * A failure that the handler has moved past stays a failure.
 */
class CaughtFailuresIntegrationTests {

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.frozenAt(Instant.parse("2026-03-01T00:00:00Z"));

	private static final Duration DAY = SteppedJob.DAY;

	@AutoClose
	private final SteppedJob job = new SteppedJob(database);

	private final List<String> caught = new ArrayList<>();

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void refusedCardIsNotChargedAfterTheInvoice(boolean transactional) {
		this.job.define((handler) -> (transactional) ? handler.inTransaction() : handler);
		this.job.deploy((context) -> {
			pay(context);
			if (context.attempt() == 1) {
				throw new IllegalStateException("rolls back");
			}
			context.sleep("cooling-off", DAY);
		});
		this.job.run();
		this.job.run();
		assertThat(this.job.run()).isNull();
		assertThat(this.job.state()).isEqualTo(JobState.SUCCEEDED);
		assertThat(this.job.calls).containsExactly("card", "invoice");
		assertThat(this.caught).containsExactly("card 1", "card 1", "card 1");
	}

	private void pay(JobContext context) {
		try {
			this.job.effectThatFails(context, "card", 1);
		}
		catch (Refused ex) {
			this.caught.add(ex.getMessage());
			this.job.effect(context, "invoice");
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { "emit", "invokeChild", "awaitChild", "sleep", "awaitSignal", "ask", "changed" })
	void everyWayToMoveOnStoresTheFailure(String way) {
		this.job.deploy((context) -> {
			context.invokeChild("earlier", "nobody", "x");
			SteppedJob.tolerate(() -> this.job.effectThatFails(context, "card", 1));
			switch (way) {
				case "emit" -> context.emit("refused", "x");
				case "invokeChild" -> context.invokeChild("child", "nobody", "x");
				case "awaitChild" -> context.awaitChild("earlier", String.class);
				case "sleep" -> context.sleep("wait", DAY);
				case "awaitSignal" -> context.awaitSignal("wait", String.class, DAY);
				case "ask" -> context.ask("wait", "Cash?", Boolean.class, DAY);
				default -> context.changed("v2");
			}
		});
		assertThat(this.job.run()).isNull();
		assertThat(failures()).containsExactly("card");
	}

	private List<String> failures() {
		return database.jobs()
			.steps(this.job.id())
			.stream()
			.filter((step) -> step.state().equals("failed"))
			.map(JobStep::name)
			.toList();
	}

	@Test
	void failureThatEndsTheAttemptIsNotStored() {
		this.job.deploy((context) -> this.job.effectThatFails(context, "card", 1));
		assertThat(this.job.run()).isInstanceOf(Refused.class);
		assertThat(failures()).isEmpty();
		assertThat(this.job.run()).isNull();
	}

	@Test
	void triesOfOneNameAreReplayedInOrder() {
		this.job.deploy((context) -> {
			tryThreeTimes(context, 2);
			context.sleep("pause", DAY);
		});
		this.job.run();
		assertThat(this.job.run()).isNull();
		assertThat(this.job.calls).hasSize(3);
		assertThat(this.caught).containsExactly("card 1", "card 2", "card 1", "card 2");
	}

	@Test
	void retryOfTheJobRepeatsOnlyTheLastTry() {
		this.job.deploy((context) -> tryThreeTimes(context, 3));
		assertThat(this.job.run()).hasMessage("card 3");
		assertThat(this.job.run()).isNull();
		assertThat(this.job.calls).hasSize(4);
	}

	private void tryThreeTimes(JobContext context, int failures) {
		for (int number = 1;; number++) {
			try {
				this.job.effectThatFails(context, "card", failures);
				return;
			}
			catch (Refused ex) {
				this.caught.add(ex.getMessage());
				if (number == 3) {
					throw ex;
				}
			}
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { "itself", "cause", "suppressed" })
	void storedFailureThatIsThrownIsADeadLetterWhoseRetryRunsOnlyThatStep(String form) {
		this.job.deploy((context) -> {
			pay(context);
			RuntimeException failure = catchRuntimeException(() -> this.job.effectThatFails(context, "ship", 1));
			if (failure != null) {
				this.job.effect(context, "apologize");
				RuntimeException other = new IllegalStateException(form.equals("cause") ? failure : null);
				other.addSuppressed(form.equals("suppressed") ? failure : new Exception());
				throw form.equals("itself") ? failure : other;
			}
		});
		this.job.run();
		assertThat(this.job.details()).returns(JobState.FAILED, JobDetails::state).returns(1, JobDetails::attempt);
		this.job.retry();
		assertThat(this.job.run()).isNull();
		assertThat(this.job.calls).containsExactly("card", "invoice", "ship", "apologize", "ship");
	}

	@Test
	void transactionThatIsTriedAgainMeetsItsCaughtFailureButNotTheOneThatEndedIt() {
		this.job.deploy((context) -> {
			for (int number = 1; number <= 2; number++) {
				SteppedJob.tolerate(() -> database.transaction().executeWithoutResult((status) -> {
					pay(context);
					this.job.effectThatFails(context, "ship", 1);
				}));
			}
			context.sleep("pause", DAY);
		});
		this.job.run();
		assertThat(this.job.run()).isNull();
		assertThat(this.job.calls).containsExactly("card", "invoice", "ship", "ship");
	}

	@ParameterizedTest
	@ValueSource(strings = { "select 1 / 0", "select pg_terminate_backend(pg_backend_pid())" })
	void rowsThatFailOnlyBecauseTheTransactionIsBrokenAreNotSkipped(String trouble) {
		this.job.define(HandlerDefinition::inTransaction);
		this.job.deploy((context) -> IntStream.rangeClosed(1, 5)
			.forEach((row) -> SteppedJob.tolerate(() -> context.checkpoint("row " + row, Boolean.class, () -> {
				database.jdbc().execute((row == 2) ? trouble : "select 1");
				return this.job.calls.add("row " + row);
			}))));
		assertThat(this.job.run()).hasMessageContainingAll("'row 3'", "broken its transaction");
		this.job.calls.clear();
		assertThat(this.job.run()).isNull();
		assertThat(failures()).containsExactly("row 2");
		assertThat(this.job.calls).containsExactly("row 1", "row 3", "row 4", "row 5");
	}

	@Test
	void handlerMayGoOnOnceItsBrokenTransactionHasEnded() {
		this.job.deploy((context) -> {
			SteppedJob.tolerate(() -> database.transaction().executeWithoutResult((status) -> {
				context.checkpoint("first", Boolean.class, () -> true);
				SteppedJob.tolerate(() -> database.jdbc().execute("select 1 / 0"));
				this.job.effectThatFails(context, "card", 1);
			}));
			this.job.effect(context, "invoice");
		});
		assertThat(this.job.run()).isNull();
		assertThat(failures()).containsExactly("card");
	}

	@Test
	void failureThatLeavesATransactionalMethodStopsTheHandlerBeforeItsFallback() {
		this.job.define(HandlerDefinition::inTransaction);
		this.job.deploy((context) -> {
			try {
				database.transaction().executeWithoutResult((status) -> this.job.effectThatFails(context, "card", 1));
			}
			catch (Refused ex) {
				this.job.effect(context, "invoice");
			}
		});
		assertThat(this.job.run()).hasMessageContainingAll("'card'", "noRollbackFor");
		assertThat(this.job.run()).isNull();
		assertThat(this.job.calls).containsExactly("card", "card");
	}

	@Test
	void transactionalMethodInsideTheWorkCostsOneAttempt() {
		this.job.define(HandlerDefinition::inTransaction);
		this.job.deploy((context) -> {
			SteppedJob.tolerate(
					() -> context.checkpoint("book", Boolean.class, () -> database.transaction().execute((status) -> {
						throw new Refused("taken");
					})));
			this.job.effect(context, "apologize");
		});
		assertThat(this.job.run()).isInstanceOf(UnexpectedRollbackException.class);
		assertThat(this.job.run()).isNull();
	}

	@Test
	void unreadableSignalCannotBeTakenForATimeout() {
		this.job.node().workflows().signal(this.job.id(), "approval", "yes");
		this.job.deploy((context) -> {
			SteppedJob.tolerate(() -> context.awaitSignal("approval", int[].class, DAY));
			this.job.effect(context, "escalate");
		});
		assertThat(this.job.run()).isInstanceOf(CheckpointReadException.class);
		assertThat(this.job.calls).isEmpty();
	}

	@Test
	void handlerDoesNotGoOnIfNoCopyCanBeMade() {
		this.job.deploy((context) -> {
			SteppedJob.tolerate(() -> context.effect("card", String.class, () -> {
				throw new Refused("x".repeat(600_000));
			}));
			SteppedJob.tolerate(() -> this.job.effect(context, "invoice"));
		});
		assertThat(this.job.run()).hasMessageContainingAll("step 'card'", "inside the work", "512 KiB");
		assertThat(this.job.state()).isEqualTo(JobState.SCHEDULED);
		assertThat(this.job.calls).isEmpty();
	}

	@Test
	void messageThatPostgresRefusesComesBackWhole() {
		this.job.deploy((context) -> {
			this.caught.add(catchException(() -> context.effect("card", String.class, () -> {
				throw new IOException("a\0b\uD800");
			})).getMessage());
			context.sleep("pause", DAY);
		});
		this.job.run();
		assertThat(this.job.run()).isNull();
		assertThat(this.caught).containsExactly("a\0b\uD800", "a\0b\uD800");
	}

	@ParameterizedTest
	@ValueSource(strings = { "unreadable", "too large", "other kind" })
	void stepWhoseWorkHasNotThrownCannotBeTakenForFailed(String trouble) {
		this.job.deploy((context) -> {
			switch (trouble) {
				case "unreadable" -> context.effect("card", String.class, () -> "receipt");
				case "other kind" -> context.invokeChild("card", "nobody", "x");
				default -> context.log("no step");
			}
			throw new IllegalStateException("again");
		});
		this.job.run();
		this.job.deploy((context) -> {
			this.caught.add(
					catchException(() -> context.effect("card", int[].class, () -> new int[1024 * 1024])).getMessage());
			this.job.effect(context, "invoice");
		});
		assertThat(this.job.run()).hasMessage(this.caught.get(0));
		assertThat(this.job.calls).isEmpty();
	}

	@Test
	void unreadableValueMayBeReadAsAnotherType() {
		this.job.deploy((context) -> {
			if (context.attempt() > 1) {
				SteppedJob.tolerate(() -> context.effect("card", int[].class, () -> null));
			}
			context.effect("card", String.class, () -> "receipt");
			if (context.attempt() == 1) {
				throw new IllegalStateException("again");
			}
			this.job.effect(context, "ship");
		});
		this.job.run();
		assertThat(this.job.run()).isNull();
	}

	@Test
	void failureWhoseClassIsGoneHoldsTheJob() {
		this.job.deploy((context) -> {
			pay(context);
			context.sleep("pause", DAY);
		});
		this.job.run();
		database.jdbc().update("""
				update workhorse.checkpoint
				set value = value || jsonb_build_object('java', translate(encode(decode(
				  replace(encode(decode(value ->> 'java', 'base64'), 'escape'), 'Refused', 'Renamed'), 'escape'
				), 'base64'), chr(10), ''))
				where job_id = ? and failure_of = 'card'""", this.job.id());
		assertThat(this.job.run()).hasMessageContainingAll("is held", "'card'", "Renamed");
		assertThat(this.job.calls).containsExactly("card", "invoice");
	}

	@Test
	void erasureRemovesTheFailure() {
		this.job.deploy(this::pay);
		this.job.run();
		assertThat(failures()).hasSize(1);
		database.jobs().erase(JobSearch.all().among(List.of(this.job.id())), SteppedJob.AUDIT);
		assertThat(database.count("checkpoint where job_id = '" + this.job.id() + "'")).isZero();
	}

}
