package dev.workhorse.internal.operations.spans;

import java.time.Duration;
import java.util.List;
import java.util.UUID;

import dev.workhorse.CoreDatabase;
import dev.workhorse.Debounce;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.conductor.InvokeOptions;
import dev.workhorse.handler.RetryLaterException;
import dev.workhorse.internal.operations.AbstractStoreTests;
import dev.workhorse.operations.BulkAction;
import dev.workhorse.operations.Excerpt;
import dev.workhorse.operations.JobSpan;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link JobSpans}. The clock moves only when a test or a handler moves it.
 */
class JobSpansIntegrationTests extends AbstractStoreTests {

	private static final Duration MINUTE = Duration.ofMinutes(1);

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.frozenAt(START);

	JobSpansIntegrationTests() {
		super(database);
	}

	@BeforeEach
	void addHandlers() {
		handle("slow", (payload, job) -> call(take(2)));
		handle("order", (payload, job) -> {
			job.checkpoint("reserve", String.class, () -> take(1));
			job.checkpoint("charge", String.class, () -> take(3));
			job.sleep("rest", HOUR);
			return job.checkpoint("ship", String.class, () -> take(5));
		});
	}

	@Test
	void delayQueueAttemptsAndBackoffFollowEachOther() {
		UUID job = enqueue("slow", TWICE.delay(HOUR));
		advanceAndRun(HOUR.plus(MINUTE));
		this.down = false;
		advanceAndRun(HOUR.plusSeconds(5));
		assertThat(spans(job))
			.isEqualTo("scheduled 1h, queued 1m, running 1 failed 2s, backoff 1h, queued 5s, running 2 succeeded 2s");
	}

	@Test
	void stepsLieWithinTheClaimsAroundASleep() {
		UUID job = enqueue("order", NOW);
		advanceAndRun(MINUTE);
		advanceAndRun(HOUR.plus(MINUTE));
		assertThat(spans(job)).isEqualTo("queued 1m, running 1 suspended 4s, step reserve 1s, step charge 3s, "
				+ "sleep rest 1h, queued 1m, running 1 succeeded 5s, step ship 5s");
	}

	@Test
	void waitForASignalEndsWhenItIsSentOrTimesOut() {
		UUID answered = run("listen", NOW);
		UUID forgotten = run("listen", NOW);
		database.clock().advance(MINUTE);
		assertThat(spans(answered)).isEqualTo("running 1 suspended, signal answer 1m…");
		this.workflows.signal(answered, "answer", "yes");
		advanceAndRun(HOUR);
		assertThat(spans(answered)).isEqualTo("running 1 suspended, signal answer 1m, queued 1h, running 1 succeeded");
		assertThat(spans(forgotten)).startsWith("running 1 suspended, signal answer 1h, queued 1m, running 1 ");
	}

	@Test
	void parentWaitsAsLongAsItsChildLives() {
		UUID parent = runParent("parent", "nap");
		database.clock().advance(MINUTE);
		assertThat(spans(parent)).isEqualTo("running 1 suspended, children child 1m…, child child 1m…");
		advanceAndRun(HOUR);
		assertThat(spans(parent))
			.isEqualTo("running 1 suspended, children child 1h1m, child child succeeded 1h1m, running 1 succeeded");
		remove(child(parent));
		assertThat(spans(parent))
			.isEqualTo("running 1 suspended, unknown 1h1m, child child removed, running 1 succeeded");
	}

	@Test
	void dependentWaitsUntilItsLastPrerequisiteEnds() {
		UUID first = enqueue("work", LATER);
		UUID second = enqueue("work", NOW.delay(DAY));
		UUID job = enqueue("work", NOW.after(first, second).delay(MINUTE));
		advanceAndRun(HOUR);
		advanceAndRun(DAY);
		assertThat(spans(job)).isEqualTo("scheduled 1m, prerequisites 24h59m, running 1 succeeded");
		remove(second);
		assertThat(spans(job)).isEqualTo("scheduled 1m, unknown 24h59m, running 1 succeeded");
	}

	@Test
	void dependentOfAFailedJobHasNoAttempt() {
		UUID job = enqueue("work", NOW.after(enqueue("call", LATER)));
		advanceAndRun(HOUR);
		assertThat(spans(job)).isEqualTo("prerequisites 1h");
	}

	@Test
	void operatorsRetryKeepsTheFailedAttempt() {
		UUID job = run("slow", NOW);
		database.clock().advance(DAY);
		Recovery.RETRY.one(this.jobs, job);
		this.down = false;
		advanceAndRun(MINUTE);
		assertThat(spans(job)).isEqualTo("running 1 failed 2s, dead-letter 24h, queued 1m, running 1 succeeded 2s");
	}

	@Test
	void fenceThatRunsAheadAfterARetryIsNoStart() {
		handle("late", (payload, job) -> {
			call(payload);
			job.sleep(take(2), HOUR);
			return payload;
		});
		UUID job = run("late", NOW);
		Recovery.RETRY.one(this.jobs, job);
		repairAndRun();
		assertThat(spans(job)).isEqualTo("running 1 failed, unknown 1 suspended 2s");
	}

	@Test
	void operatorEndsOrMovesAWait() {
		UUID hurried = run("slow", TWICE);
		database.clock().advance(MINUTE);
		this.jobs.runNow(hurried, ADA);
		advanceAndRun(MINUTE);
		assertThat(spans(hurried)).isEqualTo("running 1 failed 2s, backoff 1m, queued 1m, running 2 failed 2s");
		UUID moved = run("slow", TWICE);
		apply(BulkAction.rescheduleTo(database.clock().now().plus(DAY)), moved);
		advanceAndRun(DAY.plus(MINUTE));
		assertThat(spans(moved)).isEqualTo("running 1 failed 2s, scheduled 24h, queued 1m, running 2 failed 2s");
	}

	@Test
	void dueTimeThatWasOverwrittenIsUnknown() {
		UUID job = enqueue("work", NOW);
		database.clock().advance(MINUTE);
		apply(BulkAction.rescheduleTo(database.clock().now().plus(HOUR)), job);
		advanceAndRun(HOUR);
		assertThat(spans(job)).isEqualTo("unknown 1m, scheduled 1h, running 1 succeeded");
	}

	@Test
	void debounceWindowStaysADelayAfterItsKeyIsFreed() {
		EnqueueOptions debounced = EnqueueOptions.debounce(Debounce.reset("report", HOUR));
		UUID job = enqueue("work", debounced);
		database.clock().advance(MINUTE);
		enqueue("work", debounced);
		advanceAndRun(HOUR.plus(MINUTE));
		cleanUpAfter(HOUR);
		assertThat(spans(job)).isEqualTo("scheduled 1h1m, queued 1m, running 1 succeeded");
	}

	@Test
	void requestThatReplacesASleepingJobEndsItsSleep() {
		var deduped = InvokeOptions.dedupeKey("nap");
		UUID job = invoke("nap", deduped);
		runDue();
		database.clock().advance(MINUTE);
		assertThat(this.node.conductor().invoke("nap", "again", deduped.delay(DAY))).isEqualTo(job);
		database.clock().advance(HOUR.multipliedBy(2));
		assertThat(spans(job)).isEqualTo("running 1 suspended, sleep pause 1m, scheduled 2h…");
	}

	@Test
	void claimThatNeverBeganIsTimeInTheQueue() {
		UUID job = enqueue("work", NOW);
		database.clock().advance(MINUTE);
		database.jdbc().update("""
				insert into workhorse.job_event (job_id, at, kind, attempt, details)
				values (?, workhorse.clock(), 'attempt-released', 1, '{"unbegun": true}')""", job);
		advanceAndRun(MINUTE);
		assertThat(spans(job)).isEqualTo("queued 2m, running 1 succeeded");
	}

	@Test
	void stepBetweenTwoClaimsShowsARunThatLeftNoRow() {
		UUID job = enqueue("order", NOW);
		advanceAndRun(MINUTE);
		advanceAndRun(HOUR);
		database.jdbc().update("delete from workhorse.job_wait");
		assertThat(spans(job))
			.isEqualTo("unknown 1h1m4s, step reserve, step charge, running 1 succeeded 5s, step ship 5s");
	}

	@Test
	void replacedPostponementsAreNoTimeInTheQueue() {
		handle("moody", (payload, job) -> {
			if (job.postponements() == 1 && job.attempt() == 1) {
				throw new RetryLaterException("500", MINUTE);
			}
			throw RetryLaterException.withoutAttempt("429", HOUR);
		});
		UUID job = run("moody", TWICE);
		advanceAndRun(HOUR);
		advanceAndRun(MINUTE);
		assertThat(spans(job)).isEqualTo("unknown 1h, running 1 failed, backoff 1m, running 2 postponed");
	}

	@Test
	void erasedSleepIsNoTimeInTheQueue() {
		UUID job = run("order", NOW);
		advanceAndRun(HOUR);
		apply(BulkAction.erase(), job);
		assertThat(spans(job)).isEqualTo("unknown 1h4s, running 1 succeeded 5s");
	}

	@Test
	void attemptsOfAnOldNodeHaveOnlyTheirEnds() {
		UUID job = run("slow", TWICE.maxAttempts(3));
		advanceAndRun(HOUR);
		database.jdbc().update("update workhorse.job_event set details = details - 'startedAt' - 'dueAt' - 'fence'");
		database.clock().advance(MINUTE);
		assertThat(spans(job)).isEqualTo("unknown 1 failed 2s, unknown 2 failed 1h2s, backoff 1m…");
		advanceAndRun(HOUR);
		assertThat(spans(job))
			.isEqualTo("unknown 1 failed 2s, unknown 2 failed 1h2s, unknown 1h1m, running 3 failed 2s");
	}

	@Test
	void longHistoryIsCutAndSaysSo() {
		UUID job = enqueue("work", NOW);
		database.jdbc()
			.update("""
					insert into workhorse.job_event (job_id, at, kind, attempt, details)
					select ?, at, 'attempt-failed', n, jsonb_build_object('startedAt', at - interval '1 second', 'dueAt', at)
					from generate_series(1, 1100) as n, lateral (select workhorse.clock() + n * interval '1 minute' as at) as t
					""",
					job);
		database.clock().advance(DAY);
		Excerpt<JobSpan> spans = this.jobs.diagnose(job).orElseThrow().spans();
		assertThat(spans.capped()).isTrue();
		assertThat(spans.items().subList(0, 3)).extracting(SpanText::of)
			.containsExactly("unknown 1h39m59s", "running 100 failed 1s", "queued 59s");
	}

	private static String take(int seconds) {
		database.clock().advance(Duration.ofSeconds(seconds));
		return "done";
	}

	private static void remove(UUID job) {
		for (String statement : List.of("job_outcome where job_id", "job_wait where job_id", "job where id")) {
			database.jdbc().update("delete from workhorse." + statement + " = ?", job);
		}
	}

	private String spans(UUID job) {
		return SpanText.of(this.jobs, job);
	}

}
