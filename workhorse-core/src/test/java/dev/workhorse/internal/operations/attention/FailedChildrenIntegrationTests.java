package dev.workhorse.internal.operations.attention;

import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;

import dev.workhorse.EnqueueOptions;
import dev.workhorse.RetryPolicy;
import dev.workhorse.handler.ChildFailedException;
import dev.workhorse.handler.ChildOptions;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.internal.operations.reports.Internals;
import dev.workhorse.internal.view.DeadLetterFilter;
import dev.workhorse.internal.view.OperatorJobs;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.QueuePart;
import dev.workhorse.testsupport.Kind;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Follows the advice for parents that fail because their children have.
 */
@Tag(Kind.EXHAUSTIVE)
class FailedChildrenIntegrationTests extends AbstractFleetTests {

	private static final Audit ADA = new Audit("ada", "repaired");

	private static final Duration HOUR = Duration.ofHours(1);

	private static final QueuePart MAILS = QueuePart.ofType("default", "mail");

	private final OperatorJobs jobs = Internals.of(this.web).jobs();

	private final AtomicBoolean repaired = new AtomicBoolean();

	private final HandlerDefinition mail = handler("mail", (value, job) -> {
		if (!this.repaired.get()) {
			throw new IllegalStateException("The provider is down");
		}
		return value;
	}).maxAttempts(1);

	@ParameterizedTest
	@ValueSource(strings = { "plain", "wrapped" })
	void retryingParentsContinueOnceTheirChildrenRunAgain(String payload) {
		this.fleet.start(List.of(parent("order", "mail"), this.mail));
		for (int order = 0; order < 39; order++) {
			this.web.queue().enqueue("order", payload, EnqueueOptions.defaults().concurrencyKey("acme"));
		}
		this.fleet.workUntil(() -> this.jobs.countAwaitingRetry().getOrDefault("default", 0L) == 39);
		assertAdvice("order", NextStep.CHILD_FAILED);
		assertThat(findingAbout("order").culprit()).isNull();

		runAgain("mail");

		assertAllEnds("order", 39);
	}

	@ParameterizedTest
	@ValueSource(strings = { "plain", "wrapped" })
	void deadParentRunsWithItsChildAndHasNoIssueOfItsOwn(String payload) {
		this.fleet.start(List.of(parent("order", "mail").maxAttempts(1), this.mail));
		this.web.queue().enqueue("order", payload);
		awaitDeadLetters(2);
		assertThat(summaries()).containsExactly("1 × mail failed", "1 workflow is stuck");

		runAgain("mail");

		assertAllEnds("order", 1);
	}

	@ParameterizedTest
	@ValueSource(strings = { "order", "mail" })
	void grandparentContinuesWhicheverOfItsDeadDescendantsRunsAgain(String type) {
		this.fleet.start(List.of(parent("month", "order"), parent("order", "mail").maxAttempts(1), this.mail));
		this.web.queue().enqueue("month", "plain");
		awaitDeadLetters(2);
		failThreeTimes();
		assertAdvice("month", NextStep.CHILD_FAILED);

		runAgain(type);

		assertAllEnds("month", 1);
	}

	@Test
	void retryingParentOfACancelledChildStartsOverAsANewJob() {
		UUID order = cancelTheChildOf(parent("order", "mail"));
		failThreeTimes();
		assertAdvice("order", NextStep.CHILD_FAILED);

		this.jobs.cancel(order, ADA);
		this.web.queue().enqueue("order", "plain");

		assertAllEnds("order", 1);
	}

	@Test
	void deadParentOfACancelledChildStartsOver() {
		UUID order = cancelTheChildOf(parent("order", "mail").maxAttempts(1));
		awaitDeadLetters(1);
		assertAdvice("order", NextStep.CHILD_NOT_LISTED);
		assertThat(runAgain("order")).isZero();

		this.jobs.redrive(order, "start-over", ADA);

		assertAllEnds("order", 1);
	}

	@Test
	void deadParentOfAChildThatWasStartedOverStartsOverToo() {
		this.fleet.start(List.of(parent("order", "mail").maxAttempts(1), this.mail));
		UUID order = this.web.queue().enqueue("order", "plain");
		awaitDeadLetters(2);
		this.repaired.set(true);
		this.jobs.redrive(child(), "child-anew", ADA);
		assertAdvice("order", NextStep.CHILD_NOT_LISTED);
		assertThat(runAgain("order")).isZero();

		this.jobs.redrive(order, "start-over", ADA);

		assertAllEnds("order", 1);
	}

	@Test
	void deadParentRunsWithItsDismissedChild() {
		this.fleet.start(List.of(parent("order", "mail").maxAttempts(1), this.mail));
		this.web.queue().enqueue("order", "wrapped");
		awaitDeadLetters(2);
		this.jobs.dismiss(child(), ADA);
		assertAdvice("order", NextStep.CHILD_NOT_LISTED);
		assertThat(runAgain("order")).isZero();

		this.jobs.retry(child(), "again", ADA);

		assertAllEnds("order", 1);
	}

	private static HandlerDefinition parent(String type, String childType) {
		return handler(type, (value, job) -> {
			job.invokeChild("child", childType, value, ChildOptions.defaults());
			try {
				return job.awaitChild("child", String.class);
			}
			catch (ChildFailedException ex) {
				throw (value.equals("wrapped")) ? new IllegalStateException("Could not complete the order", ex) : ex;
			}
		}).retryPolicy(RetryPolicy.fixed(HOUR));
	}

	private UUID cancelTheChildOf(HandlerDefinition parent) {
		this.jobs.partPauses().pause(MAILS, ADA);
		this.fleet.start(List.of(parent, this.mail));
		UUID id = this.web.queue().enqueue("order", "plain");
		this.fleet.workUntil(() -> this.database.count("job_wait") == 1);
		this.jobs.cancel(child(), ADA);
		this.jobs.partPauses().resume(MAILS, ADA);
		this.repaired.set(true);
		return id;
	}

	private UUID child() {
		return this.database.jdbc().queryForObject("select id from workhorse.job where type = 'mail'", UUID.class);
	}

	private void awaitDeadLetters(int count) {
		this.fleet.workUntil(() -> {
			this.fleet.work();
			return this.database.count("job_outcome where state = 'failed'") == count;
		});
	}

	private void failThreeTimes() {
		this.fleet.workUntil(() -> {
			this.fleet.jump(HOUR);
			return kinds().contains("retrying!");
		});
	}

	private long runAgain(String type) {
		this.repaired.set(true);
		return this.jobs.retryAll(DeadLetterFilter.all().ofType(type), "all-again", ADA, false);
	}

	private Finding findingAbout(String type) {
		return this.fleet.findings()
			.stream()
			.filter((each) -> type.equals(each.issue().type()))
			.findFirst()
			.orElseThrow();
	}

	private void assertAdvice(String type, NextStep step) {
		assertThat(findingAbout(type).issue().nextStep()).isEqualTo(step.text());
		assertThat(step.remedy()).isEqualTo("look-at-children");
	}

	private void assertAllEnds(String type, int jobs) {
		this.fleet.workUntil(() -> {
			this.fleet.work();
			return succeeded(type) == jobs;
		});
		assertThat(summaries()).isEmpty();
	}

}
