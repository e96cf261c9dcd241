package dev.workhorse.docs;

import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;

import dev.workhorse.CoreDatabase;
import dev.workhorse.Debounce;
import dev.workhorse.EnqueueIdempotencyConflictException;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.EnqueueOutcome;
import dev.workhorse.EnqueueRequest;
import dev.workhorse.EnqueueResult;
import dev.workhorse.Idempotency;
import dev.workhorse.InvalidRequestException;
import dev.workhorse.Queue;
import dev.workhorse.Throttle;
import dev.workhorse.testsupport.Kind;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

@Tag(Kind.DOCS)
class BatchDocsIntegrationTests {

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.create();

	private final Queue queue = database.queue();

	@Test
	void answersComeInTheOrderOfTheRequests() {
		List<String> orders = List.of("4711", "4712", "4711");
		// tag::batch[]
		List<EnqueueRequest> requests = orders.stream()
			.map((order) -> new EnqueueRequest("invoice.send", order,
					EnqueueOptions.idempotency(Idempotency.key(order).scope("invoices"))))
			.toList();

		List<EnqueueResult> results = this.queue.enqueueAll(requests);
		// results.get(i) is the answer to requests.get(i)
		// end::batch[]
		assertThat(results).extracting(EnqueueResult::outcome)
			.containsExactly(EnqueueOutcome.ACCEPTED, EnqueueOutcome.ACCEPTED, EnqueueOutcome.REPLAYED);
		assertThat(results.get(2).jobId()).isEqualTo(results.get(0).jobId());
	}

	@Test
	void repeatedLoopAddsOnlyTheJobsThatAreMissing() {
		List<EnqueueRequest> requests = IntStream.range(0, 2_001)
			.mapToObj((row) -> new EnqueueRequest("row", row, EnqueueOptions.idempotencyKey("row-" + row)))
			.toList();
		this.queue.enqueueAll(requests.subList(0, 1_000));
		// tag::many[]
		for (int from = 0; from < requests.size(); from += 1_000) {
			this.queue.enqueueAll(requests.subList(from, Math.min(from + 1_000, requests.size())));
		}
		// end::many[]
		assertThat(database.count("job where type = 'row'")).isEqualTo(2_001);
	}

	@Test
	void conflictNamesTheRequestAndLeavesNothing() {
		UUID existing = this.queue.enqueue("import", 1, EnqueueOptions.idempotencyKey("line-2"));
		List<EnqueueRequest> requests = List.of(
				new EnqueueRequest("import", 1, EnqueueOptions.idempotencyKey("line-1")),
				new EnqueueRequest("import", 2, EnqueueOptions.idempotencyKey("line-2")));
		long before = database.count("job");
		String answer = database.transaction().execute((status) -> importAll(requests));
		assertThat(answer).isEqualTo("line 1 differs from job " + existing);
		assertThat(database.count("job")).isEqualTo(before);
		assertThat(this.queue.enqueueAll(requests.subList(0, 1))).singleElement().matches(EnqueueResult::isAccepted);
	}

	private String importAll(List<EnqueueRequest> requests) {
		try {
			this.queue.enqueueAll(requests);
		}
		catch (EnqueueIdempotencyConflictException ex) {
			// nothing of the batch remains; what the transaction did before does
			return "line " + ex.index() + " differs from job " + ex.existingJobId();
		}
		return "done";
	}

	@Test
	void debouncedKeyIsOneJobWithItsLastRequest() {
		EnqueueOptions debounced = EnqueueOptions.debounce(Debounce.reset("product", Duration.ofMinutes(1)));
		List<EnqueueResult> results = this.queue
			.enqueueAll(List.of(new EnqueueRequest("index", 1, debounced), new EnqueueRequest("index", 2, debounced)));
		assertThat(results).extracting(EnqueueResult::outcome)
			.containsExactly(EnqueueOutcome.ACCEPTED, EnqueueOutcome.REPLACED);
		assertThat(database.jdbc()
			.queryForMap("select payload::text as payload, replacements from workhorse.job where id = ?",
					results.get(0).jobId()))
			.containsEntry("payload", "2")
			.containsEntry("replacements", 0);
	}

	@Test
	void oneKeyInTwoModesIsRefused() {
		List<EnqueueRequest> requests = List.of(new EnqueueRequest("import", 1, EnqueueOptions.idempotencyKey("mixed")),
				new EnqueueRequest("import", 1, EnqueueOptions.throttle(Throttle.key("mixed", Duration.ofHours(1)))));
		assertThatExceptionOfType(InvalidRequestException.class).isThrownBy(() -> this.queue.enqueueAll(requests))
			.satisfies((ex) -> assertThat(ex.field()).isEqualTo("requests[1].options"));
	}

}
