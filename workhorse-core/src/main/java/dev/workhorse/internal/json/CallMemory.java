package dev.workhorse.internal.json;

import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

import org.springframework.dao.TransientDataAccessResourceException;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Limits how much serialized JSON all concurrent API calls, such as enqueues, in a JVM
 * keep in memory. A call learns its size only while it serializes, so one call at a time
 * may exceed the shared budget. Otherwise all calls could end up waiting for each other.
 * <p>
 * The calls that occupy the budget may need the connection or the locks of a transaction
 * that is waiting here. If they stall, a call in a transaction may therefore exceed the
 * budget by a third. The connection pool limits how many calls do so.
 */
public final class CallMemory {

	/**
	 * The number of characters that a call may write before it must reserve them from the
	 * shared budget.
	 */
	private static final int MAX_UNRESERVED_CHARACTERS = 64 * 1024;

	private static final int MAX_UNRESERVED_READ_BACK_CHARACTERS = 16 * 1024;

	private static final CallMemory SHARED = new CallMemory(HeapShare.MAX_CONCURRENT_CALL_CHARACTERS,
			Duration.ofSeconds(2), Duration.ofSeconds(30));

	private static final ThreadLocal<@Nullable Call> CURRENT_CALL = new ThreadLocal<>();

	private static final Semaphore READ_BACK_CHARACTERS = new Semaphore(HeapShare.MAX_READ_BACK_CHARACTERS, true);

	private final ReentrantLock lock = new ReentrantLock(true);

	private final Condition memoryReleased = this.lock.newCondition();

	private final int budgetCharacters;

	/**
	 * How long one call may stay over the memory budget before it counts as stalled.
	 * Smaller calls in a transaction then stop waiting for it, and exceed the budget too.
	 */
	private final Duration waitBeforeOverdraft;

	private final Duration maxWait;

	private long reservedCharacters;

	/**
	 * The one API call that is currently allowed to exceed the memory budget by any size.
	 */
	private @Nullable Call callOverBudget;

	private long overBudgetSinceNanos;

	CallMemory(int budgetCharacters, Duration waitBeforeOverdraft, Duration maxWait) {
		this.budgetCharacters = budgetCharacters;
		this.waitBeforeOverdraft = waitBeforeOverdraft;
		this.maxWait = maxWait;
	}

	/**
	 * Run a call, and charge the JSON that it writes to the shared budget until it
	 * returns.
	 */
	public static <T> T runWithSharedBudget(Supplier<T> work) {
		return SHARED.run(work);
	}

	<T> T run(Supplier<T> work) {
		if (CURRENT_CALL.get() != null) {
			// A nested call, as from a listener or interceptor, shares the outer call's
			// reservation. Otherwise the thread could wait for itself.
			return work.get();
		}
		Call call = new Call();
		CURRENT_CALL.set(call);
		try {
			return work.get();
		}
		finally {
			CURRENT_CALL.remove();
			if (call.large) {
				release(call);
			}
		}
	}

	/**
	 * Charge characters to the call on this thread, if there is one. Blocks while the
	 * budget is used up.
	 */
	static void add(int characters) {
		Call call = CURRENT_CALL.get();
		if (call != null) {
			call.add(characters);
		}
	}

	/**
	 * Read JSON back once there is room for its copy. Copies have a budget of their own,
	 * which also covers steps and results. They are dropped before any statement runs, so
	 * this wait needs no timeout.
	 */
	static <T> T readBack(int characters, Supplier<T> work) {
		if (characters <= MAX_UNRESERVED_READ_BACK_CHARACTERS) {
			return work.get();
		}
		int share = Math.min(characters, HeapShare.MAX_READ_BACK_CHARACTERS);
		READ_BACK_CHARACTERS.acquireUninterruptibly(share);
		try {
			return work.get();
		}
		finally {
			READ_BACK_CHARACTERS.release(share);
		}
	}

	private void reserve(Call call, long characters) {
		this.lock.lock();
		try {
			long deadline = System.nanoTime() + this.maxWait.toNanos();
			boolean mayOverdraw = call.written <= this.budgetCharacters / 3
					&& TransactionSynchronizationManager.isActualTransactionActive();
			while (this.callOverBudget != call) {
				if (this.reservedCharacters + characters <= this.budgetCharacters) {
					this.reservedCharacters += characters;
					call.reserved += characters;
					return;
				}
				long now = System.nanoTime();
				long untilStalled = (mayOverdraw)
						? this.waitBeforeOverdraft.toNanos() - (now - this.overBudgetSinceNanos) : Long.MAX_VALUE;
				if (this.callOverBudget == null) {
					this.callOverBudget = call;
					this.overBudgetSinceNanos = now;
				}
				else if (untilStalled <= 0) {
					return;
				}
				else if (deadline - now > 0) {
					this.memoryReleased.awaitNanos(Math.min(deadline - now, untilStalled));
				}
				else {
					// Give up, because the call that is over budget may be waiting for
					// this thread's transaction.
					throw new TransientDataAccessResourceException(
							("Waited %d s for other calls that hold more than %,d "
									+ "characters of payloads; try again, send smaller batches, or raise the max heap")
								.formatted(this.maxWait.toSeconds(), this.budgetCharacters));
				}
			}
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw new TransientDataAccessResourceException("Interrupted while waiting for other large calls", ex);
		}
		finally {
			this.lock.unlock();
		}
	}

	private void release(Call call) {
		this.lock.lock();
		try {
			this.reservedCharacters -= call.reserved;
			if (this.callOverBudget == call) {
				this.callOverBudget = null;
			}
			this.memoryReleased.signalAll();
		}
		finally {
			this.lock.unlock();
		}
	}

	/**
	 * Counts the characters of JSON that one API call has written and reserved.
	 */
	private final class Call {

		private long written;

		private long unreserved;

		private long reserved;

		private boolean large;

		void add(int characters) {
			this.written += characters;
			this.unreserved += characters;
			if (this.unreserved > MAX_UNRESERVED_CHARACTERS) {
				this.large = true;
				long due = this.unreserved;
				this.unreserved = 0;
				reserve(this, due);
			}
		}

	}

}
