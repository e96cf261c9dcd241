package dev.workhorse.chaos;

import java.time.Duration;
import java.time.Instant;
import java.util.UUID;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

import dev.workhorse.handler.Handler;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.handler.JobContext;
import dev.workhorse.runtime.Workhorse;

import org.springframework.jdbc.core.JdbcTemplate;

/**
 * What handlers have of the node they run on.
 *
 * @param name the name of the node
 * @param nature how its handlers behave
 * @param effects where they note each run
 * @param jdbc the application's pool
 * @param workhorse the node itself, once it is built
 */
record Node(String name, Nature nature, Effects effects, JdbcTemplate jdbc, Supplier<Workhorse> workhorse) {

	/**
	 * A handler that notes its run, takes its time and may fail.
	 */
	HandlerDefinition handler(String type) {
		return handler(type, (payload, job) -> run(payload, job));
	}

	HandlerDefinition handler(String type, Handler<Work> handler) {
		return HandlerDefinition.of(type, Work.class, handler);
	}

	/**
	 * Note a run, take some time, and fail now and then.
	 * @return names this run; the result of the job
	 */
	UUID run(Work work, JobContext job) {
		UUID run = this.effects.record(work, job, this.name);
		this.nature.work();
		return run;
	}

	/**
	 * Note a run and its span for the {@link Timeline}, and fail now and then. It ignores
	 * interrupts while it takes its time, like a handler that is blocked on a socket.
	 */
	UUID runFor(Duration duration, Work work, JobContext job) {
		Instant began = Instant.now();
		long end = System.nanoTime() + duration.toNanos();
		UUID run = this.effects.record(work, job, this.name);
		while (Thread.interrupted() || System.nanoTime() - end < 0) {
			LockSupport.parkNanos(end - System.nanoTime());
		}
		this.effects.recordSpan(work, job, began);
		this.nature.mayFail(5);
		return run;
	}

}
