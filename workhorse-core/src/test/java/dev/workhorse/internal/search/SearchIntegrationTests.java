package dev.workhorse.internal.search;

import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import javax.sql.DataSource;

import dev.workhorse.CoreDatabase;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.Idempotency;
import dev.workhorse.RetryPolicy;
import dev.workhorse.conductor.InvokeOptions;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.handler.Subscription;
import dev.workhorse.internal.api.SearchCriteria;
import dev.workhorse.internal.json.HeapShare;
import dev.workhorse.internal.operations.AbstractRecoveryTests;
import dev.workhorse.internal.operations.reports.Internals;
import dev.workhorse.internal.view.OperatorJobs;
import dev.workhorse.operations.BulkAction;
import dev.workhorse.operations.SearchHit;
import dev.workhorse.operations.SearchStep;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.Kind;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.util.ObjectUtils;
import org.springframework.util.ReflectionUtils;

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
		assertThat(matches(text("4711").inPayloads((path, value) -> true)))
			.isEqualTo(Map.of(order, "payload.lines[0].id", secret, "payload.pin"));
		assertThat(matches(text("4711").inPayloads((path, value) -> !path.endsWith("pin")))).containsOnlyKeys(order);
		assertThat(matches(text("% \"off\"").inPayloads((path, value) -> true))).containsOnlyKeys(order);
	}

	@Test
	void findsChildrenAndTheJobsOfEmittedEvents() {
		handle("order", (payload, job) -> job.invokeChild("pay", "pay", "amount"));
		handle("pay", (payload, job) -> job.emit("paid", "receipt"));
		handle(HandlerDefinition.of("mail", String.class, (payload, job) -> null)
			.subscribedTo(Subscription.to("paid")));
		UUID order = this.node.queue().enqueue("order", "4711");
		enqueueAndRun("order");
		assertThat(hits(text("4711").inPayloads((path, value) -> true)))
			.extracting((hit) -> hit.type() + " " + hit.matchedBy())
			.containsExactly("mail emitter", "pay parent", "order payload");
		assertThat(hits(SearchCriteria.ALL.ofType("mail").matching(order.toString()))).hasSize(1);
		assertThat(hits(SearchCriteria.ALL.childrenOf(order))).extracting(SearchHit::name).containsExactly("pay");
	}

	@Test
	void filtersByLastError() {
		UUID retrying = this.node.queue()
			.enqueue("call", "a",
					EnqueueOptions.defaults().maxAttempts(3).retryPolicy(RetryPolicy.fixed(Duration.ofHours(1))));
		UUID dead = enqueueAndRun("call");
		enqueue("later", EnqueueOptions.defaults().delay(Duration.ofHours(1)));
		assertThat(hits(SearchCriteria.ALL.retrying())).extracting(SearchHit::id).containsExactly(retrying);
		assertThat(hits(SearchCriteria.ALL.withError("IllegalStateException"))).extracting(SearchHit::id)
			.containsExactly(dead, retrying);
		assertThat(hits(SearchCriteria.ALL.withError("IOException"))).isEmpty();
	}

	@Test
	@Tag(Kind.COST)
	void stepEndsAfterABoundedNumberOfBytes() {
		UUID oldest = this.node.queue().enqueue("work", "needle");
		for (int i = 0; i < 60; i++) {
			this.node.queue().enqueue("work", "hay ".repeat(200_000));
		}
		SearchStep first = this.jobs.search(text("needle").inPayloads((path, value) -> true), null, 10);
		assertThat(first.scanned()).isBetween(1, 59);
		assertThat(matches(text("needle").inPayloads((path, value) -> true))).containsOnlyKeys(oldest);
	}

	@Test
	@Tag(Kind.COST)
	void originsCountAgainstTheBytesOfAStep() {
		database.jdbc()
			.update("""
					with parent as (
					  insert into workhorse.job (id, queue, type, payload, priority, options, created_at)
					  select gen_random_uuid(), 'default', 'parent', to_jsonb(n || repeat(' hay', 200000)), 0, '{}', now()
					  from generate_series(1, 30) as n
					  returning id
					), child as (
					  insert into workhorse.job (
					    id, queue, type, payload, priority, options, created_at, parent_id, child_name, depth, cancel_with_parent
					  )
					  select gen_random_uuid(), 'default', 'child', '0', 0, '{}', now(), id, 'child', 1, true from parent
					  returning id
					)
					insert into workhorse.job_outcome (job_id, state, attempt, finished_at)
					select id, 'succeeded', 1, now() from (table parent union all table child) as job
					""");
		SearchCriteria children = SearchCriteria.ALL.ofType("child").matching("hay").inPayloads((path, value) -> true);
		SearchStep first = this.jobs.search(children, null, 100);
		assertThat(first.hits()).hasSizeBetween(1, HeapShare.MAX_STATEMENT_BYTES / 800_000 + 1);
		assertThat(hits(children, 100)).extracting(SearchHit::id).doesNotHaveDuplicates().hasSize(30);
	}

	@ParameterizedTest
	@ValueSource(strings = { "örebro län", "ÖREBRO LÄN", "örebro\u00a0län", "\u00a0örebro  län\u200b", "o\u0308rebro" })
	void ignoresCaseAndWhatAReaderCannotSee(String text) {
		UUID tagged = enqueue("a", EnqueueOptions.defaults().tags("Örebro län"));
		UUID carrying = enqueue("to Örebro\u202flän", EnqueueOptions.defaults());
		enqueue("Störebro län", EnqueueOptions.defaults());
		assertThat(matches(text(text).inPayloads((path, value) -> true)))
			.isEqualTo(Map.of(tagged, "tag", carrying, "payload"));
	}

	@Test
	void findsAPastedIdOrKey() {
		UUID keyed = enqueue("a", EnqueueOptions.idempotencyKey("Order 4711"));
		assertThat(matches(text(keyed + "\u00a0"))).containsOnlyKeys(keyed);
		assertThat(matches(text("Order\u00a04711 "))).containsOnlyKeys(keyed);
		assertThat(matches(text("\u00a0").inPayloads((path, value) -> true))).isEmpty();
	}

	@Test
	void skipsConcurrencyKeysThatAreNotSearchable() {
		UUID open = enqueue("a", EnqueueOptions.defaults().concurrencyKey("shop ada"));
		enqueue("b", EnqueueOptions.defaults().concurrencyKey("patient ada"));
		assertThat(matches(text("ada").inConcurrencyKeys((key) -> key.startsWith("shop")))).containsOnlyKeys(open);
	}

	@Test
	void textIsNeverSentToTheDatabase() {
		String key = "tok_live_1234567890";
		UUID keyed = enqueue("a", EnqueueOptions.idempotencyKey(key));
		List<String> sent = new ArrayList<>();
		OperatorJobs jobs = Internals
			.of(Workhorse.builder(recording(DataSource.class, database.dataSource(), sent)).build())
			.jobs();
		SearchCriteria search = SearchCriteria.ALL.ofType("work").matching(key).inPayloads((path, value) -> true);
		assertThat(jobs.search(search, null, 10).hits()).extracting(SearchHit::id).containsExactly(keyed);
		assertThat(jobs.prepareBulk(BulkAction.cancel(), search).total()).isOne();
		assertThat(jobs.findKeys("default", key)).hasSize(1);
		assertThat(sent).contains("work").noneMatch((argument) -> argument.contains(key));
	}

	// Records the arguments of all calls to a data source, its connections and their
	// statements.
	private static <T> T recording(Class<T> type, Object target, List<String> sent) {
		return type
			.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] { type }, (proxy, method, args) -> {
				Stream.ofNullable(args).flatMap(Stream::of).map(ObjectUtils::nullSafeToString).forEach(sent::add);
				Object result = ReflectionUtils.invokeMethod(method, target, args);
				boolean sends = method.getName().equals("getConnection") || method.getName().equals("prepareStatement");
				return (sends) ? recording(method.getReturnType(), result, sent) : result;
			}));
	}

	private UUID enqueue(String payload, EnqueueOptions options) {
		return this.node.queue().enqueue("work", payload, options);
	}

	private static SearchCriteria text(String text) {
		return SearchCriteria.ALL.matching(text);
	}

	private Map<UUID, String> matches(SearchCriteria search) {
		return hits(search).stream().collect(Collectors.toMap(SearchHit::id, SearchHit::matchedBy));
	}

	private List<SearchHit> hits(SearchCriteria search) {
		return hits(search, 2);
	}

	private List<SearchHit> hits(SearchCriteria search, int pageSize) {
		List<SearchHit> hits = new ArrayList<>();
		String after = null;
		do {
			SearchStep step = this.jobs.search(search, after, pageSize);
			hits.addAll(step.hits());
			after = step.next();
		}
		while (after != null);
		return hits;
	}

}
