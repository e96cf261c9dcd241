package dev.workhorse.docs.plans;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import java.util.function.LongConsumer;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

import dev.workhorse.Queue;
import dev.workhorse.docs.plans.Plans.Export;
import dev.workhorse.docs.plans.Plans.Plan;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.JobHold;
import dev.workhorse.operations.Jobs;
import dev.workhorse.operations.KeyLimit;
import dev.workhorse.test.AutoConfigureWorkhorse;
import dev.workhorse.test.JobTester;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.Polling;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.jdbc.test.autoconfigure.JdbcTest;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.test.context.ContextConfiguration;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

/**
 * Runs the plans of {@code docs/learning/tenants.md} on a worker with ten slots. Only the
 * test ends an export, so the running ones show who was given the slots.
 */
@JdbcTest(properties = "workhorse.worker.queues.exports.concurrency-per-key=1")
@Transactional(propagation = Propagation.NOT_SUPPORTED)
@AutoConfigureWorkhorse(workers = true)
@ContextConfiguration(classes = { Plans.class, BlockingExporter.class })
@Tag(Kind.DOCS)
class PlansIntegrationTests {

	private static final Audit AUDIT = new Audit("ada", "Ticket 17");

	private static final int SLOTS = 10;

	@Autowired
	private Plans plans;

	@Autowired
	private BlockingExporter exporter;

	@Autowired
	private Jobs jobs;

	@Autowired
	private JobTester tester;

	@Autowired
	private JdbcTemplate jdbc;

	@Autowired
	private TransactionTemplate transaction;

	@BeforeEach
	void openAccount() {
		this.jdbc.execute("create table account as select 'acme' as tenant, 'FREE' as plan");
		this.exporter.block();
	}

	@AfterEach
	void finishExports() {
		this.jobs.purge("exports", AUDIT);
		this.exporter.finishAll();
		this.tester.awaitDone(Polling.TIMEOUT);
		this.jdbc.execute("drop table account");
	}

	// tag::test[]
	@Test
	void proPlanRunsFiveExportsAtOnceAndFreePlanOne() {
		this.plans.change("acme", Plan.PRO, new Audit("ada", "Upgrade"));
		for (String tenant : List.of("acme", "globex")) {
			LongStream.range(0, 10).forEach((id) -> this.plans.export(tenant, id));
		}
		List<String> expected = List.of("acme", "acme", "acme", "acme", "acme", "globex");
		await().untilAsserted(() -> assertThat(this.exporter.running()).containsExactlyInAnyOrderElementsOf(expected));
	}
	// end::test[]

	@Test
	void upgradeReachesTheJobsThatAlreadyWait() {
		UUID last = exportsOfAcme();
		awaitRunning(1);
		this.plans.change("acme", Plan.PRO, AUDIT);
		awaitRunning(5);
		assertHeld(last, "concurrency-per-key", "own");
	}

	@Test
	void downgradeRemovesTheLimitsAndARollbackKeepsThem() {
		this.plans.change("acme", Plan.PRO, AUDIT);
		this.transaction.executeWithoutResult((status) -> {
			this.plans.change("acme", Plan.FREE, AUDIT);
			status.setRollbackOnly();
		});
		assertThat(this.jobs.keyLimits().find("acme")).hasSize(1);
		this.plans.change("acme", Plan.FREE, AUDIT);
		assertThat(this.jobs.keyLimits().find("acme")).isEmpty();
	}

	@Test
	void repeatAfterAChangeOfPlanIsAReplay() {
		UUID first = this.plans.export("acme", 1);
		this.plans.change("acme", Plan.PRO, AUDIT);
		assertThat(this.plans.export("acme", 1)).isEqualTo(first);
	}

	@Test
	void limitAloneGivesAPlanNoMoreThanItsTurn(@Autowired Queue queue) {
		assertThat(slotsOfAcmeBesideTwentyFreeTenants((id) -> queue.enqueue(new Export("acme", id))))
			.isLessThanOrEqualTo(1);
	}

	@Test
	void priorityGivesAPlanAllThatItsLimitAllowsAndNoMore() {
		assertThat(slotsOfAcmeBesideTwentyFreeTenants((id) -> this.plans.export("acme", id))).isEqualTo(5);
	}

	@Test
	void planReturnsWhenItsOverrideIsRemoved() {
		this.plans.slowDown("acme", this.tester.now().plus(Duration.ofHours(1)), AUDIT);
		this.plans.change("acme", Plan.PRO, AUDIT);
		UUID last = exportsOfAcme();
		awaitRunning(1);
		assertHeld(last, "concurrency-per-key", "own");
		this.jobs.keyLimits().override("exports", "acme", KeyLimit.none(), AUDIT);
		awaitRunning(5);
	}

	@Test
	void overrideLiftsTheQuotaOfThePlanOnlyWithTheSamePeriod() {
		KeyLimit twoADay = KeyLimit.none().withConcurrency(5).withRate(2, Duration.ofDays(1));
		this.jobs.keyLimits().set("exports", "acme", twoADay, AUDIT);
		UUID last = exportsOfAcme();
		awaitRunning(2);
		this.jobs.keyLimits().override("exports", "acme", KeyLimit.none().withConcurrency(4), AUDIT);
		assertHeld(last, "rate-limit-per-key", "own");
		this.jobs.keyLimits().override("exports", "acme", KeyLimit.none().withRate(1, Duration.ofMillis(10)), AUDIT);
		assertHeld(last, "rate-limit-per-key", "own");
		awaitRunning(2);
		this.jobs.keyLimits().override("exports", "acme", KeyLimit.none().withRate(9, Duration.ofDays(1)), AUDIT);
		awaitRunning(5);
	}

	/**
	 * Let free tenants fill all slots, and free one slot after the other.
	 */
	private int slotsOfAcmeBesideTwentyFreeTenants(LongConsumer exportOfAcme) {
		this.plans.change("acme", Plan.PRO, AUDIT);
		IntStream.range(0, 20).forEach((number) -> this.plans.export("free-" + number, 1));
		awaitRunning(SLOTS);
		LongStream.range(0, SLOTS).forEach(exportOfAcme);
		for (int finished = 0; finished < SLOTS; finished++) {
			this.exporter.finishOldest();
			awaitRunning(SLOTS);
		}
		return Collections.frequency(this.exporter.running(), "acme");
	}

	/**
	 * Request an export for each slot, and return the last.
	 */
	private UUID exportsOfAcme() {
		return LongStream.range(0, SLOTS).mapToObj((id) -> this.plans.export("acme", id)).toList().get(SLOTS - 1);
	}

	private void awaitRunning(int exports) {
		await().untilAsserted(() -> assertThat(this.exporter.running()).hasSize(exports));
	}

	private static ConditionFactory await() {
		return Polling.await();
	}

	private void assertHeld(UUID job, String kind, String name) {
		assertThat(this.jobs.holds(List.of(job)).get(job)).extracting(JobHold::kind, JobHold::name)
			.contains(tuple(kind, name));
	}

}
