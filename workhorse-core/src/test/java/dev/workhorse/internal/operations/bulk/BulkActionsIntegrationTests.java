package dev.workhorse.internal.operations.bulk;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import dev.workhorse.CoreDatabase;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.InvalidRequestException;
import dev.workhorse.conductor.InvokeOptions;
import dev.workhorse.handler.ChildOptions;
import dev.workhorse.internal.maintenance.Maintenance;
import dev.workhorse.internal.maintenance.RetentionSettings;
import dev.workhorse.internal.operations.AbstractRecoveryTests;
import dev.workhorse.internal.view.DeadLetterFilter;
import dev.workhorse.operations.BulkAction;
import dev.workhorse.operations.BulkProgress;
import dev.workhorse.operations.JobFilter;
import dev.workhorse.operations.JobSearch;
import dev.workhorse.operations.JobState;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

class BulkActionsIntegrationTests extends AbstractRecoveryTests {

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.frozenAt(START);

	BulkActionsIntegrationTests() {
		super(database);
	}

	@Test
	void reachesOnlyWhatWasCounted() {
		UUID counted = this.node.queue().enqueue("work", "wrong");
		UUID other = this.node.queue().enqueue("call", "right");
		InvokeOptions keyed = InvokeOptions.dedupeKey("k");
		this.node.conductor().invoke("work", "wrong", keyed);
		BulkProgress count = this.jobs.prepareBulk(BulkAction.cancel(), ofType("work"));
		UUID replaced = this.node.conductor().invoke("work", "corrected", keyed);
		UUID later = this.node.queue().enqueue("work", "later");
		BulkProgress done = database.jobs().completeBulk(count.id(), ADA);
		assertThat(List.of(count.total(), done.applied(), done.skipped())).containsExactly(2L, 1L, 1L);
		assertThat(List.of(other, replaced, later)).extracting((id) -> job(id).state()).containsOnly(JobState.READY);
		assertThat(this.jobs.timeline(counted)).extracting((entry) -> entry.kind() + " " + entry.by())
			.contains("cancelled ada");
		assertThat(this.jobs.completeBulk(count.id(), ADA)).isEqualTo(done);
	}

	@Test
	void orderHoldsAfterEveryStepOfReschedulingAndRunningNow() {
		database.clock().reset();
		for (int i = 0; i < 230; i++) {
			this.node.queue()
				.enqueue("work", "job",
						EnqueueOptions.defaults().concurrencyKey("k").delay(Duration.ofHours(i % 3).plusMillis(1)));
		}
		List<UUID> order = storedOrder();
		for (int minutes : List.of(90, 600, 5)) {
			Instant runAt = Instant.now().truncatedTo(ChronoUnit.SECONDS).plus(Duration.ofMinutes(minutes));
			stepInOrder(BulkAction.rescheduleTo(runAt), order);
			assertThat(List.of(order.get(0), order.get(229)))
				.allSatisfy((id) -> assertThat(database.runAt(id)).isBetween(runAt, runAt.plusMillis(1)));
		}
		stepInOrder(BulkAction.runNow(), order);
	}

	@Test
	void removesTheNextJobOfAKeyBeforeTheRunningParentThatBlocksIt() {
		EnqueueOptions ordered = EnqueueOptions.defaults().concurrencyKey("k");
		UUID parent = this.node.queue().enqueue("parent", "first", ordered);
		UUID next = this.node.queue().enqueue("work", "second", ordered);
		List<UUID> order = new ArrayList<>();
		handle("parent", (text, job) -> {
			job.invokeChild("child", "work", text);
			database.jdbc().update("update workhorse.job_run set holds_key = true where job_id = ?", parent);
			UUID action = this.jobs.prepareBulk(BulkAction.cancel(), JobSearch.all().among(List.of(parent, next))).id();
			return order.addAll(database.jdbc()
				.queryForList("select job_id from workhorse.bulk_action_job where action_id = ? order by turn, place",
						UUID.class, action));
		});
		this.node.start();
		this.node.run(parent);
		assertThat(order).containsExactly(next, parent);
	}

	private void stepInOrder(BulkAction action, List<UUID> order) {
		UUID id = this.jobs.prepareBulk(action, JobSearch.all()).id();
		for (long applied : List.of(200L, 230L)) {
			assertThat(this.jobs.proceedBulk(id, ADA).applied()).isEqualTo(applied);
			assertThat(storedOrder()).as(action.kind().label()).isEqualTo(order);
		}
	}

	private List<UUID> storedOrder() {
		return database.jdbc()
			.queryForList(
					"select job_id from workhorse.job_run order by greatest(run_at, placed_at), coalesce(place_id, job_id)",
					UUID.class);
	}

	@Test
	void endsNoWaitAndMissesNoDeadline() {
		handle("sleep", (payload, job) -> {
			job.sleep("nap", Duration.ofDays(1));
			return null;
		});
		enqueueAndRun("sleep");
		this.node.queue().enqueue("work", "urgent", EnqueueOptions.defaults().deadline(START.plusSeconds(30)));
		assertThat(this.jobs.prepareBulk(BulkAction.runNow(), JobSearch.all()).total()).isZero();
		assertThat(this.jobs.prepareBulk(BulkAction.rescheduleTo(START.plusSeconds(60)), JobSearch.all()).total())
			.isZero();
		assertThat(this.jobs.prepareBulk(BulkAction.rescheduleTo(START.plusSeconds(10)), JobSearch.all()).total())
			.isOne();
	}

	@Test
	void countsTheRelativesThatAreRetriedToo() {
		handle("parent", (payload, job) -> {
			job.invokeChild("c", "call", "child");
			return job.awaitChild("c", String.class);
		});
		UUID parent = enqueueAndRun("parent");
		assertThat(this.jobs.prepareBulk(BulkAction.retry(), ofType("call")).relatives()).isOne();
		BulkProgress both = this.jobs.proceedBulk(this.jobs.prepareBulk(BulkAction.retry(), JobSearch.all()).id(), ADA);
		assertThat(List.of(both.applied(), both.relatives())).containsExactly(2L, 0L);
		repairAndRun();
		assertThat(job(parent).state()).isEqualTo(JobState.SUCCEEDED);
		assertThat(this.effects).containsExactly("child");
	}

	@Test
	void countsTheChildrenThatAreCancelledToo() {
		handle("parent", (payload, job) -> {
			job.invokeChild("c", "unhandled", "child", ChildOptions.defaults().cancelWithParent());
			return job.awaitChild("c", String.class);
		});
		enqueueAndRun("parent");
		BulkProgress count = this.jobs.prepareBulk(BulkAction.cancel(), ofType("parent"));
		assertThat(List.of(count.total(), count.relatives())).containsExactly(1L, 1L);
		this.jobs.completeBulk(count.id(), ADA);
		assertThat(database.count("job_run")).isZero();
	}

	@Test
	void dependentKeepsWaitingAndIsCountedAsARelative() {
		UUID first = this.node.queue().enqueue("call", "first");
		this.node.queue().enqueue("work", "second", EnqueueOptions.defaults().after(first));
		assertThat(this.jobs.prepareBulk(BulkAction.runNow(), ofType("work")).total()).isZero();
		assertThat(this.jobs.prepareBulk(BulkAction.rescheduleTo(START.plusSeconds(1)), ofType("work")).total())
			.isZero();
		assertThat(this.jobs.prepareBulk(BulkAction.cancel(), ofType("call")).relatives()).isOne();
		runDue();
		BulkProgress retry = this.jobs.prepareBulk(BulkAction.retry(), ofType("call"));
		assertThat(retry.relatives()).isOne();
		this.jobs.completeBulk(retry.id(), ADA);
		repairAndRun();
		assertThat(this.effects).containsExactly("first", "second");
	}

	@Test
	void retriesOldestFirstAndLeavesDismissedJobs() {
		List<UUID> ids = Stream.of("a", "b", "c").map((name) -> this.node.queue().enqueue("call", name)).toList();
		runDue();
		UUID retry = this.jobs.prepareBulk(BulkAction.retry(), JobSearch.all()).id();
		this.jobs.completeBulk(
				this.jobs.prepareBulk(BulkAction.dismiss(), JobSearch.all().among(ids.subList(1, 2))).id(), ADA);
		assertThat(this.jobs.completeBulk(retry, ADA).skipped()).isOne();
		repairAndRun();
		assertThat(this.effects).containsExactly("a", "c");
	}

	@Test
	void holdsNoOtherJobWhileItWaitsForOne() throws Exception {
		List<UUID> ids = Stream.of("a", "b", "c").map((name) -> this.node.queue().enqueue("work", name)).toList();
		UUID purge = this.jobs.prepareBulk(BulkAction.purge(), JobSearch.all()).id();
		String lock = "select id from workhorse.job where id = ? for update nowait";
		Future<BulkProgress> done = database.transaction().execute((status) -> {
			database.jdbc().queryForList(lock, ids.get(1));
			Future<BulkProgress> running = CompletableFuture.supplyAsync(() -> this.jobs.completeBulk(purge, ADA));
			database.awaitLockWaiters(1);
			assertThat(database.jdbc().queryForList(lock, ids.get(2))).isEmpty();
			assertThat(database.jdbc().queryForList(lock, ids.get(0))).hasSize(1);
			return running;
		});
		assertThat(done.get(1, TimeUnit.MINUTES).applied()).isEqualTo(3);
		assertThat(database.count("job")).isZero();
	}

	@Test
	void refusesAnExpiredCountAndAPastTime() {
		this.node.queue().enqueue("work", "a");
		UUID old = this.jobs.prepareBulk(BulkAction.cancel(), JobSearch.all()).id();
		database.clock().advance(Duration.ofDays(1));
		assertThatExceptionOfType(InvalidRequestException.class).isThrownBy(() -> this.jobs.proceedBulk(old, ADA))
			.withMessageContaining("24 hours");
		assertThatExceptionOfType(InvalidRequestException.class)
			.isThrownBy(() -> this.jobs.prepareBulk(BulkAction.rescheduleTo(START), JobSearch.all()))
			.withMessageContaining("in the future");
		Duration day = Duration.ofDays(1);
		new Maintenance(database.dataSource(), "workhorse", new RetentionSettings(day, day, day, day, day)).run();
		assertThat(database.count("bulk_action_job")).isZero();
		this.jobs.discardBulk(this.jobs.prepareBulk(BulkAction.cancel(), JobSearch.all()).id());
		assertThat(database.count("bulk_action_job")).isZero();
	}

	@Test
	void filterReachesDeadLettersOnSeveralPages() {
		IntStream.range(0, 251).forEach((index) -> this.node.queue().enqueue("call", "job"));
		database.jdbc().update("""
				with ended as (delete from workhorse.job_run returning job_id)
				insert into workhorse.job_outcome (job_id, state, attempt, error, finished_at)
				select job_id, 'failed', 1, '{}', workhorse.clock() from ended""");
		BulkSlices.setJobsPerSlice(1);
		try {
			assertThat(this.jobs.prepareRecovery(BulkAction.redrive(), DeadLetterFilter.all()).total()).isEqualTo(251);
		}
		finally {
			BulkSlices.setJobsPerSlice(BulkSlices.DEFAULT_JOBS_PER_SLICE);
		}
		assertThatExceptionOfType(InvalidRequestException.class)
			.isThrownBy(() -> this.jobs.prepareRecovery(BulkAction.purge(), DeadLetterFilter.all()))
			.withMessageContaining("retry, redrive or dismiss");
	}

	private static JobSearch ofType(String type) {
		return JobSearch.of(JobFilter.all().ofType(type));
	}

}
