package dev.workhorse.production;

import java.time.Duration;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Stream;

import dev.workhorse.EnqueueIdempotencyConflictException;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.EnqueueRequest;
import dev.workhorse.recurring.Recurrence;
import dev.workhorse.recurring.RecurringJobs;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.Polling;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

/**
 * Tries the README's guarantees in the {@link ProductionApplication}.
 * {@link KilledProductionNodeIntegrationTests} has the one about a dead node, and
 * {@link ReadOnlyHandlerIntegrationTests} those about workflows and outages.
 */
@Tag(Kind.PROCESS)
class ProductionGuaranteesIntegrationTests {

	@AutoClose
	private static final ProductionNode node = new ProductionNode();

	private final Ledger ledger = node.bean(Ledger.class);

	@Test
	void repeatGetsTheFirstJobAndOtherContentIsRefused() {
		EnqueueOptions once = EnqueueOptions.idempotencyKey("acme:click");
		UUID first = node.write("acme", () -> node.queue.enqueue("entry.add", "click", once));
		assertThat(node.write("acme", () -> node.queue.enqueue("entry.add", "click", once))).isEqualTo(first);
		assertThatExceptionOfType(EnqueueIdempotencyConflictException.class)
			.isThrownBy(() -> node.write("acme", () -> node.queue.enqueue("entry.add", "other click", once)));
		assertThat(node.database.settledEntries("click")).containsExactly("acme click");
	}

	@Test
	void jobCommitsAndRollsBackWithTheTenantsData() {
		Supplier<UUID> order = () -> {
			this.ledger.add("ordered tea");
			return node.queue.enqueue("order.book", "tea");
		};
		assertThatIllegalStateException().isThrownBy(() -> node.write("acme", () -> {
			throw new IllegalStateException("Declined " + order.get());
		})).withMessageStartingWith("Declined");
		node.write("globex", order);
		assertThat(node.database.settledEntries("tea")).containsExactlyInAnyOrder("globex ordered tea",
				"globex booked tea");
	}

	@Test
	void secondManagerOnTheSamePoolIsJoined() {
		node.transaction("billingTransactionManager").executeWithoutResult((status) -> {
			node.context.getBean("billingJdbc", JdbcTemplate.class)
				.update("insert into acme.ledger (text) values ('bill')");
			node.queue.enqueue("entry.add", "bill");
			status.setRollbackOnly();
		});
		assertThat(node.database.settledEntries("bill")).isEmpty();
	}

	@Test
	void jobCommitsAndRollsBackWithTheSecondPool() {
		TransactionTemplate reports = node.transaction("reportsTransactionManager");
		reports.executeWithoutResult((status) -> {
			node.queue.enqueue(new OrderHandlers.CloseBooks("acme", "April"));
			status.setRollbackOnly();
		});
		reports.executeWithoutResult((status) -> node.queue.enqueue(new OrderHandlers.CloseBooks("globex", "April")));
		assertThat(node.database.settledEntries("April")).containsExactly("globex closed April");
	}

	@Test
	void scheduleRunsOnceAcrossNodesInItsTenantsSchema() {
		try (ConfigurableApplicationContext second = ProductionApplication.start(node.database.properties())) {
			RecurringJobs schedules = second.getBean(RecurringJobs.class);
			Recurrence monthly = Recurrence.every(Duration.ofDays(30)).from(node.database.clock.now());
			schedules.put("by-payload", new OrderHandlers.CloseBooks("acme", "May"), monthly);
			ProductionApplication.asTenant("globex", () -> {
				schedules.put("by-resolver", "entry.add", "closed May", monthly);
				return null;
			});
			assertThat(Polling.await("both runs")
				.until(() -> node.database.settledEntries("May"), (entries) -> entries.size() >= 2))
				.containsExactlyInAnyOrder("acme closed May", "globex closed May");
		}
	}

	@Test
	void batchHandlerSetsTheTenantOfEachItem() {
		node.write("acme",
				() -> node.queue.enqueueAll(Stream.of("acme", "globex")
					.map((tenant) -> new EnqueueRequest("entry.add-all", "item",
							EnqueueOptions.defaults().concurrencyKey(tenant)))
					.toList()));
		assertThat(node.database.settledEntries("item")).containsExactlyInAnyOrder("acme item", "globex item");
	}

	@ParameterizedTest
	@CsvSource({ "entry.find, false", "entry.find-in-transaction, true" })
	void onlyATransactionalHandlerIsSureToFindItsData(String type, boolean found) {
		UUID job = node.write("acme", () -> node.queue.enqueue(type, this.ledger.add("new")));
		assertThat(node.workflows.await(job, Boolean.class, Polling.TIMEOUT)).isEqualTo(found);
	}

}
