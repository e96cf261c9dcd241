package dev.workhorse.runtime;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Supplier;

import javax.sql.DataSource;

import dev.workhorse.JobStoreException;
import dev.workhorse.Queue;
import dev.workhorse.conductor.Conductor;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.internal.api.DurableListener;
import dev.workhorse.internal.event.StoredListeners;
import dev.workhorse.internal.loop.SharedThreads;
import dev.workhorse.internal.operations.reports.Internals;
import dev.workhorse.internal.operations.reports.StarterWiring;
import dev.workhorse.internal.operations.reports.StoreReports;
import dev.workhorse.internal.operations.start.JobStarts;
import dev.workhorse.internal.release.Release;
import dev.workhorse.internal.schema.JobSchema;
import dev.workhorse.internal.setup.FirstMinute;
import dev.workhorse.internal.setup.LocalNode;
import dev.workhorse.internal.setup.NodeSetups;
import dev.workhorse.internal.transaction.CallerTransaction;
import dev.workhorse.internal.transaction.ScopedDataSources;
import dev.workhorse.internal.view.OperatorJobs;
import dev.workhorse.internal.view.OperatorWorkflows;
import dev.workhorse.internal.view.WorkerStatus;
import dev.workhorse.internal.worker.NodeParts;
import dev.workhorse.internal.worker.NodeWorker;
import dev.workhorse.internal.worker.WorkerSettings;
import dev.workhorse.operations.Jobs;
import dev.workhorse.recurring.RecurringJobs;
import dev.workhorse.workflow.Workflows;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.transaction.TransactionExecutionListener;

/**
 * A job store, or {@linkplain JobStores several}, and the worker of this node. Create it
 * with {@link #builder(DataSource)}, update the schema with {@link #prepareSchema()}, and
 * {@link #start()} it to run jobs. It accepts jobs before it is started, but does not
 * notify other nodes of them.
 */
public final class Workhorse {

	private static final Logger logger = LoggerFactory.getLogger(Workhorse.class);

	static {
		Internals.register((workhorse) -> ((Workhorse) workhorse).internals);
		StarterWiring.register((builder) -> ((WorkhorseBuilder) builder).wiring);
	}

	private final Stores stores;

	private final Internals internals;

	private final StoreSettings settings;

	private final FirstMinute firstMinute;

	private final Queue queue;

	/**
	 * The API that runs the last request for each key, and emits events.
	 */
	private final Conductor conductor;

	private final OperatorJobs jobs;

	private final RecurringJobs recurringJobs;

	private final OperatorWorkflows workflows;

	private final Function<Collection<HandlerDefinition>, WorkerSettings> workerSettingsForHandlers;

	private final Supplier<Map<String, HandlerDefinition>> allHandlers;

	/**
	 * The lock for starting and stopping. A stop may hold it for the whole grace period.
	 */
	private final Object lifecycleLock = new Object();

	private volatile Map<String, HandlerDefinition> handlers;

	private volatile @Nullable NodeWorker startedWorker;

	private volatile boolean workerStopped;

	// Copies all settings, because the builder may be changed before the start.
	Workhorse(WorkhorseBuilder configuration) {
		StoreSettings settings = new StoreSettings(configuration);
		ScopedDataSources.refuse(settings.dataSource);
		this.stores = (settings.stores != null) ? new DeclaredStores(settings.stores, settings)
				: new SingleStore(settings);
		this.internals = new NodeInternals(settings);
		this.settings = settings;
		this.firstMinute = settings.firstMinute;
		this.workerSettingsForHandlers = configuration.workerSettingsForHandlers();
		this.handlers = configuration.directlyAddedHandlers();
		this.allHandlers = configuration.allHandlers();
		this.queue = routeToCurrentStore(Queue.class, StoreRuntime::queue);
		this.conductor = routeToCurrentStore(Conductor.class, StoreRuntime::conductor);
		this.jobs = routeToCurrentStore(OperatorJobs.class, StoreRuntime::jobs);
		this.recurringJobs = routeToCurrentStore(RecurringJobs.class, StoreRuntime::recurringJobs);
		this.workflows = routeToCurrentStore(OperatorWorkflows.class, StoreRuntime::workflows);
	}

	private <T> T routeToCurrentStore(Class<T> api, Function<StoreRuntime, T> part) {
		return this.stores.routeToCurrentStore(api, part);
	}

	/**
	 * Start configuring a job store.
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
	 * <p>
	 * Without it, Workhorse has to infer when a transaction ends:
	 * <ul>
	 * <li>A call in {@code afterCommit} may be committed only after the last such
	 * callback, and a callback may need a second connection.
	 * <li>With a second manager or {@code SYNCHRONIZATION_NEVER}, meters may miss a call,
	 * and its job may wait for the next poll. If the pool also has auto-commit off, a
	 * call after the commit can be lost. Workhorse logs a warning.
	 * <li>A second manager that binds no resource to the thread, such as JTA, is mistaken
	 * for that of the job database. Never combine them without the listener.
	 * </ul>
	 * @return the listener
	 */
	public static TransactionExecutionListener transactionListener() {
		return CallerTransaction.listener();
	}

	/**
	 * Create, update or check the schema, as configured.
	 * @throws dev.workhorse.WorkhorseException if the database is not a supported
	 * PostgreSQL, or its schema is not the one that is needed, or belongs to another
	 * application
	 */
	public void prepareSchema() {
		this.stores.prepareSchema();
	}

	/**
	 * Accepts jobs.
	 * @return the queue
	 */
	public Queue queue() {
		return this.queue;
	}

	/**
	 * Return the API that enqueues jobs so that the last request for each key runs, and
	 * that emits events.
	 * @return the conductor
	 */
	public Conductor conductor() {
		return this.conductor;
	}

	/**
	 * Inspects and manages jobs.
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
	 * Return the API that waits for a job's result, sends signals to jobs, enqueues
	 * groups of jobs, and inspects the dependencies between jobs.
	 * @return the workflows
	 */
	public Workflows workflows() {
		return this.workflows;
	}

	/**
	 * Store the handlers' event subscriptions, start notifying other nodes, and start the
	 * worker if it is enabled. Calls {@link #prepareSchema()} if the schema is absent.
	 * Does nothing if already started.
	 * @throws dev.workhorse.WorkhorseException if this node hashes keys with a different
	 * secret from the other nodes
	 * @throws IllegalStateException if two handlers have the same type
	 */
	public void start() {
		start(() -> SharedThreads.create("timeouts", 1));
	}

	void start(Supplier<ScheduledExecutorService> timer) {
		synchronized (this.lifecycleLock) {
			if (this.workerStopped) {
				stop(Duration.ZERO);
			}
			if (this.startedWorker == null) {
				logger.info("Starting Workhorse {} with schema version {}", Release.VERSION, JobSchema.VERSION);
				this.handlers = this.allHandlers.get();
				this.settings.checkInterceptors(this.handlers);
				NodeWorker started = new NodeWorker(this.workerSettingsForHandlers.apply(this.handlers.values()),
						this.handlers, timer.get(), this.internals.nodeSetups().applicationVersion());
				this.firstMinute.begin();
				this.stores.start(started);
				this.startedWorker = started;
			}
		}
	}

	/**
	 * Run the next job that is due on this thread, and record its result. Only for a job
	 * store that is {@link WorkhorseBuilder#manual() manual} and has been started.
	 * @return the job and its error, or nothing if no job is due
	 */
	public Optional<JobRun> runNext() {
		return this.stores.current().runManually(null);
	}

	/**
	 * Run the given job on this thread as {@link #runNext()} does, even if other due jobs
	 * are ahead of it.
	 * @param jobId the job
	 * @return the job and its error, or nothing if it is not due, or has no handler
	 */
	public Optional<JobRun> run(UUID jobId) {
		return this.stores.current().runManually(jobId);
	}

	/**
	 * Stop claiming jobs, let handlers finish within the grace period, and release the
	 * remaining jobs without counting an attempt. Then end the waits for results, and
	 * stop notifying other nodes. Does nothing if not started.
	 * @param grace how long handlers may still run
	 */
	public void stop(Duration grace) {
		synchronized (this.lifecycleLock) {
			NodeWorker stopping = this.startedWorker;
			if (stopping != null) {
				this.stores.stop(grace);
				stopping.close();
				this.startedWorker = null;
				this.workerStopped = false;
			}
		}
	}

	/**
	 * List the declared stores without accessing a database.
	 * @return their state on this node, sorted by name; empty without {@link JobStores}
	 */
	public List<StoreStatus> stores() {
		return (this.internals.hasStores()) ? declaredStores().statuses() : List.of();
	}

	/**
	 * Run work on this thread with the current tenant set to that of the given job store.
	 * Begin transactions inside the work, not around it.
	 * @param <T> the type of the result
	 * @param store the name of the store
	 * @param work the work
	 * @return the result of the work
	 * @throws dev.workhorse.JobStoreException if there is no such store
	 */
	public <T> T inStore(String store, Supplier<T> work) {
		return declaredStores().inStore(store, work);
	}

	/**
	 * Return the internal parts of the current store, so that tests can run its loops
	 * step by step.
	 */
	NodeParts parts() {
		return this.stores.current().parts();
	}

	private DeclaredStores declaredStores() {
		if (this.stores instanceof DeclaredStores declared) {
			return declared;
		}
		throw new JobStoreException("This application has a single job store; declare a JobStores bean to have several",
				null);
	}

	private final class NodeInternals extends Internals {

		private final NodeSetups nodeSetups;

		private final LocalNode localNode;

		private final AtomicReference<@Nullable StoredListeners> listenersOfAnyStore;

		NodeInternals(StoreSettings settings) {
			this.listenersOfAnyStore = settings.listenersOfAnyStore;
			Stores stores = Workhorse.this.stores;
			this.nodeSetups = new NodeSetups(settings.warnings, () -> stores.current().listNodeSetups());
			this.localNode = new ConfiguredNode(settings, stores, () -> Workhorse.this.startedWorker);
		}

		@Override
		public OperatorJobs jobs() {
			return Workhorse.this.jobs;
		}

		@Override
		public OperatorWorkflows workflows() {
			return Workhorse.this.workflows;
		}

		@Override
		public StoreReports reports() {
			return Workhorse.this.stores.current().reports();
		}

		@Override
		public JobStarts jobStarts() {
			return Workhorse.this.stores.current().jobStarts();
		}

		@Override
		public NodeSetups nodeSetups() {
			return this.nodeSetups;
		}

		@Override
		public LocalNode localNode() {
			return this.localNode;
		}

		@Override
		public boolean joinsTransaction() {
			return Workhorse.this.stores.current().joinsTransaction();
		}

		@Override
		public List<DurableListener> storedListeners() {
			if (!hasStores()) {
				return Workhorse.this.stores.current().storedListeners();
			}
			// No worker may have opened a new tenant's store yet, but it will have the
			// listeners of the others.
			List<DurableListener> stored = declaredStores()
				.listenersOfCurrentStore(Workhorse.this.startedWorker != null);
			return (stored.isEmpty()) ? lastReadListeners() : stored;
		}

		@Override
		public List<DurableListener> lastReadListeners() {
			StoredListeners stored = this.listenersOfAnyStore.get();
			return (stored != null) ? stored.lastRead() : List.of();
		}

		@Override
		public boolean isRunning() {
			return Workhorse.this.startedWorker != null && !Workhorse.this.workerStopped;
		}

		@Override
		public void stopWorker(Duration grace) {
			synchronized (Workhorse.this.lifecycleLock) {
				if (isRunning()) {
					Workhorse.this.stores.stopWorker(grace);
					Workhorse.this.workerStopped = true;
				}
			}
		}

		@Override
		public WorkerStatus workerStatus() {
			return Workhorse.this.stores.workerStatus(Workhorse.this.handlers.keySet());
		}

		@Override
		public WorkerStatus workerStatus(String store) {
			return declaredStores().runtimeOf(store).workerStatus(Workhorse.this.handlers.keySet());
		}

		@Override
		public Map<String, String> failingLoops() {
			return Workhorse.this.stores.failingLoops();
		}

		@Override
		public boolean hasStores() {
			return Workhorse.this.stores instanceof DeclaredStores;
		}

		@Override
		public Optional<String> currentStore() {
			return (hasStores()) ? declaredStores().currentName() : Optional.empty();
		}

		@Override
		public void refreshStores() {
			declaredStores().refresh(isRunning());
		}

	}

}
