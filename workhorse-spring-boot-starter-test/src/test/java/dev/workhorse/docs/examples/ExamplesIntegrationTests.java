package dev.workhorse.docs.examples;

import java.math.BigDecimal;
import java.sql.Timestamp;
import java.time.Duration;
import java.time.Instant;
import java.time.YearMonth;
import java.util.List;
import java.util.Map;
import java.util.UUID;

import dev.workhorse.Queue;
import dev.workhorse.conductor.Conductor;
import dev.workhorse.docs.examples.InvoiceHandlers.Invoice;
import dev.workhorse.docs.examples.Shipments.ShipmentChanged;
import dev.workhorse.handler.PermanentFailureException;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.JobState;
import dev.workhorse.operations.Jobs;
import dev.workhorse.recurring.RecurringJobs;
import dev.workhorse.test.AutoConfigureWorkhorse;
import dev.workhorse.test.CrashTest;
import dev.workhorse.test.JobTester;
import dev.workhorse.testsupport.Kind;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.jdbc.test.autoconfigure.JdbcTest;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.test.context.ContextConfiguration;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs the manual's handlers that claim to be safe to repeat.
 */
@JdbcTest(properties = { "workhorse.worker.queues.default.concurrency=1", "workhorse.worker.queues.outbox.ordered=true",
		"workhorse.worker.queues.stock.concurrency=1", "workhorse.worker.queues.printer.concurrency=1" })
@AutoConfigureWorkhorse(strict = true)
@ContextConfiguration(classes = { Outside.class, Outside.Mails.class, Fulfilment.class, InvoiceHandlers.class,
		Reports.class, Shipments.class, Reminders.class, Reminders.Invoices.class, OrderEvents.Checkout.class,
		OrderEvents.Receipts.class, OrderEvents.Stock.class, OrderPayments.PaymentService.class,
		OrderPayments.Receipts.class, OrderPayments.Labels.class, Appointments.class, Sales.class, ParcelBookings.class,
		PriceImport.class, CaseTasks.class })
@Tag(Kind.DOCS)
class ExamplesIntegrationTests {

	@Autowired
	private Queue queue;

	@Autowired
	private JobTester jobs;

	@Autowired
	private JdbcTemplate jdbc;

	@Autowired
	private Outside outside;

	@BeforeEach
	void reset() {
		this.outside.calls().clear();
	}

	@CrashTest
	void eachCallForAnInvoiceIsMadeOnce(@Autowired Jobs operations) {
		Invoice invoice = new Invoice("4711", BigDecimal.TEN);
		UUID capture = this.queue.enqueue("invoice.capture", invoice);
		List.of("invoice.mail", "invoice.remind", "invoice.refund")
			.forEach((type) -> this.queue.enqueue(type, invoice));
		this.jobs.runDue();
		assertThat(this.outside.calls()).containsExactlyInAnyOrder("charge 10", "mail 4711", "mail 4711", "refund 10");
		assertThat(operations.find(capture).orElseThrow().result()).contains("charge 10");
	}

	@Test
	void permanentFailureIsNotRetried() {
		this.queue.enqueue("invoice.refund", new Invoice("4711", BigDecimal.ZERO));
		assertThat(this.jobs.ignoringFailures().advance(Duration.ofDays(1))).isOne();
		assertThat(this.jobs).hasFailed("invoice.refund").withError(PermanentFailureException.class);
	}

	@CrashTest
	void reportsGoOutOnce(@Autowired Reports reports) {
		reports.request(7, YearMonth.of(2030, 1));
		this.jobs.runDue();
		reports.request(7, YearMonth.of(2030, 1));
		this.jobs.advance(Duration.ofDays(1));
		this.jobs.runNext("reports.daily");
		assertThat(this.outside.calls()).containsExactly("customer 7", "customer 7", "everybody");
	}

	@Test
	void customerCanAskForTwoMonthsOnOneDay(@Autowired Reports reports) {
		reports.request(7, YearMonth.of(2030, 1));
		reports.request(7, YearMonth.of(2030, 2));
		assertThat(this.jobs).hasEnqueued("report.send").times(2);
		assertThat(this.jobs).hasEnqueued("report.remind").times(2);
	}

	@CrashTest
	void changesArePublishedOnceInTheirOrder(@Autowired Shipments shipments) {
		this.jdbc.execute("create temporary table shipment as select 'S-1' as id, 'new' as status, 0 as version");
		shipments.update("S-1", "packed", 1);
		shipments.update("S-1", "sent", 2);
		this.jobs.runDue();
		shipments.update("S-1", "packed", 1);
		assertThat(this.jobs.runDue()).as("after a late repeat").isZero();
		assertThat(this.outside.calls()).containsExactly(new ShipmentChanged("S-1", "packed").toString(),
				new ShipmentChanged("S-1", "sent").toString());
		assertThat(this.jdbc.queryForObject("select status from shipment", String.class)).isEqualTo("sent");
	}

	@CrashTest
	void invoiceIsRemindedOfOnce(@Autowired RecurringJobs recurringJobs) {
		recurringJobs.pause("invoices.remind", new Audit("ada", "the mail provider is down"));
		recurringJobs.runNow("invoices.remind", new Audit("ada", "try a single run"));
		recurringJobs.resume("invoices.remind");
		assertThat(this.jobs.runDue()).isOne();
		assertThat(this.jobs.runNext("invoices.remind")).isOne();
		assertThat(this.outside.calls()).containsExactly("remind 4711");
	}

	@CrashTest
	void eachSubscriberThatWantsTheEventActsOnce(@Autowired OrderEvents.Checkout checkout) {
		OrderEvents.Order dutch = new OrderEvents.Order("A-1", new OrderEvents.Shipping("NL"), false);
		UUID event = checkout.paid(dutch);
		checkout.paid(new OrderEvents.Order("A-2", new OrderEvents.Shipping("DE"), false));
		assertThat(checkout.paid(dutch)).isEqualTo(event);
		assertThat(this.jobs.advance(Duration.ofDays(30))).isEqualTo(3);
		assertThat(checkout.paid(dutch)).isNotEqualTo(event);
		assertThat(this.jobs.runDue()).as("the jobs of the late repeat").isEqualTo(2);
		assertThat(this.outside.calls()).map((mail) -> mail.split(" at ", 2)[0])
			.containsExactlyInAnyOrder("Order A-1 was paid", "Order A-2 was paid", "Please reserve A-1");
	}

	@Test
	void endedSubscriptionGetsNoFurtherJob(@Autowired OrderEvents.Checkout checkout, @Autowired Jobs jobs) {
		// tag::unsubscribe[]
		jobs.endSubscription("order.paid", "reserve-stock", new Audit("ada", "The release was withdrawn"));
		// end::unsubscribe[]
		checkout.paid(new OrderEvents.Order("A-1", new OrderEvents.Shipping("NL"), false));
		this.jobs.runDue();
		assertThat(this.jobs).hasNotEnqueued("reserve-stock").hasEnqueued("send-receipt");
	}

	@Test
	void waitingOrderShowsItsFinishedSteps(@Autowired Jobs operations) {
		UUID order = this.queue.enqueue("order.fulfil", new Fulfilment.Order("7"));
		this.jobs.runDue();
		assertThat(operations.find(order).orElseThrow().state()).isEqualTo(JobState.WAITING);
		assertThat(operations.steps(order)).map((step) -> step.name() + " " + step.state())
			.containsExactlyInAnyOrder("reserve done", "charge done", "payment waiting");
	}

	@CrashTest
	void listenersGetTheEventsOnce(@Autowired OrderPayments.PaymentService payments,
			@Autowired ApplicationEventPublisher events) {
		this.jdbc.execute("create temporary table payment (order_id text primary key, amount numeric)");
		payments.pay("A-1", BigDecimal.TEN);
		events.publishEvent(new OrderPayments.OrderShipped("A-1", "Posta"));
		events.publishEvent(new OrderPayments.OrderShipped("A-1", "Posta Express"));
		this.jobs.runDue();
		payments.pay("A-1", BigDecimal.TEN);
		assertThat(this.jobs.runDue()).as("after a repeat that follows the job").isZero();
		assertThat(this.outside.calls()).containsExactlyInAnyOrder("Thank you for paying 10", "A label of Posta");
	}

	@CrashTest
	void paidOrderIsShippedAndAnnouncedOnce(@Autowired Conductor conductor) {
		this.queue.enqueue("order.fulfil", new Fulfilment.Order("7"));
		this.jobs.runDue();
		conductor.emit("payment.settled", Map.of("charge", "charge 7"));
		this.jobs.advance(Duration.ofHours(1));
		assertThat(this.outside.calls()).containsExactly("reserve 7", "charge 7", "ship reserve 7", "tell 7");
	}

	@CrashTest
	void unpaidOrderIsReleasedOnce() {
		this.queue.enqueue("order.fulfil", new Fulfilment.Order("7"));
		this.jobs.advance(Duration.ofHours(1));
		assertThat(this.outside.calls()).containsExactly("reserve 7", "charge 7", "release reserve 7");
	}

	@CrashTest
	void reminderMovesWithItsAppointmentAndGoesOutOnce(@Autowired Appointments appointments) {
		Instant start = this.jobs.now().plus(Duration.ofDays(5));
		createAppointment();
		for (int days : List.of(-2, 10, 0)) {
			this.jdbc.update("update appointment set starts_at = ?", Timestamp.from(start.plus(Duration.ofDays(days))));
			appointments.updateReminder(7);
		}
		assertThat(this.jobs.advance(Duration.ofDays(4).minusSeconds(1))).isZero();
		assertThat(appointments.hasReminder(7)).isTrue();
		assertThat(this.jobs.advance(Duration.ofSeconds(1))).isOne();
		assertThat(appointments.hasReminder(7)).isFalse();
		appointments.updateReminder(7);
		assertThat(this.jobs.runDue()).as("the job of the late repeat").isOne();
		assertThat(this.outside.calls()).containsExactly("See you tomorrow");
	}

	@Test
	void reminderStaysCancelledUntilItsAppointmentIsBack(@Autowired Appointments appointments) {
		createAppointment();
		appointments.updateReminder(7);
		this.jdbc.update("update appointment set called_off = true");
		appointments.updateReminder(7);
		appointments.updateReminder(7);
		assertThat(appointments.hasReminder(7)).isFalse();
		assertThat(this.jobs.advance(Duration.ofDays(30))).isZero();
		this.jdbc.update("update appointment set called_off = false");
		appointments.updateReminder(7);
		assertThat(this.jobs.runDue()).isOne();
	}

	@Test
	void reminderThatNoCancelHasReachedSendsNothing(@Autowired Appointments appointments) {
		createAppointment();
		appointments.updateReminder(7);
		this.jdbc.update("update appointment set called_off = true");
		assertThat(this.jobs.advance(Duration.ofDays(30))).isOne();
		assertThat(this.outside.calls()).isEmpty();
	}

	@Test
	void pastAppointmentGetsNoReminder(@Autowired Appointments appointments) {
		createAppointment();
		this.jdbc.update("update appointment set starts_at = now() - interval '9 days'");
		appointments.updateReminder(7);
		assertThat(appointments.hasReminder(7)).isFalse();
	}

	private void createAppointment() {
		this.jdbc.execute("create temporary table appointment (id bigint, starts_at timestamptz, called_off boolean)");
		this.jdbc.update("insert into appointment values (7, ?, false)",
				Timestamp.from(this.jobs.now().plus(Duration.ofDays(5))));
	}

	@Test
	void tasksThatAreRegisteredInCodeRun() {
		this.queue.enqueue("letter", "4711");
		this.jobs.runDue();
		assertThat(this.outside.calls()).containsExactly("letter 4711", "sms 4711");
	}

	@CrashTest
	void parentStartsEachChildOnceAndAddsThemUp(@Autowired Jobs operations) {
		UUID report = this.queue.enqueue("sales.report", List.of("north", "east"));
		this.jobs.runDue();
		assertThat(this.outside.calls()).containsExactlyInAnyOrder("count north", "count east");
		assertThat(operations.find(report).orElseThrow().result()).isEqualTo("9");
	}

	@CrashTest
	void eachLineIsImportedOnce() {
		this.jdbc.execute("create temporary table price (line int)");
		this.queue.enqueue("prices.import", "prices.csv");
		this.jobs.runDue();
		assertThat(importedLines()).containsExactly(0, 1, 2, 3, 4);
	}

	@Test
	void retryOfAnImportContinuesAtTheChunkThatFailed(@Autowired PriceImport prices) {
		this.jdbc.execute("create temporary table price (line int)");
		prices.failOnceAt(3);
		this.queue.enqueue("prices.import", "prices.csv");
		this.jobs.ignoringFailures().runDue();
		assertThat(importedLines()).containsExactly(0, 1);
		this.jobs.advance(Duration.ofHours(1));
		assertThat(importedLines()).containsExactly(0, 1, 2, 3, 4);
		assertThat(prices.chunksRead()).containsExactly(0L, 2L, 2L, 4L);
	}

	private Integer[] importedLines() {
		return this.jdbc.queryForList("select line from price order by line", Integer.class).toArray(Integer[]::new);
	}

	@CrashTest
	void parcelIsBookedOnce() {
		this.queue.enqueue(new ParcelBookings.Parcel(7));
		this.jobs.advance(Duration.ofDays(2));
		this.queue.enqueue(new ParcelBookings.Parcel(7));
		assertThat(this.jobs.runDue()).as("the job of the late repeat").isOne();
		assertThat(this.outside.calls()).containsExactly("book a parcel");
	}

}
