package dev.workhorse.autoconfigure.actuate;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;

import com.zaxxer.hikari.HikariDataSource;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.Queue;
import dev.workhorse.RetryPolicy;
import dev.workhorse.autoconfigure.TestJobStore;
import dev.workhorse.conductor.Conductor;
import dev.workhorse.conductor.InvokeOptions;
import dev.workhorse.handler.EventMatch;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.handler.RetryLaterException;
import dev.workhorse.internal.operations.attention.NextStep;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.BulkAction;
import dev.workhorse.operations.Issue;
import dev.workhorse.operations.JobFilter;
import dev.workhorse.operations.JobSearch;
import dev.workhorse.operations.JobState;
import dev.workhorse.operations.Jobs;
import dev.workhorse.recurring.Recurrence;
import dev.workhorse.recurring.RecurringJobs;
import dev.workhorse.testsupport.Browser;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.Polling;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.postgresql.PGConnection;

import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.jdbc.core.JdbcTemplate;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Causes each kind of trouble, and does only what its next step says. Then each mail must
 * have been sent once, and no issue may be left. A test reads the step on a web node's
 * page, unless it presses no button and another test shows the same kind of row.
 */
@Tag(Kind.BROWSER)
class NextStepsIntegrationTests {

	@RegisterExtension
	private static final PageFixture page = new PageFixture(WebNode.class, "workhorse.worker.enabled=false",
			"spring.datasource.hikari.maximum-pool-size=12");

	private static final Duration MINUTE = Duration.ofMinutes(1);

	private static final Duration HOUR = Duration.ofHours(1);

	private static final Duration DAY = Duration.ofDays(1);

	private static final EnqueueOptions.Schedulable OPTIONS = EnqueueOptions.defaults();

	private static final EnqueueOptions KEYED = OPTIONS.concurrencyKey("acme");

	private static final Audit AUDIT = new Audit("bob", "maintenance");

	private static final String QUEUE = "workhorse.worker.queues.default.";

	private final HikariDataSource pool = page.bean(HikariDataSource.class);

	private final JdbcTemplate jdbc = page.bean(JdbcTemplate.class);

	private final Queue queue = page.bean(Queue.class);

	private final Jobs jobs = page.bean(Jobs.class);

	private final RecurringJobs schedules = page.bean(RecurringJobs.class);

	@AutoClose
	private final Deployment workers = new Deployment(this.pool);

	private final List<String> sent = new CopyOnWriteArrayList<>();

	private final CountDownLatch slowMail = new CountDownLatch(1);

	private final HandlerDefinition mail = mail("mail");

	private volatile Runnable provider = this::fail;

	private final Browser browser = page.browser();

	private final IssueEntries issues = new IssueEntries(page);

	private String advice;

	@Test
	void deadLettersRunAgainOrAreDismissed() throws Exception {
		deploy();
		await(send("ada", OPTIONS.maxAttempts(1)), JobState.FAILED);
		read("failed", NextStep.FAILED);
		repair();
		choose("Run 1 again");
		confirm("Run 1 job again");
		assertSent("ada");

		this.provider = this::fail;
		await(send("gone", OPTIONS.maxAttempts(1)), JobState.FAILED);
		read("failed", NextStep.FAILED);
		choose("View");
		act("Dismiss…", "Dismiss 1 job");
		assertSent("ada");
	}

	@Test
	void undoneDeadLetterStartsOver() throws Exception {
		this.workers.deploy(List.of(this.mail, HandlerDefinition.of("mail", String.class, (to, job) -> {
			job.failure().compensated();
			return null;
		}).asFailureHandler()));
		await(send("ada", OPTIONS.maxAttempts(1)), JobState.FAILED);
		awaitNoLiveJob();
		read("failed", NextStep.UNDONE);
		repair();
		choose("View");
		act("Start over…", "Start 1 job over");
		assertSent("ada");
	}

	@Test
	void dependentRunsWithItsDismissedPrerequisite() throws Exception {
		deploy();
		UUID first = send("ada", OPTIONS.maxAttempts(1));
		UUID second = await(send("bob", OPTIONS.after(first)), JobState.FAILED);
		this.jobs.dismiss(first, AUDIT);
		repair();
		read("failed", NextStep.PREREQUISITE_FAILED);
		choose("View");
		follow(second);
		follow(first);
		runAgain();
		assertSent("ada", "bob");
	}

	@Test
	void dependentOfAPurgedJobIsEnqueuedAnew() throws Exception {
		deploy();
		UUID second = send("bob", OPTIONS.after(send("ada", OPTIONS.delay(DAY))));
		purgeScheduledJobs();
		await(second, JobState.FAILED);
		repair();
		read("failed", NextStep.PREREQUISITE_FAILED);
		send("bob", OPTIONS);
		choose("View");
		act("Dismiss…", "Dismiss 1 job");
		assertSent("bob");
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void retryingJobsRunAtOnceOrAtTheirNextAttempt(boolean atOnce) throws Exception {
		deploy();
		String[] all = sendTen();
		read("retrying", NextStep.RETRYING);
		repair();
		if (atOnce) {
			choose("Retry all now");
			confirm("Run 10 jobs now");
		}
		else {
			this.workers.pass(DAY);
		}
		assertSent(all);
	}

	@Test
	void postponedJobsRunOnceTheProviderTakesThem() {
		this.provider = this::refuse;
		deploy();
		String[] all = sendTen();
		this.issues.await("retrying", NextStep.POSTPONED);
		repair();
		this.workers.pass(HOUR.multipliedBy(2));
		assertSent(all);
	}

	@Test
	void jobsThatPollRaiseNoIssueOnceTheySleep() {
		this.provider = this::refuse;
		deploy();
		String[] all = sendTen();
		this.issues.await("retrying", NextStep.POSTPONED);
		letTheJobsSleep();
		assertSent(all);
	}

	@ParameterizedTest
	@CsvSource({ "FAILING", "POSTPONED" })
	void latestRequestOfAFailingKeyRunsAfterTheRepair(NextStep step) throws Exception {
		deploy();
		sendFourVersions((step == NextStep.FAILING) ? this::fail : this::refuse);
		read("failing", step);
		repair();
		this.workers.pass(DAY);
		assertSent("v4");
	}

	@Test
	void keyThatPollsRaisesNoIssueOnceItsJobSleeps() {
		deploy();
		sendFourVersions(this::refuse);
		this.issues.await("failing", NextStep.POSTPONED);
		letTheJobsSleep();
		assertSent("v4");
	}

	@Test
	void stuckWorkflowGoesOnWhenItsFailedJobRunsAgain() throws Exception {
		deploy();
		UUID first = send("ada", OPTIONS.maxAttempts(1));
		send("report", OPTIONS.after(first, send("bob", OPTIONS.delay(HOUR))));
		await(first, JobState.FAILED);
		read("stuck-workflows", NextStep.STUCK_WORKFLOWS);
		repair();
		choose("View");
		follow(first);
		runAgain();
		await(first, JobState.SUCCEEDED);
		this.workers.pass(HOUR);
		assertSent("ada", "bob", "report");
	}

	@Test
	void stuckWorkflowGoesOnWhenItsRetryingJobIsRepaired() {
		deploy();
		send("report", OPTIONS.after(send("ada", OPTIONS)));
		this.issues.await("stuck-workflows", NextStep.STUCK_WORKFLOWS);
		repair();
		this.workers.pass(DAY);
		assertSent("ada", "report");
	}

	@Test
	void pausedQueueIsResumed() throws Exception {
		repair();
		this.jobs.pause("default", AUDIT);
		deploy();
		send("ada", OPTIONS);
		readPause(NextStep.PAUSED_BY_OPERATOR);
		resume();
		assertSent("ada");
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void timedPauseEndsEarlierOrByItself(boolean earlier) throws Exception {
		repair();
		this.jobs.pause("default", this.workers.now().plus(HOUR), AUDIT);
		deploy();
		send("ada", OPTIONS);
		readPause(NextStep.PAUSED_UNTIL);
		if (earlier) {
			resume();
		}
		else {
			this.workers.pass(DAY);
		}
		assertSent("ada");
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void queueThatItsBreakerOrAHandlerHasPausedResumesAfterTheRepair(boolean breaker) throws Exception {
		this.provider = (breaker) ? this::fail : () -> {
			throw RetryLaterException.pausingQueue("503", HOUR);
		};
		deploy(QUEUE + "pause-after-failures=" + ((breaker) ? 1 : 0));
		send("ada", OPTIONS);
		read("paused", NextStep.PAUSED_BY_FAILURES);
		send("bob", OPTIONS);
		repair();
		this.workers.pass(DAY);
		assertSent("ada", "bob");
	}

	@Test
	void firstWorkerIsStarted() throws Exception {
		repair();
		send("ada", OPTIONS);
		send("bob", OPTIONS.delay(MINUTE));
		this.workers.pass(HOUR);
		this.issues.await("unhandled", NextStep.NO_WORKER);
		read("stalled", NextStep.NO_WORKER);
		deploy("workhorse.worker.enabled=true");
		assertSent("ada", "bob");
	}

	@Test
	void workerGoesOnWhenItsDatabaseMayWriteAgain() throws Exception {
		repair();
		send("ada", OPTIONS);
		setReadOnly(true);
		try {
			this.workers.start(List.of(this.mail), "workhorse.worker.connections=5");
			read("unhandled", NextStep.NO_WORKER);
			assertThat(this.browser.text()).doesNotContain("on time");
			this.workers.awaitFailingLoop("read-only transaction");
		}
		finally {
			setReadOnly(false);
		}
		assertSent("ada");
	}

	@Test
	void missingHandlerIsDeployedOrItsJobIsCancelled() throws Exception {
		repair();
		this.workers.deploy(List.of(mail("invoice")));
		send("ada", OPTIONS);
		this.issues.await("unhandled", NextStep.NO_HANDLER);
		deploy();
		assertSent("ada");

		this.queue.enqueue("telegram", "bob");
		read("unhandled", NextStep.NO_HANDLER);
		choose("View");
		act("Cancel…", "Cancel 1 job");
		assertSent("ada");
	}

	@Test
	void misspeltTypeGetsAHandler() {
		repair();
		deploy();
		this.queue.enqueue("mails", "ada");
		this.issues.await("unhandled", NextStep.MISSPELT_TYPE, "mail");
		this.workers.deploy(List.of(this.mail, mail("mails")));
		assertSent("ada");
	}

	@Test
	void queueThatAllNodesIgnoreGetsAConcurrency() {
		repair();
		deploy("workhorse.worker.queues.newsletters.concurrency=0");
		send("ada", OPTIONS.queue("newsletters"));
		this.issues.await("unhandled", NextStep.MOVABLE_UNSERVED, "newsletters");
		deploy("workhorse.worker.queues[newsletters].concurrency=1");
		assertSent("ada");
	}

	@Test
	void onlyQueueGetsAConcurrency() throws Exception {
		repair();
		deploy("workhorse.worker.queues.default.concurrency=0");
		send("ada", OPTIONS);
		read("unhandled", NextStep.UNSERVED_QUEUE, "default");
		assertThat(page.unfoldIssues()).doesNotContain("Move");
		deploy("workhorse.worker.queues[default].concurrency=1");
		assertSent("ada");
	}

	@Test
	void misspeltQueueGetsAConcurrency() {
		repair();
		deploy();
		send("ada", OPTIONS.queue("defaults"));
		this.issues.await("unhandled", NextStep.MISSPELT_QUEUE, "defaults", "default");
		deploy("workhorse.worker.queues[defaults].concurrency=1");
		assertSent("ada");
	}

	@Test
	void stalledJobRunsWhenALongTransactionIsEnded() throws Exception {
		repair();
		deploy();
		send("ada", OPTIONS.delay(HOUR));
		try (Connection forgotten = lock("job_run")) {
			this.workers.pass(DAY);
			this.issues.await("stalled", NextStep.STALLED);
			end(forgotten);
			assertSent("ada");
		}
	}

	@Test
	void lateJobRunsWhenALongTransactionIsEnded() throws Exception {
		repair();
		send("ada", OPTIONS);
		try (Connection forgotten = lock("job_run")) {
			deploy();
			this.workers.pass(MINUTE);
			read("late", NextStep.STALLED);
			end(forgotten);
			assertSent("ada");
		}
	}

	@ParameterizedTest
	@CsvSource({ "stalled, STALLED, ready", "late, STALLED, running" })
	void jobRunsWhenTheErrorOfAFailingLoopIsRepaired(String kind, NextStep step, String refusedState) {
		repair();
		deploy();
		send("ada", OPTIONS.delay(HOUR));
		this.jdbc.execute("alter table workhorse.job_run add constraint foreign_rule check (state <> '%s')"
			.formatted(refusedState));
		try {
			this.workers.pass(DAY);
			this.issues.await(kind, step);
			this.workers.awaitFailingLoop("foreign_rule");
		}
		finally {
			this.jdbc.execute("alter table workhorse.job_run drop constraint foreign_rule");
		}
		assertSent("ada");
	}

	@Test
	void lateQueueGetsAnotherNode() {
		fallBehind("concurrency=1");
		this.issues.await("late", NextStep.LATE);
		this.workers.add(List.of(this.mail));
		assertSentBesideTheSlowMail();
	}

	@ParameterizedTest
	@CsvSource({ "concurrency, LATE, Concurrency per node", "total-concurrency, LIMIT_REACHED, Total concurrency",
			"rate-limit, RATE_USED_UP, Total rate" })
	void limitOfALateQueueIsRaised(String limit, NextStep step, String field) throws Exception {
		fallBehind(limit + "=1");
		read("late", step, limit, 1, "24h");
		choose("Limits");
		this.browser.click("Change limits…");
		this.browser.fill(field, "5");
		confirm("Apply");
		assertSentBesideTheSlowMail();
	}

	@Test
	void orderedKeyGoesOnWhenItsFirstJobIsRepaired() throws Exception {
		deploy(QUEUE + "ordered=true");
		UUID first = send("ada", KEYED);
		awaitRetry();
		send("bob", KEYED);
		this.workers.pass(MINUTE);
		read("late", NextStep.ORDERED, first);
		follow(first);
		this.browser.awaitText("The mail server is down");
		repair();
		act("Run now…", "Run now");
		assertSent("ada", "bob");
	}

	@Test
	void jobThatWaitsForOneBehindItEndsWithoutTheOrder() {
		this.provider = () -> page.bean(Conductor.class).emit("mail.sent", "ada");
		HandlerDefinition order = HandlerDefinition.of("order", String.class,
				(name, job) -> this.sent.add(name + job.awaitEvent("mail", EventMatch.of("mail.sent"), String.class)));
		this.workers.deploy(List.of(this.mail, order), QUEUE + "ordered=true");
		UUID first = await(this.queue.enqueue("order", "order of ", KEYED), JobState.WAITING);
		send("ada", KEYED);
		this.workers.pass(MINUTE);
		this.issues.await("late", NextStep.ORDERED, first);
		this.workers.deploy(List.of(this.mail, order));
		assertSent("ada", "order of ada");
	}

	@ParameterizedTest
	@CsvSource({ "SCHEDULE_FAILING, true", "SCHEDULE_FAILING, false", "POSTPONED, false" })
	void scheduleSucceedsAfterTheRepairAtOnceOrAtItsNextRun(NextStep step, boolean atOnce) throws Exception {
		this.provider = (step == NextStep.SCHEDULE_FAILING) ? this::fail : this::refuse;
		deploy();
		schedule(Recurrence.every(Duration.ofMinutes(10)));
		failRuns(3, Duration.ofMinutes(10));
		read("recurring", step);
		repair();
		if (atOnce) {
			choose("View");
			act("Run now…", "Run now");
		}
		else {
			this.workers.pass(Duration.ofMinutes(10));
		}
		assertSent("team");
	}

	@Test
	void scheduleSucceedsWhenItsLastJobRunsAgain() throws Exception {
		this.workers.deploy(List.of(this.mail.maxAttempts(1)));
		schedule(Recurrence.every(DAY));
		this.workers.pass(DAY);
		awaitJobs(1);
		UUID last = await(this.schedules.find("digest").orElseThrow().lastJob().id(), JobState.FAILED);
		this.workers.pass(HOUR.multipliedBy(2));
		read("recurring", NextStep.SCHEDULE_FAILED);
		repair();
		choose("View");
		follow(last);
		runAgain();
		assertSent("team");
	}

	@Test
	void scheduleWhoseLastJobIsGoneRunsNow() throws Exception {
		this.workers.deploy(List.of(this.mail.retryPolicy(RetryPolicy.fixed(DAY.multipliedBy(7)))));
		schedule(Recurrence.every(DAY));
		failRuns(2, DAY);
		purgeScheduledJobs();
		this.workers.pass(HOUR.multipliedBy(2));
		read("recurring", NextStep.SCHEDULE_FAILED);
		repair();
		choose("View");
		act("Run now…", "Run now");
		assertSent("team");
	}

	@Test
	void overdueScheduleGetsAWorker() {
		repair();
		schedule(Recurrence.every(DAY));
		this.workers.pass(DAY.plus(HOUR));
		this.issues.await("recurring", NextStep.SCHEDULE_OVERDUE);
		deploy();
		assertSent("team");
	}

	@Test
	void overdueScheduleRunsWhenALongTransactionIsEnded() throws Exception {
		repair();
		deploy();
		schedule(Recurrence.every(DAY));
		try (Connection forgotten = lock("recurring_job")) {
			this.workers.pass(DAY.plus(HOUR));
			this.issues.await("recurring", NextStep.SCHEDULE_OVERDUE);
			end(forgotten);
			assertSent("team");
		}
	}

	@Test
	void overdueScheduleRunsWhenTheErrorOfAFailingLoopIsRepaired() {
		repair();
		deploy();
		schedule(Recurrence.every(DAY));
		this.jdbc
			.execute("alter table workhorse.recurring_job add constraint foreign_rule check (last_job_id is null)");
		try {
			this.workers.pass(DAY.plus(HOUR));
			this.issues.await("recurring", NextStep.SCHEDULE_OVERDUE);
			this.workers.awaitFailingLoop("foreign_rule");
		}
		finally {
			this.jdbc.execute("alter table workhorse.recurring_job drop constraint foreign_rule");
		}
		assertSent("team");
	}

	@Test
	void scheduleThatMissesItsRunsGetsAWorkerOrIsRemoved() throws Exception {
		repair();
		this.workers.deploy(List.of(mail("invoice")));
		schedule(Recurrence.every(DAY).catchUp(false));
		this.workers.pass(DAY.plus(HOUR));
		this.issues.await("recurring", NextStep.SCHEDULE_UNATTENDED);
		deploy();
		passUntilTheNextRun();
		assertSent("team");

		this.workers.deploy(List.of(mail("invoice")));
		this.workers.pass(DAY.plus(HOUR));
		read("recurring", NextStep.SCHEDULE_UNATTENDED);
		choose("View");
		act("Remove…", "Remove");
		assertSent("team");
	}

	@Test
	void scheduleThatIsPlannedTooFarAheadRunsNowAndThenOnTime() throws Exception {
		repair();
		this.workers.pass(DAY.multipliedBy(30));
		schedule(Recurrence.every(DAY));
		deploy();
		await(send("ada", OPTIONS), JobState.SUCCEEDED);
		// The worker stores its counts when it stops, so the overview meets future ones.
		this.workers.stop();
		this.workers.pass(DAY.multipliedBy(-30));
		deploy();
		read("recurring", NextStep.SCHEDULE_TOO_FAR_AHEAD);
		choose("View");
		act("Run now…", "Run now");
		assertSent("ada", "team");
		this.workers.pass(DAY);
		assertSent("ada", "team", "team");
	}

	@Test
	void pausedScheduleIsResumed() throws Exception {
		repair();
		deploy();
		schedule(Recurrence.every(DAY));
		this.schedules.pause("digest", AUDIT);
		read("paused", NextStep.SCHEDULES_PAUSED, "digest");
		choose("View");
		resume();
		this.browser.awaitText("digest was resumed.");
		passUntilTheNextRun();
		assertSent("team");
	}

	@Test
	void scheduleThatAReleaseHasLostIsDeployedAgainOrRemoved() throws Exception {
		List<HandlerDefinition> release = List
			.of(HandlerDefinition.of("digest", String.class, (none, job) -> this.sent.add("team"))
				.recurring(Recurrence.every(DAY)));
		this.workers.deploy(release);
		loseTheSchedule();
		this.workers.deploy(release);
		passUntilTheNextRun();
		assertSent("team");

		loseTheSchedule();
		choose("View");
		act("Remove…", "Remove");
		assertSent("team");
	}

	@Test
	void scheduleWhoseWorkersAreAllDownIsNotOfferedForRemoval() throws Exception {
		List<HandlerDefinition> release = List
			.of(HandlerDefinition.of("digest", String.class, (none, job) -> this.sent.add("team"))
				.recurring(Recurrence.every(DAY)));
		this.workers.deploy(release);
		awaitTrue("select count(*) = 1 from workhorse.recurring_job");
		this.workers.stop();
		this.workers.pass(DAY.plus(HOUR));
		read("recurring", NextStep.SCHEDULE_OVERDUE);
		choose("View");
		assertThat(this.browser.awaitText("every 24h")).doesNotContain("No running node declares it", "Remove…");
		this.workers.deploy(release);
		assertSent("team");
	}

	@Test
	void harmfulTypeStopsWithItsQueueAndIsRescheduledSoThatOthersGoOn() throws Exception {
		List<HandlerDefinition> handlers = List.of(this.mail, mail("invoice"));
		repair();
		this.workers.deploy(handlers, QUEUE + "ordered=true");
		UUID running = await(send("slow", OPTIONS), JobState.RUNNING);

		page.open("queue/default");
		act("Pause…", "Pause");
		this.browser.awaitText("Paused since");
		UUID waiting = send("ada", KEYED);
		UUID invoice = this.queue.enqueue("invoice", "invoice", KEYED);
		UUID delayed = send("delayed", OPTIONS.delay(MINUTE.multipliedBy(10)));
		UUID expiring = send("expiring", OPTIONS.deadline(this.workers.now().plus(MINUTE)));
		assertThat(this.jobs.find(running).orElseThrow().state()).isEqualTo(JobState.RUNNING);
		page.open("jobs?type=mail");
		act("Abort and run again…", "Abort 1 job and run again");
		await(running, JobState.READY);

		this.workers.deploy(handlers, QUEUE + "ordered=true", "workhorse.worker.queues.other.concurrency=1");
		await(this.queue.enqueue("invoice", "other queue", OPTIONS.queue("other")), JobState.SUCCEEDED);
		this.workers.pass(MINUTE.multipliedBy(2));
		assertThat(this.sent).as("after the restart").containsExactly("other queue");

		page.open("jobs?type=mail").click("ready");
		this.browser.awaitText("3 jobs found.");
		this.browser.click("Reschedule…");
		this.browser.awaitText("Run at");
		this.browser.run("document.querySelector('dialog[open] [name=runAt]').value = '2030-01-03T00:00'");
		act("Continue", "Reschedule 2 jobs");
		page.open("queue/default");
		resume();
		await(invoice, JobState.SUCCEEDED);
		await(expiring, JobState.FAILED);
		this.jobs.dismiss(expiring, AUDIT);
		await(send("new", OPTIONS), JobState.SUCCEEDED);
		this.workers.pass(HOUR);
		await(delayed, JobState.SUCCEEDED);
		assertThat(List.of(running, waiting)).extracting((job) -> this.jobs.find(job).orElseThrow().state())
			.containsOnly(JobState.SCHEDULED);

		this.slowMail.countDown();
		this.workers.deploy(handlers, QUEUE + "ordered=true");
		this.workers.pass(DAY.multipliedBy(3));
		assertSent("other queue", "invoice", "new", "delayed", "slow", "ada");
	}

	private void loseTheSchedule() throws Exception {
		deploy();
		this.workers.pass(Duration.ofMinutes(5));
		read("paused", NextStep.SCHEDULES_UNDECLARED, "digest");
	}

	private HandlerDefinition mail(String type) {
		return HandlerDefinition.of(type, String.class, (to, job) -> {
			this.provider.run();
			if (to.equals("slow")) {
				this.slowMail.await();
			}
			this.sent.add(to);
			return to;
		}).retryPolicy(RetryPolicy.fixed(HOUR));
	}

	private void deploy(String... properties) {
		this.workers.deploy(List.of(this.mail), properties);
	}

	private void fail() {
		throw new IllegalStateException("The mail server is down");
	}

	private void refuse() {
		throw RetryLaterException.withoutAttempt("429", HOUR);
	}

	private void repair() {
		this.provider = () -> {
		};
	}

	private UUID send(String to, EnqueueOptions options) {
		return this.queue.enqueue("mail", to, options);
	}

	private String[] sendTen() {
		String[] all = IntStream.range(0, 10).mapToObj((i) -> "customer " + i).toArray(String[]::new);
		List.of(all).forEach((to) -> send(to, OPTIONS));
		return all;
	}

	// The third version always fails, because the issue needs a replaced failure.
	private void sendFourVersions(Runnable otherVersions) {
		for (String version : List.of("v1", "v2", "v3", "v4")) {
			this.provider = (version.equals("v3")) ? this::fail : otherVersions;
			page.bean(Conductor.class).invoke("mail", version, InvokeOptions.latest("acme"));
			awaitRetry();
		}
	}

	/**
	 * Deploy a handler that sleeps instead of postponing, see that the sleeping jobs
	 * raise no issue, and let them wake up.
	 */
	private void letTheJobsSleep() {
		this.workers.deploy(List.of(HandlerDefinition.of("mail", String.class, (to, job) -> {
			job.sleep("until it is ready", DAY);
			return this.sent.add(to);
		})));
		this.workers.pass(HOUR.multipliedBy(2));
		awaitTrue("select bool_and(state = 'waiting') from workhorse.job_run");
		assertThat(this.jobs.issues().items()).isEmpty();
		this.workers.pass(DAY);
	}

	private void schedule(Recurrence recurrence) {
		this.schedules.put("digest", "mail", "team", recurrence);
	}

	private void failRuns(int runs, Duration interval) {
		for (int run = 1; run <= runs; run++) {
			this.workers.pass(interval);
			awaitJobs(run);
			awaitRetry();
		}
	}

	private void purgeScheduledJobs() {
		JobSearch scheduled = JobSearch.of(JobFilter.all().in(JobState.SCHEDULED));
		this.jobs.completeBulk(this.jobs.prepareBulk(BulkAction.purge(), scheduled).id(), AUDIT);
	}

	private void passUntilTheNextRun() {
		this.workers.pass(Duration.between(this.workers.now(),
				this.schedules.find("digest").orElseThrow().nextTimes().get(0).plusSeconds(1)));
	}

	/**
	 * Let a mail become late behind a slow one that takes its usual time.
	 */
	private void fallBehind(String limit) {
		repair();
		this.jdbc.update("""
				insert into workhorse.longest_run (type, run_ms, noted_at) values ('mail', ?, workhorse.clock())
				on conflict (type) do update set run_ms = excluded.run_ms, noted_at = excluded.noted_at""",
				HOUR.toMillis());
		UUID slow = send("slow", KEYED);
		this.workers.pass(MINUTE);
		send("ada", KEYED);
		this.workers.pass(MINUTE);
		deploy(QUEUE + limit, QUEUE + "rate-period=1d", QUEUE + "rate-period-per-key=1d");
		await(slow, JobState.RUNNING);
	}

	private void assertSentBesideTheSlowMail() {
		Polling.await("the late mail").until(() -> this.sent, List.of("ada")::equals);
		this.slowMail.countDown();
		assertSent("ada", "slow");
	}

	private Connection lock(String table) throws SQLException {
		Connection connection = DriverManager.getConnection(this.pool.getJdbcUrl());
		try (Statement statement = connection.createStatement()) {
			statement.execute("begin; select from workhorse.%s for update".formatted(table));
		}
		return connection;
	}

	private void end(Connection transaction) throws SQLException {
		this.jdbc.execute(
				"select pg_terminate_backend(%d)".formatted(transaction.unwrap(PGConnection.class).getBackendPID()));
	}

	private void setReadOnly(boolean readOnly) {
		this.jdbc.execute("begin read write; alter database %s set default_transaction_read_only = %s; commit"
			.formatted(this.jdbc.queryForObject("select current_database()", String.class), readOnly));
		this.pool.getHikariPoolMXBean().softEvictConnections();
	}

	private UUID await(UUID job, JobState state) {
		return TestJobStore.awaitState(page.context(), job, state).id();
	}

	private void awaitJobs(int jobs) {
		awaitTrue("select count(*) = %d from workhorse.job".formatted(jobs));
	}

	private void awaitRetry() {
		awaitTrue("select bool_and(state = 'scheduled' and run_at > workhorse.clock()) is true from workhorse.job_run");
	}

	private void awaitNoLiveJob() {
		awaitTrue("select count(*) = 0 from workhorse.job_run");
	}

	private void awaitTrue(String query) {
		Polling.await(query).until(() -> this.jdbc.queryForObject(query, Boolean.class));
	}

	/**
	 * Wait for an issue, and read its next step on the overview.
	 */
	private void read(String kind, NextStep step, Object... arguments) throws Exception {
		this.advice = this.issues.read(kind, step, arguments);
	}

	private void readPause(NextStep step) throws Exception {
		assertThat(this.jobs.issues().items()).extracting(Issue::nextStep).containsExactly(step.text());
		assertThat(page.open("").awaitText("Some work is paused")).contains("Paused: 1 queue.", "the queue default")
			.containsOnlyOnce("bob: maintenance");
	}

	/**
	 * Click a button of the issue that was read last.
	 */
	private void choose(String button) throws Exception {
		this.issues.choose(button);
		if (button.equals("View")) {
			Polling.await("the next view").until(() -> !this.browser.text().contains(this.advice));
		}
	}

	/**
	 * Click a link to a job, and wait for its view.
	 */
	private void follow(UUID job) {
		Polling.await("a link to the job")
			.until(() -> this.browser
				.run("""
						[...document.querySelectorAll('a[href$="job=%s"]')].some((link) => (link.click(), true))"""
					.formatted(job))
				.asBoolean());
		Polling.await("the job").until(() -> this.browser.run("document.title").asText().contains(job.toString()));
	}

	private void runAgain() throws Exception {
		act("Run again…", "Run again");
	}

	private void resume() throws Exception {
		this.browser.click("Resume…");
		page.confirmWithoutReason("Resume");
	}

	private void act(String button, String confirmation) throws Exception {
		this.browser.click(button);
		confirm(confirmation);
	}

	// The tab would continue an action on many jobs whose dialog is still open.
	private void confirm(String button) throws Exception {
		page.confirm(button);
		if (this.browser.run("Boolean(document.querySelector('dialog[open] .bulk-scope'))").asBoolean()) {
			this.browser.click("Close");
		}
	}

	private void assertSent(String... mails) {
		Polling.await("the mails").untilAsserted(() -> assertThat(this.sent).containsExactlyInAnyOrder(mails));
		awaitNoLiveJob();
		Polling.await("the end of all issues").until(() -> this.jobs.issues().items(), List::isEmpty);
		assertThat(this.sent).containsExactlyInAnyOrder(mails);
	}

	@SpringBootConfiguration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class WebNode {

	}

}
