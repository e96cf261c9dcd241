package dev.workhorse.internal.operations.recovery;

import java.time.Duration;
import java.util.UUID;

import dev.workhorse.CoreDatabase;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.handler.ChildOptions;
import dev.workhorse.handler.EventMatch;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.handler.WaitTimeoutException;
import dev.workhorse.internal.maintenance.Maintenance;
import dev.workhorse.internal.maintenance.RetentionSettings;
import dev.workhorse.internal.operations.AbstractRecoveryTests;
import dev.workhorse.operations.JobState;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Retries of dead letters that have sleeps and waits.
 */
class RetryWaitsIntegrationTests extends AbstractRecoveryTests {

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.frozenAt(START);

	RetryWaitsIntegrationTests() {
		super(database);
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void timedOutWaitStartsAgainAndReceivedEventsStay(boolean transactional) {
		HandlerDefinition order = HandlerDefinition.of("order", String.class, (payload, job) -> {
			String paid = job.awaitEvent("paid", EventMatch.of("paid"), String.class, Duration.ofHours(1));
			return effect(paid + job.awaitEvent("packed", EventMatch.of("packed"), String.class, Duration.ofHours(1)));
		});
		handle(transactional ? order.inTransaction() : order);
		UUID dead = enqueueAndRun("order");
		this.node.conductor().emit("paid", "a");
		runDue();
		advanceAndRun(Duration.ofDays(3));
		new Maintenance(database.dataSource(), "workhorse", RetentionSettings.DEFAULTS).run();
		this.jobs.retry(dead, "ticket", ADA);
		runDue();
		advanceAndRun(Duration.ofMinutes(59));
		assertThat(job(dead).state()).isEqualTo(JobState.WAITING);
		this.node.conductor().emit("packed", "b");
		runDue();
		assertThat(this.effects).containsExactly("ab");
	}

	@Test
	void caughtTimeoutKeepsItsBranch() {
		handle("order", (payload, job) -> {
			try {
				return effect(job.awaitEvent("approval", EventMatch.of("approved"), String.class, Duration.ofHours(1)));
			}
			catch (WaitTimeoutException ex) {
				job.checkpoint("refund", String.class, () -> effect("refund"));
				return call("apologize");
			}
		});
		UUID dead = enqueueAndRun("order");
		advanceAndRun(Duration.ofHours(1));
		this.node.conductor().emit("approved", "ship");
		this.jobs.retry(dead, "ticket", ADA);
		repairAndRun();
		assertThat(this.effects).containsExactly("refund", "apologize");
	}

	@Test
	void timedOutWaitForAChildStartsAgain() {
		handle("parent", (payload, job) -> {
			job.invokeChild("slow", "work", "child", ChildOptions.defaults().delay(Duration.ofMinutes(90)));
			return effect("after " + job.awaitChild("slow", String.class, Duration.ofHours(1)));
		});
		UUID dead = enqueueAndRun("parent");
		advanceAndRun(Duration.ofHours(1));
		this.jobs.retry(dead, "ticket", ADA);
		runDue();
		advanceAndRun(Duration.ofMinutes(30));
		assertThat(this.effects).containsExactly("child", "after child");
	}

	@Test
	void sleepThatTheDeadlineCutShortRunsToItsEnd() {
		handle("trial", (payload, job) -> {
			job.sleep("free", Duration.ofDays(3));
			return effect("bill");
		});
		UUID dead = this.node.queue().enqueue("trial", "1", EnqueueOptions.defaults().deadline(START.plusSeconds(60)));
		runDue();
		advanceAndRun(Duration.ofDays(1));
		this.jobs.retry(dead, "ticket", ADA);
		advanceAndRun(Duration.ofDays(1));
		assertThat(this.effects).isEmpty();
		advanceAndRun(Duration.ofDays(1));
		assertThat(this.effects).containsExactly("bill");
	}

}
