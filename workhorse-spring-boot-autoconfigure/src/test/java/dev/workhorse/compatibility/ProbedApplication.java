package dev.workhorse.compatibility;

import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;

import dev.workhorse.EnqueueOptions;
import dev.workhorse.Idempotency;
import dev.workhorse.Queue;
import dev.workhorse.conductor.InvokeOptions;
import dev.workhorse.handler.JobContext;
import dev.workhorse.handler.JobHandler;
import dev.workhorse.handler.PermanentFailureException;
import dev.workhorse.handler.RetryLaterException;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.JobFilter;
import dev.workhorse.operations.JobState;
import dev.workhorse.operations.QueuePart;
import dev.workhorse.recurring.Recurrence;
import dev.workhorse.recurring.RecurringJob;
import dev.workhorse.recurring.RecurringJobs;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.Polling;

import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;

/**
 * An application with jobs that make the members of responses and the meters appear. The
 * released lists contain its names and results, so only add to what it does.
 */
@SpringBootConfiguration(proxyBeanMethods = false)
@EnableAutoConfiguration
@RestController
class ProbedApplication {

	static final Duration PATIENCE = Duration.ofMinutes(1);

	private static final Duration DAY = Duration.ofDays(1);

	private final Map<String, UUID> ids = new TreeMap<>();

	private final CountDownLatch finish = new CountDownLatch(1);

	private final Workhorse workhorse;

	private final JdbcTemplate jdbc;

	ProbedApplication(Workhorse workhorse, JdbcTemplate jdbc) {
		this.jdbc = jdbc;
		this.workhorse = workhorse;
	}

	/**
	 * Create the jobs and wait until they are at rest.
	 * @return their ids by name
	 */
	Map<String, UUID> createJobs() {
		Queue queue = this.workhorse.queue();
		EnqueueOptions keyed = EnqueueOptions.idempotencyKey("a key with a preview").tags("tag");
		add("succeeded", JobState.SUCCEEDED, queue.enqueue("good", 1, keyed));
		queue.enqueue("good", 1, keyed);
		add("failed", JobState.FAILED, queue.enqueue("bad", 1, EnqueueOptions.defaults().tags("tag")));
		add("running", JobState.RUNNING, queue.enqueue("slow", 1));
		add("waiting", JobState.WAITING, queue.enqueue("durable", 1));
		add("child", JobState.READY,
				this.workhorse.jobs().list(JobFilter.all().ofType("child"), null, 1).items().get(0).id());
		add("ready", JobState.READY,
				queue.enqueue("unhandled", 1, EnqueueOptions.idempotencyKey("ready").queue("idle")));
		add("scheduled", JobState.SCHEDULED,
				queue.enqueue("unhandled", 1, EnqueueOptions.defaults().queue("idle").runAt(Instant.now().plus(DAY))));
		add("invoked", JobState.SUCCEEDED,
				this.workhorse.conductor().invoke("good", 1, InvokeOptions.dedupeKey("one")));
		this.workhorse.conductor().emit("opened", 1);
		this.workhorse.jobs().pause("maintenance", Instant.now().plus(DAY), new Audit("operator", "test"));
		this.workhorse.jobs()
			.partPauses()
			.pause(QueuePart.ofType("suspended", "unhandled"), new Audit("operator", "test"));
		queue.enqueue("unhandled", 1, EnqueueOptions.defaults().queue("suspended"));
		createRecurringJobs();
		this.jdbc.update("""
				insert into workhorse.job_event (job_id, at, kind, attempt, details)
				values (?, now(), 'postponed', 1,
				  '{"type": "Busy", "cause": "Down", "message": "503", "times": 1, "since": "2020-01-01Z"}')""",
				postponedIn("maintenance"));
		return this.ids;
	}

	private UUID postponedIn(String queue) {
		UUID job = this.workhorse.queue().enqueue("unhandled", 1, EnqueueOptions.defaults().queue(queue).delay(DAY));
		this.jdbc.update("update workhorse.job_run set fence = 1 where job_id = ?", job);
		return job;
	}

	private void createRecurringJobs() {
		RecurringJobs recurring = this.workhorse.recurringJobs();
		Audit audit = new Audit("operator", "test");
		recurring.put("cron", "good", 1, Recurrence.cron("0 0 0 29 2 *"));
		recurring.pause("cron", audit);
		recurring.put("failing", "bad", 1, Recurrence.cron("0 0 0 29 2 *"));
		this.jdbc
			.update("update workhorse.recurring_job set unsuccessful_since = '2020-01-01Z' where name = 'failing'");
		Instant start = Instant.parse("2130-01-01T00:00:00Z");
		recurring.put("delayed", "good", 1, Recurrence.fixedDelay(DAY).from(start).until(start.plus(DAY)));
		recurring.put("daily", "good", 1, Recurrence.every(DAY));
		recurring.runNow("daily", audit);
		Polling.await()
			.until(() -> recurring.find("daily")
				.map(RecurringJob::lastJob)
				.filter((job) -> job.state() == JobState.SUCCEEDED)
				.isPresent());
	}

	void add(String name, JobState state, UUID id) {
		Polling.await(name).until(() -> this.workhorse.jobs().find(id).orElseThrow().state() == state);
		this.ids.put(name, id);
	}

	void stopWorker() {
		this.finish.countDown();
		this.workhorse.stop(PATIENCE);
	}

	@PostMapping("/orders")
	void order(Idempotency key, @RequestBody String order) {
		this.workhorse.queue().enqueue("order", order, EnqueueOptions.idempotency(key).queue("orders"));
	}

	@JobHandler("good")
	String good() {
		return "done";
	}

	@JobHandler(value = "subscriber", event = "closed")
	void subscriber() {
	}

	@JobHandler("slow")
	void slow() throws InterruptedException {
		this.finish.await();
	}

	@JobHandler("bad")
	void bad(JobContext job) {
		if (job.attempt() == 1) {
			throw new RetryLaterException("again", Duration.ofMillis(1));
		}
		throw new PermanentFailureException("bad");
	}

	@JobHandler("durable")
	void durable(JobContext job) {
		job.checkpoint("step", String.class, () -> "done");
		job.invokeChild("child", "child", 1);
		job.progress(50);
		job.sleep("rest", DAY);
	}

}
