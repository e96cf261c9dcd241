package dev.workhorse.internal.citus;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;

import javax.sql.DataSource;

import com.zaxxer.hikari.HikariDataSource;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.RetryPolicy;
import dev.workhorse.citus.CitusSchemas;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.operations.JobDetails;
import dev.workhorse.runtime.JobStore;
import dev.workhorse.runtime.JobStores;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.runtime.WorkhorseBuilder;
import dev.workhorse.testsupport.TenantScope;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * An application with two tenants, whose job stores lie beside their tables. Each
 * purchase commits with a job, which writes an invoice.
 */
final class Shop extends TenantScope implements JobStores, AutoCloseable {

	static final List<String> TENANTS = List.of("north", "south");

	final JdbcTemplate jdbc;

	final TransactionTemplate transaction;

	final Workhorse workhorse;

	/** Includes calls that were rolled back. */
	final AtomicInteger handlerCalls = new AtomicInteger();

	private final List<HikariDataSource> pools = new ArrayList<>();

	Shop(Cluster cluster, Cluster.Node node, UnaryOperator<WorkhorseBuilder> customizer) {
		DataSource dataSource = pool(cluster, node, "auto");
		this.jdbc = new JdbcTemplate(dataSource);
		this.transaction = new TransactionTemplate(new JdbcTransactionManager(dataSource));
		this.workhorse = customizer.apply(Workhorse.builder(dataSource)
			.stores(this)
			.workerDataSource(pool(cluster, node, "force_generic_plan"))
			.pollInterval(Duration.ofMillis(200))
			.maxAttempts(100)
			.retryPolicy(RetryPolicy.fixed(Duration.ofSeconds(1)))
			.workOn("default", 4)
			.handler(HandlerDefinition.of("invoice", UUID.class, (purchase, job) -> {
				this.handlerCalls.incrementAndGet();
				UUID invoice = job.checkpoint("number", UUID.class, UUID::randomUUID);
				return this.jdbc.update("insert into " + current() + ".invoice values (?, ?)", invoice, purchase);
			}).inTransaction())).build();
		this.workhorse.prepareSchema();
		this.workhorse.start();
	}

	private DataSource pool(Cluster cluster, Cluster.Node node, String plans) {
		HikariDataSource pool = cluster.database.newDataSource((config) -> {
			config.setJdbcUrl(node.in(config.getJdbcUrl()));
			config.setMaximumPoolSize(8);
			config.setConnectionInitSql("set plan_cache_mode = " + plans);
		});
		this.pools.add(pool);
		return pool;
	}

	/**
	 * Create one store before its schema is distributed and one after, then move one to a
	 * node that joins later.
	 */
	static void install(Cluster cluster) {
		for (String name : TENANTS) {
			cluster.coordinator.execute("""
					create schema %1$s;
					create table %1$s.purchase (id uuid primary key, job_id uuid not null);
					create table %1$s.invoice (id uuid primary key, purchase uuid not null)
					""".formatted(name));
		}
		cluster.coordinator.execute("select citus_schema_distribute('north')");
		new Shop(cluster, cluster.nodes.get(0), WorkhorseBuilder::manual).close();
		CitusSchemas.distribute(cluster.database.dataSource(), "south");
		cluster.addSecondDataNode();
		cluster.move("south", "auto");
	}

	/**
	 * Store a purchase and its job. A repeat changes nothing.
	 */
	UUID buy(String store, UUID purchase) {
		return this.transaction.execute((status) -> {
			UUID job = enqueue(store, "invoice", purchase);
			this.jdbc.update("insert into " + store + ".purchase values (?, ?) on conflict do nothing", purchase, job);
			return job;
		});
	}

	UUID enqueue(String store, String type, UUID key) {
		return this.workhorse.inStore(store,
				() -> this.workhorse.queue().enqueue(type, key, EnqueueOptions.idempotencyKey(key.toString())));
	}

	Optional<JobDetails> find(String store, UUID job) {
		return this.workhorse.inStore(store, () -> this.workhorse.jobs().find(job));
	}

	@Override
	public List<JobStore> all() {
		return TENANTS.stream().map((name) -> JobStore.named(name).inSharedSchema(name)).toList();
	}

	@Override
	public void close() {
		this.workhorse.stop(Duration.ofSeconds(5));
		this.pools.forEach(HikariDataSource::close);
	}

}
