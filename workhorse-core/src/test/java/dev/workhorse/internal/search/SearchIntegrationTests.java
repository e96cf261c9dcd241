package dev.workhorse.internal.search;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;

import dev.workhorse.CoreDatabase;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.Idempotency;
import dev.workhorse.RetryPolicy;
import dev.workhorse.conductor.InvokeOptions;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.handler.Subscription;
import dev.workhorse.internal.operations.AbstractRecoveryTests;
import dev.workhorse.operations.JobFilter;
import dev.workhorse.operations.JobSearch;
import dev.workhorse.operations.SearchHit;
import dev.workhorse.operations.SearchStep;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThat;

class SearchIntegrationTests extends AbstractRecoveryTests {

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.frozenAt(START);

	SearchIntegrationTests() {
		super(database);
	}

	@Test
	void findsIdsTagsAndKeysOfAnyScope() {
		UUID tagged = enqueue("a", EnqueueOptions.defaults().tags("Order:4711"));
		UUID grouped = enqueue("b", EnqueueOptions.defaults().concurrencyKey("4711"));
		UUID keyed = enqueue("c", EnqueueOptions.idempotency(Idempotency.key("4711").scope("shop")));
		UUID deduped = this.node.conductor().invoke("work", "d", InvokeOptions.dedupeKey("4711"));
		enqueue("4711", EnqueueOptions.idempotency(Idempotency.key("4712")).tags("14711"));
		assertThat(matches(text("4711")))
			.isEqualTo(Map.of(tagged, "tag", grouped, "concurrency-key", keyed, "key", deduped, "key"));
		assertThat(matches(text("order:4711"))).containsOnlyKeys(tagged);
		assertThat(matches(text(tagged.toString().substring(24)))).isEqualTo(Map.of(tagged, "id"));
		assertThat(matches(text(job(keyed).key().digest()))).containsOnlyKeys(keyed);
	}

	@Test
	void findsOnlyWholeWordsInSearchableValues() {
		UUID order = this.node.queue()
			.enqueue("order", Map.of("lines", List.of(Map.of("id", 4711)), "note", "50% \"off\""));
		UUID secret = this.node.queue().enqueue("order", Map.of("pin", "4711"));
		this.node.queue().enqueue("order", Map.of("4711", 47110));
		assertThat(matches(text("4711").inPayloads()))
			.isEqualTo(Map.of(order, "payload.lines[0].id", secret, "payload.pin"));
		assertThat(matches(text("4711").inPayloads((path, value) -> !path.endsWith("pin")))).containsOnlyKeys(order);
		assertThat(matches(text("% \"off\"").inPayloads())).containsOnlyKeys(order);
	}

	@Test
	void findsChildrenAndTheJobsOfEmittedEvents() {
		handle("order", (payload, job) -> job.invokeChild("pay", "pay", "amount"));
		handle("pay", (payload, job) -> job.emit("paid", "receipt"));
		handle(HandlerDefinition.of("mail", String.class, (payload, job) -> null)
			.subscribedTo(Subscription.to("paid")));
		UUID order = this.node.queue().enqueue("order", "4711");
		enqueueAndRun("order");
		assertThat(hits(text("4711").inPayloads())).extracting((hit) -> hit.type() + " " + hit.matchedBy())
			.containsExactly("mail emitter", "pay parent", "order payload");
		assertThat(hits(JobSearch.of(JobFilter.all().ofType("mail")).matching(order.toString()))).hasSize(1);
		assertThat(hits(JobSearch.all().childrenOf(order))).extracting(SearchHit::name).containsExactly("pay");
	}

	@Test
	void filtersByLastError() {
		UUID retrying = this.node.queue()
			.enqueue("call", "a",
					EnqueueOptions.defaults().maxAttempts(3).retryPolicy(RetryPolicy.fixed(Duration.ofHours(1))));
		UUID dead = enqueueAndRun("call");
		enqueue("later", EnqueueOptions.defaults().delay(Duration.ofHours(1)));
		assertThat(hits(JobSearch.all().retrying())).extracting(SearchHit::id).containsExactly(retrying);
		assertThat(hits(JobSearch.all().withError("IllegalStateException"))).extracting(SearchHit::id)
			.containsExactly(dead, retrying);
		assertThat(hits(JobSearch.all().withError("IOException"))).isEmpty();
	}

	@Test
	void stepEndsAfterABoundedNumberOfBytes() {
		UUID oldest = this.node.queue().enqueue("work", "needle");
		for (int i = 0; i < 60; i++) {
			this.node.queue().enqueue("work", "hay ".repeat(200_000));
		}
		SearchStep first = this.jobs.search(text("needle").inPayloads(), null, 10);
		assertThat(first.scanned()).isBetween(1, 59);
		assertThat(matches(text("needle").inPayloads())).containsOnlyKeys(oldest);
	}

	private UUID enqueue(String payload, EnqueueOptions options) {
		return this.node.queue().enqueue("work", payload, options);
	}

	private static JobSearch text(String text) {
		return JobSearch.all().matching(text);
	}

	private Map<UUID, String> matches(JobSearch search) {
		return hits(search).stream().collect(Collectors.toMap(SearchHit::id, SearchHit::matchedBy));
	}

	private List<SearchHit> hits(JobSearch search) {
		List<SearchHit> hits = new ArrayList<>();
		String after = null;
		do {
			SearchStep step = this.jobs.search(search, after, 2);
			hits.addAll(step.hits());
			after = step.next();
		}
		while (after != null);
		return hits;
	}

}
