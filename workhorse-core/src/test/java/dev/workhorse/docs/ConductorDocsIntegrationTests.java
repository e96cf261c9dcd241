package dev.workhorse.docs;

import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Objects;
import java.util.UUID;

import dev.workhorse.CoreDatabase;
import dev.workhorse.JobType;
import dev.workhorse.conductor.Conductor;
import dev.workhorse.conductor.InvokeOptions;
import dev.workhorse.conductor.InvokeOutcome;
import dev.workhorse.conductor.InvokeRequest;
import dev.workhorse.conductor.InvokeResult;
import dev.workhorse.testsupport.Kind;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThat;

@Tag(Kind.DOCS)
class ConductorDocsIntegrationTests {

	private static final Instant START = Instant.parse("2026-06-01T12:00:30Z");

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.frozenAt(START);

	private final Conductor conductor = database.conductor();

	@Test
	void lastRequestAlwaysRuns() {
		String orderId = "order-16";
		InvokeOptions order = InvokeOptions.latest(orderId);

		UUID pending = this.conductor.invoke("order.sync", new Update("pending"), order);

		UUID paid = this.conductor.invoke("order.sync", new Update("paid"), order);
		// "paid" takes the place of "pending", or runs after it if that has started
		assertThat(paid).isEqualTo(pending);
		assertThat(database.payload(Objects.requireNonNull(paid))).contains("paid");
	}

	@Test
	void waitingExecutionRunsWithTheLastPayload() {
		String orderId = "order-17";
		InvokeOptions order = InvokeOptions.dedupeKey(orderId);

		InvokeResult pending = this.conductor.invokeWithResult("order.remind", new Update("pending"), order);
		// CREATED: a new execution

		InvokeResult paid = this.conductor.invokeWithResult("order.remind", new Update("paid"), order);
		// UPDATED while it waits: the same execution, which will run once, with "paid"
		// SUPERSEDED while it runs: a new execution, what the old one does is refused
		// RETAINED once it has finished: nothing runs
		assertThat(pending.outcome()).isEqualTo(InvokeOutcome.CREATED);
		assertThat(paid).isEqualTo(new InvokeResult(pending.jobId(), InvokeOutcome.UPDATED));
		assertThat(database.payload(Objects.requireNonNull(paid.jobId()))).contains("paid");
	}

	@Test
	void batchOfUpdates() {
		List<Update> updates = List.of(new Update("pending"), new Update("paid"));
		List<InvokeRequest> requests = updates.stream()
			.map((update) -> new InvokeRequest("order.sync", update, InvokeOptions.latest("order-18")))
			.toList();
		List<InvokeResult> results = this.conductor.invokeAll(requests);
		// one execution with the last payload, whose id is at every position
		assertThat(results).extracting(InvokeResult::outcome)
			.containsExactly(InvokeOutcome.CREATED, InvokeOutcome.UPDATED);
		assertThat(results.stream().map(InvokeResult::jobId).distinct()).hasSize(1);
	}

	@Test
	void throttledSyncIsNotAskedForTwiceWhileItRuns() {
		String customer = "customer-1";
		InvokeOptions notTwice = InvokeOptions.throttle(Duration.ofMinutes(1), customer);

		UUID sync = this.conductor.invoke("customer.sync", customer, notTwice);

		UUID dropped = this.conductor.invoke("customer.sync", customer, notTwice);
		// null, as long as the first is pending or running and the minute is not over
		assertThat(sync).isNotNull();
		assertThat(dropped).isNull();
		database.clock().freezeAt(Instant.parse("2026-06-01T12:01:00Z"));
		assertThat(this.conductor.invoke("customer.sync", customer, notTwice)).isNotNull().isNotEqualTo(sync);
	}

	@Test
	void debouncedIndexRunsAtTheEndOfTheSlot() {
		// tag::slot[]
		InvokeOptions batched = InvokeOptions.debounce(Duration.ofMinutes(1), "product-9");

		UUID index = this.conductor.invoke("search.index", new Product("Tea"), batched);

		this.conductor.invoke("search.index", new Product("Green tea"), batched);
		// the same job; it runs when the minute is over, with "Green tea"
		// end::slot[]
		assertThat(database.payload(Objects.requireNonNull(index))).contains("Green tea");
		assertThat(database.jdbc()
			.queryForObject("select run_at from workhorse.job_run where job_id = ?", OffsetDateTime.class, index)
			.toInstant()).isEqualTo(Instant.parse("2026-06-01T12:01:00Z"));
	}

	@Test
	void batchCreatesOneJobForEachKey() {
		List<String> productIds = List.of("tea", "coffee", "tea");
		// tag::all[]
		List<InvokeRequest> requests = productIds.stream()
			.map((id) -> new InvokeRequest("product.index", id, InvokeOptions.latest(id)))
			.toList();

		List<InvokeResult> results = this.conductor.invokeAll(requests);
		// results.get(i) is the answer to requests.get(i)
		// end::all[]
		assertThat(results).extracting(InvokeResult::outcome)
			.containsExactly(InvokeOutcome.CREATED, InvokeOutcome.CREATED, InvokeOutcome.UPDATED);
		assertThat(results.stream().map(InvokeResult::jobId).distinct()).hasSize(2);
	}

	@Test
	void dailySlotWithoutAKeyIsSharedAndEndsAtMidnightUtc() {
		InvokeOptions daily = InvokeOptions.debounce(Duration.ofDays(1));
		UUID digest = this.conductor.invoke("digest.send", "acme", daily);
		assertThat(this.conductor.invoke("digest.send", "globex", daily)).isEqualTo(digest);
		assertThat(database.payload(Objects.requireNonNull(digest))).contains("globex");
		assertThat(database.jobs().find(digest).orElseThrow().runAt()).isEqualTo("2026-06-02T00:00:00Z");
	}

	@Test
	void namingTheQueueOfTheTypeMakesAnotherKey() {
		UUID unnamed = this.conductor.invoke(new Mail(7), InvokeOptions.latest("7"));
		assertThat(this.conductor.invoke(new Mail(7), InvokeOptions.latest("7").queue("mail"))).isNotEqualTo(unnamed);
	}

	@JobType(value = "mail.send", queue = "mail")
	record Mail(long id) {

	}

	record Update(String status) {

	}

	record Product(String name) {

	}

}
