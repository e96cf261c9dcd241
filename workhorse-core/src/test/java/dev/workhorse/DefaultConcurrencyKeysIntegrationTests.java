package dev.workhorse;

import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Consumer;

import dev.workhorse.conductor.InvokeOptions;
import dev.workhorse.conductor.InvokeRequest;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.handler.JobContext;
import dev.workhorse.handler.PermanentFailureException;
import dev.workhorse.handler.Subscription;
import dev.workhorse.internal.worker.Nodes;
import dev.workhorse.operations.Audit;
import dev.workhorse.recurring.Recurrence;
import dev.workhorse.runtime.Workhorse;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

/**
 * A job gets its concurrency key from its options, its payload or the resolver, by every
 * way in.
 */
class DefaultConcurrencyKeysIntegrationTests {

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.create();

	private static final Audit ADA = new Audit("ada", "test");

	private static final Recurrence YEARLY = Recurrence.cron("0 0 0 29 2 *").zone(ZoneOffset.UTC);

	@AutoClose
	private final Nodes nodes = new Nodes(database);

	private final String type = database.unique("bill");

	private final List<String> seen = new ArrayList<>();

	private ConcurrencyKeyResolver resolver = (name, payload) -> null;

	private Bill childPayload;

	private RuntimeException childFailure;

	private Workhorse node;

	@BeforeEach
	void start() {
		this.node = this.nodes.start((builder) -> builder.manual()
			.workOn("default", 1)
			.workOn("ordered", 1)
			.ordered("ordered")
			.concurrencyKeys((name, payload) -> name.equals(this.type) ? this.resolver.resolve(name, payload) : null)
			.handler(noting(this.type).subscribedTo(Subscription.to(this.type)))
			.handler(stepping("parent", (job) -> job.invokeChild("child", this.type, this.childPayload)))
			.handler(stepping("emitter", (job) -> job.emit(this.type, this.childPayload))));
	}

	@ParameterizedTest
	@EnumSource
	void payloadComesBeforeTheResolver(Way way) {
		this.resolver = (name, payload) -> "thread";
		assertThat(keysAfter(way, new Bill("acme"))).containsOnly("acme");
	}

	@ParameterizedTest
	@EnumSource
	void resolverGetsThePayloadOnTheCallersThread(Way way) {
		this.resolver = (name, payload) -> Thread.currentThread().getName() + payload;
		assertThat(keysAfter(way, new Bill(null))).containsOnly(Thread.currentThread().getName() + new Bill(null));
	}

	@ParameterizedTest
	@EnumSource
	void jobHasNoKeyIfNobodyNamesOne(Way way) {
		assertThat(keysAfter(way, new Bill(null))).containsOnlyNulls();
	}

	@ParameterizedTest
	@EnumSource
	void badKeyOrFailingResolverReachesTheCallerAndStoresNothing(Way way) {
		assertThatExceptionOfType(InvalidRequestException.class).isThrownBy(() -> send(way, new Bill(" ")))
			.withMessageContaining("Bill.customer");
		this.resolver = (name, payload) -> "x".repeat(257);
		assertThatExceptionOfType(InvalidRequestException.class).isThrownBy(() -> send(way, new Bill(null)))
			.withMessageContainingAll("ConcurrencyKeyResolver", "1 to 256");
		IllegalStateException failure = new IllegalStateException("No tenant");
		this.resolver = (name, payload) -> {
			throw failure;
		};
		assertThatIllegalStateException().isThrownBy(() -> send(way, new Bill(null))).isSameAs(failure);
		assertThat(Nodes.runDue(this.node)).isZero();
		assertThat(database.count("job where type = '" + this.type + "'")).isZero();
		assertThat(this.node.recurringJobs().find(this.type)).isEmpty();
	}

	@ParameterizedTest
	@ValueSource(strings = { "default", "ordered" })
	void optionWinsWithoutAskingTheOthers(String queue) {
		this.resolver = (name, payload) -> " ";
		EnqueueOptions options = EnqueueOptions.defaults().queue(queue).concurrencyKey("option");
		this.node.queue().enqueue(this.type, new Bill(" "), options);
		this.node.queue().enqueue(this.type, new Bill(null), options);
		Nodes.runDue(this.node);
		assertThat(this.seen).containsExactly("option", "option");
	}

	@Test
	void repeatIsAReplayAfterTheKeyIsAddedOrRemovedOrReplacesAnEqualOption() {
		Map<String, String> plain = Map.of("customer", "acme");
		Bill annotated = new Bill("acme");
		assertThat(enqueue(plain, keyed("added"))).isEqualTo(enqueue(annotated, keyed("added")));
		assertThat(enqueue(annotated, keyed("removed"))).isEqualTo(enqueue(plain, keyed("removed")));
		assertThat(enqueue(plain, keyed("option").concurrencyKey("acme")))
			.isEqualTo(enqueue(annotated, keyed("option")));
		UUID first = enqueue(plain, keyed("added"));
		this.resolver = (name, payload) -> "thread";
		assertThat(enqueue(plain, keyed("added"))).isEqualTo(first);
		assertThatExceptionOfType(EnqueueIdempotencyConflictException.class)
			.isThrownBy(() -> enqueue(plain, keyed("added").concurrencyKey("acme")));
		Nodes.runDue(this.node);
		assertThat(this.seen).containsExactly(null, "acme", "acme");
	}

	@Test
	void replacementBringsItsOwnKey() {
		send(Way.INVOKE, new Bill(null));
		assertThat(keysAfter(Way.INVOKE, new Bill("globex"))).containsExactly("globex");
	}

	@Test
	void declaredScheduleDoesNotAskTheResolver() {
		String declared = this.type + ".declared";
		Workhorse other = this.nodes.start((builder) -> builder.manual()
			.concurrencyKeys((name, payload) -> "thread")
			.handler(noting(declared).recurring(YEARLY)));
		Nodes.runDue(other);
		other.recurringJobs().runNow(declared, ADA);
		Nodes.runDue(other);
		assertThat(this.seen).containsOnlyNulls();
	}

	@Test
	void failureJobAndRedriveKeepTheKeyOfTheirOriginal() {
		String failing = this.type + ".failing";
		Workhorse other = this.nodes.start((builder) -> builder.manual()
			.concurrencyKeys((name, payload) -> (this.seen.isEmpty()) ? "acme" : "operator")
			.handler(HandlerDefinition.of(failing, Bill.class, (bill, job) -> {
				this.seen.add(job.concurrencyKey());
				throw new PermanentFailureException("Declined");
			}))
			.handler(noting(failing).asFailureHandler()));
		UUID job = other.queue().enqueue(failing, new Bill(null));
		Nodes.runDue(other);
		other.jobs().redrive(job, "again", ADA);
		Nodes.runDue(other);
		assertThat(this.seen).containsExactly("acme", "acme", "acme", "acme");
	}

	private HandlerDefinition noting(String type) {
		return HandlerDefinition.of(type, Bill.class, (bill, job) -> this.seen.add(job.concurrencyKey()));
	}

	private HandlerDefinition stepping(String type, Consumer<JobContext> step) {
		return HandlerDefinition.of(type, Object.class, (payload, job) -> {
			try {
				step.accept(job);
			}
			catch (RuntimeException ex) {
				this.childFailure = ex;
			}
			return null;
		});
	}

	private EnqueueOptions.Schedulable keyed(String key) {
		return EnqueueOptions.idempotencyKey(this.type + key);
	}

	private UUID enqueue(Object payload, EnqueueOptions options) {
		return this.node.queue().enqueue(this.type, payload, options);
	}

	private List<String> keysAfter(Way way, Bill bill) {
		send(way, bill);
		Nodes.runDue(this.node);
		return this.seen;
	}

	private void send(Way way, Bill bill) {
		EnqueueRequest request = new EnqueueRequest(this.type, bill);
		InvokeRequest invocation = new InvokeRequest(this.type, bill, InvokeOptions.withoutKey());
		switch (way) {
			case ENQUEUE -> enqueue(bill, keyed("single"));
			case ENQUEUE_ALL -> this.node.queue().enqueueAll(List.of(request, request));
			case INVOKE -> this.node.conductor().invoke(this.type, bill, InvokeOptions.latest("key"));
			case INVOKE_ALL -> this.node.conductor().invokeAll(List.of(invocation, invocation));
			case GROUP -> this.node.workflows().enqueueGroup(request, List.of(request));
			case EVENT -> this.node.conductor().emit(this.type, bill);
			case CHILD -> sendFromHandler("parent", bill);
			case EVENT_OF_A_HANDLER -> sendFromHandler("emitter", bill);
			case SCHEDULE -> {
				this.node.recurringJobs().put(this.type, this.type, bill, YEARLY);
				this.node.recurringJobs().runNow(this.type, ADA);
			}
		}
	}

	private void sendFromHandler(String type, Bill bill) {
		this.childPayload = bill;
		this.childFailure = null;
		this.node.run(this.node.queue().enqueue(type, new Bill("of the parent")));
		if (this.childFailure != null) {
			throw this.childFailure;
		}
	}

	enum Way {

		ENQUEUE, ENQUEUE_ALL, INVOKE, INVOKE_ALL, GROUP, EVENT, CHILD, EVENT_OF_A_HANDLER, SCHEDULE

	}

	record Bill(@ConcurrencyKey String customer) {
	}

}
