package dev.workhorse.test;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.LongStream;

import dev.workhorse.EnqueueOptions;
import dev.workhorse.Queue;
import dev.workhorse.handler.JobContext;
import dev.workhorse.handler.JobFailure;
import dev.workhorse.handler.JobFailureHandler;
import dev.workhorse.handler.JobHandler;
import dev.workhorse.handler.JobItem;
import dev.workhorse.handler.PermanentFailureException;
import dev.workhorse.test.Shop.Invoice;
import dev.workhorse.test.Shop.Noted;
import jakarta.persistence.EntityManager;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Right and wrong handlers for the tests of {@link CrashTest}.
 */
class CrashHandlers {

	/** The calls that another system has got. */
	static final List<String> calls = new ArrayList<>();

	@Autowired
	private JdbcTemplate jdbc;

	@Autowired
	private EntityManager entities;

	@Autowired
	private Queue queue;

	@Autowired
	private ApplicationEventPublisher events;

	@Autowired
	private PlatformTransactionManager manager;

	@JobHandler(value = "crash.book", transactional = true, noRetryFor = Throwable.class)
	void book() {
		bookWithoutTransaction();
	}

	@JobHandler("crash.book.plain")
	void bookWithoutTransaction() {
		if (this.jdbc.update("insert into bill values (1, 'ada', true) on conflict do nothing") == 1) {
			this.jdbc.update("update invoice set reminders = reminders + 1");
		}
	}

	@JobHandler(value = "crash.jpa", transactional = true)
	void remind() {
		this.entities.find(Invoice.class, 1L).reminders++;
	}

	@JobHandler("crash.jpa.declared")
	@Transactional
	void remindInADeclaredTransaction() {
		remind();
	}

	@JobHandler(value = "crash.listener", transactional = true)
	void publish() {
		this.events.publishEvent(new Noted("crash"));
	}

	@JobHandler(value = "crash.inner", transactional = true)
	void writeInAnInnerTransaction() {
		note("outer");
		TransactionTemplate inner = new TransactionTemplate(this.manager);
		inner.setPropagationBehavior(TransactionDefinition.PROPAGATION_REQUIRES_NEW);
		inner.executeWithoutResult((status) -> note("inner"));
	}

	@JobHandler("crash.mark")
	void chargeThenMark() {
		if (this.jdbc.queryForObject("select not paid from invoice", Boolean.class)) {
			calls.add("charge");
			this.jdbc.update("update invoice set paid = true");
		}
	}

	@JobHandler(value = "crash.code", transactional = true)
	void mailCode(boolean inEffect, JobContext job) {
		UUID code = (inEffect) ? job.effect("code", UUID.class, UUID::randomUUID)
				: job.checkpoint("code", UUID.class, UUID::randomUUID);
		job.effect("mail", Boolean.class, () -> calls.add(code.toString()));
		note(code.toString());
	}

	@JobHandler("crash.effect")
	void chargeWithoutAKey(JobContext job) {
		job.effect("charge " + job.jobId(), Boolean.class, () -> calls.add("charge"));
	}

	@JobHandler("crash.ask")
	long ask(int times, JobContext job) {
		return LongStream.generate(() -> job.postponements() + 1).limit(times).sum();
	}

	@JobHandler("crash.gap")
	void reserveThenCharge() {
		if (!calls.contains("reserve")) {
			calls.add("reserve");
			CrashPoint.reach("between the calls");
			calls.add("charge");
		}
	}

	@JobHandler("crash.twice")
	void callTwice() {
		callFake();
		secondCall();
	}

	private void secondCall() {
		callFake();
	}

	private void callFake() {
		CrashPoint.reach("before the call");
		calls.add("call");
	}

	@JobHandler("crash.swallow")
	void swallowErrors() {
		try {
			this.jdbc.update("update invoice set paid = true");
		}
		catch (Throwable ex) {
			note("went on");
		}
	}

	@JobHandler(value = "crash.batch", batch = 10, transactional = true)
	void noteAll(List<JobItem<String>> items) {
		items.forEach((item) -> note(item.payload()));
	}

	@JobHandler(value = "crash.batch.declared", batch = 10)
	@Transactional
	void noteAllInADeclaredTransaction(List<JobItem<String>> items) {
		noteAll(items);
	}

	@JobHandler(value = "crash.flow", transactional = true)
	void flow(JobContext job) {
		job.checkpoint("note", Integer.class, () -> note("begun"));
		job.sleep("nap", Duration.ofDays(1));
		job.invokeChild("child", "crash.book", null);
		job.awaitChild("child", Void.class);
		note(job.awaitSignal("answer", String.class, Duration.ofDays(1)));
	}

	@JobHandler("crash.flow.plain")
	String flowWithoutTransaction(JobContext job) {
		job.sleep("nap", Duration.ofDays(1));
		job.invokeChild("child", "crash.book", null);
		job.awaitChild("child", Void.class);
		this.queue.enqueue("crash.jpa", EnqueueOptions.idempotencyKey("once"));
		return job.awaitSignal("answer", String.class, Duration.ofDays(1));
	}

	@JobHandler("crash.doomed")
	void doomed(boolean withKey) {
		throw new PermanentFailureException("No such address");
	}

	@JobFailureHandler("crash.doomed")
	void refund(boolean withKey, JobFailure failure) {
		failure.compensated();
		if (!withKey || calls.isEmpty()) {
			calls.add("refund");
		}
	}

	private int note(String text) {
		return this.jdbc.update("insert into note values (?)", text);
	}

}
