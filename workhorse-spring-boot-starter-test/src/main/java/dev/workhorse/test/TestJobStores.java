package dev.workhorse.test;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntSupplier;
import java.util.function.Supplier;

import javax.sql.DataSource;

import dev.workhorse.JobStoreException;
import dev.workhorse.internal.operations.reports.Internals;
import dev.workhorse.runtime.JobStore;
import dev.workhorse.runtime.JobStores;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.runtime.WorkhorseBuilder;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.context.ApplicationListener;
import org.springframework.context.event.ContextRefreshedEvent;
import org.springframework.core.InfrastructureProxy;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.function.SingletonSupplier;

/**
 * The job stores of a test: a single one, or one for each store that the application
 * declares, in a new schema of that store's database.
 */
final class TestJobStores implements ApplicationListener<ContextRefreshedEvent>, DisposableBean {

	private final DataSource applicationDataSource;

	private final String schema;

	private final @Nullable String emitSchema;

	private final boolean hasWorkers;

	private final ObjectProvider<JobStores> declaredStores;

	private final @Nullable TestJobStore singleStore;

	private final Map<String, TestJobStore> byName = new ConcurrentHashMap<>();

	private final Map<String, JobStore> redirectedStoresByName = new ConcurrentHashMap<>();

	private final AtomicInteger schemaCounter = new AtomicInteger();

	TestJobStores(DataSource applicationDataSource, String schema, @Nullable String emitSchema, boolean hasWorkers,
			ListableBeanFactory beans) {
		this.applicationDataSource = applicationDataSource;
		this.schema = schema;
		this.emitSchema = emitSchema;
		this.hasWorkers = hasWorkers;
		this.declaredStores = beans.getBeanProvider(JobStores.class);
		boolean several = BeanFactoryUtils.beanNamesForTypeIncludingAncestors(beans, JobStores.class, true,
				false).length > 0;
		this.singleStore = (several) ? null : new TestJobStore(applicationDataSource, schema, emitSchema, hasWorkers);
	}

	void applyTo(WorkhorseBuilder builder) {
		if (this.singleStore == null) {
			builder.stores(new RedirectedJobStores());
		}
	}

	// Redirect calls of the SQL function emit() to the test schema now, because an
	// ApplicationRunner may call it to publish events before the first test begins.
	@Override
	public void onApplicationEvent(ContextRefreshedEvent event) {
		if (this.singleStore != null) {
			this.singleStore.forwardEmit();
		}
	}

	boolean hasWorkers() {
		return this.hasWorkers;
	}

	TestJobStore current() {
		if (this.singleStore != null) {
			return this.singleStore;
		}
		String name = this.declaredStores.getObject().current();
		TestJobStore store = (name != null) ? this.byName.get(name) : null;
		if (store == null) {
			throw new JobStoreException(
					"None of the job stores %s is current; set the tenant first, or use Workhorse.inStore"
						.formatted(this.byName.keySet()),
					null);
		}
		return store;
	}

	Instant now() {
		// Read the clock inside the test's transaction, if there is one, because that
		// transaction may have advanced it.
		return (TransactionSynchronizationManager.hasResource(this.applicationDataSource))
				? current().now(new JdbcTemplate(this.applicationDataSource)) : current().now();
	}

	/**
	 * Wrap work so that it runs in the current job store, even when it executes on
	 * another thread.
	 */
	IntSupplier bindToCurrentStore(Workhorse workhorse, IntSupplier work) {
		String name = (this.singleStore != null) ? null : this.declaredStores.getObject().current();
		return (name != null) ? () -> workhorse.inStore(name, work::getAsInt) : work;
	}

	<T> List<T> inCurrentOrEachStore(Workhorse workhorse, Supplier<T> work) {
		return (this.singleStore != null || this.declaredStores.getObject().current() != null) ? List.of(work.get())
				: inEachStore(workhorse, work);
	}

	private static <T> List<T> inEachStore(Workhorse workhorse, Supplier<T> work) {
		return workhorse.stores().stream().map((store) -> workhorse.inStore(store.name(), work)).toList();
	}

	void reset(Workhorse workhorse) {
		if (this.singleStore != null) {
			this.singleStore.reset(workhorse.recurringJobs());
			return;
		}
		Internals.of(workhorse).refreshStores();
		inEachStore(workhorse, () -> {
			current().reset(workhorse.recurringJobs());
			return true;
		});
	}

	private JobStore redirectToTestSchema(JobStore store) {
		String own = this.schema + "_" + this.schemaCounter.incrementAndGet();
		DataSource pool = Objects.requireNonNullElse(store.dataSource(), this.applicationDataSource);
		DataSource database = (this.hasWorkers || pool.equals(this.applicationDataSource)) ? pool
				: new TenantDatabase(pool);
		String emitSchema = (this.emitSchema != null) ? Objects.requireNonNullElse(store.schema(), this.emitSchema)
				: null;
		// Create the schema on another thread, outside the test's transaction, whose
		// rollback would drop it.
		FreshThread.run(() -> {
			this.byName.put(store.name(), new TestJobStore(database, own, emitSchema, this.hasWorkers));
			return 1;
		});
		return store.inDatabase(database).inSchema(own);
	}

	@Override
	public void destroy() throws InterruptedException {
		for (TestJobStore store : (this.singleStore != null) ? List.of(this.singleStore) : this.byName.values()) {
			store.destroy();
		}
	}

	/**
	 * The application's job stores, each redirected to a test schema.
	 */
	private final class RedirectedJobStores implements JobStores {

		private final SingletonSupplier<JobStores> original = SingletonSupplier
			.of(() -> TestJobStores.this.declaredStores.getObject());

		@Override
		public Collection<JobStore> all() {
			return this.original.obtain()
				.all()
				.stream()
				.map((store) -> TestJobStores.this.redirectedStoresByName.computeIfAbsent(store.name(),
						(name) -> redirectToTestSchema(store)))
				.toList();
		}

		@Override
		public @Nullable String current() {
			return this.original.obtain().current();
		}

		@Override
		public <T> T callIn(String store, Callable<T> work) throws Exception {
			return this.original.obtain().callIn(store, work);
		}

	}

	/**
	 * The {@code DataSource} of a tenant's database. While jobs run inside a test's
	 * transaction, it returns that transaction's connection instead.
	 */
	private final class TenantDatabase extends DelegatingDataSource implements InfrastructureProxy {

		TenantDatabase(DataSource pool) {
			super(pool);
		}

		@Override
		public Connection getConnection() throws SQLException {
			return CrashableConnection.of(current().getConnection());
		}

		@Override
		public boolean isWrapperFor(Class<?> type) throws SQLException {
			return type.isInstance(this) || current().isWrapperFor(type);
		}

		private DataSource current() {
			return (SharedConnections.isSharing()) ? TestJobStores.this.applicationDataSource
					: obtainTargetDataSource();
		}

		@Override
		public Object getWrappedObject() {
			return obtainTargetDataSource();
		}

	}

}
