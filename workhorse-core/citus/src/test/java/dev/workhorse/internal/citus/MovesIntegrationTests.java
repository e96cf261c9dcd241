package dev.workhorse.internal.citus;

import java.util.UUID;
import java.util.function.UnaryOperator;

import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.runtime.WorkhorseBuilder;
import dev.workhorse.testsupport.Polling;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;

import org.springframework.dao.DataAccessException;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Moves stores between data nodes.
 */
@EnabledIf(Cluster.IS_GIVEN)
class MovesIntegrationTests extends AbstractClusterTests {

	@Test
	void movesUnderLoadLoseAndDoubleNothing() {
		try (Shop first = open(UnaryOperator.identity());
				Shop second = new Shop(this.cluster, this.cluster.nodes.get(1), UnaryOperator.identity());
				Customers customers = new Customers(this.cluster, first, second)) {
			for (int move = 0; move < Integer.getInteger("workhorse.citus.moves", 20); move++) {
				customers.awaitProgress();
				this.cluster.move(Shop.TENANTS.get(move % 2), (move % 5 == 4) ? "block_writes" : "force_logical");
			}
			assertThat(customers.verify()).isEqualTo(first.handlerCalls.get() + second.handlerCalls.get());
			assertThat(customers.errors).isEmpty();
		}
	}

	@Test
	void historyKeepsItsOrderAndTriggersFireAfterMoves() {
		try (Shop shop = open(
				(builder) -> builder.manual().handler(HandlerDefinition.of("fail", UUID.class, (payload, job) -> {
					throw new IllegalStateException("as planned");
				})))) {
			UUID job = shop.enqueue("north", "fail", UUID.randomUUID());
			for (int attempt = 1; attempt <= 3; attempt++) {
				this.cluster.move("north", "block_writes");
				Polling.await("an attempt")
					.until(() -> shop.workhorse.inStore("north", () -> shop.workhorse.run(job)).isPresent());
			}
			assertThat(shop.jdbc.queryForList("select attempt from north.job_event where job_id = ? order by id",
					Integer.class, job))
				.containsExactly(1, 2, 3);
			shop.jdbc.update("update north.job_run set watched = true");
			shop.jdbc.update("delete from north.job_run");
			assertThat(shop.jdbc.queryForList("select job_id from north.link_notice", UUID.class)).containsExactly(job);
		}
	}

	@Test
	void lockTimeoutEndsAMoveThatWaitsForATransaction() {
		try (Shop shop = open(WorkhorseBuilder::manual)) {
			shop.transaction.executeWithoutResult((status) -> {
				shop.enqueue("north", "invoice", UUID.randomUUID());
				assertThatExceptionOfType(DataAccessException.class)
					.isThrownBy(() -> this.cluster.move("north", "block_writes"))
					.withStackTraceContaining("lock timeout");
			});
			this.cluster.move("north", "block_writes");
		}
	}

}
