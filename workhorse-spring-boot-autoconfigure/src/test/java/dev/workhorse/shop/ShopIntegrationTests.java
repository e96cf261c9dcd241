package dev.workhorse.shop;

import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;

import dev.workhorse.Debounce;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.EnqueueRequest;
import dev.workhorse.Queue;
import dev.workhorse.conductor.Conductor;
import dev.workhorse.conductor.InvokeOptions;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.internal.view.OperatorWorkflows;
import dev.workhorse.operations.Jobs;
import dev.workhorse.operations.TimelineEntry;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.Polling;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import tools.jackson.databind.JsonNode;

import org.springframework.context.Lifecycle;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs the main features in the {@link ShopApplication}. All tests share one start of it.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ShopIntegrationTests {

	@AutoClose
	private static final RunningShop shop = new RunningShop();

	private final Queue queue = shop.bean(Queue.class);

	private final OperatorWorkflows workflows = shop.bean(OperatorWorkflows.class);

	@Test
	void keyOfARequestCountsOnceInEachStore() {
		HttpResponse<String> first = order("acme", "o-1");
		assertThat(first.statusCode()).isEqualTo(200);
		assertThat(order("acme", "o-1").body()).isEqualTo(first.body());
		assertThat(order("acme", "other").statusCode()).isEqualTo(422);
		assertThat(order("globex", "o-1").body()).isNotEqualTo(first.body());
		assertThat(shop.settledBookings(shop.acme, "o-1")).containsExactly("ordered");
		assertThat(shop.settledBookings(shop.globex, "o-1")).containsExactly("ordered");
	}

	private static HttpResponse<String> order(String tenant, String order) {
		return shop.send(shop.buyer(tenant, "/orders?order=" + order).header("Idempotency-Key", "\"click\""));
	}

	@Test
	void eventsAndListenersFollowTheJpaTransaction() {
		assertThat(shop.send(shop.buyer("acme", "/payments?order=p-1&declined=true")).statusCode()).isEqualTo(500);
		assertThat(shop.send(shop.buyer("acme", "/payments?order=p-1&declined=false")).statusCode()).isEqualTo(200);
		assertThat(shop.settledBookings(shop.acme, "p-1")).containsExactlyInAnyOrder("paid", "receipt", "reserved");
		assertThat(shop.settledBookings(shop.globex, "p-1")).containsExactly("commission");
	}

	@Test
	void debounceAndLatestRunOnlyTheLastRequest() {
		Conductor conductor = shop.bean(Conductor.class);
		shop.asAcme(() -> shop.bean(TransactionTemplate.class).execute((status) -> {
			for (String text : List.of("old", "new")) {
				this.queue.enqueue("book", new Orders.Note("debounced", text),
						EnqueueOptions.debounce(Debounce.reset("d", Duration.ofMillis(10))));
				conductor.invoke("book", new Orders.Note("latest", text), InvokeOptions.latest("l"));
			}
			return null;
		}));
		assertThat(shop.settledBookings(shop.acme, "debounced")).containsExactly("new");
		assertThat(shop.settledBookings(shop.acme, "latest")).containsExactly("new");
	}

	@Test
	void recurringJobRunsAsItsTenant() {
		shop.actuator("/workhorse/recurring-jobs/report?store=globex", Map.of("action", "run-now", "reason", "audit"));
		Polling.await("the report").until(() -> shop.settledBookings(shop.globex, "report"), List.of("globex")::equals);
		assertThat(shop.settledBookings(shop.acme, "report")).isEmpty();
	}

	@Test
	void workflowDoesEachStepOnce() {
		UUID job = shop.asAcme(() -> this.queue.enqueue("fulfil", "f-1"));
		Polling.await("the wait for the signal")
			.until(() -> shop.asAcme(() -> this.workflows.signalWait(job).isPresent()));
		shop.actuator("/workhorse/jobs/" + job + "/signals?store=acme",
				Map.of("signal", "delivery", "payload", "\"signed\"", "reason", "by phone"));
		assertThat(shop.asAcme(() -> this.workflows.await(job, String.class, Polling.TIMEOUT)))
			.isEqualTo("shipped and signed");
		assertThat(shop.settledBookings(shop.acme, "f-1")).containsExactly("charged", "shipped", "shipped and signed");
	}

	@Test
	void batchesAreFollowedByTheirCallbackAndItsDependent() {
		List<EnqueueRequest> rows = Collections.nCopies(3,
				new EnqueueRequest("import.row", new Orders.Note("i-1", "row")));
		shop.asAcme(() -> {
			UUID group = this.workflows.enqueueGroup(new EnqueueRequest("import.done", "i-1"), rows).jobId();
			return this.queue.enqueue("book", new Orders.Note("i-1", "archived"),
					EnqueueOptions.defaults().after(group));
		});
		assertThat(shop.settledBookings(shop.acme, "i-1")).containsExactly("row", "row", "row", "3 rows", "archived");
	}

	@Test
	void onlyOperatorsRetryADeadLetter() {
		UUID job = shop.asAcme(() -> this.queue.enqueue("refund", "r-1"));
		assertThat(shop.settledBookings(shop.acme, "r-1")).isEmpty();
		String path = "/workhorse/dead-letters/" + job + "?store=acme";
		assertThat(shop.send(shop.request("ada", "/actuator" + path)).statusCode()).isEqualTo(403);
		shop.actuator(path, Map.of("action", "retry", "requestId", "first", "reason", "the bank is open"));
		assertThat(shop.settledBookings(shop.acme, "r-1")).containsExactly("refunded");
		assertThat(shop.asAcme(() -> shop.bean(Jobs.class).timeline(job))).extracting(TimelineEntry::by)
			.contains("grace");
	}

	@Test
	void requestWaitsForItsJobWhichHealthAndMetersShow() {
		assertThat(shop.send(shop.buyer("globex", "/quotes?order=q-1&queue=default")).body()).isEqualTo("quoted");
		assertThat(shop.actuator("/health").at("/components/workhorse/status").asString()).isEqualTo("UP");
		assertThat(shop.actuator("/metrics/workhorse.enqueue?tag=type:book").at("/measurements/0/value").asInt())
			.isPositive();
		assertThat(shop.actuator("/metrics/hikaricp.connections").at("/availableTags/0/values"))
			.extracting(JsonNode::asString)
			.containsExactlyInAnyOrder("acme", "globex");
	}

	@Test
	void handlersRunOnVirtualThreadsWhereThereAreAny() {
		String thread = shop
			.asAcme(() -> this.workflows.await(this.queue.enqueue("thread"), String.class, Polling.TIMEOUT));
		assertThat(thread).startsWith((Runtime.version().feature() >= 21) ? "VirtualThread" : "Thread");
	}

	@Test
	@Order(Integer.MAX_VALUE)
	void waitingRequestIsAnsweredWhileTheServerDrains() {
		AtomicReference<Thread> quoting = shop.bean(OrderController.class).quoting;
		quoting.set(null);
		CompletableFuture<HttpResponse<String>> response = shop
			.sendAsync(shop.buyer("acme", "/quotes?order=q-2&queue=elsewhere"));
		Polling.await("the request to wait")
			.until(() -> quoting.get() != null
					&& Arrays.toString(quoting.get().getStackTrace()).contains("CompletableFuture.get"));
		CompletableFuture<String> leftOver = shop.asAcme(() -> this.workflows.awaitAsync(
				this.queue.enqueue("book", null, EnqueueOptions.defaults().queue("nowhere")), String.class,
				Duration.ofHours(1)));
		Lifecycle server = shop.context.getBean("webServerGracefulShutdown", Lifecycle.class);

		CompletableFuture<Void> closed = CompletableFuture.runAsync(shop.context::close);
		Polling.await("the server to drain").until(() -> !server.isRunning());
		assertThat(leftOver).isNotDone();
		Workhorse otherNode = Workhorse.builder(shop.acme.dataSource())
			.workOn("elsewhere", 1)
			.handler(HandlerDefinition.of("book", Object.class, (note, job) -> "quoted elsewhere"))
			.build();
		otherNode.start();
		try {
			assertThat(response.join().body()).isEqualTo("quoted elsewhere");
		}
		finally {
			otherNode.stop(Duration.ZERO);
		}
		assertThat(closed).succeedsWithin(Polling.TIMEOUT);
		assertThat(leftOver).failsWithin(Polling.TIMEOUT)
			.withThrowableThat()
			.withCauseInstanceOf(CancellationException.class);
	}

}
