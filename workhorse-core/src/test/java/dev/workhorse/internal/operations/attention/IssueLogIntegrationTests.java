package dev.workhorse.internal.operations.attention;

import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;

import dev.workhorse.EnqueueOptions;
import dev.workhorse.handler.RetryLaterException;
import dev.workhorse.internal.operations.reports.Internals;
import dev.workhorse.internal.view.DeadLetterFilter;
import dev.workhorse.internal.worker.Logs;
import dev.workhorse.operations.Audit;
import dev.workhorse.recurring.Recurrence;
import dev.workhorse.runtime.Loops;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.Polling;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class IssueLogIntegrationTests extends AbstractFleetTests {

	private static final Audit ADA = new Audit("ada", "maintenance");

	private final Logs logs = new Logs();

	private final IssueLog log = this.fleet.newLog();

	@AfterEach
	void closeLogs() {
		this.logs.close();
	}

	@Test
	void issueIsLoggedOnceWhenItBeginsAndOnceWhenItEnds() {
		this.fleet.start(List.of(broken("mail").maxAttempts(1)));
		this.web.queue().enqueue("mail", "x");
		this.fleet.work();

		assertThat(this.log.runOnce()).isLessThan(IssueLog.INTERVAL);
		assertThat(lines()).isEmpty();
		assertThat(this.log.runOnce()).isEqualTo(IssueLog.INTERVAL);
		this.web.queue().enqueue("mail", "x");
		this.fleet.work();
		look(2);
		Internals.of(this.web).jobs().dismissAll(DeadLetterFilter.all(), ADA, false);
		look(4);

		assertThat(lines()).containsExactly(
				"WARN Issue: 1 × mail failed (java.lang.IllegalStateException). " + NextStep.FAILED.text(),
				"INFO Issue has ended: 1 × mail failed");
	}

	@Test
	void changeThatIsSeenOnceIsNotLogged() {
		for (int looks : new int[] { 1, 1, 2, 2 }) {
			this.web.jobs().pause("mail", ADA);
			look(looks);
			this.web.jobs().resume("mail");
			look(1);
		}

		assertThat(lines())
			.containsExactly("INFO Issue: mail is paused. Resume the queue when its jobs may run again.");
	}

	@Test
	void warningIsLoggedAgainWhenItBecomesAnError() {
		this.fleet.start(List.of(handler("call", (value, job) -> {
			throw RetryLaterException.withoutAttempt("Too many requests", Duration.ofDays(1));
		})));
		IntStream.range(0, 10).forEach((job) -> this.web.queue().enqueue("call", "x"));
		this.fleet.workUntil(() -> !summaries().isEmpty());
		look(3);
		this.fleet.jump(Duration.ofHours(1));
		look(3);

		assertThat(lines()).satisfiesExactly((line) -> assertThat(line).contains("If the jobs poll"),
				(line) -> assertThat(line).contains("Repair the cause"));
	}

	@Test
	void secondScheduleThatStopsIsLoggedToo() {
		for (String name : List.of("first", "second")) {
			this.web.recurringJobs().put(name, "report", "x", Recurrence.every(Duration.ofDays(1)));
			this.web.recurringJobs().pause(name, ADA);
			look(3);
		}

		assertThat(lines()).containsExactly("INFO Issue: 1 recurring job does not run. Resume what is paused: first.",
				"INFO Issue: 2 recurring jobs do not run. Resume what is paused: first, second.");
	}

	@Test
	void manyIssuesTakeElevenLines() {
		IntStream.range(0, 50).forEach((type) -> this.web.queue().enqueue("type-" + type, "x"));

		look(4);

		assertThat(this.logs.warnings()).hasSize(11).endsWith("40 more issues have begun");
	}

	@Test
	void misspelledNamesGetTheNearestOne() {
		this.fleet.start(this.database.builder().handler(working("invoice.capture")).workOn("email", 1));
		this.web.queue().enqueue("invoice.captrue", "x");
		this.web.queue().enqueue("invoice.capture", "x", EnqueueOptions.defaults().queue("emial"));
		this.web.queue().enqueue("report\n", "x");

		look(2);

		assertThat(lines()).containsExactly(
				"WARN Issue: No handler for invoice.captrue. " + NextStep.MISSPELT_TYPE.text("invoice.capture"),
				"WARN Issue: No handler for report\\n. " + NextStep.NO_HANDLER.text(),
				"WARN Issue: The queue of invoice.capture is not served. "
						+ NextStep.MISSPELT_QUEUE.text("emial", "email"));
	}

	@Test
	void queueWithAConcurrencyOfZeroOnEveryNodeIsNamedAsSuch() {
		this.fleet.start(this.database.builder().handler(working("mail")).workOn("default", 0));
		this.web.queue().enqueue("mail", "x");
		look(2);

		assertThat(lines()).singleElement()
			.asString()
			.endsWith("Set workhorse.worker.queues[default].concurrency above 0 on such a node.");
	}

	@Test
	void nodeWithoutAWorkerLogsToo() {
		Workhorse node = this.database.builder().workerEnabled(false).build();
		node.start();
		try {
			node.queue().enqueue("mail", "x");

			Loops.of(node).advanceAndRun(IssueLog.INTERVAL);
			Loops.of(node).advanceAndRun(Duration.ofSeconds(30));

			Polling.await("the log").until(() -> !lines().isEmpty());
			assertThat(lines()).containsExactly("WARN Issue: No handler for mail. " + NextStep.NO_WORKER.text());
		}
		finally {
			node.stop(Duration.ZERO);
		}
	}

	private void look(int times) {
		IntStream.range(0, times).forEach((time) -> this.log.runOnce());
	}

	private List<String> lines() {
		return this.logs.containing("Issue");
	}

}
