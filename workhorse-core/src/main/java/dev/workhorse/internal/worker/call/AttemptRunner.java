package dev.workhorse.internal.worker.call;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.internal.durable.DurableExecution;
import dev.workhorse.internal.loop.NodeClock;
import dev.workhorse.internal.observation.Listeners;
import dev.workhorse.internal.worker.attempt.Attempt;
import dev.workhorse.internal.worker.attempt.AttemptResult;
import dev.workhorse.internal.worker.attempt.ClaimedJob;
import dev.workhorse.internal.worker.attempt.RetryDecision;
import dev.workhorse.internal.worker.attempt.ThreadState;
import dev.workhorse.internal.worker.attempt.ThreadState.LogScope;
import dev.workhorse.internal.worker.pause.QueuePauses;
import dev.workhorse.internal.worker.recording.HeldAttempts;
import dev.workhorse.internal.worker.recording.ResultRecorder;
import dev.workhorse.observation.AttemptOutcome;
import dev.workhorse.observation.WorkhorseListener.AttemptStarted;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the attempts of claimed jobs, each on the thread it is given, and hands their
 * results to the recorder. Ends those whose handlers take too long; the thread of such a
 * handler stays taken until it returns.
 */
public final class AttemptRunner {

	private static final Logger logger = LoggerFactory.getLogger(AttemptRunner.class);

	/** How long a handler whose time is over has to heed its interrupt. */
	static final Duration INTERRUPTED = Duration.ofSeconds(1);

	private final Map<String, HandlerDefinition> handlers;

	private final DurableExecution durable;

	private final HandlerRunner handlerRunner;

	private final HeldAttempts held;

	private final ResultRecorder recorder;

	private final Listeners listeners;

	private final CallReports reports;

	private final String node;

	private final ScheduledExecutorService timer;

	public AttemptRunner(Map<String, HandlerDefinition> handlers, DurableExecution durable, HandlerRunner handlerRunner,
			HeldAttempts held, ResultRecorder recorder, Listeners listeners, ScheduledExecutorService timer,
			String node, QueuePauses pauses) {
		this.reports = new CallReports(pauses);
		this.node = node;
		this.handlers = handlers;
		this.durable = durable;
		this.handlerRunner = handlerRunner;
		this.held = held;
		this.recorder = recorder;
		this.listeners = listeners;
		this.timer = timer;
	}

	/**
	 * Take over the jobs of a claim.
	 */
	public List<Attempt> accept(String queue, List<ClaimedJob> jobs) {
		return hold(queue, jobs.stream().map(this::newAttempt).toList());
	}

	/**
	 * Take over a job that probes its paused queue.
	 */
	public Attempt acceptProbe(ClaimedJob job) {
		Attempt attempt = newAttempt(job);
		attempt.markAsProbe();
		return hold(job.queue(), List.of(attempt)).get(0);
	}

	private Attempt newAttempt(ClaimedJob job) {
		return new Attempt(job, handler(job), this.durable, this.recorder::record);
	}

	private List<Attempt> hold(String queue, List<Attempt> attempts) {
		attempts.forEach((attempt) -> attempt.notes().runsOn(this.node));
		this.held.add(attempts);
		this.listeners.tell((listener) -> listener.onClaim(queue, attempts.size()));
		return attempts;
	}

	public BatchRunner batches() {
		return new BatchRunner(this.handlerRunner, this.held, this.recorder, this.listeners, this.timer, this.reports);
	}

	private HandlerDefinition handler(ClaimedJob job) {
		return Objects.requireNonNull(this.handlers.get(job.type()));
	}

	/**
	 * Run an attempt on this thread.
	 * @return whether its handler was called; its job may have been given back meanwhile
	 */
	public boolean run(Attempt attempt) {
		if (!attempt.stage().begin()) {
			return false;
		}
		long start = NodeClock.nanos();
		AttemptResult result = call(attempt);
		boolean ended = attempt.stage().end();
		if (ended || attempt.stage().isCommitted()) {
			this.reports.returned(attempt, result.outcome() == AttemptOutcome.SUCCEEDED, List.of(result));
		}
		if (ended) {
			this.recorder.record(result);
			return true;
		}
		if (attempt.stage().wasCutShort()) {
			// reports the return
			this.recorder.wake();
		}
		if (attempt.stage().hasTimedOut()) {
			returnedLate(attempt, Duration.ofNanos(NodeClock.nanos() - start));
		}
		else if (!attempt.stage().isCommitted()) {
			logger.info("The handler returned after {}, when its attempt had already ended; result discarded: {}",
					result.duration(), attempt);
		}
		return true;
	}

	private AttemptResult call(Attempt attempt) {
		LogScope logScope = ThreadState.logWith(ThreadState.logContext(attempt));
		AttemptStarted started = new AttemptStarted(attempt.jobId(), attempt.queue(), attempt.type(), attempt.attempt(),
				attempt.job().origin().overdue().plus(attempt.sinceClaim()));
		this.listeners.tell((listener) -> listener.onAttemptStart(started));
		attempt.thread().enter(List.of());
		Duration timeout = attempt.executionTimeout();
		Future<?> timeoutTask = (timeout != null) ? after(timeout, attempt, () -> timeOut(attempt, timeout)) : null;
		try {
			return this.handlerRunner.run(attempt);
		}
		finally {
			attempt.handlerReturned();
			if (timeoutTask != null) {
				timeoutTask.cancel(false);
			}
			logScope.close();
		}
	}

	private Future<?> after(Duration delay, Attempt attempt, Runnable action) {
		return this.timer.schedule(() -> ThreadState.logAs(attempt, action), delay.toNanos(), TimeUnit.NANOSECONDS);
	}

	private void timeOut(Attempt attempt, Duration timeout) {
		if (attempt.stage().timeOut()) {
			this.listeners.tell((listener) -> listener.onTimeout(attempt.jobId(), attempt.queue(), attempt.type()));
			AttemptResult result = RetryDecision
				.after(new TimeoutException("The handler did not return within " + timeout), attempt, timeout);
			this.reports.countFailure(List.of(result));
			this.recorder.record(result);
			attempt.thread().interrupt();
			Future<?> unused = after(INTERRUPTED, attempt, () -> {
				if (attempt.thread().isEntered()) {
					this.held.lingering().blocked(attempt);
					logger.warn("The handler ignored its interrupt and keeps its slot in queue '{}' until "
							+ "it returns: {}", attempt.queue(), attempt);
				}
			});
		}
	}

	private void returnedLate(Attempt attempt, Duration duration) {
		Duration late = duration.minus(Objects.requireNonNull(attempt.executionTimeout()));
		logger.info("The handler returned {} after its timeout and freed its slot; result discarded: {}", late,
				attempt);
		this.listeners
			.tell((listener) -> listener.onLateReturn(attempt.jobId(), attempt.queue(), attempt.type(), late));
	}

	/**
	 * Whether results pile up, so that no more jobs are to be claimed.
	 */
	public boolean isSaturated() {
		return this.recorder.isSaturated();
	}

	/**
	 * Whether unrecorded results take so much memory that jobs claimed ahead must not
	 * begin.
	 */
	public boolean isResultBufferFull() {
		return this.recorder.isFull();
	}

}
