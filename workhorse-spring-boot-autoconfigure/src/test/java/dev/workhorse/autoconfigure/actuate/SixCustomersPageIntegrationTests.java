package dev.workhorse.autoconfigure.actuate;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;

import dev.workhorse.ConcurrencyKey;
import dev.workhorse.ConcurrencyKeyResolver;
import dev.workhorse.JobType;
import dev.workhorse.Queue;
import dev.workhorse.event.DurableEventListener;
import dev.workhorse.handler.JobContext;
import dev.workhorse.handler.JobHandler;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.Jobs;
import dev.workhorse.operations.PartPause;
import dev.workhorse.recurring.Recurrence;
import dev.workhorse.recurring.RecurringJobs;
import dev.workhorse.testsupport.Browser;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.Polling;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.annotation.Bean;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * An operator stops one of a shop's six customers. No call of the shop gives a
 * concurrency key; it comes from the payload or from the tenant on the thread.
 */
@Tag(Kind.BROWSER)
class SixCustomersPageIntegrationTests {

	@RegisterExtension
	private static final PageFixture page = new PageFixture(Application.class, "workhorse.worker.poll-interval=200ms",
			"workhorse.worker.queues.default.concurrency=3", "workhorse.worker.queues.billing.concurrency-per-key=1",
			"workhorse.worker.queues.mail.concurrency=2", "workhorse.worker.queues.stock.ordered=true",
			"workhorse.worker.queues.reports.concurrency=2");

	private static final List<String> CUSTOMERS = List.of("acme", "globex", "hooli", "initech", "stark", "wayne");

	private static final ThreadLocal<String> tenant = new ThreadLocal<>();

	private final Shop shop = page.bean(Shop.class);

	private final Jobs jobs = page.bean(Jobs.class);

	private final RecurringJobs schedules = page.bean(RecurringJobs.class);

	private final Browser browser = page.browser();

	private final List<String> expected = new ArrayList<>();

	@Test
	void oneDialogStopsEveryNewStartOfOneCustomerAndEachJobRunsOnceAfterTheResume() throws Exception {
		CUSTOMERS.forEach(this::scheduleReport);
		this.schedules.put("cleanup", "cleanup", "all", Recurrence.every(Duration.ofDays(365)));
		UUID running = order("acme", 0);
		Polling.await("the first order").until(() -> this.shop.started.contains("acme order 0"));
		pauseKeyOf(running);

		// The running order now creates acme's first jobs in three more queues.
		this.shop.ordersMayEnd.countDown();
		CUSTOMERS.forEach(this::orderAndReport);
		List<String> ofOthers = this.expected.stream().filter((job) -> !job.startsWith("acme")).toList();
		Polling.await("the other customers").until(() -> this.shop.started.containsAll(ofOthers));
		Polling.await("a paused job in each queue")
			.until(() -> this.jobs.partPauses().list().stream().map(PartPause::waitingJobs).toList(),
					List.of(1L, 1L, 1L, 1L, 1L)::equals);
		assertThat(page.open("overview").awaitText("Paused: 1 key."))
			.contains("the key acme in billing, default, mail, reports, stock");
		page.inspect("paused-customer");
		assertThat(this.shop.started).filteredOn((job) -> job.startsWith("acme")).containsExactly("acme order 0");

		this.browser.click("Resume…");
		page.confirmWithoutReason("Resume");
		this.browser.awaitText("Resumed this key in billing, default, mail, reports, stock.");
		Polling.await("all customers").until(() -> this.shop.started.containsAll(this.expected));
		Polling.await("the end of all jobs").until(this.jobs::countLive, List::isEmpty);
		assertThat(this.shop.started).containsExactlyInAnyOrderElementsOf(this.expected);
	}

	private void pauseKeyOf(UUID job) throws Exception {
		page.open("job/" + job).click("Pause key…");
		assertThat(this.browser.awaitText("The key acme in the queues billing, default, mail, reports, stock"))
			.contains("from a sample: cleanup.");
		page.inspect("pause-customer");
		page.confirm("Pause");
		assertThat(this.browser.awaitText("The jobs are paused")).doesNotContain("spelling");
		page.inspect("pause-customer-done");
	}

	private void scheduleReport(String customer) {
		tenant.set(customer);
		try {
			this.schedules.put(customer, "report", customer, Recurrence.every(Duration.ofDays(365)).queue("reports"));
		}
		finally {
			tenant.remove();
		}
	}

	private void orderAndReport(String customer) {
		order(customer, 1);
		this.schedules.runNow(customer, new Audit("bob", "audit"));
		this.expected.add(customer + " report");
	}

	private UUID order(String customer, int number) {
		for (String step : List.of("order", "invoice", "receipt", "reservation")) {
			this.expected.add(customer + " " + step + " " + number);
		}
		return page.bean(Queue.class).enqueue(new Order(customer, number));
	}

	@JobType("order")
	record Order(@ConcurrencyKey String customer, int number) {
	}

	@JobType(value = "invoice", queue = "billing")
	record Invoice(@ConcurrencyKey String customer, int number) {
	}

	record OrderPlaced(@ConcurrencyKey String customer, int number) {
	}

	static class Shop {

		final List<String> started = new CopyOnWriteArrayList<>();

		final CountDownLatch ordersMayEnd = new CountDownLatch(1);

		private final ApplicationEventPublisher events;

		Shop(ApplicationEventPublisher events) {
			this.events = events;
		}

		@JobHandler
		void place(Order order, JobContext job) throws InterruptedException {
			this.started.add(order.customer() + " order " + order.number());
			this.ordersMayEnd.await();
			OrderPlaced placed = new OrderPlaced(order.customer(), order.number());
			job.invokeChild("invoice", "invoice", new Invoice(order.customer(), order.number()));
			job.emit("order.placed", placed);
			this.events.publishEvent(placed);
		}

		@JobHandler
		void bill(Invoice invoice) {
			this.started.add(invoice.customer() + " invoice " + invoice.number());
		}

		@DurableEventListener(id = "receipt", queue = "mail")
		void sendReceipt(OrderPlaced order) {
			this.started.add(order.customer() + " receipt " + order.number());
		}

		@JobHandler(value = "reservation", event = "order.placed", eventQueue = "stock")
		void reserve(OrderPlaced order) {
			this.started.add(order.customer() + " reservation " + order.number());
		}

		@JobHandler("report")
		void report(String customer) {
			this.started.add(customer + " report");
		}

		@JobHandler("cleanup")
		void cleanUp(String scope) {
		}

	}

	@SpringBootConfiguration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class Application {

		@Bean
		Shop shop(ApplicationEventPublisher events) {
			return new Shop(events);
		}

		@Bean
		ConcurrencyKeyResolver currentTenant() {
			return (name, payload) -> tenant.get();
		}

	}

}
