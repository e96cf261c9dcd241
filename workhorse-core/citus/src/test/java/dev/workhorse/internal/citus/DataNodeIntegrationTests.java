package dev.workhorse.internal.citus;

import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicReference;

import com.zaxxer.hikari.HikariDataSource;
import dev.workhorse.EnqueueKeyBusyException;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.internal.schema.SchemaException;
import dev.workhorse.internal.sql.SchemaJdbc;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.JobState;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.runtime.WorkhorseBuilder;
import dev.workhorse.testsupport.Polling;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.jdbc.core.JdbcTemplate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests what depends on a session, since the session that does the work is on a data
 * node.
 */
@EnabledIf(Cluster.IS_GIVEN)
class DataNodeIntegrationTests extends AbstractClusterTests {

	private SchemaJdbc through(Cluster.Node node) {
		return new SchemaJdbc(this.cluster.database.newDataSource((config) -> {
			config.setJdbcUrl(node.in(config.getJdbcUrl()));
			config.setMaximumPoolSize(1);
		}), "south");
	}

	@ParameterizedTest
	@ValueSource(ints = { 0, 1, 2 })
	void everyStatementRunsFromEveryNode(int node) {
		SchemaJdbc store = through(this.cluster.nodes.get(node));
		assertThat(Statements.ALL)
			.allSatisfy((statement) -> EveryStatementIntegrationTests.runWithNulls(store, statement));
	}

	@Test
	void advisoryLockHoldsAcrossNodes() {
		SchemaJdbc first = through(this.cluster.nodes.get(0));
		SchemaJdbc second = through(this.cluster.nodes.get(1));
		assertThat(first.inTransaction(() -> List.of(first.tryLock("work"), second.tryLock("work"))))
			.containsExactly(true, false);
		assertThat(second.tryLock("work")).isTrue();
	}

	@Test
	void waitForAKeyIsBoundedAndLeavesTheTransactionUsable() {
		try (Shop holder = open(WorkhorseBuilder::manual);
				Shop waiter = open((builder) -> builder.manual().keyWait(Duration.ofMillis(100)))) {
			UUID key = UUID.randomUUID();
			Runnable refused = () -> assertThatExceptionOfType(EnqueueKeyBusyException.class)
				.isThrownBy(() -> waiter.enqueue("north", "invoice", key));
			holder.transaction.executeWithoutResult((open) -> {
				holder.buy("north", key);
				assertThat(CompletableFuture.runAsync(refused)
					.thenRunAsync(() -> waiter.transaction.executeWithoutResult((status) -> {
						refused.run();
						waiter.buy("north", UUID.randomUUID());
					}))).succeedsWithin(Polling.TIMEOUT);
				open.setRollbackOnly();
			});
			assertThat(waiter.jdbc.queryForList("select id from north.job", UUID.class)).hasSize(1)
				.isEqualTo(waiter.jdbc.queryForList("select job_id from north.purchase", UUID.class));
		}
	}

	@Test
	void frozenAttemptLosesItsLocksOnEveryNode() {
		UUID row = UUID.randomUUID();
		Semaphore thaw = new Semaphore(0);
		AtomicReference<JdbcTemplate> jdbc = new AtomicReference<>();
		HandlerDefinition handler = HandlerDefinition.of("freeze", UUID.class, (payload, job) -> {
			Shop.TENANTS
				.forEach((tenant) -> jdbc.get().update("insert into " + tenant + ".invoice values (?, ?)", row, row));
			if (job.attempt() == 1) {
				thaw.acquireUninterruptibly();
			}
			return null;
		}).inTransaction().executionTimeout(Duration.ofSeconds(2));
		try (Shop shop = open((builder) -> builder.lease(Duration.ofSeconds(3)).handler(handler))) {
			jdbc.set(shop.jdbc);
			UUID job = shop.enqueue("north", "freeze", row);
			Polling.await("the next attempt")
				.pollInterval(Duration.ofMillis(200))
				.until(() -> shop.find("north", job).orElseThrow().state(), JobState.SUCCEEDED::equals);
			thaw.release();
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { "north", "south" })
	void handlerRollsBackForACallerThatCancelsItsJobAndWaitsForItsRowIn(String schema) {
		UUID row = UUID.randomUUID();
		String update = "update " + schema + ".invoice set purchase = ? where id = ?";
		CompletableFuture<Void> handlerHasRow = new CompletableFuture<>();
		CompletableFuture<Void> callerHasRun = new CompletableFuture<>();
		AtomicReference<JdbcTemplate> jdbc = new AtomicReference<>();
		HandlerDefinition handler = HandlerDefinition.of("hold", UUID.class, (payload, job) -> {
			jdbc.get().update(update, job.jobId(), row);
			handlerHasRow.complete(null);
			return callerHasRun.get();
		}).inTransaction();
		try (Shop shop = open((builder) -> builder.lease(Duration.ofMinutes(5)).handler(handler))) {
			jdbc.set(shop.jdbc);
			shop.jdbc.update("insert into " + schema + ".invoice values (?, ?)", row, row);
			UUID job = shop.enqueue("north", "hold", row);
			assertThat(handlerHasRow).succeedsWithin(Polling.TIMEOUT);
			shop.transaction.executeWithoutResult((status) -> {
				shop.jdbc.execute("set local statement_timeout = '20s'");
				shop.workhorse.inStore("north", () -> shop.workhorse.jobs().cancel(job, new Audit("ada", "refund")));
				callerHasRun.complete(null);
				assertThat(shop.jdbc.update(update + " and purchase = id", UUID.randomUUID(), row)).isOne();
			});
			Polling.await("the cancellation")
				.until(() -> shop.find("north", job).orElseThrow().state(), JobState.CANCELLED::equals);
		}
	}

	@ParameterizedTest
	@CsvSource({ "row, FAILED", "step, FAILED", "nothing, WAITING" })
	void waitThatRollsBackWorkOnTheDataNodeFailsItsJob(String written, JobState expected) {
		AtomicReference<Shop> opened = new AtomicReference<>();
		HandlerDefinition handler = HandlerDefinition.of("sleep", UUID.class, (row, job) -> {
			opened.get().transaction.executeWithoutResult((status) -> {
				switch (written) {
					case "row" -> opened.get().jdbc.update("insert into north.invoice values (?, ?)", row, row);
					case "step" -> job.checkpoint("number", UUID.class, UUID::randomUUID);
					default -> opened.get().jdbc.queryForList("select id from north.invoice");
				}
				job.sleep("pause", Duration.ofDays(1));
			});
			return null;
		});
		try (Shop shop = open((builder) -> builder.manual().handler(handler))) {
			opened.set(shop);
			UUID job = shop.enqueue("north", "sleep", UUID.randomUUID());
			assertThat(shop.workhorse.inStore("north", () -> shop.workhorse.run(job))).isPresent();
			assertThat(shop.find("north", job).orElseThrow().state()).isEqualTo(expected);
		}
	}

	@Test
	void dataNodeWithAStricterIsolationIsRefused() {
		JdbcTemplate owner = this.cluster.on(this.cluster.owner("south"));
		String alter = "set citus.enable_ddl_propagation = off; alter database " + this.cluster.database.name();
		owner.execute(alter + " set default_transaction_isolation = 'repeatable read'");
		try {
			assertThatExceptionOfType(SchemaException.class).isThrownBy(
					Workhorse.builder(this.cluster.coordinator.getDataSource()).schema("south").build()::prepareSchema)
				.withMessageContaining("runs statements as repeatable read");
		}
		finally {
			owner.execute(alter + " reset all");
		}
	}

	@Test
	void ordinaryUserCreatesAndUsesAStore() {
		String role = this.cluster.database.name();
		this.cluster.coordinator
			.execute("create role %1$s login; grant create on database %1$s to %1$s".formatted(role));
		try (HikariDataSource pool = this.cluster.database.newDataSource((config) -> config
			.setConnectionInitSql("set role " + role + "; set citus.enable_schema_based_sharding = on"))) {
			Workhorse node = Workhorse.builder(pool)
				.schema("order")
				.manual()
				.handler(HandlerDefinition.of("echo", String.class, (payload, job) -> payload))
				.build();
			node.start();
			UUID job = node.queue().enqueue("echo", "hello");
			this.cluster.move("order", "auto");
			node.runNext();
			assertThat(node.jobs().find(job).orElseThrow().state()).isEqualTo(JobState.SUCCEEDED);
			node.stop(Duration.ZERO);
		}
		finally {
			this.cluster.coordinator.execute("drop owned by " + role + " cascade");
			this.cluster.coordinator.execute("drop role " + role);
		}
	}

}
