package dev.workhorse.autoconfigure.health;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

import dev.workhorse.autoconfigure.internal.StarterThreads;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The latest answer of the database, which is asked again after half a minute. Health is
 * checked more often than that, and must not cost a search each time. Only one caller
 * asks; the others get the answer from before.
 *
 * @param <T> the type of the answer
 */
final class RecentAnswer<T> {

	static final Duration FRESH = Duration.ofSeconds(30);

	/** A database that has just gone away must not keep the health check waiting. */
	private static final Duration PATIENCE = Duration.ofSeconds(1);

	private static final Logger logger = LoggerFactory.getLogger(RecentAnswer.class);

	private final Supplier<T> question;

	private final AtomicBoolean asking = new AtomicBoolean();

	private volatile @Nullable T answer;

	private volatile long next = System.nanoTime();

	RecentAnswer(Supplier<T> question) {
		this.question = question;
	}

	/**
	 * Return the answer, or {@code null} until the first has come.
	 */
	@Nullable T get() {
		if (System.nanoTime() - this.next >= 0 && this.asking.compareAndSet(false, true)) {
			this.next = System.nanoTime() + FRESH.toNanos();
			StarterThreads.run("health", PATIENCE, this::ask);
		}
		return this.answer;
	}

	private void ask() {
		try {
			this.answer = this.question.get();
		}
		catch (RuntimeException ex) {
			logger.debug("Could not query the job store", ex);
		}
		finally {
			this.asking.set(false);
		}
	}

}
