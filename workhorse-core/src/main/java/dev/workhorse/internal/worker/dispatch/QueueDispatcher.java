package dev.workhorse.internal.worker.dispatch;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;

import dev.workhorse.PrintableText;
import dev.workhorse.internal.loop.Loop;
import dev.workhorse.internal.wakeup.WakeUps;
import dev.workhorse.internal.worker.attempt.Attempt;
import dev.workhorse.internal.worker.attempt.AttemptRunner;
import dev.workhorse.internal.worker.attempt.ClaimedJob;
import dev.workhorse.operations.QueueLimits;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Claims the jobs of one queue in batches sized to its handlers, and hands them to the
 * handler threads. Short jobs are claimed ahead of free slots, so that a batch is worth
 * its round trip; slow ones are not.
 */
public final class QueueDispatcher extends Loop implements WakeUps.Listener {

	/** How many jobs are claimed ahead at the most. */
	public static final int MOST_AHEAD = 500;

	/** How much work may wait in memory behind the running handlers. */
	private static final Duration WORK_AHEAD = Duration.ofMillis(50);

	/** How long a job that is claimed ahead may wait for a slot before it is released. */
	private static final Duration MAX_WAIT_AHEAD = Duration.ofMillis(500);

	private static final Duration WHILE_SATURATED = Duration.ofMillis(5);

	/** How long a free slot may wait for others, so that one claim serves them all. */
	private static final Duration GATHERING = Duration.ofNanos(300_000);

	private static final Logger logger = LoggerFactory.getLogger(QueueDispatcher.class);

	private final String queue;

	private final QueueSettings configured;

	private final Function<QueueSettings, JobClaimer> claimers;

	/** Null until the first poll, so that a new node never exceeds an override. */
	private volatile @Nullable QueueSettings wanted;

	private volatile QueueSettings settings;

	private volatile JobClaimer claimer;

	private final AttemptRunner runner;

	private final QueueSlots nodeSlots;

	/** Also runs the tasks of other job stores. */
	private final ThreadPoolExecutor executor;

	/** The threads that run its tasks; guarded by itself. */
	private final Set<Thread> busy = new HashSet<>();

	private final AtomicInteger inFlight = new AtomicInteger();

	/**
	 * Whether a job that ends makes room for one that may be waiting. After a claim that
	 * found fewer jobs than it asked for, wake-ups and polling tell of new ones.
	 */
	private volatile boolean moreToClaim;

	/** Jobs that were claimed ahead before this time must not begin. */
	private volatile long recalledAt = System.nanoTime();

	private final HandlerSpeed speed = new HandlerSpeed();

	public QueueDispatcher(String queue, QueueSettings settings, Function<QueueSettings, JobClaimer> claimers,
			AttemptRunner runner, QueueSlots nodeSlots) {
		super("dispatcher-" + queue);
		this.queue = queue;
		this.configured = settings;
		this.settings = settings;
		this.claimers = claimers;
		this.claimer = claimers.apply(settings);
		this.runner = runner;
		this.nodeSlots = nodeSlots;
		this.executor = nodeSlots.executor();
	}

	@Override
	public void start() {
		this.nodeSlots.join(this);
		super.start();
	}

	@Override
	protected boolean isDaemon() {
		return !this.claimer.hasHandlers();
	}

	@Override
	public void onReady(String queue) {
		if (queue.equals(this.queue)) {
			this.claimer.onReady();
			wake();
		}
	}

	@Override
	public void onRecall() {
		this.recalledAt = System.nanoTime();
		wake();
	}

	@Override
	public void onFreed(String queue, String key) {
		if (queue.equals(this.queue)) {
			this.claimer.onFreed(key);
			wake();
		}
	}

	/**
	 * Whether it may wait while a job is ready. After a claim that left some it claims
	 * again by itself.
	 */
	boolean needsWakeUp() {
		return !this.moreToClaim;
	}

	/**
	 * Claim nothing more, and wait for a claim that is under way.
	 */
	@Override
	public void stop(long deadline) {
		super.stop(deadline);
		this.nodeSlots.leave(this);
	}

	/**
	 * Interrupt the handlers that still run, and forget jobs that wait for a thread.
	 */
	public void interrupt() {
		for (Runnable waiting : this.executor.getQueue()) {
			if (waiting instanceof Task task && equals(task.dispatcher()) && this.executor.remove(task)) {
				releaseSlot();
			}
		}
		synchronized (this.busy) {
			this.busy.forEach(Thread::interrupt);
		}
	}

	/**
	 * How many handler threads run its jobs.
	 */
	public int busyThreads() {
		synchronized (this.busy) {
			return this.busy.size();
		}
	}

	/**
	 * How many jobs are claimed whose handlers have not returned.
	 */
	public int inFlight() {
		return this.inFlight.get();
	}

	/**
	 * How many more jobs could run at once.
	 */
	public int freeSlots() {
		return Math.max(0, free());
	}

	int slots() {
		return this.settings.concurrency();
	}

	void override(QueueLimits limits) {
		QueueSettings next = this.configured.overriddenBy(limits);
		if (!next.equals(this.wanted)) {
			this.wanted = next;
			wake();
		}
	}

	// Runs between claims, so that no claim mixes old and new limits.
	private void applyOverride() {
		QueueSettings next = this.wanted;
		if (next != null && !next.equals(this.settings)) {
			this.claimer.lateStarts().store(this.queue);
			this.claimer = this.claimers.apply(next);
			this.settings = next;
			logger.info("Queue {} now runs with limits {} (configured: {})", PrintableText.of(this.queue), next,
					this.configured);
			this.recalledAt = System.nanoTime();
			this.nodeSlots.resize();
		}
	}

	private int free() {
		return Math.min(slots() - inFlight(), this.nodeSlots.free());
	}

	@Override
	protected Duration round() {
		if (this.wanted == null) {
			return SlotClaim.UNTIL_WOKEN;
		}
		applyOverride();
		releaseStale();
		this.claimer.lateStarts().store(this.queue);
		Duration untilNext = claimInTurn();
		if (inFlight() > 0 && this.nodeSlots.free() < 0 && this.executor.getQueue().peek() instanceof Task oldest) {
			wake(oldest.untilStale());
		}
		return untilNext;
	}

	/**
	 * Release jobs that were claimed ahead of handlers which have turned slow, so that
	 * other nodes, priorities and operators reach them again.
	 */
	private void releaseStale() {
		while (this.executor.getQueue().peek() instanceof Task oldest && oldest.isStale()) {
			if (this.executor.remove(oldest)) {
				oldest.release();
				oldest.dispatcher().releaseSlot();
				oldest.dispatcher().wake();
				oldest.dispatcher().speed.record(oldest.attempt.sinceClaim().toNanos() * slots());
			}
		}
	}

	private int releaseSlot() {
		int left = this.inFlight.decrementAndGet();
		this.nodeSlots.release();
		return left;
	}

	private Duration claimInTurn() {
		if (!this.nodeSlots.beginTurn(this)) {
			return SlotClaim.UNTIL_WOKEN;
		}
		boolean needsSlots = false;
		try {
			Duration untilNext = claim();
			// at its own limit, it is woken when one of its jobs ends
			boolean atOwnLimit = inFlight() >= slots() && this.nodeSlots.free() > 0;
			needsSlots = this.moreToClaim && !atOwnLimit && !this.runner.isSaturated();
			return untilNext;
		}
		finally {
			this.nodeSlots.endTurn(this, needsSlots);
		}
	}

	// Short jobs may exceed their store's share, because they return the slots soon.
	private int freeInTurn() {
		if (!this.nodeSlots.isShared() || this.speed.jobsWithin(WORK_AHEAD, slots(), MOST_AHEAD) > 0) {
			return free();
		}
		return Math.min(free(), Math.max(1, this.nodeSlots.share() - inFlight()));
	}

	private Duration claim() {
		// before it looks for room: a job that ends now is seen, or wakes this loop
		this.moreToClaim = true;
		if (this.runner.isSaturated()) {
			return WHILE_SATURATED;
		}
		int free = freeInTurn();
		if (free > 0) {
			long sentAt = System.nanoTime();
			SlotClaim claimed = this.claimer.forFreeSlots(free);
			this.moreToClaim = claimed.jobs().size() == free;
			int taken = execute(claimed.jobs(), false, sentAt);
			if (this.moreToClaim && taken < free) {
				// jobs of a batch share a slot
				return Duration.ZERO;
			}
			if (!this.moreToClaim) {
				return claimed.untilNext();
			}
		}
		int ahead = this.speed.jobsWithin(WORK_AHEAD, slots(), MOST_AHEAD);
		int room = free() + ahead;
		// With threads to spare, jobs claimed ahead would begin at once.
		boolean spareThreads = slots() < this.nodeSlots.size();
		if (ahead == 0 || spareThreads || room <= ahead / 2 || !this.claimer.mayGoAhead()) {
			return SlotClaim.UNTIL_WOKEN;
		}
		long sentAt = System.nanoTime();
		execute(this.claimer.ahead(room), true, sentAt);
		return (this.claimer.mayGoAhead()) ? Duration.ZERO : SlotClaim.UNTIL_WOKEN;
	}

	/**
	 * Hand claimed jobs to the handler threads.
	 * @return how many slots they take
	 */
	private int execute(List<ClaimedJob> jobs, boolean ahead, long sentAt) {
		if (jobs.isEmpty()) {
			return 0;
		}
		List<Task> single = new ArrayList<>(jobs.size());
		List<Attempt> forBatches = new ArrayList<>();
		for (Attempt attempt : this.runner.accept(this.queue, jobs)) {
			if (attempt.definition().batching() != null) {
				forBatches.add(attempt);
			}
			else {
				single.add(new Task(attempt, null, ahead, sentAt));
			}
		}
		execute(single);
		List<Batch> batches = this.claimer.batches().form(forBatches, forBatches.size(), this.runner);
		execute(batches.stream().map((batch) -> new Task(batch.attempts().get(0), batch, false, sentAt)).toList());
		return single.size() + batches.size();
	}

	private void execute(List<Task> tasks) {
		this.inFlight.addAndGet(tasks.size());
		this.nodeSlots.take(tasks.size());
		tasks.forEach(this::execute);
	}

	private void execute(Task task) {
		try {
			this.executor.execute(task);
		}
		catch (RejectedExecutionException | OutOfMemoryError ex) {
			// stopped, or no thread to be had: the stop or the next heartbeat gives it
			// back
			releaseSlot();
		}
	}

	private void run(Attempt attempt, @Nullable Batch batch) {
		long start = System.nanoTime();
		boolean ran = false;
		try {
			synchronized (this.busy) {
				this.busy.add(Thread.currentThread());
			}
			ran = (batch != null) ? this.runner.batches().run(batch.attempts(), batch.budget())
					: this.runner.run(attempt);
		}
		finally {
			synchronized (this.busy) {
				this.busy.remove(Thread.currentThread());
			}
			if (ran) {
				this.speed.record(System.nanoTime() - start);
			}
			int left = releaseSlot();
			if (this.moreToClaim) {
				wake((left > 0 && gathers()) ? GATHERING : Duration.ZERO);
			}
		}
	}

	/**
	 * Whether the other slots are free in a moment, too. Where jobs can be claimed ahead,
	 * claims are large without waiting.
	 */
	private boolean gathers() {
		return this.claimer.countsStarts() && this.speed.jobsWithin(GATHERING, slots(), slots()) == slots();
	}

	/**
	 * An attempt that waits for a handler thread.
	 */
	private final class Task implements Runnable {

		private final Attempt attempt;

		/** The batch that begins with the attempt, if any. */
		private final @Nullable Batch batch;

		private final boolean ahead;

		/** When its claim was sent. */
		private final long sentAt;

		private final long queuedAt = System.nanoTime();

		Task(Attempt attempt, @Nullable Batch batch, boolean ahead, long sentAt) {
			this.attempt = attempt;
			this.batch = batch;
			this.ahead = ahead;
			this.sentAt = sentAt;
		}

		QueueDispatcher dispatcher() {
			return QueueDispatcher.this;
		}

		private List<Attempt> attempts() {
			return (this.batch != null) ? this.batch.attempts() : List.of(this.attempt);
		}

		void release() {
			attempts().forEach(Attempt::release);
		}

		Duration untilStale() {
			return MAX_WAIT_AHEAD.minusNanos(System.nanoTime() - this.queuedAt);
		}

		boolean isStale() {
			// another store may have taken the slot during a slow claim
			boolean mayWait = this.ahead || QueueDispatcher.this.nodeSlots.isShared();
			return mayWait && (untilStale().isNegative() || this.sentAt - QueueDispatcher.this.recalledAt < 0);
		}

		@Override
		public void run() {
			if (isStale() || (this.ahead && QueueDispatcher.this.runner.isResultBufferFull())) {
				release();
			}
			if (QueueDispatcher.this.claimer.countsStarts() && this.attempt.job().limited() != null) {
				attempts().forEach((each) -> each.onHandlerCall(() -> checkStart(each)));
			}
			QueueDispatcher.this.run(this.attempt, this.batch);
		}

		private void checkStart(Attempt started) {
			if (QueueDispatcher.this.claimer.lateStarts()
				.onHandlerCall(Objects.requireNonNull(started.job().limited()),
						Duration.ofNanos(System.nanoTime() - this.sentAt))) {
				wake();
			}
		}

	}

}
