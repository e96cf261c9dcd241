package dev.workhorse.runtime;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

import dev.workhorse.CoreDatabase;
import dev.workhorse.JobType;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.handler.Subscription;
import dev.workhorse.internal.loop.NodeClock;
import dev.workhorse.internal.maintenance.Maintenance;
import dev.workhorse.internal.operations.reports.Internals;
import dev.workhorse.internal.worker.Logs;
import dev.workhorse.internal.worker.Nodes;
import dev.workhorse.operations.Audit;
import dev.workhorse.recurring.Recurrence;
import dev.workhorse.recurring.RecurringJobs;
import dev.workhorse.testsupport.Kind;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The set-up warnings about jobs that would go to the wrong queue, or to one without a
 * worker.
 */
class StoreSetupChecksIntegrationTests {

	private static final Recurrence MONTHLY = Recurrence.cron("0 0 6 1 * *");

	private static final HandlerDefinition SYNC = HandlerDefinition.of("sync", String.class, (payload, job) -> null);

	private static final HandlerDefinition SUBSCRIBER = SYNC.subscribedTo(Subscription.to("paid").queue("crm"));

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.frozenAt(Instant.parse("2030-01-01T00:00:00Z"));

	private final Nodes nodes = new Nodes(database);

	private final RecurringJobs schedules = database.builder().build().recurringJobs();

	@AutoClose
	private final Logs logs = new Logs();

	@BeforeEach
	void freezeClock() {
		this.nodes.freezeClock();
	}

	@AfterEach
	void emptyTheStore() {
		this.nodes.close();
		List.of("recurring_job", "subscription", "worker", "node_setup")
			.forEach((table) -> database.jdbc().update("delete from workhorse." + table));
	}

	static List<Arguments> moves() {
		return List.of(Arguments.of(new InBilling(7), "billing", new InInvoices(7), "invoices"),
				Arguments.of(new InDefault(7), "default", new InBilling(7), "billing"),
				Arguments.of(new InBilling(7), "billing", new InDefault(7), "default"));
	}

	@ParameterizedTest
	@MethodSource("moves")
	void movedTypeWarnsFromTheStartUntilItsScheduleIsPutAgain(Object before, String from, Object after, String to) {
		put(before);
		Workhorse node = startRelease(after.getClass());
		assertThat(storedWarnings()).singleElement()
			.asString()
			.contains("has the queue '" + to + "'", "jobs in '" + from + "'")
			.doesNotContain("acme");
		assertThat(loggedWarnings()).singleElement().asString().contains("invoice-acme");
		assertThat(storedQueue()).isEqualTo(from);
		put(after);
		check(node);
		assertThat(storedQueue()).isEqualTo(to);
		assertThat(storedWarnings()).isEmpty();
	}

	static List<Arguments> subclassesWithTheirOwnQueue() {
		return List.of(Arguments.of(Invoice.class, new UrgentInvoice()),
				Arguments.of(Billable.class, new UrgentBillable(7)),
				Arguments.of(SealedBillable.class, new UrgentSealedBillable(7)),
				Arguments.of(SealedAboveOpen.class, new UrgentBelowOpen(7)));
	}

	@ParameterizedTest
	@MethodSource("subclassesWithTheirOwnQueue")
	void subclassWithItsOwnQueueDoesNotWarn(Class<?> handled, Object payload) {
		put(payload);
		check(startRelease(handled));
		assertThat(storedQueue()).isEqualTo("urgent");
		assertThat(loggedWarnings()).isEmpty();
	}

	@Test
	void movedSealedTypeWarnsIfAllItsSubclassesInheritTheQueue() {
		put(new InInvoices(7));
		startRelease(OneQueue.class);
		assertThat(storedWarnings()).hasSize(1);
	}

	@Test
	void scheduleWithoutAPayloadWarnsAlthoughItsTypeMayHaveSubclasses() {
		put(null);
		Workhorse node = startRelease(Invoice.class);
		assertThat(storedWarnings()).hasSize(1);
		node.recurringJobs().put("invoice-acme", "invoice", null, MONTHLY);
		check(node);
		assertThat(storedWarnings()).isEmpty();
	}

	@Test
	void pausedScheduleWarnsToo() {
		put(new InBilling(7));
		this.schedules.pause("invoice-acme", new Audit("ada", "holidays"));
		startRelease(InInvoices.class);
		assertThat(storedWarnings()).hasSize(1);
	}

	@Test
	void scheduleThatNamesItsQueueOrHasEndedDoesNotWarn() {
		put(new InBilling(7));
		database.jdbc().update("update workhorse.recurring_job set next_at = null");
		this.schedules.put("named", "invoice", new InBilling(7), MONTHLY.queue("billing"));
		startRelease(InInvoices.class);
		assertThat(loggedWarnings()).isEmpty();
	}

	@Test
	void webNodeAndWorkersOfOtherQueuesOrPayloadClassesDoNotWarn() {
		put(new InBilling(7));
		start((node) -> node.handler(invoices(InBilling.class)).workerEnabled(false));
		start((node) -> node.handler(invoices(InBilling.class)).workOn("billing", 0));
		start((node) -> node.handler(invoices(Object.class)).workOn("billing", 1));
		assertThat(loggedWarnings()).isEmpty();
	}

	@Test
	void rolloutThatPutsItsSchedulesAgainDoesNotWarnEvenIfAnOldNodeRestarts() {
		put(new InBilling(7));
		Workhorse old = startRelease(InBilling.class);
		Workhorse web = start((node) -> node.handler(invoices(InInvoices.class)).workerEnabled(false));
		Workhorse worker = start((node) -> node.handler(invoices(InInvoices.class)).workOn("billing", 1));
		put(new InInvoices(7));
		check(old);
		old.stop(Duration.ZERO);
		check(startRelease(InBilling.class), web, worker);
		assertThat(loggedWarnings()).isEmpty();
	}

	@Test
	void rolloutThatForgetsItsSchedulesWarnsOnceTheOldWorkerHasStopped() {
		put(new InBilling(7));
		Workhorse old = startRelease(InBilling.class);
		Workhorse worker = start((node) -> node.handler(invoices(InInvoices.class)).workOn("billing", 1));
		old.stop(Duration.ZERO);
		check(worker);
		assertThat(storedWarnings()).hasSize(1);
	}

	static List<HandlerDefinition> handlersThatNameAQueue() {
		return List.of(SUBSCRIBER, SYNC.recurring("sync", MONTHLY.queue("crm")));
	}

	@ParameterizedTest
	@MethodSource("handlersThatNameAQueue")
	void namedQueueWarnsWhileNoNodeServesIt(HandlerDefinition handler) {
		Workhorse general = start((node) -> node.handler(handler));
		checkAfter(60, general);
		assertThat(storedWarnings()).singleElement().asString().contains("'sync'", "queues[crm].concurrency");
		Workhorse special = start((node) -> node.handler(handler).workOn("crm", 1));
		check(general);
		assertThat(storedWarnings()).isEmpty();
		special.stop(Duration.ZERO);
		check(general);
		checkAfter(60, general);
		assertThat(storedWarnings()).hasSize(1);
	}

	@Test
	@Tag(Kind.EXHAUSTIVE)
	void webNodeAndWorkersOfDifferentQueuesStartAndRestartWithoutAWarning() {
		Workhorse web = start((node) -> node.handler(SUBSCRIBER).workerEnabled(false));
		checkAfter(600, web);
		Workhorse general = start((node) -> node.handler(SUBSCRIBER));
		for (int release = 1; release <= 2; release++) {
			checkAfter(59, general, web);
			Workhorse special = start((node) -> node.handler(SUBSCRIBER).workOn("default", 0).workOn("crm", 1));
			checkAfter(60, general, special, web);
			special.stop(Duration.ZERO);
			check(general);
		}
		assertThat(loggedWarnings()).isEmpty();
	}

	private void put(Object payload) {
		this.schedules.put("invoice-acme", "invoice", payload, MONTHLY);
	}

	private static HandlerDefinition invoices(Class<?> payloadClass) {
		return HandlerDefinition.of("invoice", payloadClass, (payload, job) -> null);
	}

	private Workhorse startRelease(Class<?> payloadClass) {
		return start((node) -> node.handler(invoices(payloadClass)));
	}

	private Workhorse start(UnaryOperator<WorkhorseBuilder> settings) {
		Workhorse node = this.nodes.start(settings);
		if (Internals.of(node).workerStatus().enabled()) {
			Loops.of(node).heartbeat();
		}
		return node;
	}

	private static void checkAfter(int seconds, Workhorse... nodes) {
		NodeClock.advance(Duration.ofSeconds(seconds));
		check(nodes);
	}

	private static void check(Workhorse... nodes) {
		Stream.of(nodes).forEach((node) -> Loops.of(node).step(Maintenance.class));
	}

	private static String storedQueue() {
		return database.jdbc().queryForObject("select queue from workhorse.recurring_job", String.class);
	}

	private static List<String> storedWarnings() {
		return database.jdbc().queryForList("select unnest(warning_texts) from workhorse.node_setup", String.class);
	}

	private List<String> loggedWarnings() {
		return this.logs.warnings().stream().filter((line) -> line.contains("the queue '")).toList();
	}

	@JobType("invoice")
	record InDefault(int customer) {
	}

	@JobType(value = "invoice", queue = "billing")
	record InBilling(int customer) {
	}

	@JobType(value = "invoice", queue = "invoices")
	record InInvoices(int customer) {
	}

	@JobType(value = "invoice", queue = "billing")
	static class Invoice {

		public int customer = 7;

	}

	@JobType(value = "invoice", queue = "urgent")
	static class UrgentInvoice extends Invoice {

	}

	@JobType("invoice")
	interface Billable {

	}

	@JobType(value = "invoice", queue = "urgent")
	record UrgentBillable(int customer) implements Billable {
	}

	@JobType(value = "invoice", queue = "billing")
	sealed interface SealedBillable {

	}

	@JobType(value = "invoice", queue = "urgent")
	record UrgentSealedBillable(int customer) implements SealedBillable {
	}

	@JobType(value = "invoice", queue = "billing")
	sealed interface SealedAboveOpen {

	}

	non-sealed interface Open extends SealedAboveOpen {

	}

	@JobType(value = "invoice", queue = "urgent")
	record UrgentBelowOpen(int customer) implements Open {
	}

	@JobType(value = "invoice", queue = "billing")
	sealed interface OneQueue {

	}

	record InOneQueue(int customer) implements OneQueue {
	}

}
