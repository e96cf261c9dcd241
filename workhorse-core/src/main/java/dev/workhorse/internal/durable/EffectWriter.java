package dev.workhorse.internal.durable;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

import dev.workhorse.internal.loop.SharedThreads;
import dev.workhorse.internal.sql.SchemaJdbc;
import dev.workhorse.internal.sql.SqlStatement;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.jdbc.core.namedparam.SqlParameterSource;

/**
 * Stores effects outside the transactions of their handlers. One thread does that for a
 * whole database, so effects take at most one of the worker's connections, and a handler
 * that holds a connection never waits for a second one itself.
 */
public final class EffectWriter {

	private static final Logger logger = LoggerFactory.getLogger(EffectWriter.class);

	private static final SqlStatement COMMIT_EFFECT = SqlStatement.load(EffectWriter.class, "commit-effect.sql");

	private static final Duration AFTER_LOCK = Duration.ofMillis(20);

	private static final Duration AFTER_FAILURE = Duration.ofMillis(500);

	private static final Duration IDLE = Duration.ofSeconds(10);

	private final SchemaJdbc jdbc;

	private final ScheduledExecutorService thread;

	/**
	 * Create a writer.
	 * @param jdbc runs statements on the worker's connections
	 * @param thread the database's {@linkplain #newThread() thread}
	 */
	public EffectWriter(SchemaJdbc jdbc, ScheduledExecutorService thread) {
		this.jdbc = jdbc;
		this.thread = thread;
	}

	/**
	 * Create the thread for a database. It ends when it is idle, and needs no shutdown.
	 */
	public static ScheduledExecutorService newThread() {
		ScheduledThreadPoolExecutor thread = new ScheduledThreadPoolExecutor(1,
				(task) -> SharedThreads.newThread("effects", task));
		thread.setKeepAliveTime(IDLE.toMillis(), TimeUnit.MILLISECONDS);
		thread.allowCoreThreadTimeOut(true);
		return thread;
	}

	/**
	 * Keep trying to store an effect, until the returned future is done or cancelled.
	 * @return {@code true} once it is stored, {@code false} if the lease is lost
	 */
	Future<Boolean> store(SqlParameterSource checkpoint) {
		CompletableFuture<Boolean> stored = new CompletableFuture<>();
		tryAfter(Duration.ZERO, checkpoint, stored);
		return stored;
	}

	private void tryAfter(Duration delay, SqlParameterSource checkpoint, CompletableFuture<Boolean> stored) {
		Future<?> unused = this.thread.schedule(() -> {
			if (!stored.isDone()) {
				tryNow(checkpoint, stored);
			}
		}, delay.toNanos(), TimeUnit.NANOSECONDS);
	}

	private void tryNow(SqlParameterSource checkpoint, CompletableFuture<Boolean> stored) {
		try {
			Answer answer = this.jdbc.queryOne(COMMIT_EFFECT, checkpoint,
					(row, index) -> new Answer(row.getBoolean("stored"), row.getBoolean("has_lease")));
			if (answer.stored() || !answer.hasLease()) {
				stored.complete(answer.stored());
			}
			else {
				tryAfter(AFTER_LOCK, checkpoint, stored);
			}
		}
		catch (RuntimeException ex) {
			logger.debug("Could not store an effect; retrying", ex);
			tryAfter(AFTER_FAILURE, checkpoint, stored);
		}
	}

	private record Answer(boolean stored, boolean hasLease) {
	}

}
