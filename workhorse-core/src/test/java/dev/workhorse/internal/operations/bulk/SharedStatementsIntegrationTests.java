package dev.workhorse.internal.operations.bulk;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import dev.workhorse.CoreDatabase;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.EnqueueRequest;
import dev.workhorse.conductor.InvokeOptions;
import dev.workhorse.internal.operations.AbstractStoreTests;
import dev.workhorse.internal.removal.JobRemoval;
import dev.workhorse.internal.sql.AuditValues;
import dev.workhorse.internal.worker.Attempts;
import dev.workhorse.operations.BulkAction;
import dev.workhorse.operations.CancelOutcome;
import dev.workhorse.operations.JobFilter;
import dev.workhorse.operations.JobSearch;
import dev.workhorse.operations.JobState;
import dev.workhorse.testsupport.Kind;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Jobs that share a statement of a bulk action end as if each had its own. The clock
 * runs, unless a test freezes it.
 */
@Tag(Kind.EXHAUSTIVE)
class SharedStatementsIntegrationTests extends AbstractStoreTests {

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.create();

	SharedStatementsIntegrationTests() {
		super(database);
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void movedJobsKeepTheirOrderWithinAndBetweenSlices(boolean runNow) {
		// The due times go against the ids, which would break a tie.
		List<EnqueueRequest> requests = IntStream.range(0, 450)
			.mapToObj((number) -> new EnqueueRequest("work", "",
					NOW.concurrencyKey("ada").delay(DAY.minusMinutes(number))))
			.toList();
		this.node.queue().enqueueAll(requests);
		enqueue("earlier", NOW.concurrencyKey("ada"));
		List<UUID> before = queueOrder();
		BulkAction action = runNow ? BulkAction.runNow() : BulkAction.rescheduleTo(Instant.now().plus(HOUR));
		UUID id = this.jobs.prepareBulk(action, JobSearch.of(JobFilter.all().ofType("work"))).id();
		assertThat(this.jobs.completeBulk(id, ADA).applied()).isEqualTo(450);
		assertThat(queueOrder()).isEqualTo(before);
	}

	// Applications test with such a clock, so offsets must not keep the order.
	@Test
	void runNowUnderAFrozenClockMakesEveryJobDueAtThatTime() {
		Instant now = database.clock().now();
		database.clock().freezeAt(now);
		UUID[] selected = Stream.generate(() -> enqueue("work", LATER.concurrencyKey("ada")))
			.limit(3)
			.toArray(UUID[]::new);
		apply(BulkAction.runNow(), selected);
		assertThat(selected).extracting(database::runAt).containsOnly(now);
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void cancelFreesTheSameKeysInBulkAsOneByOne(boolean inBulk) {
		UUID started = run("nap", EnqueueOptions.idempotencyKey("started"));
		UUID ahead = invoke("nap", InvokeOptions.latest("latest"));
		runDue();
		UUID behind = invoke("nap", InvokeOptions.latest("latest"));
		UUID unstarted = enqueue("work", EnqueueOptions.idempotencyKey("unstarted"));
		UUID dependent = enqueue("work", EnqueueOptions.idempotencyKey("dependent").after(ahead));
		UUID deduped = invoke("work", InvokeOptions.dedupeKey("deduped"));
		UUID callback = this.workflows
			.enqueueGroup(new EnqueueRequest("work", "", EnqueueOptions.idempotencyKey("group")),
					List.of(new EnqueueRequest("work", "")))
			.jobId();
		UUID[] selected = { started, behind, unstarted, dependent, deduped, callback };
		if (inBulk) {
			apply(BulkAction.cancel(), selected);
		}
		else {
			Stream.of(selected).forEach((job) -> this.jobs.cancel(job, ADA));
		}
		assertThat(selected).extracting(this::state).containsOnly(JobState.CANCELLED);
		assertThat(database.jdbc().queryForList("select id from workhorse.job where key_hash is not null", UUID.class))
			.containsExactlyInAnyOrder(started, ahead, deduped, callback);
	}

	@Test
	void cancelledChildrenWakeTheirParents() {
		List<UUID> parents = List.of(runParent("parent", "unhandled"), runParent("parent", "unhandled"));
		apply(BulkAction.cancel(), parents.stream().map(this::child).toArray(UUID[]::new));
		runDue();
		assertThat(parents).extracting(this::state).containsOnly(JobState.FAILED);
	}

	@Test
	void cancelWaitsForARunThatItsCallerHasNotLocked() {
		UUID job = enqueue("work", NOW);
		JobRemoval removal = new JobRemoval(Attempts.jdbc(database), AuditValues.json(ADA).toString());
		assertWaitsFor(LOCK_RUN, job,
				() -> assertThat(removal.cancelWithoutChildren(List.of(job, UUID.randomUUID())))
					.isEqualTo(Map.of(job, new JobRemoval.Cancellation(CancelOutcome.CANCELLED, null))),
				() -> database.jdbc().update("update workhorse.job_run set watched = true"));
	}

	private static List<UUID> queueOrder() {
		return database.jdbc().queryForList("select job_id from workhorse.job_run order by run_at, job_id", UUID.class);
	}

}
