package dev.workhorse.runtime;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Supplier;

import javax.sql.DataSource;

import dev.workhorse.Queue;
import dev.workhorse.conductor.Conductor;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.internal.accept.Acceptance;
import dev.workhorse.internal.accept.Children;
import dev.workhorse.internal.accept.Occurrences;
import dev.workhorse.internal.accept.PostgresConductor;
import dev.workhorse.internal.accept.PostgresQueue;
import dev.workhorse.internal.accept.RequestReader;
import dev.workhorse.internal.activity.PostgresActivity;
import dev.workhorse.internal.durable.DurableExecution;
import dev.workhorse.internal.event.PostgresEvents;
import dev.workhorse.internal.event.PostgresSubscriptions;
import dev.workhorse.internal.job.EnqueueSettings;
import dev.workhorse.internal.job.JobReader;
import dev.workhorse.internal.key.KeyHasher;
import dev.workhorse.internal.key.KeySecret;
import dev.workhorse.internal.key.KeyWait;
import dev.workhorse.internal.loop.Loop;
import dev.workhorse.internal.maintenance.Maintenance;
import dev.workhorse.internal.observation.Listeners;
import dev.workhorse.internal.operations.PostgresJobs;
import dev.workhorse.internal.operations.UnhandledJobs;
import dev.workhorse.internal.recurring.PostgresRecurringJobs;
import dev.workhorse.internal.recurring.RecurringDispatcher;
import dev.workhorse.internal.schema.DatabaseWarnings;
import dev.workhorse.internal.schema.JobSchema;
import dev.workhorse.internal.sql.DatabaseFailure;
import dev.workhorse.internal.sql.SchemaJdbc;
import dev.workhorse.internal.transaction.CallerTransaction;
import dev.workhorse.internal.transaction.OwnConnections;
import dev.workhorse.internal.wakeup.Notifications;
import dev.workhorse.internal.wakeup.WakeUps;
import dev.workhorse.internal.worker.WorkerPool;
import dev.workhorse.internal.worker.WorkerSettings;
import dev.workhorse.internal.worker.attempt.HandlerTransactions;
import dev.workhorse.observation.WorkhorseInterceptor;
import dev.workhorse.observation.WorkhorseListener;
import dev.workhorse.operations.Jobs;
import dev.workhorse.payload.PayloadCodec;
import dev.workhorse.recurring.RecurringJobs;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionExecutionListener;

/**
 * A job store and its worker. Create it with {@link #builder(DataSource)}, update the
 * schema with {@link #prepareSchema()}, and {@link #start()} it to run jobs. It accepts
 * jobs before it is started, but does not notify other nodes of them.
 */
public final class Workhorse {

	private static final Logger logger = LoggerFactory.getLogger(Workhorse.class);

	private static final Duration MAINTENANCE_PATIENCE = Duration.ofSeconds(5);

	private final JobSchema schema;

	private final SchemaMode schemaMode;

	private final DatabaseWarnings warnings;

	private final boolean workerEnabled;

	private final boolean manual;

	private final int slots;

	private final WakeUps wakeUps = new WakeUps();

	private final CallerTransaction callerTransaction;

	private final KeySecret keySecret;

	private final Queue queue;

	private final Conductor conductor;

	private final Jobs jobs;

	private final RecurringJobs recurringJobs;

	private final PostgresSubscriptions subscriptions;

	private final Notifications notifications;

	private final Maintenance maintenance;

	private final PostgresActivity activity;

	private final Supplier<Map<String, HandlerDefinition>> allHandlers;

	private final Function<Map<String, HandlerDefinition>, WorkerPool> newPool;

	/**
	 * Held while it starts or stops, which may take as long as handlers may still run.
	 */
	private final Object lifecycle = new Object();

	private volatile Map<String, HandlerDefinition> handlers;

	private volatile @Nullable WorkerPool pool;

	// Takes everything out of the builder, which may change before a start.
	Workhorse(WorkhorseBuilder configuration) {
		DataSource dataSource = configuration.dataSource;
		String schema = configuration.schema;
		EnqueueSettings enqueue = configuration.enqueueSettings();
		PayloadCodec codec = configuration.codec;
		WorkhorseInterceptor interceptor = configuration.interceptor;
		CallerTransaction transaction = new CallerTransaction(dataSource, schema);
		this.callerTransaction = transaction;
		OwnConnections workerConnections = configuration.workerConnections(transaction.connections());
		SchemaJdbc workerJdbc = new SchemaJdbc(workerConnections, schema);
		this.activity = new PostgresActivity(workerJdbc, transaction);
		List<WorkhorseListener> told = new ArrayList<>(configuration.listeners);
		told.add(this.activity);
		Listeners listeners = new Listeners(told);
		this.schema = new JobSchema(new OwnConnections(dataSource), schema);
		this.schemaMode = configuration.schemaMode;
		this.warnings = new DatabaseWarnings(new OwnConnections(dataSource), schema);
		this.workerEnabled = configuration.workerEnabled;
		this.manual = configuration.manual;
		this.keySecret = new KeySecret(transaction, configuration.pepper);
		KeyHasher hasher = new KeyHasher(this.keySecret);
		RequestReader requests = new RequestReader(enqueue, codec, hasher, configuration.keyOrigins,
				configuration.placeholders);
		Acceptance acceptance = new Acceptance(transaction, new KeyWait(enqueue.keyWait()), configuration.retention,
				this.wakeUps, interceptor);
		this.queue = new PostgresQueue(transaction, requests, acceptance, listeners);
		PostgresEvents events = new PostgresEvents(transaction, enqueue, configuration.retention.events(), codec,
				hasher, this.wakeUps, listeners, interceptor);
		this.conductor = new PostgresConductor(transaction, requests, acceptance, events, listeners);
		this.handlers = configuration.knownHandlers();
		this.allHandlers = configuration.allHandlers();
		this.jobs = new PostgresJobs(transaction, hasher, this.wakeUps, this.activity);
		this.subscriptions = new PostgresSubscriptions(workerJdbc, enqueue);
		this.notifications = new Notifications(workerConnections, schema, this.wakeUps);
		UnhandledJobs unhandled = new UnhandledJobs(this.jobs);
		this.maintenance = new Maintenance(workerConnections, schema, configuration.retention, listeners, () -> {
			this.keySecret.forgetIfReplaced();
			unhandled.run();
		});
		DurableExecution durable = new DurableExecution(transaction, codec, configuration.maxPayloadBytes,
				new Children(transaction, requests, acceptance, listeners), events);
		PostgresRecurringJobs recurring = new PostgresRecurringJobs(transaction, new JobReader(enqueue, codec),
				configuration.recurringZone, this.wakeUps);
		this.recurringJobs = recurring;
		Occurrences occurrences = new Occurrences(requests,
				new Acceptance(new CallerTransaction(workerConnections, schema), new KeyWait(null),
						configuration.retention, this.wakeUps, interceptor),
				listeners);
		WorkerSettings worker = configuration.workerSettings();
		this.slots = worker.slots();
		Supplier<? extends PlatformTransactionManager> transactionManager = configuration.transactionManager;
		this.newPool = (handlers) -> {
			boolean transactional = (this.workerEnabled || this.manual)
					&& handlers.values().stream().anyMatch(HandlerDefinition::transactional);
			HandlerTransactions transactions = new HandlerTransactions(
					(transactional) ? transactionManager.get() : new JdbcTransactionManager(dataSource), transaction);
			RecurringDispatcher dispatcher = new RecurringDispatcher(workerJdbc, recurring.read(handlers.values()),
					occurrences, listeners);
			return new WorkerPool(workerConnections, schema, worker, handlers, transactions, codec, durable, dispatcher,
					this.wakeUps, listeners, interceptor);
		};
	}

	/**
	 * Begin to configure a job store.
	 * @param dataSource where the jobs are kept, and whose transactions are joined
	 * @return the builder
	 */
	public static WorkhorseBuilder builder(DataSource dataSource) {
		return new WorkhorseBuilder(dataSource);
	}

	/**
	 * Create the listener that tells Workhorse when transactions begin and end. Add it to
	 * the transaction manager of the job database, after any other listeners. The Spring
	 * Boot starter adds it to every transaction manager bean.
	 * @return the listener
	 */
	public static TransactionExecutionListener transactionListener() {
		return CallerTransaction.listener();
	}

	/**
	 * Return whether a call on this thread would join an open transaction on the job
	 * database. Otherwise, each call commits by itself.
	 * @return whether calls join a transaction
	 */
	public boolean joinsTransaction() {
		return this.callerTransaction.isActive();
	}

	/**
	 * Create, update or check the schema, as configured.
	 * @throws dev.workhorse.WorkhorseException if the database is not a supported
	 * PostgreSQL, or its schema is not the one that is needed, or belongs to another
	 * application
	 */
	public void prepareSchema() {
		switch (this.schemaMode) {
			case MIGRATE -> this.schema.migrate();
			case VALIDATE -> this.schema.validate();
			case NONE -> {
			}
		}
	}

	/**
	 * Accepts jobs.
	 * @return the queue
	 */
	public Queue queue() {
		return this.queue;
	}

	/**
	 * Invokes tasks and emits events.
	 * @return the conductor
	 */
	public Conductor conductor() {
		return this.conductor;
	}

	/**
	 * Looks at jobs.
	 * @return the operations
	 */
	public Jobs jobs() {
		return this.jobs;
	}

	/**
	 * Creates and manages recurring jobs.
	 * @return the recurring jobs
	 */
	public RecurringJobs recurringJobs() {
		return this.recurringJobs;
	}

	/**
	 * Declare subscriptions, start notifying other nodes, and start the worker if it is
	 * enabled. Calls {@link #prepareSchema()} if the schema is absent. Does nothing if
	 * already started.
	 * @throws dev.workhorse.WorkhorseException if this node hashes keys with another
	 * secret than the others
	 * @throws IllegalStateException if two handlers have the same type
	 */
	public void start() {
		synchronized (this.lifecycle) {
			if (this.pool == null) {
				begin();
			}
		}
	}

	private void begin() {
		// A database that is down delays the start by one timeout, not two.
		if (this.schema.validateIfPresent()) {
			if (this.schemaMode != SchemaMode.NONE && this.schema.isAbsent()) {
				prepareSchema();
			}
			this.warnings.log();
			this.keySecret.check();
		}
		this.handlers = this.allHandlers.get();
		this.subscriptions.declare(this.handlers.values());
		WorkerPool started = this.newPool.apply(this.handlers);
		if (this.workerEnabled || this.manual) {
			declareRecurringJobs(started);
		}
		this.pool = started;
		if (this.manual) {
			started.startManually();
			return;
		}
		this.notifications.start(this.workerEnabled);
		this.maintenance.start();
		this.activity.start();
		if (this.workerEnabled) {
			started.start();
		}
	}

	private void declareRecurringJobs(WorkerPool worker) {
		try {
			worker.declare();
		}
		catch (DataAccessException ex) {
			if (this.schemaMode != SchemaMode.NONE || this.manual) {
				throw ex;
			}
			logger.warn("Could not declare the recurring jobs yet; retrying in the background: {}",
					DatabaseFailure.cause(ex));
		}
	}

	/**
	 * Run the next job that is due on this thread, and record its result. Only for a job
	 * store that is {@link WorkhorseBuilder#manual() manual} and has been started.
	 * @return the job and its error, or nothing if no job is due
	 */
	public Optional<JobRun> runNext() {
		return runManually(null);
	}

	/**
	 * Run a job on this thread as {@link #runNext()} does, before others that are due.
	 * @param jobId the job
	 * @return the job and its error, or nothing if it is not due, or has no handler
	 */
	public Optional<JobRun> run(UUID jobId) {
		return runManually(jobId);
	}

	private Optional<JobRun> runManually(@Nullable UUID jobId) {
		WorkerPool current = this.pool;
		if (current == null || !this.manual) {
			throw new IllegalStateException("Jobs run on the caller's thread only if the Workhorse is built with "
					+ "manual() and has been started");
		}
		// a job must not find an event that a worker would have removed by now
		this.maintenance.removeOldEvents();
		return current.run(jobId).map((attempt) -> new JobRun(attempt.jobId(), attempt.error()));
	}

	/**
	 * Stop claiming jobs, let handlers finish within the grace period, and release the
	 * remaining jobs without counting an attempt. Does nothing if not started.
	 * @param grace how long handlers may still run
	 */
	public void stop(Duration grace) {
		synchronized (this.lifecycle) {
			WorkerPool stopping = this.pool;
			if (stopping == null) {
				return;
			}
			this.maintenance.stop(MAINTENANCE_PATIENCE);
			if (this.workerEnabled || this.manual) {
				stopping.stop(grace);
			}
			this.activity.stop(System.nanoTime() + MAINTENANCE_PATIENCE.toNanos());
			this.notifications.close();
			this.pool = null;
		}
	}

	/**
	 * Whether it was started and has not stopped since.
	 * @return whether it runs
	 */
	public boolean isRunning() {
		return this.pool != null;
	}

	/**
	 * How the worker of this node is doing. Answers at once, even during a stop.
	 * @return the status
	 */
	public WorkerStatus workerStatus() {
		WorkerPool current = this.pool;
		boolean working = current != null && this.workerEnabled && current.isWorking();
		return new WorkerStatus(this.workerEnabled, working, this.notifications.isListening(), this.handlers.keySet(),
				this.slots, (current != null) ? current.inFlight() : Map.of(),
				(current != null && working) ? current.freeSlots() : Map.of(),
				(current != null) ? current.unreadable() : Map.of(), (current != null) ? current.sincePoll() : null,
				JobSchema.VERSION);
	}

	/**
	 * Find the background loops of this node that have been failing for several seconds,
	 * such as {@code maintenance} or {@code result-recorder}. They keep retrying.
	 * @return the last error of each by its name; empty if all of them work
	 */
	public Map<String, String> failingLoops() {
		List<Loop> loops = new ArrayList<>(List.of(this.maintenance, this.activity));
		WorkerPool current = this.pool;
		if (current != null) {
			loops.addAll(current.loops());
		}
		return Loop.persistentFailures(loops);
	}

}
