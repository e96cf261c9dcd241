package dev.workhorse.runtime;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;

import dev.workhorse.JobStoreException;
import dev.workhorse.WorkhorseException;
import dev.workhorse.internal.loop.NodeClock;
import dev.workhorse.internal.sql.DatabaseFailure;
import dev.workhorse.internal.worker.NodeWorker;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Opens one of the job stores that the application declares: prepares its schema and
 * starts it, and retries until that succeeds.
 */
final class ServedStore {

	private static final Logger logger = LoggerFactory.getLogger(Workhorse.class);

	private static final Duration START_RETRY_DELAY = Duration.ofSeconds(5);

	/** How long a request waits for the store's migration. */
	private static final Duration MAX_MIGRATION_WAIT = Duration.ofSeconds(30);

	/**
	 * A job store that is still starting after this time is reported as having a problem,
	 * because its database may hang.
	 */
	private static final Duration SLOW_START_THRESHOLD = Duration.ofMinutes(1);

	/**
	 * The name and location that the application has given for this job store.
	 */
	final JobStore declaration;

	final StoreDatabase database;

	final StoreRuntime runtime;

	/**
	 * Why this job store must not start, such as another store with the same name or
	 * schema, or {@code null} if there is no conflict. A corrected declaration gets a new
	 * instance of this class.
	 */
	final @Nullable String conflictMessage;

	private final long addedAtNanos = NodeClock.nanos();

	private final CountDownLatch firstStartTried = new CountDownLatch(1);

	private final Consumer<ServedStore> reserveSchema;

	private final ReentrantLock schemaPreparationLock = new ReentrantLock();

	private volatile boolean schemaPrepared;

	private volatile boolean started;

	private volatile boolean closed;

	private volatile @Nullable RuntimeException lastStartFailure;

	ServedStore(JobStore declaration, StoreDatabase database, StoreSettings settings, @Nullable String conflict,
			Consumer<ServedStore> reserveSchema) {
		this.conflictMessage = conflict;
		this.declaration = declaration;
		this.database = database;
		this.runtime = new StoreRuntime(settings, database, declaration);
		this.reserveSchema = reserveSchema;
	}

	String name() {
		return this.declaration.name();
	}

	/**
	 * Return the store for a request, and prepare its schema first if that has not
	 * happened yet.
	 */
	StoreRuntime preparedRuntime() {
		if (!this.schemaPrepared) {
			RuntimeException failed = this.lastStartFailure;
			if (failed != null) {
				throw unavailableException(failed);
			}
			try {
				prepareSchemaOnce();
			}
			catch (RuntimeException ex) {
				throw unavailableException(ex);
			}
		}
		return this.runtime;
	}

	private JobStoreException unavailableException(RuntimeException cause) {
		return new JobStoreException("Job store '%s' is unavailable: %s".formatted(name(), describe(cause)), cause);
	}

	private static String describe(RuntimeException failure) {
		return (failure instanceof WorkhorseException) ? String.valueOf(failure.getMessage())
				: DatabaseFailure.cause(failure);
	}

	private void prepareSchemaOnce() {
		if (this.conflictMessage != null) {
			throw new JobStoreException(this.conflictMessage, null);
		}
		try {
			if (!this.schemaPreparationLock.tryLock(MAX_MIGRATION_WAIT.toMillis(), TimeUnit.MILLISECONDS)) {
				throw new JobStoreException("Its schema is still being prepared; try again later", null);
			}
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw new JobStoreException("Interrupted while waiting for its schema", ex);
		}
		try {
			if (!this.schemaPrepared) {
				this.reserveSchema.accept(this);
				this.runtime.prepareSchema();
				this.schemaPrepared = true;
			}
		}
		finally {
			this.schemaPreparationLock.unlock();
		}
	}

	void startInBackground(NodeWorker node, Duration delay) {
		Future<?> unused = this.database.storeStartExecutor.schedule(() -> {
			if (!this.closed && !start(node)) {
				startInBackground(node, START_RETRY_DELAY);
			}
		}, delay.toMillis(), TimeUnit.MILLISECONDS);
	}

	boolean start(NodeWorker node) {
		try {
			prepareSchemaOnce();
			this.runtime.start(node);
			this.lastStartFailure = null;
			this.started = true;
			if (this.closed) {
				this.runtime.stopWorker(Duration.ZERO);
				this.runtime.finishStop(StoreRuntime.deadlineAfterWorkerStop());
			}
		}
		catch (RuntimeException ex) {
			if (this.lastStartFailure == null && !this.closed) {
				DatabaseFailure.log(logger, "Could not start job store '%s'; retrying".formatted(name()), ex);
			}
			this.lastStartFailure = ex;
		}
		finally {
			this.firstStartTried.countDown();
		}
		return this.started;
	}

	/**
	 * Wait until the first try to start this job store has succeeded or failed, or until
	 * the deadline.
	 * @return whether that try has finished
	 */
	boolean awaitFirstStartAttempt(long deadline) {
		try {
			return this.firstStartTried.await(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			return false;
		}
	}

	/**
	 * Whether this job store is being started for the first time, and is creating or
	 * upgrading its schema, or waiting for another node to do so.
	 */
	boolean isUpgrading() {
		return this.firstStartTried.getCount() > 0 && this.runtime.isUpgrading();
	}

	void stopWorker(Duration grace) {
		this.closed = true;
		if (this.started) {
			this.runtime.stopWorker(grace);
		}
	}

	void finishStop(long deadline) {
		if (this.started) {
			this.runtime.finishStop(deadline);
		}
		else {
			this.runtime.stopAwaitingResults(deadline);
		}
	}

	@Nullable RuntimeException lastStartFailure() {
		return this.lastStartFailure;
	}

	StoreStatus status() {
		boolean starting = !this.started;
		return new StoreStatus(name(), this.database.dataSource, starting,
				(starting) ? startProblem() : this.runtime.workerProblem(), this.runtime.idleFor());
	}

	private @Nullable String startProblem() {
		RuntimeException failed = this.lastStartFailure;
		if (failed != null) {
			return describe(failed);
		}
		if (NodeClock.nanos() - this.addedAtNanos <= SLOW_START_THRESHOLD.toNanos()) {
			return null;
		}
		return (isUpgrading()) ? "still upgrading its schema after a minute" : "still starting after a minute";
	}

}
