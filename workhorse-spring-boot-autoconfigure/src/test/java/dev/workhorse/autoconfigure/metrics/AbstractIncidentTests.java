package dev.workhorse.autoconfigure.metrics;

import java.net.ConnectException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

import dev.workhorse.EnqueueOptions;
import dev.workhorse.RetryPolicy;
import dev.workhorse.autoconfigure.TestJobStore;
import dev.workhorse.autoconfigure.internal.AllIssues;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.handler.JobContext;
import dev.workhorse.handler.PermanentFailureException;
import dev.workhorse.handler.RetryLaterException;
import dev.workhorse.internal.activity.PostgresActivity;
import dev.workhorse.internal.operations.attention.Finding;
import dev.workhorse.internal.operations.attention.Issues;
import dev.workhorse.internal.operations.attention.Urgencies.Urgency;
import dev.workhorse.internal.operations.reports.Internals;
import dev.workhorse.runtime.SteppedWorkers;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.runtime.WorkhorseBuilder;
import dev.workhorse.testsupport.DatabaseClock;
import dev.workhorse.testsupport.TestDatabase;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;

import org.springframework.jdbc.core.JdbcTemplate;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A worker whose jobs do what their payload says, on a clock that the test moves. Each
 * scrape comes from a new web node, so no value can depend on what a node remembers.
 */
abstract class AbstractIncidentTests {

	static final Duration MINUTE = Duration.ofMinutes(1);

	static final String KEY = "globex";

	private static final Pattern ALERTING_SAMPLE = Pattern.compile("(?m)^(workhorse_(?:nodes|issues|queue_issues"
			+ "|failure_ratio|blocked_keys|paused|paused_indefinitely_seconds)(?:\\{.*})?) (\\S+)$");

	@AutoClose
	final TestDatabase database = TestJobStore.borrowedDatabase();

	final JdbcTemplate jdbc = new JdbcTemplate(this.database.dataSource());

	final DatabaseClock clock = DatabaseClock.install(this.database.dataSource());

	final SteppedWorkers workers = new SteppedWorkers(this.clock);

	final Workhorse web = Workhorse.builder(this.database.dataSource()).build();

	private final Semaphore hangingCalls = new Semaphore(0);

	@BeforeEach
	void freezeTheClockAndStart() {
		this.clock.freezeAt(Instant.parse("2030-01-31T23:10:05Z"));
		startTheWorker();
	}

	void startTheWorker() {
		WorkhorseBuilder worker = Workhorse.builder(this.database.dataSource())
			.retryPolicy(RetryPolicy.fixed(MINUTE))
			.maxAttempts(20);
		List.of("default", "mail", "hooks", "ledger", "pdf", "imports").forEach((queue) -> worker.workOn(queue, 1));
		List.of("send", "hook", "post", "render", "import", "invoice")
			.forEach((type) -> worker.handler(HandlerDefinition.of(type, Behaviour.class, this::handle)));
		this.workers.start(worker.ordered("ledger").limitRate("imports", 1, Duration.ofMinutes(6)));
	}

	@AfterEach
	void stopTheWorker() {
		this.hangingCalls.release(100);
		this.workers.close();
	}

	private Object handle(Behaviour behaviour, JobContext job) throws Exception {
		switch (behaviour) {
			case RETRY -> throw new ConnectException("Connection refused");
			case FAIL -> throw new PermanentFailureException("Rejected");
			case POSTPONE -> throw RetryLaterException.withoutAttempt("429", Duration.ofDays(1));
			case HANG -> this.workers.blockIn(() -> this.hangingCalls.tryAcquire(1, TimeUnit.HOURS));
			case PAUSE_QUEUE -> {
				if (job.postponements() == 0) {
					throw RetryLaterException.pausingQueue("503", Duration.ofMinutes(4));
				}
			}
			case SUCCEED -> {
			}
		}
		return behaviour;
	}

	static EnqueueOptions.Schedulable in(String queue) {
		return EnqueueOptions.defaults().queue(queue);
	}

	void run(int jobs, String type, Behaviour behaviour, EnqueueOptions options) {
		for (int job = 0; job < jobs; job++) {
			this.web.queue().enqueue(type, behaviour, options);
		}
		finishWhatCanRun();
	}

	void retry(int times) {
		for (int retry = 0; retry < times; retry++) {
			pass(MINUTE.multipliedBy(2));
		}
	}

	// Extends the leases first, so that the node and its jobs keep them.
	void pass(Duration time) {
		this.jdbc.update("""
				with nodes as (update workhorse.worker set alive_until = alive_until + ? * interval '1 second')
				update workhorse.job_run set lease_until = lease_until + ? * interval '1 second'
				where state = 'running'""", time.toSeconds(), time.toSeconds());
		this.clock.advance(time.minusSeconds(10));
		this.workers.pass(Duration.ofSeconds(10));
		finishWhatCanRun();
	}

	void finishWhatCanRun() {
		String before;
		do {
			before = runs();
			this.workers.work();
		}
		while (!runs().equals(before));
		this.workers.step(PostgresActivity.class);
	}

	private String runs() {
		return this.jdbc.queryForObject(
				"select concat(string_agg(concat(job_id, state, fence), '' order by job_id)) from workhorse.job_run",
				String.class);
	}

	/**
	 * Return the series that tell incidents apart, unless they are zero.
	 */
	Map<String, Double> scrape() {
		String text = gaugesOf(Workhorse.builder(this.database.dataSource()).build());
		Map<String, Double> values = new TreeMap<>();
		ALERTING_SAMPLE.matcher(text)
			.results()
			.forEach((sample) -> values.put(sample.group(1), Double.valueOf(sample.group(2))));
		values.values().removeIf((value) -> value == 0);
		return values;
	}

	boolean pageIsRed() {
		Issues issues = Internals.of(this.web).reports().issues();
		List<Finding> findings = issues.find().items();
		return findings.stream()
			.map(issues.weigh(findings)::of)
			.anyMatch(List.of(Urgency.STOPPED, Urgency.FAILING)::contains);
	}

	static String gaugesOf(Workhorse node) {
		PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
		Internals.of(node).jobs().statistics(Duration.ZERO);
		AllIssues issues = new AllIssues(node);
		issues.readAndCache();
		JobStatisticsPoller poller = new JobStatisticsPoller(node, issues, registry,
				new WorkhorseMetricsProperties(Duration.ofDays(1), false));
		poller.poll();
		String text = registry.scrape();
		assertThat(text).doesNotContain(KEY);
		return text;
	}

	enum Behaviour {

		SUCCEED, RETRY, FAIL, POSTPONE, HANG, PAUSE_QUEUE

	}

}
