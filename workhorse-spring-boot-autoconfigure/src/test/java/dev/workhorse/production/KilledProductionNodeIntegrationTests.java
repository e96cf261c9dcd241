package dev.workhorse.production;

import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import dev.workhorse.EnqueueOptions;
import dev.workhorse.Queue;
import dev.workhorse.internal.view.OperatorJobs;
import dev.workhorse.operations.JobState;
import dev.workhorse.testsupport.ChildJvm;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.Polling;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Kills a node of the {@link ProductionApplication} while its standby is paused.
 */
@Tag(Kind.PROCESS)
class KilledProductionNodeIntegrationTests {

	private static final List<String> ORDERS = IntStream.range(0, 20)
		.boxed()
		.flatMap((number) -> Stream.of("acme-" + number, "globex-" + number))
		.toList();

	private static final List<String> HANGS = List.of("book acme-3", "book globex-8", "confirm acme-5",
			"confirm globex-1");

	@AutoClose
	private final ReplicatedDatabase database = new ReplicatedDatabase();

	@Test
	void eachOrderIsBookedOnceInItsSchemaAndEachEffectIsSentOnce() {
		try (ConfigurableApplicationContext web = ProductionApplication
			.start(this.database.properties("workhorse.worker.enabled=false"));
				ChildJvm victim = ChildJvm.of(ProductionApplication.class)
					.args(this.database.properties("app.hang-at=" + String.join(",", HANGS)))
					.start()) {
			placeOrders(web);
			HANGS.forEach((point) -> victim.awaitLine("hangs at " + point));
			// A kill between a call and the commit of its value may repeat that call.
			Polling.await("the other jobs").until(this.database::countLiveJobs, (live) -> live == HANGS.size());
			victim.kill9();
		}
		this.database.clock.advance(Duration.ofMinutes(2));
		try (ConfigurableApplicationContext survivor = ProductionApplication.start(this.database.properties())) {
			placeOrders(survivor);
			assertThat(this.database.settledEntries("")).containsExactlyInAnyOrderElementsOf(forEachOrder("booked"));
			assertThat(survivor.getBean(OperatorJobs.class).countFinished()).containsEntry(JobState.SUCCEEDED,
					2L * ORDERS.size());
		}
		assertThat(this.database.jdbc.queryForList("select text from sent", String.class))
			.containsExactlyInAnyOrderElementsOf(forEachOrder("charge", "letter"));
	}

	private static void placeOrders(ConfigurableApplicationContext node) {
		for (String order : ORDERS) {
			ProductionApplication.asTenant(tenantOf(order),
					() -> node.getBean(TransactionTemplate.class)
						.execute((status) -> node.getBean(Queue.class)
							.enqueue("order.book", order, EnqueueOptions.idempotencyKey(order))));
		}
	}

	private static List<String> forEachOrder(String... deeds) {
		return ORDERS.stream()
			.flatMap((order) -> Stream.of(deeds).map((deed) -> tenantOf(order) + " " + deed + " " + order))
			.toList();
	}

	private static String tenantOf(String order) {
		return order.substring(0, order.indexOf('-'));
	}

}
