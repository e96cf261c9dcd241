package dev.workhorse.internal.operations.recovery;

import java.time.Duration;
import java.util.List;
import java.util.UUID;

import dev.workhorse.CoreDatabase;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.RetryPolicy;
import dev.workhorse.conductor.InvokeOptions;
import dev.workhorse.handler.ChildFailedException;
import dev.workhorse.internal.maintenance.Maintenance;
import dev.workhorse.internal.maintenance.RetentionSettings;
import dev.workhorse.internal.operations.AbstractRecoveryTests;
import dev.workhorse.internal.view.DeadLetter;
import dev.workhorse.operations.JobState;
import dev.workhorse.operations.NotADeadLetterException;
import dev.workhorse.operations.Retry;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.Race;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Recovering a workflow does each piece of its work once.
 */
@Tag(Kind.EXHAUSTIVE)
class RecoverChildrenIntegrationTests extends AbstractRecoveryTests {

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.frozenAt(START);

	RecoverChildrenIntegrationTests() {
		super(database);
	}

	@ParameterizedTest
	@ValueSource(strings = { "root", "import", "call" })
	void anyFailedMemberRevivesTheWorkflowAfterSucceededJobsHaveExpired(String type) {
		handleImport();
		handle("root", (payload, job) -> {
			job.invokeChild("import", "import", "1");
			try {
				return job.awaitChild("import", String.class);
			}
			catch (ChildFailedException ex) {
				job.checkpoint("alert", String.class, () -> effect("alert"));
				throw new IllegalStateException("The import failed", ex);
			}
		});
		UUID root = enqueueAndRun("root");
		database.clock().advance(Duration.ofDays(5));
		new Maintenance(database.dataSource(), "workhorse", RetentionSettings.DEFAULTS).run();
		assertThat(this.jobs.retry(letter(type), "ticket", ADA).jobIds()).hasSize(4);
		repairAndRun();
		assertThat(this.effects).containsExactly("a", "alert", "b", "c", "mail");
		assertThat(job(root).state()).isEqualTo(JobState.SUCCEEDED);
	}

	@Test
	void retriesAWorkflowThatFailedOnAnOlderNode() {
		handleImport();
		UUID parent = enqueueAndRun("import");
		database.jdbc().update("update workhorse.job_outcome set error = error - 'caughtWaits' - 'failedAtChild'");
		this.jobs.retry(parent, "ticket", ADA);
		repairAndRun();
		assertThat(this.effects).containsExactly("a", "b", "c", "mail");
	}

	@ParameterizedTest
	@EnumSource
	void bulkRecoveryRunsEachFailedChildOnce(Recovery recovery) {
		handleImport();
		enqueueAndRun("import");
		assertThat(recovery.all(this.jobs)).isEqualTo((recovery == Recovery.RETRY) ? 3 : 1);
		assertThat(recovery.all(this.jobs)).isZero();
		repairAndRun();
		assertThat(this.effects).containsOnlyOnce("b", "c", "mail");
		assertThat(this.jobs.deadLetterGroups(ALL)).isEmpty();
	}

	@ParameterizedTest
	@EnumSource
	void refusesTheRedriveOfAChildWhoseParentHasStartedOver(Recovery recovery) {
		handleImport();
		UUID parent = enqueueAndRun("import");
		UUID copy = this.jobs.redrive(letter("call"), "child", ADA).jobId();
		runDue();
		UUID newer = this.jobs.redrive(parent, "parent", ADA).jobId();
		assertThatExceptionOfType(NotADeadLetterException.class).isThrownBy(() -> recovery.one(this.jobs, copy))
			.returns(newer, NotADeadLetterException::newerJob);
		assertThat(recovery.all(this.jobs)).isZero();
		assertThat(this.jobs.deadLetterGroups(ALL)).isEmpty();
	}

	@ParameterizedTest
	@EnumSource
	void refusesTheChildOfAReplacedParent(Recovery recovery) {
		handleImport();
		this.node.conductor().invoke("import", "old", InvokeOptions.latest("key"));
		runDue();
		UUID newer = this.node.conductor().invoke("import", "new", InvokeOptions.latest("key"));
		assertThatExceptionOfType(NotADeadLetterException.class)
			.isThrownBy(() -> recovery.one(this.jobs, letter("call")))
			.returns(newer, NotADeadLetterException::newerJob);
		assertThat(recovery.all(this.jobs)).isZero();
	}

	@Test
	void refusesTheChildOfASupersededParentThatRetentionHasRemoved() {
		handleImport();
		UUID old = this.node.conductor().invoke("import", "old", InvokeOptions.latest("key").maxAttempts(2));
		runDue();
		UUID newer = this.node.conductor().invoke("import", "new", InvokeOptions.latest("key"));
		database.clock().advance(Duration.ofDays(2));
		new Maintenance(database.dataSource(), "workhorse", RetentionSettings.DEFAULTS).run();
		assertThat(this.jobs.find(old)).isEmpty();
		assertThat(job(letter("call")).newerJob()).isEqualTo(newer);
		assertThat(Recovery.RETRY.all(this.jobs)).isZero();
	}

	@Test
	void concurrentRetriesOfRelativesReviveEachJobOnce() {
		handleImport();
		enqueueAndRun("import");
		List<DeadLetter> letters = this.jobs.deadLetters(ALL, null, 10).items();
		Race.Outcomes<Retry> outcomes = Race.of(6)
			.run((thread) -> this.jobs.retry(letters.get(thread % 3).id(), "ticket", ADA));
		assertThat(outcomes.failures()).isEmpty();
		assertThat(outcomes.values()).flatMap(Retry::jobIds).hasSize(3).doesNotHaveDuplicates();
	}

	@Test
	void parentInBackoffContinuesAtOnce() {
		handleImport();
		this.node.queue()
			.enqueue("import", "1",
					EnqueueOptions.defaults().maxAttempts(2).retryPolicy(RetryPolicy.fixed(Duration.ofDays(1))));
		runDue();
		database.clock().advance(Duration.ofHours(2));
		assertThat(Recovery.RETRY.all(this.jobs)).isEqualTo(2);
		repairAndRun();
		assertThat(this.effects).containsExactly("a", "b", "c", "mail");
	}

	@Test
	void childDoesNotReviveADismissedParent() {
		handleImport();
		this.jobs.dismiss(enqueueAndRun("import"), ADA);
		UUID child = letter("call");
		assertThat(this.jobs.retry(child, "ticket", ADA).jobIds()).containsExactly(child);
	}

	@Test
	void childWhoseFailureWasCaughtStaysFailed() {
		handle("pay", (payload, job) -> {
			job.invokeChild("card", "call", "card");
			try {
				return job.awaitChild("card", String.class);
			}
			catch (ChildFailedException ex) {
				job.invokeChild("invoice", "call", "invoice");
				return job.awaitChild("invoice", String.class);
			}
		});
		this.jobs.retry(enqueueAndRun("pay"), "ticket", ADA);
		repairAndRun();
		assertThat(this.effects).containsExactly("invoice");
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void childStaysFailedAfterAFallbackWhereverTheHandlerThrows(boolean inHelper) {
		handle("pay", (payload, job) -> {
			job.invokeChild("card", "call", "card");
			try {
				return job.awaitChild("card", String.class);
			}
			catch (ChildFailedException ex) {
				job.checkpoint("invoice", String.class, () -> effect("invoice"));
			}
			if (this.down && !inHelper) {
				throw new IllegalStateException("The mail server is down");
			}
			return call("mail");
		});
		this.jobs.retry(enqueueAndRun("pay"), "ticket", ADA);
		repairAndRun();
		assertThat(this.effects).containsExactly("invoice", "mail");
	}

	@Test
	void childThatNobodyAwaitedIsRetriedAlone() {
		handle("parent", (payload, job) -> {
			job.invokeChild("audit", "call", "audit");
			return call("parent");
		});
		enqueueAndRun("parent");
		this.jobs.retry(letter("call"), "ticket", ADA);
		repairAndRun();
		assertThat(this.effects).containsExactly("audit");
	}

	private void handleImport() {
		handle("import", (payload, job) -> {
			job.invokeChild("a", "work", "a");
			job.invokeChild("b", "call", "b");
			job.invokeChild("c", "call", "c");
			List.of("b", "c", "a").forEach((name) -> job.awaitChild(name, String.class, Duration.ofHours(1)));
			return effect("mail");
		});
	}

	private UUID letter(String type) {
		return this.jobs.deadLetters(ALL.ofType(type), null, 1).items().get(0).id();
	}

}
