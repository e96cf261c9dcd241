package dev.workhorse.internal.schema;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Map;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.runtime.SchemaMode;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.ChildJvm;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.OnEachLiquibase;
import dev.workhorse.testsupport.Polling;
import dev.workhorse.testsupport.Race;
import dev.workhorse.testsupport.TestDatabase;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.jdbc.core.JdbcTemplate;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Upgrades a schema that is in use to the next version, which only tests have.
 */
@Tag(Kind.SCHEMA)
@OnEachLiquibase
class SchemaUpgradeIntegrationTests {

	private static final int NEXT = JobSchema.VERSION + 1;

	@AutoClose
	private final TestDatabase database = TestDatabase.create("core",
			(dataSource) -> Workhorse.builder(dataSource).build().prepareSchema());

	private final JdbcTemplate jdbc = new JdbcTemplate(this.database.dataSource());

	private final Map<UUID, Integer> runs = new ConcurrentHashMap<>();

	@Test
	void nodesOfBothVersionsWorkWhileTheSchemaIsUpgradedAndAfterARollback() throws SQLException {
		Workhorse old = start(SchemaMode.MIGRATE);
		try (Load load = new Load(old)) {
			Duration held = upgradeBesideATransactionThatKeepsTheTable();
			assertUpgraded();
			assertThat(load.longest()).as("the longest wait of a request, with the table in use for " + held)
				.isLessThan(held.dividedBy(2));
			Workhorse upgraded = start(SchemaMode.VALIDATE);
			load.awaitMore();
			upgraded.stop(Duration.ofSeconds(10));
			old.stop(Duration.ofSeconds(10));
			Workhorse back = start(SchemaMode.MIGRATE);
			load.awaitMore();
			load.stop();
			Polling.await("every job having run").until(() -> this.runs.keySet().containsAll(load.accepted()));
			back.stop(Duration.ofSeconds(10));
			assertThat(this.runs.keySet()).containsExactlyInAnyOrderElementsOf(load.accepted());
			assertThat(this.runs.values()).containsOnly(1);
		}
		assertThat(this.jdbc.queryForList("select distinct state from workhorse.job_outcome", String.class))
			.containsExactly("succeeded");
		assertUpgraded();
	}

	private Duration upgradeBesideATransactionThatKeepsTheTable() throws SQLException {
		CompletableFuture<Void> upgrade;
		long start = System.nanoTime();
		try (Connection reader = this.database.newConnection(); Statement statement = reader.createStatement()) {
			reader.setAutoCommit(false);
			statement.execute("select from workhorse.job limit 1");
			upgrade = CompletableFuture.runAsync(this::upgrade);
			Polling.await("the upgrade waiting for the table").until(() -> isWaiting("alter table"));
			Polling.await("the upgrade letting others pass").until(() -> !isWaiting("alter table"));
			Polling.await("the upgrade trying again").until(() -> isWaiting("alter table"));
			reader.rollback();
		}
		Duration held = Duration.ofNanos(System.nanoTime() - start);
		upgrade.join();
		return held;
	}

	@Test
	void indexWhoseBuildWasKilledIsBuiltAgainAndLiquibasesLockIsNoObstacle() throws SQLException {
		CompletableFuture<Void> upgrade;
		try (Connection reader = this.database.newConnection(); Statement statement = reader.createStatement()) {
			reader.setTransactionIsolation(Connection.TRANSACTION_REPEATABLE_READ);
			reader.setAutoCommit(false);
			// an index is not finished before everybody who might miss it has gone
			statement.execute("select 1");
			try (ChildJvm node = ChildJvm.of(MigratingJvm.class).args(this.database.jdbcUrl(), "" + NEXT).start()) {
				Polling.await("the index being built").until(() -> isWaiting("create index concurrently"));
				node.kill9();
			}
			assertThat(isIndexValid()).isFalse();
			assertThat(isLocked()).isTrue();
			upgrade = CompletableFuture.runAsync(this::upgrade);
			Polling.await("the next node waiting for the index").until(() -> isWaiting("lock table"));
			reader.rollback();
		}
		upgrade.join();
		assertUpgraded();
		assertThat(isLocked()).isFalse();
	}

	@Test
	void manyNodesMayUpgradeAtOnce() {
		assertThat(Race.of(4).run(() -> {
			upgrade();
			return true;
		}).failures()).isEmpty();
		assertUpgraded();
		assertThat(this.jdbc.queryForList("select id from workhorse.databasechangelog", String.class))
			.doesNotHaveDuplicates();
	}

	@Test
	void schemaWithoutARecordOfLiquibaseIsUpgraded() {
		this.jdbc.execute("drop table workhorse.databasechangelog, workhorse.databasechangeloglock");
		upgrade();
		assertUpgraded();
	}

	private void upgrade() {
		new SchemaMigrator(this.database.dataSource(), "workhorse", NEXT).migrate();
	}

	private void assertUpgraded() {
		assertThat(new JobSchema(this.database.dataSource(), "workhorse").version()).isEqualTo(NEXT);
		assertThat(isIndexValid()).isTrue();
	}

	private boolean isIndexValid() {
		return is("select indisvalid from pg_index where indexrelid = 'workhorse.job_region_idx'::regclass");
	}

	private boolean isLocked() {
		return is("select bool_or(locked) from workhorse.databasechangeloglock");
	}

	private boolean isWaiting(String statement) {
		return is("""
				select exists (
				  select
				  from pg_stat_activity
				  where datname = current_database() and wait_event_type = 'Lock' and query like '%%%s%%'
				)
				""".formatted(statement));
	}

	private boolean is(String query) {
		return Boolean.TRUE.equals(this.jdbc.queryForObject(query, Boolean.class));
	}

	private Workhorse start(SchemaMode mode) {
		Workhorse node = Workhorse.builder(this.database.dataSource())
			.schemaMode(mode)
			.handler(HandlerDefinition.of("count", Integer.class,
					(payload, job) -> this.runs.merge(job.jobId(), 1, Integer::sum)))
			.build();
		node.prepareSchema();
		node.start();
		return node;
	}

	/**
	 * Somebody who enqueues up to 50 jobs a second.
	 */
	private static final class Load implements AutoCloseable {

		private final Queue<UUID> accepted = new ConcurrentLinkedQueue<>();

		private final AtomicLong longest = new AtomicLong();

		private final AtomicBoolean closed = new AtomicBoolean();

		private final CompletableFuture<Void> requests;

		Load(Workhorse node) {
			this.requests = CompletableFuture.runAsync(() -> {
				while (!this.closed.get()) {
					long start = System.nanoTime();
					this.accepted.add(node.queue().enqueue("count", this.accepted.size()));
					this.longest.accumulateAndGet(System.nanoTime() - start, Math::max);
					LockSupport.parkNanos(Duration.ofMillis(20).toNanos());
				}
			});
		}

		void awaitMore() {
			int before = this.accepted.size();
			Polling.await("more jobs being accepted").until(() -> this.accepted.size() > before + 25);
		}

		Queue<UUID> accepted() {
			return this.accepted;
		}

		Duration longest() {
			return Duration.ofNanos(this.longest.get());
		}

		void stop() {
			this.closed.set(true);
			this.requests.join();
		}

		@Override
		public void close() {
			stop();
		}

	}

}
