package dev.workhorse.internal.event;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;

import dev.workhorse.JobStoreException;
import dev.workhorse.internal.api.DurableListener;
import dev.workhorse.internal.loop.NodeClock;
import dev.workhorse.internal.loop.SharedThreads;
import dev.workhorse.internal.sql.DatabaseFailure;
import dev.workhorse.internal.sql.SchemaJdbc;
import dev.workhorse.internal.sql.SqlStatement;
import dev.workhorse.internal.transaction.OperatorCalls;
import dev.workhorse.internal.transaction.Queries;
import org.jspecify.annotations.Nullable;

import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;

/**
 * This node's copy of the durable listeners that a job store has. Every application event
 * is compared with it, so it is read again only every few seconds, and only while events
 * are published. That happens on another thread, because most events have no durable
 * listener, and must not touch their publisher's transaction.
 */
public final class StoredListeners {

	private static final SqlStatement LIST_LISTENERS = SqlStatement.load(StoredListeners.class, "list-listeners.sql");

	/** A publisher uses an older copy, but has it read again in the background. */
	private static final Duration REFRESH_AGE = Duration.ofSeconds(2);

	/** A publisher waits for the refresh of an older copy. */
	private static final Duration MAX_AGE = Duration.ofSeconds(5);

	/** Publishers keep to the old copy once a refresh has taken this long. */
	private static final Duration MAX_WAIT = Duration.ofSeconds(1);

	private final Queries store;

	private final @Nullable ClassLoader classLoader;

	private final boolean refreshes;

	private volatile @Nullable Copy copy;

	private @Nullable Refresh lastRefresh;

	/**
	 * Create an instance that has not read anything yet.
	 * @param refreshes {@code false} for a node that does nothing in the background
	 */
	public StoredListeners(Queries store, @Nullable ClassLoader classLoader, boolean refreshes) {
		this.store = store;
		this.classLoader = classLoader;
		this.refreshes = refreshes;
	}

	/**
	 * Return the listeners for an event that is being published.
	 * @throws JobStoreException if this node has never been able to read them
	 */
	public List<DurableListener> current() {
		Copy known = this.copy;
		if (known == null) {
			awaitFirstCopy();
		}
		else if (this.refreshes && isOlder(known.readAtNanos(), REFRESH_AGE)) {
			Refresh refresh = refreshInBackground();
			if (isOlder(known.readAtNanos(), MAX_AGE)) {
				refresh.awaitBriefly();
			}
		}
		return lastRead();
	}

	/**
	 * Return the listeners as they were last read, without using the database.
	 */
	public List<DurableListener> lastRead() {
		Copy known = this.copy;
		return (known != null) ? known.listeners() : List.of();
	}

	private void awaitFirstCopy() {
		try {
			refreshInBackground().done().join();
		}
		catch (CompletionException ex) {
			throw new JobStoreException(("Cannot tell whether this event has a durable listener, because this node has "
					+ "not been able to read the job store yet (%s); publish it again when the job store is available")
				.formatted(DatabaseFailure.cause(ex)), ex.getCause());
		}
	}

	private synchronized Refresh refreshInBackground() {
		Refresh refresh = this.lastRefresh;
		if (refresh == null
				|| (refresh.done().isDone() && (this.copy == null || isOlder(refresh.startedAtNanos(), REFRESH_AGE)))) {
			// Use the reserve if need be, because the waiting publishers may hold all
			// connections of the pool.
			refresh = new Refresh(NodeClock.nanos(), System.nanoTime() + MAX_WAIT.toNanos(),
					CompletableFuture.supplyAsync(
							() -> OperatorCalls.run(() -> this.store.execute((session) -> read(session.jdbc()))),
							(task) -> SharedThreads.newThread("listeners-read", task).start()));
			this.lastRefresh = refresh;
		}
		return refresh;
	}

	/**
	 * Read the listeners now, on this thread.
	 */
	public List<DurableListener> read(SchemaJdbc jdbc) {
		long now = NodeClock.nanos();
		List<DurableListener> listeners = jdbc
			.query(LIST_LISTENERS, new MapSqlParameterSource(),
					(row, index) -> ListenerJson.read(row.getString("name"), row.getString("listener"),
							this.classLoader))
			.stream()
			.flatMap(Optional::stream)
			.toList();
		keepIfNewer(new Copy(listeners, now));
		return listeners;
	}

	private synchronized void keepIfNewer(Copy read) {
		Copy known = this.copy;
		if (known == null || read.readAtNanos() - known.readAtNanos() >= 0) {
			this.copy = read;
		}
	}

	private static boolean isOlder(long nanos, Duration age) {
		return NodeClock.nanos() - nanos >= age.toNanos();
	}

	private record Copy(List<DurableListener> listeners, long readAtNanos) {

	}

	/**
	 * A reading in the background.
	 *
	 * @param startedAtNanos its start, by the node's clock
	 * @param waitDeadline when to stop waiting for it, by {@link System#nanoTime()}
	 * @param done completes with its end
	 */
	private record Refresh(long startedAtNanos, long waitDeadline, CompletableFuture<List<DurableListener>> done) {

		// A failure is left to the periodic checks, which read the same and log it.
		void awaitBriefly() {
			long remaining = this.waitDeadline - System.nanoTime();
			if (remaining > 0) {
				this.done.handle((listeners, failure) -> true)
					.completeOnTimeout(false, remaining, TimeUnit.NANOSECONDS)
					.join();
			}
		}

	}

}
