package dev.workhorse.internal.operations.recovery;

import java.time.Duration;
import java.util.List;
import java.util.UUID;

import dev.workhorse.CoreDatabase;
import dev.workhorse.Debounce;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.handler.ChildFailedException;
import dev.workhorse.handler.ChildOptions;
import dev.workhorse.internal.maintenance.Maintenance;
import dev.workhorse.internal.maintenance.RetentionSettings;
import dev.workhorse.internal.operations.AbstractRecoveryTests;
import dev.workhorse.internal.recurring.Dispatchers;
import dev.workhorse.operations.NotADeadLetterException;
import dev.workhorse.operations.RecoveryObstacle;
import dev.workhorse.recurring.Recurrence;
import dev.workhorse.testsupport.Kind;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Recovery runs no work that is unwanted, outdated or certain to fail again.
 */
@Tag(Kind.EXHAUSTIVE)
class RecoveryObstaclesIntegrationTests extends AbstractRecoveryTests {

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.frozenAt(START);

	private static final Duration HOUR = Duration.ofHours(1);

	private static final EnqueueOptions DEBOUNCE = EnqueueOptions
		.debounce(Debounce.reset("key", HOUR).withoutFollowUp());

	RecoveryObstaclesIntegrationTests() {
		super(database);
		handle("import", (payload, job) -> {
			job.invokeChild("a", "call", "a", ChildOptions.defaults().cancelWithParent());
			job.invokeChild("b", "call", "b", ChildOptions.defaults().cancelWithParent());
			job.awaitAll(List.of("a", "b"), String.class);
			return effect("mail");
		});
	}

	@ParameterizedTest
	@CsvSource({ "RETRY, false", "RETRY, true", "REDRIVE, false", "REDRIVE, true" })
	void refusesDescendantsOfACancelledParent(Recovery recovery, boolean purge) {
		handle("root", (payload, job) -> {
			job.invokeChild("import", "import", "1", ChildOptions.defaults().cancelWithParent());
			job.sleep("pause", HOUR);
			return "done";
		});
		UUID root = enqueueAndRun("root");
		if (purge) {
			this.jobs.purge("default", ADA);
		}
		else {
			this.jobs.cancel(root, ADA);
		}
		assertThat(recovery.all(this.jobs)).isZero();
		advanceAndRun(Duration.ofDays(2));
		new Maintenance(database.dataSource(), "workhorse", RetentionSettings.DEFAULTS).run();
		assertThat(this.jobs.find(root)).isEmpty();
		assertThat(recovery.all(this.jobs)).isZero();
		assertRefused(recovery, failedCall(), RecoveryObstacle.PARENT_CANCELLED);
		assertThat(this.jobs.dismissAll(ALL, ADA, false)).isEqualTo(3);
	}

	@Test
	void dismissedChildRunsOnlyWhenItIsNamed() {
		UUID parent = enqueueAndRun("import");
		UUID child = failedCall();
		this.jobs.dismiss(child, ADA);
		assertRefused(Recovery.RETRY, parent, RecoveryObstacle.CHILD_DISMISSED);
		assertThat(Recovery.RETRY.all(this.jobs)).isOne();
		repairAndRun();
		assertThat(this.jobs.retry(child, "ticket", ADA).jobIds()).containsExactlyInAnyOrder(parent, child);
		runDue();
		assertThat(this.effects).containsExactlyInAnyOrder("a", "b", "mail");
	}

	@Test
	void dismissedWorkflowIsRetriedByItsParent() {
		UUID parent = enqueueAndRun("import");
		this.jobs.dismissAll(ALL, ADA, false);
		assertThat(this.jobs.retry(parent, "ticket", ADA).jobIds()).hasSize(3);
	}

	@Test
	void refusesAParentWhoseChildWasRedriven() {
		UUID parent = enqueueAndRun("import");
		Recovery.REDRIVE.one(this.jobs, failedCall());
		repairAndRun();
		assertRefused(Recovery.RETRY, parent, RecoveryObstacle.CHILD_LOST);
	}

	@Test
	void parentWhoseChildWasPurgedCanOnlyStartOver() {
		handle("parent", (payload, job) -> {
			job.invokeChild("row", "work", "row", ChildOptions.defaults().queue("rows").delay(HOUR));
			return job.awaitChild("row", String.class);
		});
		UUID parent = enqueueAndRun("parent");
		this.jobs.purge("rows", ADA);
		runDue();
		assertRefused(Recovery.RETRY, parent, RecoveryObstacle.CHILD_LOST);
		// as stored by an older node
		database.jdbc().update("update workhorse.job_outcome set error = error - 'fatalChildren'");
		assertThat(Recovery.RETRY.all(this.jobs)).isZero();
		assertThat(Recovery.REDRIVE.all(this.jobs)).isOne();
	}

	@ParameterizedTest
	@CsvSource({ "true, card, false", "false, invoice, false", "true, card, true", "false, invoice, true" })
	void caughtChildIsRetriedOnlyIfItsParentGaveUp(boolean givesUp, String payment, boolean onOlderNode) {
		handle("pay", (payload, job) -> {
			job.invokeChild("card", "call", "card");
			try {
				return job.awaitChild("card", String.class);
			}
			catch (ChildFailedException ex) {
				job.checkpoint("alert", String.class, () -> effect("alert"));
				if (givesUp) {
					throw new IllegalStateException("The payment failed", ex);
				}
			}
			if (this.down) {
				throw new IllegalStateException("No invoice instead of 'card'");
			}
			return effect("invoice");
		});
		UUID parent = enqueueAndRun("pay");
		if (onOlderNode) {
			database.jdbc().update("""
					update workhorse.job_outcome set error = error - 'caughtWaits' - 'fatalChildren' - 'failedAtChild';
					update workhorse.checkpoint set stored_at = stored_at + interval '1 second' where name = 'alert'
					""");
		}
		this.jobs.retry(parent, "ticket", ADA);
		repairAndRun();
		assertThat(this.effects).containsExactly("alert", payment);
	}

	@ParameterizedTest
	@EnumSource
	void refusesAnOccurrenceWithAReplacedPayload(Recovery recovery) {
		this.node.recurringJobs().put("report", "call", "old", Recurrence.every(HOUR));
		database.clock().advance(HOUR);
		new Dispatchers(database).run();
		runDue();
		this.node.recurringJobs().put("report", "call", "new", Recurrence.every(HOUR));
		assertRefused(recovery, failedCall(), RecoveryObstacle.SCHEDULE_CHANGED);
		assertThat(recovery.all(this.jobs)).isZero();
		this.node.recurringJobs().remove("report");
		assertThat(recovery.all(this.jobs)).isZero();
	}

	@ParameterizedTest
	@EnumSource
	void jobWhoseKeyAnEarlierReleaseErasedIsRecoveredOnlyByItsId(Recovery recovery) {
		UUID old = this.node.queue().enqueue("call", "old", DEBOUNCE);
		advanceAndRun(HOUR);
		database.jdbc().update("update workhorse.job set key_hash = null");
		assertThat(recovery.all(this.jobs)).isZero();
		recovery.one(this.jobs, old);
		repairAndRun();
		assertThat(this.effects).containsExactly("old");
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void debouncedRequestSupersedesAJobThatAnOperatorMadeReady(boolean retried) {
		UUID old = this.node.queue().enqueue("call", "old", DEBOUNCE);
		if (retried) {
			advanceAndRun(HOUR);
			this.jobs.retry(old, "ticket", ADA);
		}
		else {
			this.jobs.runNow(old, ADA);
		}
		this.node.queue().enqueue("call", "new", DEBOUNCE.priority(50));
		database.clock().advance(HOUR);
		repairAndRun();
		assertThat(this.effects).containsExactly("new");
	}

	@Test
	void debouncedRequestWaitsForAJobThatAnOperatorStarted() {
		handle("slow", (payload, job) -> {
			job.sleep("pause", HOUR.multipliedBy(2));
			return effect(payload);
		});
		this.jobs.runNow(this.node.queue().enqueue("slow", "old", DEBOUNCE), ADA);
		runDue();
		this.node.queue().enqueue("work", "new", DEBOUNCE);
		advanceAndRun(HOUR);
		advanceAndRun(HOUR);
		assertThat(this.effects).containsExactly("old", "new");
	}

	private UUID failedCall() {
		return this.jobs.deadLetters(ALL.ofType("call"), null, 1).items().get(0).id();
	}

	private void assertRefused(Recovery recovery, UUID job, RecoveryObstacle obstacle) {
		assertThatExceptionOfType(NotADeadLetterException.class).isThrownBy(() -> recovery.one(this.jobs, job))
			.returns(obstacle, NotADeadLetterException::obstacle);
	}

}
