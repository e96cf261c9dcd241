package dev.workhorse.autoconfigure;

import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;

import dev.workhorse.ConcurrencyKey;
import dev.workhorse.ConcurrencyKeyResolver;
import dev.workhorse.EnqueueIdempotencyConflictException;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.JobKey;
import dev.workhorse.Queue;
import dev.workhorse.event.DurableEventListener;
import dev.workhorse.handler.JobContext;
import dev.workhorse.handler.JobHandler;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.Polling;
import dev.workhorse.testsupport.TestDatabase;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for the resolver bean, and for the concurrency keys of durable listeners.
 */
class ConcurrencyKeysIntegrationTests {

	private static final List<String> SEEN = new CopyOnWriteArrayList<>();

	@AutoClose
	private static final TestDatabase database = TestJobStore.migratedDatabase();

	private final ApplicationContextRunner application = TestJobStore.application(database);

	@Test
	void listenersOfOneKeyRunInTheOrderOfTheirEventsOnSeveralNodes() {
		ApplicationContextRunner node = this.application.withUserConfiguration(Ledger.class, Customers.class)
			.withPropertyValues("workhorse.worker.queues.default.ordered=true");
		node.run((first) -> node.run((second) -> {
			for (int number = 10; number < 30; number++) {
				ApplicationContext publisher = (number % 2 == 0) ? first : second;
				publisher.publishEvent(new Booked("acme", number));
				publisher.publishEvent(new Booked(null, number));
			}
			Polling.await("all listeners").until(() -> SEEN.size() >= 80);
			for (String key : List.of("acme", "current")) {
				assertThat(SEEN).filteredOn((line) -> line.startsWith(key)).hasSize(40).isSorted();
			}
		}));
	}

	@Test
	@Tag(Kind.EXHAUSTIVE)
	void eventWhoseKeyAnotherCustomerHoldsIsRefusedInsteadOfIgnored() {
		this.application.withUserConfiguration(Invoices.class).run((context) -> {
			context.publishEvent(new Invoiced("acme", "1"));
			assertThatExceptionOfType(EnqueueIdempotencyConflictException.class)
				.isThrownBy(() -> context.publishEvent(new Invoiced("globex", "1")))
				.withMessageContaining("put the tenant into the key");
			context.publishEvent(new Invoiced("globex", "globex/1"));
			Polling.await("both invoices").until(() -> context.getBean(Invoices.class).customers.size() == 2);
			assertThat(context.getBean(Invoices.class).customers).containsExactlyInAnyOrder("acme", "globex");
		});
	}

	@Test
	@Tag(Kind.EXHAUSTIVE)
	void resolverMayDependOnTheQueue() {
		this.application.withUserConfiguration(Customers.class).run((context) -> {
			UUID job = context.getBean(Customers.class)
				.queue()
				.enqueue("unhandled", 1, EnqueueOptions.defaults().queue("other"));
			assertThat(new JdbcTemplate(database.dataSource())
				.queryForObject("select concurrency_key from workhorse.job where id = ?", String.class, job))
				.isEqualTo("current");
		});
	}

	@Test
	@Tag(Kind.EXHAUSTIVE)
	void twoResolversStopTheStart() {
		this.application.withBean("byTenant", ConcurrencyKeyResolver.class, () -> (name, payload) -> "tenant")
			.withBean("byUser", ConcurrencyKeyResolver.class, () -> (name, payload) -> "user")
			.run((context) -> assertThat(context).getFailure()
				.hasMessageContainingAll("ConcurrencyKeyResolver", "byTenant", "byUser"));
	}

	@Test
	@Tag(Kind.EXHAUSTIVE)
	void faultyAnnotationInAHandlersPayloadStopsTheStart() {
		this.application.withUserConfiguration(Transfers.class)
			.run((context) -> assertThat(context).getFailure()
				.hasStackTraceContaining("@ConcurrencyKey of " + Transfer.class.getName())
				.hasStackTraceContaining("[from, to]"));
	}

	record Booked(@ConcurrencyKey String customer, int number) {
	}

	record Invoiced(@ConcurrencyKey String customer, @JobKey String number) {
	}

	record Transfer(@ConcurrencyKey String from, @ConcurrencyKey String to) {
	}

	record Customers(Queue queue) implements ConcurrencyKeyResolver {

		@Override
		public String resolve(String name, Object payload) {
			return "current";
		}

	}

	static class Ledger {

		@DurableEventListener(id = "book", retryPolicy = "fixed:50ms")
		void book(Booked event, JobContext job) {
			if (event.number() == 12 && job.attempt() == 1) {
				throw new IllegalStateException("The ledger is busy");
			}
			SEEN.add(job.concurrencyKey() + event.number());
		}

		@DurableEventListener(id = "mail", transactional = true)
		void mail(Booked event, JobContext job) {
			SEEN.add(job.concurrencyKey() + event.number());
		}

	}

	static class Invoices {

		private final List<String> customers = new CopyOnWriteArrayList<>();

		@DurableEventListener(id = "invoice")
		void send(Invoiced event) {
			this.customers.add(event.customer());
		}

	}

	static class Transfers {

		@JobHandler("transfer")
		void transfer(Transfer transfer) {
		}

	}

}
