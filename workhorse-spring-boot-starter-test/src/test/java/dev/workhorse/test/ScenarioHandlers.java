package dev.workhorse.test;

import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;

import dev.workhorse.JobType;
import dev.workhorse.handler.EventMatch;
import dev.workhorse.handler.JobContext;
import dev.workhorse.handler.JobFailure;
import dev.workhorse.handler.JobFailureHandler;
import dev.workhorse.handler.JobHandler;
import dev.workhorse.handler.KeepLog;
import dev.workhorse.operations.Jobs;

import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.web.context.request.RequestContextHolder;

/**
 * The handlers of each {@link Scenario}. They leave notes of what they did.
 */
class ScenarioHandlers {

	/** Holds a user as Spring Security does. */
	static final ThreadLocal<String> USER = new ThreadLocal<>();

	private final JdbcTemplate jdbc;

	private final TransactionTemplate separate;

	private final TransactionTemplate reading;

	private final Jobs jobs;

	ScenarioHandlers(JdbcTemplate jdbc, PlatformTransactionManager manager, Jobs jobs) {
		this.jobs = jobs;
		this.jdbc = jdbc;
		this.separate = new TransactionTemplate(manager);
		this.separate.setPropagationBehavior(TransactionDefinition.PROPAGATION_REQUIRES_NEW);
		this.reading = new TransactionTemplate(manager);
		this.reading.setReadOnly(true);
	}

	@JobHandler("note")
	void note(String text) {
		this.jdbc.update("insert into trail (text) values (?)", text);
	}

	@JobHandler(value = "await", event = "echo")
	void await(String event, JobContext job) {
		note(job.awaitEvent("wait", EventMatch.of(event), String.class));
	}

	@JobHandler("sleep-await")
	void sleepAndAwait(String event, JobContext job) {
		nap("awake", job);
		await(event, job);
	}

	@JobHandler("nap")
	void nap(String text, JobContext job) {
		job.sleep("nap", Duration.ofDays(3));
		note(text);
	}

	@JobHandler("retry")
	void retry(JobContext job) {
		if (job.attempt() == 1) {
			throw new IllegalStateException("first attempt");
		}
		note("retried");
	}

	@JobHandler(value = "import", transactional = true, keepLog = KeepLog.ALWAYS)
	void runImport(JobContext job) {
		job.log("Imported");
	}

	@JobHandler("read-log")
	void readLog(UUID job) {
		this.jobs.diagnose(job).orElseThrow().log().lines().forEach(this::note);
	}

	@JobHandler("who")
	void who() {
		note("user %s, request %s".formatted(USER.get(), RequestContextHolder.getRequestAttributes()));
	}

	@JobHandler(value = "dangle", maxAttempts = 1)
	void dangle() {
		this.jdbc.update("insert into trail (text, parent) values ('child', -1)");
	}

	@JobHandler(value = "defer", transactional = true, maxAttempts = 1)
	void defer(boolean repair) {
		dangle();
		if (repair) {
			this.separate.executeWithoutResult((status) -> note("audit"));
			this.jdbc.update("insert into trail (id, text) values (-1, 'parent')");
		}
	}

	@JobHandler(value = "audit", transactional = true, maxAttempts = 1)
	void audit(boolean writeFirst) {
		if (writeFirst) {
			note("before");
		}
		this.separate.executeWithoutResult((status) -> note("audit"));
		note("after");
		throw new IllegalStateException("declined");
	}

	@JobHandler(value = "audit-error", transactional = true, maxAttempts = 1)
	void auditError() {
		try {
			note("before");
			note(null);
		}
		catch (DataAccessException ex) {
			this.separate.executeWithoutResult((status) -> note("audit"));
			throw ex;
		}
	}

	@JobHandler(value = "read-only", maxAttempts = 1)
	void readOnly() {
		this.reading.executeWithoutResult((status) -> this.jdbc.execute("select 1"));
		note("allowed");
		this.reading.executeWithoutResult((status) -> note("refused"));
	}

	@JobHandler(value = "hang", executionTimeout = "PT0.2S", maxAttempts = 1)
	void hang(JobContext job) throws InterruptedException {
		job.checkpoint("step", String.class, () -> "done");
		new CountDownLatch(1).await();
	}

	@JobHandler(maxAttempts = 1)
	void charge(Charge charge, JobContext job) {
		job.checkpoint("charge", String.class, () -> "charged");
		throw new IllegalStateException("declined");
	}

	@JobFailureHandler(transactional = true)
	void undo(Charge charge, JobFailure failure, JobContext job) {
		failure.compensated();
		note("undo %s in %s".formatted(failure.step("charge", String.class).orElseThrow(), job.queue()));
	}

	@JobHandler("parent")
	void parent(int children, JobContext job) {
		List<String> names = IntStream.range(0, children).mapToObj(Integer::toString).toList();
		names.forEach((name) -> job.invokeChild(name, "note", "child"));
		job.awaitAll(names, Void.class);
		note("parent");
	}

	@JobType(value = "charge", queue = "payments")
	record Charge(int cents) {
	}

}
