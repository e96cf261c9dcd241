package dev.workhorse.internal.operations.attention;

import java.net.ConnectException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.IntStream;

import dev.workhorse.EnqueueOptions;
import dev.workhorse.internal.worker.Logs;
import dev.workhorse.internal.worker.recording.ProgressWriter;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.Excerpt;
import dev.workhorse.operations.Issue;
import dev.workhorse.recurring.Recurrence;
import dev.workhorse.runtime.Loops;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.runtime.WorkhorseBuilder;
import dev.workhorse.testsupport.Kind;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs the {@link HealthyShop} for seven days. Each day has a few busy minutes in steps
 * of ten seconds, and quiet hours in which the clock jumps. After each step, it looks at
 * the issues as the page, the log and the alerts do.
 */
@Tag(Kind.PROCESS)
class HealthyWeekIntegrationTests extends AbstractFleetTests {

	private static final Duration STEP = Duration.ofSeconds(10);

	private static final Duration QUIET_STEP = Duration.ofHours(4);

	private static final Audit ADA = new Audit("ada", "as agreed");

	private static final EnqueueOptions.Schedulable PLAIN = EnqueueOptions.defaults();

	private final HealthyShop shop = new HealthyShop(this.fleet);

	@AutoClose
	private final Logs logs = new Logs();

	private final IssueAlerts alerts = new IssueAlerts(START);

	private final Set<String> seen = new TreeSet<>();

	private final Map<String, Integer> enqueued = new HashMap<>();

	private Excerpt<Issue> issues;

	private final IssueLog log = new IssueLog(() -> this.issues, null);

	private Instant nextLog = START;

	@AfterEach
	void endTheLongRun() {
		this.shop.endStocktaking();
	}

	@Test
	void raisesNoErrorAndNoAlert() {
		start(release().handler(working("legacy").recurring(Recurrence.every(Duration.ofDays(1)))));
		day(1, this::sendTheNewsletter);
		day(2, this::cancelTheMonthlyRun);
		day(3, this::takeStockForHours);
		day(4, this::deployWithoutASchedule);
		day(5, this::importFromASlowPartner);
		day(6, this::pauseForMaintenance);
		day(7, () -> deploy(release()));

		SoftAssertions.assertSoftly((softly) -> {
			softly.assertThat(this.seen)
				.containsExactly("warning: 1 recurring job does not run", "warning: 1 × import is postponed",
						"warning: default is paused");
			softly.assertThat(this.logs.containing("Issue"))
				.map((line) -> line.replaceFirst("\\. .*| \\(.*", ""))
				.containsExactly("INFO Issue: 1 recurring job does not run",
						"INFO Issue has ended: 1 recurring job does not run", "WARN Issue: 1 × import is postponed",
						"INFO Issue has ended: 1 × import is postponed", "INFO Issue: default is paused",
						"INFO Issue has ended: default is paused");
			softly.assertThat(this.logs.containing("ERROR ")).isEmpty();
			softly.assertThat(this.logs.warnings())
				.filteredOn((line) -> !line.startsWith("Issue"))
				.allMatch((line) -> line.contains(ConnectException.class.getName()));
			softly.assertThat(this.alerts.fired()).isEmpty();
			softly.assertThat(this.shop.finished()).containsAllEntriesOf(this.enqueued).doesNotContainKey("invoices");
		});

		assertThatRealTroubleWouldHaveAlerted();
	}

	private void assertThatRealTroubleWouldHaveAlerted() {
		enqueue("misspelled", 1, PLAIN);
		jump(Duration.ofMinutes(3));
		assertThat(this.alerts.fired()).containsExactly("WorkhorseWorkFails: unhandled");
	}

	private void day(int day, Runnable event) {
		UUID order = this.web.queue().enqueue("order", 25 * day);
		enqueue("mail", 3 * HealthyShop.MAILS_A_MINUTE, PLAIN.queue("mail"));
		enqueue("hook", 5, PLAIN.queue("hooks").concurrencyKey("partner"));
		enqueue("index", 13, PLAIN);
		enqueue("export", (day < 7) ? 1 : 0, PLAIN);
		EnqueueOptions account = PLAIN.queue("ledger").concurrencyKey("account-" + day);
		enqueue("trial", (day < 5) ? 1 : 0, account);
		enqueue("booking", 2, account);
		pass(Duration.ofSeconds(150));
		jump(QUIET_STEP);

		this.web.workflows().signal(order, "approval", true);
		this.enqueued.merge("order", 1, Integer::sum);
		pass(STEP.multipliedBy(2));
		event.run();
		Instant midnight = START.plus(Duration.ofDays(day));
		while (now().isBefore(midnight)) {
			Loops.of(this.fleet.nodes().get(0)).maintain();
			jump(Collections.min(List.of(QUIET_STEP, Duration.between(now(), midnight))));
		}
	}

	private void sendTheNewsletter() {
		enqueue("newsletter", 500, PLAIN);
		pass(STEP);
		assertThat(this.web.jobs().countAwaitingRetry()).containsEntry("default", 10L);
		pass(STEP.multipliedBy(3));
	}

	private void cancelTheMonthlyRun() {
		this.web.jobs().cancel(this.web.recurringJobs().find("invoices").orElseThrow().lastJob().id(), ADA);
	}

	private void takeStockForHours() {
		this.shop.beginStocktaking();
		for (int shelf = 0; shelf < 3; shelf++) {
			this.fleet.jump(Duration.ofHours(2));
			this.shop.reportProgress(shelf);
			Loops.of(this.fleet.nodes().get(0)).step(ProgressWriter.class);
			look();
		}
		assertThat(this.web.recurringJobs().find("stock").orElseThrow().skipped()).isEqualTo(2);
		int runs = this.shop.finished().get("stock");
		this.shop.endStocktaking();
		this.fleet.workUntil(() -> this.shop.finished().get("stock") > runs);
	}

	private void deployWithoutASchedule() {
		deploy(release());
		jump(QUIET_STEP);
		pass(STEP.multipliedBy(3));
		assertThat(this.web.recurringJobs().remove("legacy", ADA)).isTrue();
	}

	// Stored facts cannot tell this poller from a provider that refuses the job.
	private void importFromASlowPartner() {
		enqueue("booking", 1, PLAIN.after(this.web.queue().enqueue("import", 1)));
		pass(Duration.ofMinutes(2));
	}

	private void pauseForMaintenance() {
		this.web.jobs().pause("default", ADA);
		enqueue("booking", 1, PLAIN.after(this.web.queue().enqueue("parcel", 1)));
		jump(QUIET_STEP);
		jump(QUIET_STEP);
		this.web.jobs().resume("default");
		pass(STEP);
	}

	private WorkhorseBuilder release() {
		return this.shop.release(this.database.builder());
	}

	// The nodes' own logs would look while the clock jumps.
	private void start(WorkhorseBuilder release) {
		this.fleet.start(release);
		this.fleet.kill(IssueLog.class);
	}

	private void deploy(WorkhorseBuilder release) {
		Workhorse old = this.fleet.nodes().get(0);
		enqueue("mail", 2 * HealthyShop.MAILS_A_MINUTE, PLAIN.queue("mail"));
		start(release);
		pass(STEP.multipliedBy(2));
		this.fleet.stop(old);
		pass(STEP.multipliedBy(8));
	}

	private void enqueue(String type, int jobs, EnqueueOptions options) {
		int last = this.enqueued.merge(type, jobs, Integer::sum);
		this.database.transaction()
			.executeWithoutResult((status) -> IntStream.rangeClosed(last - jobs + 1, last)
				.forEach((number) -> this.web.queue().enqueue(type, number, options)));
	}

	private void pass(Duration time) {
		for (long step = 0; step < time.dividedBy(STEP); step++) {
			this.fleet.pass(STEP);
			look();
		}
	}

	private void jump(Duration time) {
		this.fleet.jump(time.minus(STEP));
		this.fleet.storeFigures();
		look();
	}

	private void look() {
		finishWhatCanRun();
		Instant now = now();
		this.issues = this.web.jobs().issues();
		this.issues.items()
			.forEach((issue) -> this.seen.add((issue.isError() ? "error: " : "warning: ") + issue.summary()));
		this.alerts.look(this.issues.items(), now);
		if (!now.isBefore(this.nextLog)) {
			this.nextLog = now.plus(this.log.runOnce());
		}
	}

	private void finishWhatCanRun() {
		String before;
		do {
			before = runs();
			this.fleet.work();
		}
		while (!runs().equals(before));
	}

	private String runs() {
		return this.database.jdbc()
			.queryForObject(
					"select concat(string_agg(concat(job_id, state, fence), '' order by job_id)) from workhorse.job_run",
					String.class);
	}

	private Instant now() {
		return this.database.clock().now();
	}

}
