package dev.workhorse.autoconfigure.metrics;

import java.time.Duration;

import dev.workhorse.operations.Audit;
import dev.workhorse.operations.QueuePart;
import dev.workhorse.recurring.Recurrence;
import dev.workhorse.testsupport.Kind;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Causes each incident of {@link AlertCases}, and expects the meter values that its case
 * assumes.
 */
class IncidentMetersIntegrationTests extends AbstractIncidentTests {

	private static final Audit ADA = new Audit("ada", "maintenance");

	@Test
	void secondOutageHasItsOwnQueueAndType() {
		run(1, "post", Behaviour.RETRY, in("ledger"));
		retry(2);
		run(10, "hook", Behaviour.RETRY, in("hooks"));

		assertMetersOf("a second outage has an alert of its own");
	}

	@Test
	@Tag(Kind.EXHAUSTIVE)
	void outageKeepsItsSeriesWhenRetriesBecomeDeadLetters() {
		run(10, "hook", Behaviour.RETRY, in("hooks").maxAttempts(2));
		retry(1);

		assertMetersOf("a silenced outage keeps its labels when retries become dead letters");
	}

	@Test
	void hangingQueueIsAlsoLate() {
		run(1, "render", Behaviour.SUCCEED, in("pdf"));
		run(1, "render", Behaviour.HANG, in("pdf"));
		pass(MINUTE);
		run(3, "render", Behaviour.SUCCEED, in("pdf"));
		pass(Duration.ofMinutes(9));

		assertMetersOf("a queue hangs");
	}

	@Test
	@Tag(Kind.EXHAUSTIVE)
	void drainingBacklogIsOnlyLate() {
		run(1, "render", Behaviour.SUCCEED, in("pdf"));
		run(1, "render", Behaviour.HANG, in("pdf"));
		run(5, "import", Behaviour.SUCCEED, in("imports"));
		pass(Duration.ofMinutes(9));

		assertMetersOf("a backlog drains while a handler hangs in another queue");
	}

	@Test
	@Tag(Kind.EXHAUSTIVE)
	void earlierSuccessesDoNotHideATypeThatMostlyFails() {
		run(20, "send", Behaviour.SUCCEED, in("mail"));
		pass(Duration.ofMinutes(5));
		run(2, "send", Behaviour.SUCCEED, in("mail"));
		run(8, "send", Behaviour.FAIL, in("mail"));

		assertMetersOf("a type mostly fails");
	}

	@Test
	@Tag(Kind.EXHAUSTIVE)
	void monthlyFailureOutlastsTheHistory() {
		this.web.recurringJobs().put("invoices", "invoice", Behaviour.FAIL, Recurrence.cron("0 0 0 1 * *").zone("UTC"));
		pass(Duration.ofMinutes(50));
		pass(Duration.ofMinutes(90));
		assertMetersOf("the only run of a monthly job fails");

		pass(Duration.ofDays(10));
		this.workers.maintain();
		assertMetersOf("the only run of a monthly job fails");
	}

	@Test
	void jobBlocksItsOrderedKeyFromTheThirdFailure() {
		run(9, "post", Behaviour.SUCCEED, in("ledger"));
		run(1, "post", Behaviour.RETRY, in("ledger").concurrencyKey(KEY));
		run(1, "post", Behaviour.SUCCEED, in("ledger").concurrencyKey(KEY));
		retry(2);

		assertMetersOf("a failing job blocks an ordered key");
	}

	@Test
	@Tag(Kind.EXHAUSTIVE)
	void badAddressStaysHarmlessOverAQuietWeekend() {
		run(19, "send", Behaviour.SUCCEED, in("mail"));
		run(1, "send", Behaviour.FAIL, in("mail"));
		assertMetersOf("one bad address among many successes");

		pass(Duration.ofDays(2));
		this.workers.maintain();
		assertMetersOf("one bad address among many successes");
	}

	@Test
	@Tag(Kind.EXHAUSTIVE)
	void handlersPauseAQueueAgainAfterEachGap() {
		for (int pause = 0; pause < 3; pause++) {
			run(1, "hook", Behaviour.PAUSE_QUEUE, in("hooks"));
			assertThat(scrape()).isEqualTo(AlertCases.lastValues("handlers keep a queue paused, with gaps"));
			assertThat(pageIsRed()).as("red, although each job succeeds after one pause").isFalse();
			pass(Duration.ofMinutes(5));
		}
	}

	@Test
	@Tag(Kind.EXHAUSTIVE)
	void one503LeavesNothingBehind() {
		run(1, "send", Behaviour.RETRY, in("mail"));
		run(1, "hook", Behaviour.PAUSE_QUEUE, in("hooks"));
		pass(Duration.ofMinutes(5));

		assertMetersOf("one 503");
	}

	@Test
	void pauseOfAQueueHasAnAgeIfItHoldsJobsAndHasNoEnd() {
		this.web.jobs().pause("mail", ADA);
		pass(Duration.ofMinutes(61));
		assertMetersOf("a pause has an end, or holds no job");

		run(1, "send", Behaviour.SUCCEED, in("mail"));
		assertMetersOf("an operator forgets the pause of a queue");

		this.web.jobs().pause("mail", this.clock.now().plus(Duration.ofDays(1)), ADA);
		pass(Duration.ofMinutes(61));
		assertMetersOf("a pause has an end, or holds no job");
	}

	@Test
	@Tag(Kind.EXHAUSTIVE)
	void pauseOfAKeyHasAnAgeIfItHoldsJobsAndHasNoEnd() {
		this.web.jobs().partPauses().pause(QueuePart.ofKey("mail", "idle"), ADA);
		this.web.jobs()
			.partPauses()
			.pause(QueuePart.ofKey("mail", "timed"), this.clock.now().plus(Duration.ofDays(1)), ADA);
		pass(MINUTE);
		this.web.jobs().partPauses().pause(QueuePart.ofKey("mail", KEY), ADA);
		run(1, "send", Behaviour.SUCCEED, in("mail").concurrencyKey("timed"));
		run(1, "send", Behaviour.SUCCEED, in("mail").concurrencyKey(KEY));
		pass(Duration.ofMinutes(61));

		assertMetersOf("an operator forgets the pause of a key");
	}

	private void assertMetersOf(String alertCase) {
		assertThat(scrape()).isEqualTo(AlertCases.lastValues(alertCase));
		assertThat(pageIsRed()).as("red on the page").isEqualTo(AlertCases.wakesSomebody(alertCase));
	}

}
