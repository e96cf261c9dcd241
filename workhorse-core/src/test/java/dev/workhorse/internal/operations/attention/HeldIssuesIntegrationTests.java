package dev.workhorse.internal.operations.attention;

import java.time.Duration;
import java.util.List;
import java.util.UUID;

import dev.workhorse.EnqueueOptions;
import dev.workhorse.RetryPolicy;
import dev.workhorse.handler.Handler;
import dev.workhorse.handler.JobContext;
import dev.workhorse.handler.RetryLaterException;
import dev.workhorse.internal.operations.reports.Internals;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.Issue;
import dev.workhorse.operations.JobHold;
import dev.workhorse.recurring.Recurrence;
import dev.workhorse.testsupport.Kind;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.util.Assert;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.tuple;

/**
 * Held jobs have one issue, which goes when one of its cures is deployed.
 */
class HeldIssuesIntegrationTests extends AbstractFleetTests {

	private static final Audit ADA = new Audit("ada", "deployment");

	private static final Duration NAP = Duration.ofSeconds(10);

	private static final Duration MINUTE = Duration.ofMinutes(1);

	private static final Duration DAY = Duration.ofDays(1);

	private static final Handler<String> ORIGINAL = (value, job) -> {
		job.sleep("cool-off", NAP);
		return value;
	};

	private static final Handler<String> CHANGED = (value, job) -> {
		checkFraud(job);
		return ORIGINAL.handle(value, job);
	};

	private volatile Handler<String> deployed = ORIGINAL;

	private static void checkFraud(JobContext job) throws Exception {
		job.checkpoint("check-fraud", String.class, () -> "fine");
	}

	private UUID start(EnqueueOptions options) {
		this.fleet.start(List.of(handler("ship", (value, job) -> this.deployed.handle(value, job)),
				handler("parent", (value, job) -> {
					job.invokeChild("child", "ship", value);
					return job.awaitChild("child", String.class);
				})));
		UUID job = this.web.queue().enqueue("ship", "x", options);
		this.fleet.work();
		return job;
	}

	private UUID holdAtNewStep() {
		UUID job = start(EnqueueOptions.defaults());
		deploy(CHANGED);
		assertThat(kinds()).containsExactly("held!");
		return job;
	}

	private void deploy(Handler<String> handler) {
		this.deployed = handler;
		this.fleet.jump(MINUTE);
	}

	private List<JobHold> holds(UUID job) {
		return this.web.jobs().diagnose(job).orElseThrow().holds();
	}

	@ParameterizedTest
	@ValueSource(strings = { "original", "changed", "any order" })
	void eachCureOfANewStepLetsTheJobGoOn(String cure) {
		UUID held = holdAtNewStep();
		assertThat(this.fleet.issues()).extracting(Issue::summary, Issue::queue, Issue::type)
			.containsExactly(tuple("1 × ship is held", "default", "ship"));
		assertThat(this.fleet.issues().get(0).nextStep()).contains("'check-fraud' is new", "wait 'cool-off'")
			.endsWith(NextStep.HELD_AT_NEW_STEP.text());
		assertThat(holds(held)).extracting(JobHold::kind, JobHold::name).containsExactly(tuple("held", "check-fraud"));
		deploy((value, job) -> {
			if (cure.equals("any order")) {
				job.stepsInAnyOrder();
				checkFraud(job);
			}
			if (cure.equals("changed") && job.changed("fraud")) {
				checkFraud(job);
			}
			return ORIGINAL.handle(value, job);
		});
		assertThat(succeeded("ship")).isOne();
		assertThat(kinds()).isEmpty();
	}

	@Test
	void failureThatAnEarlierReleaseDidNotStoreIsThrownAgainWithoutItsWork() {
		// That release has left no trace of the step, and no value in after_rollback.
		UUID held = start(EnqueueOptions.defaults());
		database.jdbc().update("update workhorse.job_wait set after_rollback = null where job_id = ?", held);
		deploy(CHANGED);
		assertThat(this.fleet.issues().get(0).nextStep()).contains("'check-fraud' is not stored")
			.endsWith(NextStep.HELD_AFTER_UPGRADE.text());
		deploy((value, job) -> {
			boolean hadPassed = !job.changed("failures are stored");
			if (hadPassed) {
				job.stepsInAnyOrder();
			}
			assertThatIllegalStateException().isThrownBy(() -> job.checkpoint("check-fraud", String.class, () -> {
				Assert.state(!hadPassed, "It had failed");
				return "checked again";
			}));
			return ORIGINAL.handle(value, job);
		});
		assertThat(succeeded("ship")).isOne();
		assertThat(kinds()).isEmpty();
	}

	@Test
	void heldJobDoesNotCountAsWaitingForARetry() {
		holdAtNewStep();
		assertThat(Internals.of(this.web).jobs().countAwaitingRetry()).isEmpty();
		deploy((value, job) -> {
			throw new RetryLaterException("busy", DAY);
		});
		assertThat(Internals.of(this.web).jobs().countAwaitingRetry()).containsEntry("default", 1L);
	}

	@Test
	void cancellationEndsTheIssue() {
		this.web.jobs().cancel(holdAtNewStep(), ADA);
		assertThat(kinds()).isEmpty();
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void eachCureOfAnotherQuestionLetsTheJobGoOn(boolean asksAnew) {
		Handler<String> asking = (value, job) -> job.ask("approve", "10 EUR", String.class, DAY);
		this.deployed = asking;
		UUID held = start(EnqueueOptions.defaults());
		this.deployed = (value, job) -> job.ask("approve", "20 EUR", String.class, DAY);
		answer(held);
		assertThat(kinds()).containsExactly("held!");
		assertThat(this.fleet.issues().get(0).nextStep()).contains("'approve'")
			.endsWith(NextStep.HELD_AT_OTHER_QUESTION.text());
		if (asksAnew) {
			deploy((value, job) -> {
				job.stepsInAnyOrder();
				return job.ask("approve-more", "20 EUR", String.class, DAY);
			});
			assertThat(kinds()).as("while it waits for the new answer").isEmpty();
			assertThat(holds(held)).extracting(JobHold::kind).containsExactly("question");
			answer(held);
		}
		else {
			deploy(asking);
		}
		assertThat(succeeded("ship")).isOne();
		assertThat(kinds()).isEmpty();
	}

	private void answer(UUID job) {
		this.web.workflows().answer(this.web.workflows().question(job).orElseThrow().id(), "yes", ADA);
		this.fleet.pass(NAP);
	}

	@Test
	void jobGoesOnOnceItsFailureIsReadableAgain() {
		this.deployed = (value, job) -> {
			try {
				job.checkpoint("charge", String.class, () -> {
					throw new IllegalStateException("Declined");
				});
			}
			catch (IllegalStateException ex) {
				job.sleep("cool-off", NAP);
			}
			return value;
		};
		start(EnqueueOptions.defaults());
		// Stands for a release that cannot read the stored exception.
		String stored = this.database.jdbc()
			.queryForObject("select value::text from workhorse.checkpoint", String.class);
		this.database.jdbc()
			.update("update workhorse.checkpoint set value = value || '{\"java\": \"AAAA\"}', value_text = null");
		this.fleet.jump(MINUTE);
		assertThat(kinds()).containsExactly("held!");
		assertThat(this.fleet.issues().get(0).nextStep()).contains("'charge'")
			.endsWith(NextStep.HELD_AT_UNREADABLE_FAILURE.text());
		this.database.jdbc().update("update workhorse.checkpoint set value = cast(? as jsonb)", stored);
		this.fleet.jump(MINUTE);
		assertThat(succeeded("ship")).isOne();
		assertThat(kinds()).isEmpty();
	}

	@Test
	@Tag(Kind.EXHAUSTIVE)
	void manyJobsThatAreHeldForHoursAndTheirParentsHaveNoOtherIssue() {
		start(EnqueueOptions.defaults());
		enqueue("parent", 10);
		this.fleet.workUntil(() -> this.database.count("job_wait") == 21);
		this.deployed = CHANGED;
		for (int hour = 0; hour < 4; hour++) {
			this.fleet.jump(Duration.ofHours(1));
			this.fleet.pass(NAP);
		}
		assertThat(summaries()).containsExactly("11 × ship are held");
	}

	@Test
	void earlierFailuresOfAHeldJobAreNoIssue() {
		this.deployed = (value, job) -> {
			if (job.attempt() <= 3) {
				throw new IllegalStateException("The provider is down");
			}
			job.sleep("cool-off", DAY);
			return value;
		};
		UUID job = start(EnqueueOptions.defaults().maxAttempts(9).retryPolicy(RetryPolicy.fixed(NAP)));
		this.fleet.pass(MINUTE);
		this.deployed = CHANGED;
		this.fleet.jump(DAY);
		assertThat(kinds()).containsExactly("held!");
		assertThat(holds(job)).extracting(JobHold::kind).containsExactly("held");
	}

	@Test
	@Tag(Kind.EXHAUSTIVE)
	void scheduleWhoseRunsAreAllHeldHasNoOtherIssue() {
		this.deployed = (value, job) -> {
			job.checkpoint(UUID.randomUUID().toString(), String.class, () -> value);
			return ORIGINAL.handle(value, job);
		};
		this.web.jobs().cancel(start(EnqueueOptions.defaults()), ADA);
		this.web.recurringJobs().put("ship", "ship", "x", Recurrence.every(MINUTE));
		this.fleet.pass(Duration.ofSeconds(330));
		assertThat(kinds()).containsExactly("held!");
	}

	@Test
	void jobThatFailsOrIsPostponedAfterTheCureIsNoLongerHeld() {
		start(EnqueueOptions.defaults().maxAttempts(2).retryPolicy(RetryPolicy.fixed(DAY)));
		this.web.queue().enqueue("ship", "busy");
		this.fleet.work();
		deploy(CHANGED);
		assertThat(summaries()).containsExactly("2 × ship are held");
		deploy((value, job) -> {
			ORIGINAL.handle(value, job);
			throw (value.equals("busy")) ? RetryLaterException.withoutAttempt("Busy", DAY)
					: new IllegalStateException("The provider is down");
		});
		assertThat(kinds()).isEmpty();
	}

	@Test
	void issueStaysWhileTheJobIsDueOrTriesAgainButNotWhileItWorks() {
		holdAtNewStep();
		this.web.jobs().pause("default", ADA);
		this.fleet.jump(Duration.ofMinutes(5));
		assertThat(kinds()).contains("held!");
		this.deployed = (value, job) -> {
			this.fleet.block();
			return value;
		};
		this.web.jobs().resume("default");
		this.fleet.workUntil(() -> this.database.jdbc()
			.queryForObject("select state = 'running' from workhorse.job_run", Boolean.class));
		assertThat(kinds()).containsExactly("held!");
		this.fleet.jump(NAP);
		assertThat(kinds()).isEmpty();
	}

}
