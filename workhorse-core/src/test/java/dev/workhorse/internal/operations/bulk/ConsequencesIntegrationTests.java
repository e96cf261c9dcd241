package dev.workhorse.internal.operations.bulk;

import java.util.List;
import java.util.UUID;

import dev.workhorse.CoreDatabase;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.handler.WaitTimeoutException;
import dev.workhorse.internal.operations.AbstractStoreTests;
import dev.workhorse.operations.BulkAction;
import dev.workhorse.operations.Consequence;
import dev.workhorse.operations.JobState;
import dev.workhorse.testsupport.Kind;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The count of a bulk action announces only what will happen to other jobs.
 */
@Tag(Kind.EXHAUSTIVE)
class ConsequencesIntegrationTests extends AbstractStoreTests {

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.frozenAt(START);

	ConsequencesIntegrationTests() {
		super(database);
	}

	@Test
	void childThatOutlivesItsParentOrHasEndedIsNotAnnounced() {
		handle("family", (text, job) -> {
			job.invokeChild("own way", "unhandled", text);
			startChild(job, "work");
			job.sleep("pause", HOUR);
			return null;
		});
		assertThat(consequences(BulkAction.cancel(), enqueueAndRun("family"))).isEmpty();
	}

	@Test
	void dependentIsCancelledWithItsPrerequisiteButFailsIfThatIsPurged() {
		UUID first = enqueue("work", LATER);
		enqueue("work", NOW.after(first));
		assertThat(consequences(BulkAction.cancel(), first)).containsExactly("1 cancelled [work]");
		assertThat(consequences(BulkAction.purge(), first)).containsExactly("1 failed [work]");
	}

	@Test
	void dependentFailsIfAnotherPrerequisiteHasFailed() {
		UUID first = enqueue("work", LATER);
		enqueue("work", NOW.after(first, enqueueAndRun("call")));
		assertThat(consequences(BulkAction.cancel(), first)).containsExactly("1 failed [work]");
	}

	@Test
	void dependentThatIsSelectedOrHasEndedIsNotAnnounced() {
		UUID first = enqueue("work", LATER);
		UUID selected = enqueue("work", NOW.after(first));
		this.jobs.cancel(enqueue("work", NOW.after(first)), ADA);
		assertThat(consequences(BulkAction.cancel(), first, selected)).isEmpty();
	}

	@Test
	void dependentStartsOnlyIfItIsLeftWithNothingToWaitFor() {
		UUID first = enqueue("work", LATER);
		UUID second = enqueue("work", LATER);
		enqueue("call", NOW.afterEnd(first, second));
		assertThat(consequences(BulkAction.cancel(), first)).isEmpty();
		assertThat(consequences(BulkAction.cancel(), first, second)).containsExactly("1 started [call]");
	}

	@Test
	void dependentThatEndsTooDoesNotStart() {
		UUID first = enqueue("work", LATER);
		assertThat(consequences(BulkAction.cancel(), first, enqueue("call", NOW.afterEnd(first)))).isEmpty();
	}

	@Test
	void freedDependentFailsIfARequiredJobHasFailed() {
		UUID first = enqueue("work", LATER);
		enqueue("work", NOW.after(enqueueAndRun("call")).afterEnd(first));
		assertThat(consequences(BulkAction.cancel(), first)).containsExactly("1 failed [work]");
	}

	@Test
	void parentResumesOnlyIfAllTheChildrenThatItWaitsForEnd() {
		handle("family", (text, job) -> {
			List.of("a", "b", "unawaited").forEach((name) -> job.invokeChild(name, "unhandled", text));
			return job.awaitAll(List.of("a", "b"), String.class);
		});
		UUID parent = enqueueAndRun("family");
		assertThat(consequences(BulkAction.cancel(), child(parent, "a"), child(parent, "unawaited"))).isEmpty();
		assertThat(consequences(BulkAction.cancel(), child(parent, "a"), child(parent, "b")))
			.containsExactly("1 resumed [family]");
	}

	@Test
	void actionThatRemovesNothingEndsNoOtherJob() {
		UUID first = enqueue("work", LATER);
		enqueue("work", NOW.after(first));
		assertThat(consequences(BulkAction.runNow(), first)).isEmpty();
	}

	@Test
	void dependentsFailAgainUnlessTheirPrerequisiteIsRetriedToo() {
		UUID first = enqueue("call", NOW);
		UUID second = enqueue("work", NOW.after(first));
		run("work", NOW.after(second));
		assertThat(consequences(BulkAction.retry(), second)).containsExactly("2 failed-again [work]",
				"1 retried [work]");
		assertThat(consequences(BulkAction.redrive(), second)).containsExactly("1 failed-again [work]");
		assertThat(consequences(BulkAction.retry(), first, second)).containsExactly("1 retried [work]");
		assertThat(consequences(BulkAction.dismiss(), second)).isEmpty();
	}

	@Test
	void jobThatOnlyWaitedForTheEndOfADeadLetterDoesNotFailAgainWithIt() {
		UUID waiter = run("call", NOW.afterEnd(enqueue("call", NOW)));
		assertThat(consequences(BulkAction.retry(), waiter)).isEmpty();
	}

	@Test
	void onlyAJobThatFailsStartsItsFailureHandler() {
		handle(HandlerDefinition.of("call", String.class, (text, job) -> text).asFailureHandler());
		this.node.start();
		UUID first = enqueue("work", LATER);
		enqueue("call", NOW.after(first));
		enqueue("work", NOW.after(first));
		assertThat(consequences(BulkAction.cancel(), first)).containsExactly("2 cancelled [call, work]");
		assertThat(consequences(BulkAction.purge(), first)).containsExactly("2 failed [call, work]",
				"1 failure-handled [call]");
	}

	@Test
	void erasureOfAJobThatHasEndedEndsNoDependent() {
		UUID done = enqueueAndRun("work");
		run("work", NOW.after(done, enqueue("work", LATER)));
		assertThat(consequences(BulkAction.erase(), done)).containsExactly("1 may-fail [work]");
	}

	@Test
	void erasureNamesTheRefundThatItCancels() {
		UUID refund = run("call", TWICE);
		assertThat(consequences(BulkAction.erase(), refund, enqueueAndRun("work")))
			.containsExactly("1 unfinished [call]");
	}

	@Test
	void erasureNamesTheRelativesThatItCancelsAndTheirDependents() {
		UUID starter = runParent("starter", "nap");
		enqueue("work", NOW.afterEnd(child(starter)));
		assertThat(consequences(BulkAction.erase(), starter)).containsExactly("1 erased [nap]", "1 cancelled [nap]",
				"1 started [work]");
	}

	@Test
	void erasureNamesTheBillingRunThatFailsAtAnErasedResult() {
		handle("quiet", (text, job) -> null);
		handle("billing", (text, job) -> {
			job.invokeChild("ada", "work", "ada");
			job.invokeChild("bob", "quiet", "bob");
			job.sleep("pause", HOUR);
			job.awaitChild("bob", String.class);
			return job.awaitChild("ada", String.class);
		});
		UUID billing = enqueueAndRun("billing");
		assertThat(consequences(BulkAction.erase(), child(billing, "bob"))).isEmpty();
		assertThat(consequences(BulkAction.erase(), child(billing, "ada"))).containsExactly("1 may-fail [billing]");
		assertThat(consequences(BulkAction.erase(), billing)).noneMatch((text) -> text.contains("may-fail"));

		apply(BulkAction.erase(), child(billing, "ada"));
		advanceAndRun(HOUR);
		assertThat(state(billing)).isEqualTo(JobState.FAILED);
	}

	@Test
	void parentThatHasStoppedWaitingForAChildDoesNotResumeWithoutIt() {
		handle("patient", (text, job) -> {
			job.invokeChild("first", "unhandled", text);
			job.invokeChild("second", "unhandled", text);
			try {
				return job.awaitChild("first", String.class, HOUR);
			}
			catch (WaitTimeoutException ex) {
				return job.awaitChild("second", String.class);
			}
		});
		UUID parent = enqueueAndRun("patient");
		advanceAndRun(HOUR);
		assertThat(consequences(BulkAction.cancel(), child(parent, "first"))).isEmpty();
	}

	@Test
	void failureOfAPrerequisiteDoesNotSpreadThroughASelectedJob() {
		UUID first = enqueue("work", LATER);
		UUID selected = enqueue("work", NOW.after(enqueueAndRun("call"), first));
		enqueue("nap", NOW.after(selected));
		assertThat(consequences(BulkAction.cancel(), first, selected)).containsExactly("1 cancelled [nap]");
	}

	private List<String> consequences(BulkAction action, UUID... ids) {
		return prepare(action, ids).consequences().stream().map(Consequence::toString).toList();
	}

}
