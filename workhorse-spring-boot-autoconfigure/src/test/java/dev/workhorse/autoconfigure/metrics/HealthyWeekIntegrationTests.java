package dev.workhorse.autoconfigure.metrics;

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
import dev.workhorse.Idempotency;
import dev.workhorse.autoconfigure.TestJobStore;
import dev.workhorse.autoconfigure.internal.AllIssues;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.internal.activity.PostgresActivity;
import dev.workhorse.internal.operations.attention.IssueLog;
import dev.workhorse.internal.operations.attention.IssueWatch;
import dev.workhorse.internal.operations.reports.Internals;
import dev.workhorse.internal.worker.recording.ProgressWriter;
import dev.workhorse.operations.Audit;
import dev.workhorse.recurring.Recurrence;
import dev.workhorse.runtime.SteppedWorkers;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.runtime.WorkhorseBuilder;
import dev.workhorse.testsupport.DatabaseClock;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.Polling;
import dev.workhorse.testsupport.TestDatabase;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs the {@link HealthyShop} for seven days. Each day has a few busy minutes in steps
 * of ten seconds, and quiet hours in which the clock jumps. After each step, it reads the
 * issues as the page and the log do, and applies the shipped alerts to a scrape of the
 * application's meters.
 */
@Tag(Kind.PROCESS)
class HealthyWeekIntegrationTests {

	private static final Instant START = Instant.parse("2030-01-01T00:00:05Z");

	private static final Duration STEP = Duration.ofSeconds(10);

	private static final Duration QUIET_STEP = Duration.ofHours(4);

	private static final Audit ADA = new Audit("ada", "as agreed");

	private static final EnqueueOptions.Schedulable PLAIN = EnqueueOptions.defaults();

	@AutoClose
	private static final TestDatabase database = TestJobStore.migratedDatabase();

	private final JdbcTemplate jdbc = new JdbcTemplate(database.dataSource());

	private final DatabaseClock clock = DatabaseClock.install(database.dataSource());

	private final SteppedWorkers workers = new SteppedWorkers(this.clock);

	private final HealthyShop shop = new HealthyShop(this.workers);

	private final PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);

	private final WorkhorseMetrics counters = new WorkhorseMetrics(this.registry);

	private final Workhorse web = node().build();

	private final AllIssues allIssues = new AllIssues(this.web);

	// The long interval keeps the gauges from becoming NaN on a slow machine.
	private final JobStatisticsPoller gauges = new JobStatisticsPoller(this.web, this.allIssues, this.registry,
			new WorkhorseMetricsProperties(Duration.ofDays(1), false));

	@AutoClose
	private final NewLogLines logs = new NewLogLines();

	private final ShippedAlerts alerts = new ShippedAlerts(START);

	private final Set<String> seen = new TreeSet<>();

	private final Map<String, Integer> enqueued = new HashMap<>();

	private final IssueLog log = new IssueLog(Internals.of(this.web).reports().issueWatch(), IssueWatch.MAX_AGE, null);

	private Instant nextLog = START;

	@AfterEach
	void stopTheWorkers() {
		this.shop.endStocktaking();
		this.workers.close();
	}

	@Test
	void raisesNoErrorAndNoCriticalAlert() {
		this.clock.freezeAt(START);
		this.workers.start(release().handler(HandlerDefinition.of("legacy", String.class, (none, job) -> none)
			.recurring(Recurrence.every(Duration.ofDays(1)))));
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
			softly.assertThat(this.logs.containing("WARN "))
				.filteredOn((line) -> !line.startsWith("WARN Issue"))
				.allMatch((line) -> line.contains(ConnectException.class.getName()));
			// These warnings are due, because the pause for maintenance has no end, and a
			// deployment drops a schedule.
			softly.assertThat(this.alerts.fired())
				.containsExactly("WorkhorsePauseForgotten", "WorkhorseScheduleStopped");
			softly.assertThat(this.registry.scrape())
				.contains("\nworkhorse_keys{", "\nworkhorse_vacuum_held_seconds ", "\nworkhorse_dead_letters_total{");
			softly.assertThat(this.shop.finished()).containsAllEntriesOf(this.enqueued).doesNotContainKey("invoices");
		});

		assertThatRealTroubleWouldHaveAlerted();
	}

	private void assertThatRealTroubleWouldHaveAlerted() {
		this.web.queue().enqueue("booking", 50, PLAIN.maxAttempts(1));
		jump(Duration.ofMinutes(3));
		assertThat(this.alerts.fired()).contains("WorkhorseDeadLetters", "WorkhorseSomeJobsFail");

		this.workers.stopOldest();
		jump(Duration.ofMinutes(3));
		assertThat(this.alerts.fired()).contains("WorkhorseNoWorker");
	}

	private void day(int day, Runnable event) {
		UUID order = this.web.queue().enqueue("order", 25 * day);
		enqueue("mail", 3 * HealthyShop.MAILS_A_MINUTE, PLAIN.queue("mail"));
		enqueue("hook", 5, PLAIN.queue("hooks").concurrencyKey("partner"));
		enqueue("hook", 1, EnqueueOptions.idempotency(Idempotency.key("delivery-" + day)));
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
			this.workers.maintain();
			jump(Collections.min(List.of(QUIET_STEP, Duration.between(now(), midnight))));
		}
	}

	private void sendTheNewsletter() {
		enqueue("newsletter", 500, PLAIN);
		pass(STEP);
		assertThat(Internals.of(this.web).jobs().countAwaitingRetry()).containsEntry("default", 10L);
		pass(STEP.multipliedBy(3));
	}

	private void cancelTheMonthlyRun() {
		this.web.jobs().cancel(this.web.recurringJobs().find("invoices").orElseThrow().lastJob().id(), ADA);
	}

	private void takeStockForHours() {
		this.shop.beginStocktaking();
		for (int shelf = 0; shelf < 3; shelf++) {
			moveClock(Duration.ofHours(2));
			this.shop.reportProgress(shelf);
			this.workers.step(ProgressWriter.class);
			look();
		}
		assertThat(this.web.recurringJobs().find("stock").orElseThrow().skipped()).isEqualTo(2);
		int runs = this.shop.finished().get("stock");
		this.shop.endStocktaking();
		Polling.await("the end of the run").until(() -> this.shop.finished().get("stock") > runs);
		this.workers.work();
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
		return this.shop.release(node());
	}

	private WorkhorseBuilder node() {
		return Workhorse.builder(database.dataSource()).listener(this.counters);
	}

	private void deploy(WorkhorseBuilder release) {
		enqueue("mail", 2 * HealthyShop.MAILS_A_MINUTE, PLAIN.queue("mail"));
		this.workers.start(release);
		pass(STEP.multipliedBy(2));
		this.workers.stopOldest();
		pass(STEP.multipliedBy(8));
	}

	private void enqueue(String type, int jobs, EnqueueOptions options) {
		int last = this.enqueued.merge(type, jobs, Integer::sum);
		new TransactionTemplate(new DataSourceTransactionManager(database.dataSource()))
			.executeWithoutResult((status) -> IntStream.rangeClosed(last - jobs + 1, last)
				.forEach((number) -> this.web.queue().enqueue(type, number, options)));
	}

	private void pass(Duration time) {
		for (long step = 0; step < time.dividedBy(STEP); step++) {
			this.workers.pass(STEP);
			look();
		}
	}

	private void jump(Duration time) {
		moveClock(time.minus(STEP));
		this.workers.step(PostgresActivity.class);
		look();
	}

	// Extends the leases first, so that the nodes and their jobs keep them.
	private void moveClock(Duration time) {
		this.jdbc.update("""
				with nodes as (update workhorse.worker set alive_until = alive_until + ? * interval '1 second')
				update workhorse.job_run set lease_until = lease_until + ? * interval '1 second'
				where state = 'running'""", time.toSeconds(), time.toSeconds());
		this.clock.advance(time);
		this.workers.pass(STEP);
	}

	private void look() {
		finishWhatCanRun();
		Instant now = now();
		this.allIssues.readAndCache()
			.issues()
			.forEach((found) -> this.seen.add(found.issue().severity() + ": " + found.issue().summary()));
		this.alerts.evaluate(scrape(), now);
		if (!now.isBefore(this.nextLog)) {
			this.nextLog = now.plus(this.log.runOnce());
		}
	}

	// Refreshes the shared counts first, which the poller would reuse for its interval.
	private String scrape() {
		Internals.of(this.web).jobs().statistics(Duration.ZERO);
		this.gauges.poll();
		return this.registry.scrape();
	}

	private void finishWhatCanRun() {
		String before;
		do {
			before = runs();
			this.workers.work();
		}
		while (!runs().equals(before));
	}

	private String runs() {
		return this.jdbc.queryForObject(
				"select concat(string_agg(concat(job_id, state, fence), '' order by job_id)) from workhorse.job_run",
				String.class);
	}

	private Instant now() {
		return this.clock.now();
	}

}
