package dev.workhorse.model;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

import dev.workhorse.handler.JobContext;
import dev.workhorse.internal.maintenance.Maintenance;
import dev.workhorse.internal.recurring.RecurringDispatcher;
import dev.workhorse.internal.worker.WorkerPool;
import dev.workhorse.internal.worker.attempt.Attempt;
import dev.workhorse.internal.worker.attempt.AttemptRunner;
import dev.workhorse.internal.worker.attempt.ClaimedJob;
import dev.workhorse.internal.worker.attempt.HeldAttempts;
import dev.workhorse.internal.worker.attempt.ResultRecorder;
import dev.workhorse.internal.worker.dispatch.EventDispatcher;
import dev.workhorse.internal.worker.dispatch.JobClaimer;
import dev.workhorse.internal.worker.dispatch.JobPromoter;
import dev.workhorse.internal.worker.lease.Heartbeat;
import dev.workhorse.internal.worker.pause.QueuePauses;
import dev.workhorse.operations.Jobs;
import dev.workhorse.runtime.Workhorse;
import org.jspecify.annotations.Nullable;

import org.springframework.util.ReflectionUtils;

/**
 * Runs single rounds of the loops of a real node. This is the only class of the model
 * test that knows the worker's internals. It reaches them by reflection, so that they are
 * wired exactly as in production. It replaces the queue dispatchers and all timers.
 */
final class SteppedWorker {

	private final Object store;

	private final WorkerPool pool;

	private final AttemptRunner runner;

	private final ManualTimer timer = new ManualTimer();

	SteppedWorker(Workhorse workhorse) {
		this.store = call(Objects.requireNonNull(get(workhorse, "stores")), "current");
		this.pool = part(this.store, WorkerPool.class);
		this.runner = part(this.pool.manualRuns(), AttemptRunner.class);
		set(this.runner, "timer", this.timer);
		heartbeat();
		// as after a real start, the node may recover leases at once
		set(part(this.pool, Heartbeat.class), "steadySince", System.nanoTime() - Duration.ofDays(1).toNanos());
	}

	List<Held> claim(String queue, int slots) {
		Object claim = call(claimer(queue), "forFreeSlots", slots);
		return accept(queue, (List<?>) call(claim, "jobs"));
	}

	List<Held> claimAhead(String queue, int max) {
		return accept(queue, (List<?>) call(claimer(queue), "ahead", max));
	}

	void storeOpening(String queue) {
		part(this.pool.manualRuns(), QueuePauses.class).storeOpening(queue);
	}

	List<Held> probe(String queue) {
		Optional<?> job = (Optional<?>) call(claimer(queue), "probe",
				part(this.pool.manualRuns(), QueuePauses.class).breaker(queue));
		return job.stream().map(ClaimedJob.class::cast).map(this.runner::acceptProbe).map(Held::new).toList();
	}

	/** Whether the last claim left some keys for the next one, which follows at once. */
	boolean isWithinRound(String queue) {
		Object limited = get(claimer(queue), "limited");
		return limited != null && (boolean) get(limited, "resumes");
	}

	/**
	 * Fill and run batches.
	 * @return the attempts that were claimed to fill them
	 */
	List<Held> runBatches(List<Held> first) {
		HeldAttempts held = part(this.pool, HeldAttempts.class);
		List<Attempt> before = held.all();
		List<Attempt> attempts = first.stream().map((each) -> each.attempt).toList();
		Object claims = call(claimer(attempts.get(0).queue()), "batches");
		this.timer.tasks = new ArrayList<>();
		List<?> batches = (attempts.get(0).isProbe()) ? List.of(call(claims, "newBatch", attempts.get(0)))
				: (List<?>) call(claims, "form", attempts, attempts.size(), this.runner);
		for (Object batch : batches) {
			call(this.runner.batches(), "run", call(batch, "attempts"), call(batch, "budget"));
		}
		return held.all()
			.stream()
			.filter((attempt) -> !before.contains(attempt))
			.sorted(Comparator.comparing(Attempt::jobId))
			.map(Held::new)
			.toList();
	}

	private JobClaimer claimer(String queue) {
		Object dispatcher = ((Map<?, ?>) get(this.pool, "dispatchers")).get(queue);
		Object limits = get(dispatcher, "limits");
		if ((boolean) call(limits, "apply")) {
			call(get(dispatcher, "dispatched"), "recall");
		}
		return part(limits, JobClaimer.class);
	}

	private List<Held> accept(String queue, List<?> jobs) {
		List<ClaimedJob> claimed = jobs.stream().map(ClaimedJob.class::cast).toList();
		return this.runner.accept(queue, claimed).stream().map(Held::new).toList();
	}

	/** Learn an override without the other effects of a poll. */
	void readOverride(String queue, Jobs jobs) {
		call(((Map<?, ?>) get(this.pool, "dispatchers")).get(queue), "override", jobs.limits(queue).override());
	}

	void heartbeat() {
		part(this.pool, Heartbeat.class).runOnce();
	}

	void recordResults() {
		part(this.pool, ResultRecorder.class).runOnce();
	}

	/** Promote due jobs, cancel children and recover expired leases. */
	void poll() {
		JobPromoter promoter = part(this.pool, JobPromoter.class);
		set(get(promoter, "polls"), "nextPoll", System.nanoTime());
		promoter.runOnce();
	}

	void dispatchEvents() {
		boolean more = true;
		while (more) {
			more = part(this.pool, EventDispatcher.class).runOnce().isZero();
		}
	}

	void fireSchedules() {
		part(this.pool, RecurringDispatcher.class).runOnce();
	}

	void maintain() {
		part(this.store, Maintenance.class).run();
	}

	private static <T> T part(Object owner, Class<T> type) {
		return type.cast(ReflectionUtils.getField(field(owner, null, type), owner));
	}

	private static @Nullable Object get(Object owner, String name) {
		return ReflectionUtils.getField(field(owner, name, null), owner);
	}

	private static void set(Object owner, String name, Object value) {
		ReflectionUtils.setField(field(owner, name, null), owner, value);
	}

	private static Field field(Object owner, @Nullable String name, @Nullable Class<?> type) {
		Field field = ReflectionUtils.findField(owner.getClass(), name, type);
		Objects.requireNonNull(field, () -> owner.getClass() + " has no field " + ((name != null) ? name : type));
		field.setAccessible(true);
		return field;
	}

	private static Object call(Object owner, String name, Object... arguments) {
		Method method = ReflectionUtils.findMethod(owner.getClass(), name, (Class<?>[]) null);
		Objects.requireNonNull(method, () -> owner.getClass() + " has no method " + name);
		method.setAccessible(true);
		return ReflectionUtils.invokeMethod(method, owner, arguments);
	}

	/** Collects tasks instead of running them. */
	private static final class ManualTimer extends ScheduledThreadPoolExecutor {

		private List<Runnable> tasks = new ArrayList<>();

		ManualTimer() {
			super(1, (task) -> null);
		}

		@Override
		public ScheduledFuture<?> schedule(Runnable task, long delay, TimeUnit unit) {
			this.tasks.add(task);
			return super.schedule(task, delay, unit);
		}

	}

	/** An attempt that the node has claimed. */
	final class Held {

		private final Attempt attempt;

		private final List<Runnable> timers = new ArrayList<>();

		private Held(Attempt attempt) {
			this.attempt = attempt;
		}

		JobContext context() {
			return this.attempt;
		}

		void run() {
			SteppedWorker.this.timer.tasks = this.timers;
			SteppedWorker.this.runner.run(this.attempt);
		}

		/** Run the attempt's timeout, and whatever that schedules. */
		void timeOut() {
			SteppedWorker.this.timer.tasks = this.timers;
			while (!this.timers.isEmpty()) {
				this.timers.remove(0).run();
			}
		}

		boolean isProbe() {
			return this.attempt.isProbe();
		}

		void release() {
			this.attempt.release();
		}

		/** Whether the node has decided not to begin this attempt. */
		boolean isReleased() {
			return this.attempt.stage().hasEnded() && !this.attempt.stage().hasBegun();
		}

	}

}
