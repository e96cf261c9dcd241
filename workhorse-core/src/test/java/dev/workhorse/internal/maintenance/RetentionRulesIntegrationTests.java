package dev.workhorse.internal.maintenance;

import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

import dev.workhorse.CoreDatabase;
import dev.workhorse.Debounce;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.Throttle;
import dev.workhorse.conductor.InvokeOptions;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.internal.operations.AbstractStoreTests;
import dev.workhorse.operations.BulkAction;
import dev.workhorse.operations.JobState;
import dev.workhorse.recurring.Recurrence;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.workflow.SignalOptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests what maintenance keeps although its time is over, and when it removes it.
 */
@Tag(Kind.EXHAUSTIVE)
class RetentionRulesIntegrationTests extends AbstractStoreTests {

	private static final Duration MONTH = Duration.ofDays(30);

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.frozenAt(START);

	RetentionRulesIntegrationTests() {
		super(database);
	}

	@Test
	void redriveStaysForFourteenDaysSoThatARepeatFindsIt() {
		UUID letter = enqueueAndRun("call");
		UUID redrive = this.jobs.redrive(letter, "ticket", ADA).jobId();
		repairAndRun();
		cleanUpAfter(Duration.ofDays(14));
		assertThat(this.jobs.find(redrive)).isPresent();
		cleanUpAfter(Duration.ofSeconds(1));
		assertThat(this.jobs.find(redrive)).isEmpty();
	}

	@Test
	void onlyTheLastJobOfAScheduleOutlivesItsRetention() {
		this.node.recurringJobs().put("report", "work", "report", Recurrence.every(HOUR));
		UUID earlier = runOccurrence("report");
		UUID last = runOccurrence("report");
		cleanUpAfter(MONTH);
		assertThat(this.jobs.find(earlier)).isEmpty();
		assertThat(this.jobs.find(last)).isPresent();
	}

	@Test
	void removedScheduleIsForgottenWithItsLastJob() {
		this.node.recurringJobs().put("report", "work", "report", Recurrence.every(HOUR));
		runOccurrence("report");
		this.node.recurringJobs().remove("report");
		cleanUpAfter(HOUR);
		assertThat(database.count("removed_recurring_job")).isOne();
		cleanUpAfter(MONTH);
		assertThat(database.count("removed_recurring_job")).isZero();
	}

	@Test
	void childStaysWhileItsParentIsLiveOrHasFailed() {
		handle("slow", (type, job) -> {
			startChild(job, type);
			job.sleep("pause", MONTH);
			return call(type);
		});
		UUID parent = runParent("slow", "work");
		UUID child = child(parent);
		cleanUpAfter(MONTH);
		runDue();
		cleanUpAfter(DAY);
		assertThat(state(parent)).isEqualTo(JobState.FAILED);
		assertThat(this.jobs.find(child)).isPresent();
	}

	@Test
	void dedupeKeyGoesWithItsJobButALiveIdempotencyKeyKeepsIt() {
		UUID slot = invoke("work", InvokeOptions.throttle(MONTH.multipliedBy(12)));
		UUID keyed = run("work", EnqueueOptions.throttle(Throttle.key("k", MONTH)));
		cleanUpAfter(DAY.multipliedBy(2));
		assertThat(this.jobs.find(slot)).isEmpty();
		assertThat(this.jobs.find(keyed)).isPresent();
	}

	@Test
	void expiredKeysStayOnlyIfTheyAreDebounceKeysOfLiveJobsOrDeadLetters() {
		UUID throttled = enqueue("call", EnqueueOptions.throttle(Throttle.key("a", HOUR)));
		UUID slot = invoke("call", InvokeOptions.throttle(HOUR));
		UUID done = enqueue("work", EnqueueOptions.debounce(Debounce.reset("b", HOUR)));
		UUID letter = enqueue("call", EnqueueOptions.debounce(Debounce.reset("c", HOUR)));
		UUID live = enqueue("unhandled", EnqueueOptions.debounce(Debounce.reset("d", HOUR)));
		advanceAndRun(HOUR);
		cleanUpAfter(HOUR);
		assertThat(List.of(throttled, slot, done, letter, live)).filteredOn((id) -> job(id).key() != null)
			.containsExactly(letter, live);
	}

	@Test
	void expiredKeysThatGoWithTheirJobsCountAsFreed() {
		enqueue("work", EnqueueOptions.idempotencyKey("a"));
		enqueue("call", EnqueueOptions.throttle(Throttle.key("b", HOUR)));
		enqueue("work", EnqueueOptions.debounce(Debounce.reset("c", HOUR)));
		// Maintenance never frees these keys, and the last job has none.
		enqueue("call", EnqueueOptions.debounce(Debounce.reset("d", HOUR)));
		invoke("work", InvokeOptions.dedupeKey("e"));
		enqueueAndRun("work");
		advanceAndRun(HOUR);
		assertThat(cleanUpWithDeadLettersAfter(MONTH)).isEqualTo(new Maintenance.Removed(3, 6));
	}

	@Test
	void lockedJobDelaysNoOther() {
		UUID locked = run("work", EnqueueOptions.throttle(Throttle.key("k", HOUR)));
		UUID other = enqueueAndRun("work");
		whileLocked(LOCK_JOB, locked, () -> cleanUpAfter(MONTH));
		assertThat(this.jobs.find(locked)).isPresent();
		assertThat(this.jobs.find(other)).isEmpty();
	}

	@Test
	void failureOfAJobThatSucceededLaterGoesWithIt() {
		handle(HandlerDefinition.of("call", String.class, (text, job) -> text).asFailureHandler());
		Recovery.RETRY.one(this.jobs, enqueueAndRun("call"));
		repairAndRun();
		cleanUpAfter(MONTH);
		assertThat(database.count("job_failure")).isZero();
	}

	@Test
	void purgeNoteStaysFor14DaysAndOtherHistoryStaysWithItsJob() {
		UUID purged = enqueue("work", LATER);
		UUID live = enqueueAndRun("busy");
		apply(BulkAction.purge(), purged);
		cleanUpAfter(Duration.ofDays(14));
		assertThat(this.jobs.timeline(purged)).hasSize(1);
		cleanUpAfter(Duration.ofSeconds(1));
		assertThat(this.jobs.timeline(purged)).isEmpty();
		assertThat(job(live).postponements()).isOne();
	}

	@Test
	void bulkActionStaysForADay() {
		UUID action = prepare(BulkAction.cancel(), enqueue("work", LATER)).id();
		cleanUpAfter(DAY.minusSeconds(1));
		assertThat(this.jobs.proceedBulk(action, ADA).applied()).isOne();
		cleanUpAfter(Duration.ofSeconds(1));
		assertThat(database.count("bulk_action")).isZero();
	}

	@Test
	void bulkActionGoesOnlyAfterItsJobs() {
		UUID action = prepare(BulkAction.cancel(), enqueue("work", LATER)).id();
		database.jdbc()
			.update("insert into workhorse.bulk_action_job (action_id, turn, place, job_id, replacements) select ?, turn, 0, gen_random_uuid(), 0 from generate_series(1, 1500) as turn",
					action);
		cleanUpAfter(DAY);
		assertThat(database.count("bulk_action_job")).isZero();
	}

	@Test
	void signalThatArrivedDuringAnErasureIsRemovedButTheKeyOfAnErasedOneStays() {
		UUID job = enqueueAndRun("nap");
		this.workflows.signal(job, "note", "before", SignalOptions.idempotencyKey("k"));
		whileSignalIsUncommitted(job, () -> apply(BulkAction.erase(), job));
		assertThat(database.count("event")).isEqualTo(2);
		cleanUpAfter(HOUR);
		assertThat(database.jdbc().queryForList("select name from workhorse.event", String.class))
			.containsExactly("workhorse.signal/erased");
	}

	@Test
	void startsStayWhileTheyCount() {
		database.jdbc().execute("""
				insert into workhorse.start_log (queue, concurrency_key, at, earlier, starts, keep_until)
				values ('default', 'ada', workhorse.clock(), 0, 1, workhorse.clock() + interval '1 hour')
				""");
		cleanUpAfter(Duration.ofMinutes(59));
		assertThat(database.count("start_log")).isOne();
		cleanUpAfter(MONTH);
		assertThat(database.count("start_log")).isZero();
	}

	@Test
	void jobsThatEndedAtOneInstantGoInSeveralBatches() {
		database.jdbc()
			.execute(
					"""
							with job as (
							  insert into workhorse.job (id, queue, type, payload, priority, options, created_at)
							  select gen_random_uuid(), 'default', 'work', '1', 0, '{}', workhorse.clock() from generate_series(1, 2200)
							  returning id, created_at
							)
							insert into workhorse.job_outcome (job_id, state, attempt, finished_at, keep_until)
							select id, 'cancelled', 0, created_at, case when row_number() over () > 1100 then created_at end from job
							""");
		cleanUpAfter(MONTH);
		assertThat(database.count("job")).isZero();
	}

	@Test
	void eventStaysUntilItIsDispatched() {
		this.node.conductor().emit("moved", "ada");
		cleanUpAfter(MONTH);
		assertThat(database.count("event")).isOne();
	}

	private void whileSignalIsUncommitted(UUID job, Runnable action) {
		database.transaction().executeWithoutResult((status) -> {
			this.workflows.signal(job, "note", "during");
			CompletableFuture.runAsync(action).join();
		});
	}

}
