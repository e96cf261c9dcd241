package dev.workhorse.internal.event;

import java.time.Duration;
import java.util.List;
import java.util.UUID;

import dev.workhorse.CoreDatabase;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.conductor.EmitOptions;
import dev.workhorse.handler.EventMatch;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.handler.Subscription;
import dev.workhorse.internal.maintenance.Maintenance;
import dev.workhorse.internal.maintenance.RetentionSettings;
import dev.workhorse.internal.operations.AbstractRecoveryTests;
import dev.workhorse.operations.JobFilter;
import dev.workhorse.operations.JobSearch;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.StatementCounter;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The clean-up keeps the events that a job may still await, or emit again.
 */
class KeptEventsIntegrationTests extends AbstractRecoveryTests {

	private static final Duration DAY = Duration.ofDays(1);

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.frozenAt(START);

	private final StatementCounter counter = StatementCounter.on(database.dataSource());

	private final Maintenance maintenance = newMaintenance();

	KeptEventsIntegrationTests() {
		super(database);
	}

	@BeforeEach
	void declareHandlers() {
		handle("order", (order, job) -> {
			job.sleep("pack", Duration.ofDays((order.equals("first")) ? 0 : 3));
			return effect(job.awaitEvent("payment", EventMatch.of("paid").where("/order", order), Payment.class, DAY)
				.order());
		});
		handle("ship", (order, job) -> {
			job.emit("shipped", order, EmitOptions.dedupeKey(order));
			return call(order);
		});
		handle("ship and rest", (order, job) -> {
			job.emit("shipped", order, EmitOptions.dedupeKey(order));
			job.sleep("rest", DAY.multipliedBy(3));
			return order;
		});
		handle(HandlerDefinition.of("mail", String.class, (order, job) -> effect("mail"))
			.subscribedTo(Subscription.to("shipped")));
	}

	@Test
	void keyedEventIsEmittedOnceAcrossALongSleepAndThenRemoved() {
		enqueueAndRun("ship and rest");
		passDays(5);
		assertThat(this.effects).containsExactly("mail");
		assertThat(database.count("event")).isZero();
	}

	@Test
	void keyedEventIsEmittedOnceAcrossALateRetryOfItsDeadLetter() {
		UUID job = enqueueAndRun("ship");
		passDays(3);
		Recovery.RETRY.one(this.jobs, job);
		repairAndRun();
		assertThat(this.effects).containsExactly("mail", "ship");
	}

	@Test
	void earlyEventIsKeptUntilItsJobHasEnded() {
		awaitOnce();
		this.node.queue().enqueue("order", "7");
		pay("7");
		this.node.conductor().emit("viewed", "7");
		passDays(2);
		assertThat(eventNames()).containsExactly("paid");
		passDays(2);
		assertThat(this.effects).containsExactly("first", "7");
		assertThat(eventNames()).isEmpty();
	}

	@Test
	void earlyEventIsKeptForAJobThatHasNotStartedEvenIfItsKeyIsTaken() {
		awaitOnce();
		this.node.queue().enqueue("order", "7", EnqueueOptions.defaults().delay(DAY.multipliedBy(5)));
		this.node.conductor().emit("paid", new Payment("7"), EmitOptions.dedupeKey("key"));
		passDays(2);
		this.node.conductor().emit("paid", new Payment("8"), EmitOptions.dedupeKey("key"));
		passDays(6);
		assertThat(this.effects).containsExactly("first", "7");
	}

	@Test
	void youngerJobsAndOtherTypesKeepNoEvent() {
		awaitOnce();
		this.node.queue().enqueue("work", "later", EnqueueOptions.defaults().delay(DAY.multipliedBy(9)));
		pay("7");
		advanceAndRun(Duration.ofHours(1));
		this.node.queue().enqueue("order", "7");
		passDays(2);
		assertThat(eventNames()).isEmpty();
	}

	@Test
	void typeIsRecordedOnceAMonthAndForgottenAfterMoreThanAYear() {
		awaitOnce();
		awaitOnce();
		assertThat(database.count("awaited_event")).isOne();
		database.clock().advance(DAY.multipliedBy(31));
		awaitOnce();
		database.clock().advance(DAY.multipliedBy(370));
		assertThat(database.count("awaited_event")).isEqualTo(2);
		this.maintenance.run();
		assertThat(database.count("awaited_event")).isOne();
	}

	@Test
	void erasureReachesAKeptEventAfterItsSubscribersJobWasRemoved() {
		handle(HandlerDefinition.of("book", Payment.class, (payment, job) -> null)
			.subscribedTo(Subscription.to("paid")));
		awaitOnce();
		this.node.queue().enqueue("order", "7");
		pay("ada");
		database.jdbc().update("update workhorse.event set concurrency_key = 'ada' where dispatched_at is null");
		passDays(2);
		assertThat(database.count("job")).isOne();
		assertThat(eventNames()).containsExactly("paid");
		this.jobs.erase(JobSearch.of(JobFilter.all()).withConcurrencyKey("ada"), ADA);
		assertThat(database.jdbc().queryForList("select cast(payload as text) from workhorse.event", String.class))
			.containsExactly("null");
		passDays(1);
		assertThat(database.count("job_origin")).isZero();
	}

	@Test
	@Tag(Kind.COST)
	void eachCleanUpReadsOnePageOfJobsAndOfKeptEventsOnAnyNode() {
		awaitOnce();
		UUID job = this.node.queue().enqueue("order", "7", EnqueueOptions.defaults().delay(DAY.multipliedBy(9)));
		addJobsBefore(job, 6_000);
		addEvents("paid", 5_500);
		database.clock().advance(DAY.multipliedBy(2));
		this.maintenance.run();
		assertThat(database.count("event")).as("before the pass is complete").isEqualTo(5_501);
		this.counter.reset();
		newMaintenance().run();
		assertThat(this.counter.sql()).filteredOn((sql) -> sql.contains("from workhorse.awaited_event as awaited"))
			.hasSizeBetween(1, 2);
		this.jobs.cancel(job, ADA);
		for (int run = 0; run < 8; run++) {
			this.maintenance.run();
		}
		assertThat(database.count("event")).isZero();
	}

	@Test
	void steadyFlowOfKeptEventsDoesNotHideTheFirstOnesForever() {
		awaitOnce();
		UUID job = this.node.queue().enqueue("order", "7", EnqueueOptions.defaults().delay(DAY.multipliedBy(99)));
		addEvents("paid", 1_100);
		database.clock().advance(DAY.multipliedBy(2));
		this.node.queue().enqueue("order", "8", EnqueueOptions.defaults().delay(DAY.multipliedBy(99)));
		this.maintenance.run();
		this.jobs.cancel(job, ADA);
		for (int run = 0; run < 3; run++) {
			addEvents("paid", 1_100);
			database.clock().advance(DAY.multipliedBy(2));
			this.maintenance.run();
		}
		assertThat(database.count("event")).isEqualTo(3_300);
	}

	private void addEvents(String name, int count) {
		database.jdbc().update("""
				insert into workhorse.event (id, name, payload, emitted_at, dispatched_at)
				select gen_random_uuid(), ?, '{}', at, at from generate_series(1, ?), workhorse.clock() as at
				""", name, count);
	}

	private void addJobsBefore(UUID job, int count) {
		database.jdbc().update("""
				with copy as (
				  insert into workhorse.job (id, queue, type, payload, priority, options, created_at)
				  select cast(lpad(to_hex(n), 32, '0') as uuid), queue, 'work', payload, priority, options, created_at
				  from workhorse.job, generate_series(1, ?) as n
				  where id = ?
				  returning *
				)
				insert into workhorse.job_run (job_id, queue, type, priority, state, run_at)
				select id, queue, type, priority, 'scheduled', created_at + interval '9 days' from copy
				""", count, job);
	}

	/** Run a first job, from which the store learns that its type awaits the event. */
	private void awaitOnce() {
		this.node.queue().enqueue("order", "first");
		pay("first");
		advanceAndRun(Duration.ofMinutes(1));
		database.clock().advance(Duration.ofMinutes(1));
	}

	private void pay(String order) {
		this.node.conductor().emit("paid", new Payment(order));
	}

	private void passDays(int days) {
		runDue();
		for (int day = 0; day < days; day++) {
			database.clock().advance(DAY.plusMinutes(1));
			this.maintenance.run();
			runDue();
		}
	}

	private Maintenance newMaintenance() {
		return new Maintenance(this.counter.dataSource(), "workhorse", RetentionSettings.DEFAULTS);
	}

	private List<String> eventNames() {
		return database.jdbc().queryForList("select name from workhorse.event", String.class);
	}

	record Payment(String order) {
	}

}
