package dev.workhorse.internal.loop;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Fills the heap until each of five loops has failed twice for lack of memory, frees it,
 * and prints how many loops have retried and recovered.
 */
public final class FullHeapJvm {

	private static final int FAILURES = 2;

	/** Counts steps instead of seconds, so that a slow machine gets more time. */
	private static final int MAX_STEPS = 5_000;

	private static final long STEP = Duration.ofMillis(20).toNanos();

	private static volatile Object[] ballast;

	private FullHeapJvm() {
	}

	public static void main(String[] args) {
		Allocating[] loops = Stream.generate(Allocating::new).limit(5).toArray(Allocating[]::new);
		Stream.of(loops).forEach(Loop::start);
		Predicate<Allocating> hasRetried = (loop) -> loop.outOfMemory.get() >= FAILURES;
		Predicate<Allocating> works = (loop) -> loop.rounds() > 1 && !loop.isFailing();
		await(loops, works, () -> {
		});
		Runnable refill = FullHeapJvm::fillHeap;
		// Rounds fail as soon as the heap is nearly full, which an executor survives.
		// Count only the failures after the last bytes are gone.
		fillHeap();
		for (Allocating loop : loops) {
			loop.outOfMemory.set(0);
		}
		int retried = await(loops, hasRetried, refill);
		ballast = null;
		int recovered = await(loops, works, () -> {
		});
		System.out.println("Loops: " + retried + " retried, " + recovered + " recovered");
	}

	/**
	 * Wait without allocating memory.
	 * @return how many loops meet the condition
	 */
	private static int await(Allocating[] loops, Predicate<Allocating> condition, Runnable eachStep) {
		int matches = 0;
		for (int step = 0; step < MAX_STEPS && matches < loops.length; step++) {
			eachStep.run();
			LockSupport.parkNanos(STEP);
			matches = 0;
			for (Allocating loop : loops) {
				matches += (condition.test(loop)) ? 1 : 0;
			}
		}
		return matches;
	}

	private static void fillHeap() {
		int size = (ballast != null) ? 64 : 256 * 1024;
		while (size > 0) {
			try {
				Object[] more = new Object[size];
				more[0] = ballast;
				ballast = more;
			}
			catch (OutOfMemoryError ex) {
				size /= 64;
			}
		}
	}

	private static final class Allocating extends Loop {

		private static final Duration WAIT = Duration.ofMillis(10);

		private final AtomicInteger outOfMemory = new AtomicInteger();

		private final AtomicReference<byte[]> allocated = new AtomicReference<>();

		Allocating() {
			super("allocating");
		}

		@Override
		protected Duration round() {
			// A class that is first used while the heap is full stays unusable, so the
			// first round makes the loop log a failure.
			if (rounds() == 0) {
				throw new IllegalStateException("Staged");
			}
			try {
				this.allocated.set(new byte[64 * 1024]);
				this.allocated.set(null);
				return WAIT;
			}
			catch (OutOfMemoryError ex) {
				this.outOfMemory.incrementAndGet();
				throw ex;
			}
		}

	}

}
