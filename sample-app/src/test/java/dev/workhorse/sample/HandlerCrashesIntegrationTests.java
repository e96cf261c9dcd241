package dev.workhorse.sample;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;

import dev.workhorse.Queue;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.JobState;
import dev.workhorse.operations.Jobs;
import dev.workhorse.test.CrashTest;
import dev.workhorse.test.JobTester;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.workflow.Workflows;
import org.junit.jupiter.api.Tag;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.webmvc.test.autoconfigure.AutoConfigureMockMvc;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.test.web.servlet.assertj.MockMvcTester;
import org.springframework.transaction.annotation.Transactional;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Each handler of the shop does its work once, wherever its node dies.
 */
@SpringBootTest(properties = { "sample.feed=false", "sample.slow-work=0s" })
@AutoConfigureMockMvc
@Transactional
@Tag(Kind.PROCESS)
class HandlerCrashesIntegrationTests {

	@Autowired
	private MockMvcTester shop;

	@Autowired
	private Queue queue;

	@Autowired
	private JobTester jobs;

	@Autowired
	private Jobs operations;

	@Autowired
	private JdbcClient jdbc;

	@CrashTest
	void orderIsCaptured() {
		post("/orders", "{\"orderId\": \"A-1\", \"customer\": \"Ada\", \"amount\": 12.50}");
		this.jobs.runDue();
		assertThat(column("order_id from captures")).containsExactly("A-1");
	}

	@CrashTest
	void paymentReachesBothListeners() {
		post("/payments", "{\"orderId\": \"A-1\", \"amount\": 12.50}");
		this.jobs.runDue();
		assertThat(column("what from payment_effects")).containsExactlyInAnyOrder("receipt", "stock");
	}

	@CrashTest
	void deliveryIsHandled() {
		this.jobs.run("github.delivery", Map.of("event", "push", "body", Map.of()));
		assertThat(column("event from handled_deliveries")).containsExactly("push");
	}

	@CrashTest
	void stockIsCounted() {
		this.jobs.runNext("stock.count");
		assertThat(column("planned_at from stock_counts")).hasSize(1);
	}

	@CrashTest
	void updatesAreDone() {
		this.jobs.run("order.status", Map.of("orderId", "A-1", "status", "packing"));
		this.jobs.run("customer.sync", "Ada");
		this.jobs.run("search.index", Map.of("productId", "P-1", "name", "Tea"));
		assertThat(column("what from updates_done")).containsExactlyInAnyOrder("status", "sync", "index");
	}

	@CrashTest
	void paidOrderIsShipped() {
		startFulfilment();
		post("/payments/A-1/settled", "");
		this.jobs.runDue();
		assertThat(column("step from fulfilment_steps")).containsExactlyInAnyOrder("reserved", "charged", "shipped");
	}

	@CrashTest
	void unpaidOrderIsReleased() {
		startFulfilment();
		this.jobs.advance(Duration.ofHours(1));
		assertThat(column("step from fulfilment_steps")).containsExactlyInAnyOrder("reserved", "charged", "released");
	}

	@CrashTest
	void importIsSummedUp() {
		assertThat(this.shop.post()
			.uri("/imports/monday")
			.contentType("application/x-ndjson")
			.content("{\"event\": \"push\"}\n{\"event\": \"fork\"}")).hasStatus(HttpStatus.ACCEPTED);
		this.jobs.runDue();
		assertThat(column("lines from imports")).containsExactly("2");
	}

	@CrashTest
	void refundIsDecided(@Autowired Workflows workflows) {
		UUID refund = this.queue.enqueue("refund.decide",
				Map.of("orderId", "A-1", "amount", 5, "complaint", "Cold", "email", "ada@example.com"));
		this.jobs.runDue();
		workflows.answer(workflows.question(refund).orElseThrow().id(),
				Map.of("decision", "APPROVE", "explanation", "Sorry"), new Audit("ada", "Reviewed"));
		this.jobs.runDue();
		assertThat(this.operations.find(refund).orElseThrow().result()).isEqualTo("\"Refunded 5: Sorry\"");
	}

	@CrashTest
	void newsletterAndShipmentAreFinished() {
		List<UUID> all = List.of(this.queue.enqueue("newsletter.send", Map.of("to", "ada@example.com")),
				this.queue.enqueue("shipment.pick", "A-1"), this.queue.enqueue("shipment.label", "P-1"),
				this.queue.enqueue("shipment.book", "A-1"));
		this.jobs.runDue();
		assertThat(all).map((job) -> this.operations.find(job).orElseThrow().state()).containsOnly(JobState.SUCCEEDED);
	}

	private void startFulfilment() {
		post("/fulfilments", "{\"orderId\": \"A-1\", \"article\": \"Tea\", \"quantity\": 1}");
		this.jobs.runDue();
	}

	private void post(String uri, String json) {
		assertThat(this.shop.post()
			.uri(uri)
			.header("Idempotency-Key", "click")
			.contentType(MediaType.APPLICATION_JSON)
			.content(json)).hasStatus2xxSuccessful();
	}

	private List<String> column(String selection) {
		return this.jdbc.sql("select " + selection).query(String.class).list();
	}

}
