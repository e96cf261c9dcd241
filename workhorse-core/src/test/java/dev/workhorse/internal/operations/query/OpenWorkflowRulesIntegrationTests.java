package dev.workhorse.internal.operations.query;

import java.time.Duration;
import java.util.List;
import java.util.UUID;

import dev.workhorse.CoreDatabase;
import dev.workhorse.EnqueueRequest;
import dev.workhorse.handler.ChildFailedException;
import dev.workhorse.internal.operations.AbstractStoreTests;
import dev.workhorse.operations.JobState;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.workflow.WorkflowSummary;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A workflow is in progress only while one of its jobs waits for another.
 */
@Tag(Kind.EXHAUSTIVE)
class OpenWorkflowRulesIntegrationTests extends AbstractStoreTests {

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.frozenAt(START);

	OpenWorkflowRulesIntegrationTests() {
		super(database);
	}

	@Test
	void dependentThatFailedIsListedUntilItIsDismissedOrRedriven() {
		UUID letter = enqueue("call", NOW);
		UUID dismissed = enqueue("work", NOW.after(letter));
		UUID redriven = run("work", NOW.after(letter));
		this.jobs.dismiss(dismissed, ADA);
		assertThat(listed()).containsExactly(redriven);
		this.jobs.cancel(Recovery.REDRIVE.one(this.jobs, redriven), ADA);
		assertThat(listed()).isEmpty();
	}

	@Test
	void dependentThatFailedByItselfIsNotListed() {
		UUID required = enqueue("call", LATER);
		enqueue("work", NOW.after(required).deadline(START.plusSeconds(1)));
		advanceAndRun(Duration.ofMinutes(1));
		advanceAndRun(HOUR);
		assertThat(listed()).isEmpty();
	}

	@Test
	void dependentIsNotListedForADeadLetterThatItDidNotRequire() {
		UUID required = enqueue("call", NOW);
		run("work", NOW.after(required).afterEnd(enqueue("call", NOW)));
		this.jobs.dismiss(required, ADA);
		assertThat(listed()).isEmpty();
	}

	@Test
	void failedParentIsListedOnlyIfItNeedsItsChildAndIsStillOpen() {
		handle("careless", (type, job) -> {
			startChild(job, type);
			return call(type);
		});
		runParent("careless", "call");
		this.jobs.dismiss(runParent("parent", "call"), ADA);
		this.jobs.cancel(Recovery.REDRIVE.one(this.jobs, runParent("parent", "call")), ADA);
		assertThat(listed()).isEmpty();
	}

	@Test
	void parentThatSleepsAfterItsChildHasEndedIsNotListed() {
		handle("forgiving", (type, job) -> {
			startChild(job, type);
			try {
				job.awaitChild("child", String.class);
			}
			catch (ChildFailedException ex) {
				job.sleep("pause", HOUR);
			}
			return null;
		});
		assertThat(state(runParent("forgiving", "call"))).isEqualTo(JobState.WAITING);
		assertThat(listed()).isEmpty();
	}

	@Test
	void dependentWhosePrerequisitesHaveEndedIsListedUntilItsCheck() {
		UUID group = this.workflows.enqueueGroup(new EnqueueRequest("work", "callback"), List.of()).jobId();
		assertThat(listed()).containsExactly(group);
	}

	@Test
	void dismissedPrerequisiteDoesNotMakeAWorkflowStuck() {
		addNode("node", "work", "alive_until = 'infinity'");
		UUID letter = enqueueAndRun("call");
		run("work", NOW.afterEnd(enqueue("work", LATER), letter));
		assertThat(this.workflows.inProgress(10).items()).extracting(WorkflowSummary::isStuck).containsExactly(true);
		this.jobs.dismiss(letter, ADA);
		assertThat(this.workflows.inProgress(10).items()).extracting(WorkflowSummary::isStuck).containsExactly(false);
	}

	private List<UUID> listed() {
		return this.workflows.inProgress(10).items().stream().map((workflow) -> workflow.job().id()).toList();
	}

}
