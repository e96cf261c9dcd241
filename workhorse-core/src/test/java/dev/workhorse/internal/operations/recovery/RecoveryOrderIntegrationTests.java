package dev.workhorse.internal.operations.recovery;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

import dev.workhorse.CoreDatabase;
import dev.workhorse.Debounce;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.conductor.InvokeOptions;
import dev.workhorse.conductor.InvokeRequest;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.internal.maintenance.Maintenance;
import dev.workhorse.internal.maintenance.RetentionSettings;
import dev.workhorse.internal.operations.AbstractRecoveryTests;
import dev.workhorse.internal.operations.reports.Internals;
import dev.workhorse.operations.NotADeadLetterException;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.Polling;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

import org.springframework.dao.ConcurrencyFailureException;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Recovery goes oldest first and never runs old content after newer content.
 */
@Tag(Kind.EXHAUSTIVE)
class RecoveryOrderIntegrationTests extends AbstractRecoveryTests {

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.frozenAt(START);

	RecoveryOrderIntegrationTests() {
		super(database);
	}

	@ParameterizedTest
	@EnumSource
	void orderedKeyRecoversInTheOrderOfAcceptance(Recovery recovery) {
		database.clock().reset();
		List<UUID> ids = new ArrayList<>();
		for (String step : List.of("open", "deposit", "close")) {
			ids.add(this.node.queue().enqueue("call", step, EnqueueOptions.defaults().concurrencyKey("account")));
		}
		runDue();
		// The oldest job fails last.
		recovery.one(this.jobs, ids.get(0));
		runDue();
		Workhorse worker = database.builder()
			.workOn("default", 4)
			.ordered("default")
			.handler(HandlerDefinition.of("call", String.class, (payload, job) -> effect(payload)))
			.build();
		worker.start();
		try {
			assertThat(recovery.all(Internals.of(worker).jobs())).isEqualTo(3);
			Polling.await().until(() -> this.effects.size() == 3);
		}
		finally {
			worker.stop(Duration.ofSeconds(10));
		}
		assertThat(this.effects).containsExactly("open", "deposit", "close");
	}

	@Test
	void retriedJobReturnsToItsPlaceInItsKey() {
		EnqueueOptions account = EnqueueOptions.defaults().concurrencyKey("account");
		UUID open = this.node.queue().enqueue("call", "open", account);
		advanceAndRun(Duration.ofMinutes(1));
		this.node.queue().enqueue("call", "deposit", account);
		database.clock().advance(Duration.ofMinutes(1));
		this.jobs.retry(open, "ticket", ADA);
		repairAndRun();
		assertThat(this.effects).containsExactly("open", "deposit");
	}

	@Test
	void retriedJobWhoseSleepIsOverReturnsToItsPlace() {
		handle("nap", (payload, job) -> {
			job.sleep("pause", Duration.ofMinutes(2));
			return effect("nap");
		});
		UUID id = this.node.queue()
			.enqueue("nap", "1", EnqueueOptions.defaults().concurrencyKey("account").deadline(START.plusSeconds(60)));
		runDue();
		advanceAndRun(Duration.ofMinutes(3));
		this.jobs.retry(id, "ticket", ADA);
		assertThat(job(id).runAt()).isEqualTo(START);
	}

	@ParameterizedTest
	@EnumSource
	void jobThatWasRunNowIsNotRecoveredAfterANewerRequest(Recovery recovery) {
		EnqueueOptions options = EnqueueOptions.debounce(Debounce.reset("key", Duration.ofHours(1)).withoutFollowUp());
		UUID old = this.node.queue().enqueue("call", "old", options);
		this.jobs.runNow(old, ADA);
		runDue();
		assertReplaced(recovery, old, this.node.queue().enqueue("call", "new", options));
	}

	@ParameterizedTest
	@EnumSource
	void slotJobThatFailedAgainIsNotRecoveredAfterANewerRequest(Recovery recovery) {
		InvokeOptions options = InvokeOptions.debounce(Duration.ofHours(1));
		UUID old = invoke("old", options);
		this.jobs.runNow(old, ADA);
		runDue();
		UUID again = recovery.one(this.jobs, old);
		runDue();
		assertReplaced(recovery, again, invoke("new", options));
	}

	@Test
	void followUpWaitsForAJobThatWasRunNow() {
		handle("sync", (payload, job) -> {
			effect("begin " + payload);
			job.sleep("pause", Duration.ofHours(1));
			return effect("end " + payload);
		});
		EnqueueOptions options = EnqueueOptions.debounce(Debounce.reset("key", Duration.ofMinutes(1)));
		this.jobs.runNow(this.node.queue().enqueue("sync", "old", options), ADA);
		runDue();
		this.node.queue().enqueue("sync", "new", options);
		advanceAndRun(Duration.ofMinutes(2));
		advanceAndRun(Duration.ofHours(1));
		assertThat(this.effects).containsExactly("begin old", "begin old", "end old", "begin new");
	}

	@ParameterizedTest
	@EnumSource
	void jobWhoseKeyWasReleasedWhileItLivedIsNotRecoveredAfterANewerRequest(Recovery recovery) {
		UUID old = invoke("old", InvokeOptions.dedupeKey("key"));
		assertThat(this.jobs.releaseKeyOf(old, ADA)).isTrue();
		assertThat(this.jobs.releaseKeyOf(old, ADA)).isFalse();
		assertThat(job(old).key()).isNull();
		new Maintenance(database.dataSource(), "workhorse", RetentionSettings.DEFAULTS).run();
		UUID newer = invoke("new", InvokeOptions.dedupeKey("key").delay(Duration.ofHours(1)));
		runDue();
		assertReplaced(recovery, old, newer);
	}

	@ParameterizedTest
	@EnumSource
	void newerRequestReplacesARecoveredJobWhoseKeyWasReleased(Recovery recovery) {
		UUID old = invoke("old", InvokeOptions.latest("key"));
		this.jobs.releaseKeyOf(old, ADA);
		runDue();
		recovery.one(this.jobs, old);
		invoke("new", InvokeOptions.latest("key"));
		repairAndRun();
		assertThat(this.effects).containsExactly("new");
	}

	@ParameterizedTest
	@EnumSource
	void recoveredJobWhoseKeyWasReleasedRetainsItsKey(Recovery recovery) {
		UUID old = invoke("old", InvokeOptions.dedupeKey("key"));
		runDue();
		this.jobs.releaseKeyOf(old, ADA);
		UUID recovered = recovery.one(this.jobs, old);
		repairAndRun();
		assertThat(invoke("old", InvokeOptions.dedupeKey("key"))).isEqualTo(recovered);
	}

	@ParameterizedTest
	@EnumSource
	void debouncedJobIsNotRecoveredAfterAnotherModeTookItsKey(Recovery recovery) {
		UUID old = this.node.queue()
			.enqueue("call", "old",
					EnqueueOptions.debounce(Debounce.reset("key", Duration.ofHours(1)).withoutFollowUp()));
		advanceAndRun(Duration.ofHours(1));
		assertReplaced(recovery, old, this.node.queue().enqueue("call", "new", EnqueueOptions.idempotencyKey("key")));
	}

	@ParameterizedTest
	@EnumSource
	void bulkRecoverySkipsADeadLetterThatIsSentAgainAfterItWasListed(Recovery recovery) {
		UUID old = this.node.queue().enqueue("call", "old", EnqueueOptions.idempotencyKey("key"));
		runDue();
		CompletableFuture<Long> recovered = database.transaction().execute((status) -> {
			this.jobs.releaseKeyOf(old, ADA);
			this.node.queue().enqueue("call", "again", EnqueueOptions.idempotencyKey("key"));
			CompletableFuture<Long> waiting = CompletableFuture.supplyAsync(() -> (recovery == Recovery.RETRY)
					? this.jobs.retryAll(ALL, "ticket", ADA, false) : this.jobs.redriveAll(ALL, "ticket", ADA, false));
			database.awaitLockWaiters(1);
			return waiting;
		});
		assertThat(recovered.join()).isZero();
		repairAndRun();
		assertThat(this.effects).containsExactly("again");
	}

	@Test
	void requestThatWaitedForARetrySupersedesTheRetriedJob() {
		UUID old = invoke("old", InvokeOptions.latest("key"));
		runDue();
		CompletableFuture<UUID> newer = database.transaction().execute((status) -> {
			this.jobs.retry(old, "ticket", ADA);
			CompletableFuture<UUID> waiting = CompletableFuture
				.supplyAsync(() -> invoke("new", InvokeOptions.latest("key")));
			database.awaitLockWaiters(1);
			return waiting;
		});
		assertThat(newer.join()).isNotEqualTo(old);
		repairAndRun();
		assertThat(this.effects).containsExactly("new");
	}

	@Test
	void updatedJobRunsAlthoughItsHandlerAllowsNoMoreAttempts() {
		handle(HandlerDefinition.of("once", String.class, (payload, job) -> call(payload)).maxAttempts(1));
		this.node.conductor().invoke("once", "old", InvokeOptions.dedupeKey("key").maxAttempts(5));
		runDue();
		this.node.conductor().invoke("once", "new", InvokeOptions.dedupeKey("key"));
		repairAndRun();
		assertThat(this.effects).containsExactly("new");
	}

	@Test
	void runNowKeepsThePlaceOfAJobThatIsAlreadyDue() {
		UUID due = this.node.queue().enqueue("work", "1", EnqueueOptions.defaults().delay(Duration.ofSeconds(1)));
		database.clock().advance(Duration.ofMinutes(1));
		this.jobs.runNow(due, ADA);
		assertThat(job(due).runAt()).isEqualTo(START.plusSeconds(1));
	}

	@ParameterizedTest
	@EnumSource
	void recoveryFollowsThePlacesThatTheJobsReallyHad(Recovery recovery) {
		database.clock().reset();
		invoke("earlier", InvokeOptions.latest("held"));
		runDue();
		invoke("delayed", InvokeOptions.latest("updated").delay(Duration.ofHours(1)));
		this.jobs.runNow(invoke("1", InvokeOptions.latest("now").delay(Duration.ofHours(1))), ADA);
		this.node.conductor()
			.invokeAll(List.of(new InvokeRequest("call", "2", InvokeOptions.latest("held")),
					new InvokeRequest("call", "3", InvokeOptions.latest("free")),
					new InvokeRequest("call", "4", InvokeOptions.latest("updated"))));
		runDue();
		recovery.all(this.jobs);
		repairAndRun();
		assertThat(this.effects).containsExactly("1", "2", "3", "4");
	}

	@ParameterizedTest
	@CsvSource({ "RETRY, false", "RETRY, true", "REDRIVE, false", "REDRIVE, true" })
	void requestThatIsSentAgainAfterAReleaseTakesOver(Recovery recovery, boolean failedAgain) {
		EnqueueOptions key = EnqueueOptions.idempotencyKey("charge");
		UUID old = this.node.queue().enqueue("call", "charge", key);
		runDue();
		UUID last = (failedAgain) ? recovery.one(this.jobs, old) : old;
		runDue();
		assertThat(this.jobs.releaseKeyOf(old, ADA)).isTrue();
		new Maintenance(database.dataSource(), "workhorse", RetentionSettings.DEFAULTS).run();
		UUID again = this.node.queue().enqueue("call", "charge", key);
		repairAndRun();
		assertReplaced(recovery, last, again);
	}

	@ParameterizedTest
	@EnumSource
	void slotRequestSupersedesARecoveredJob(Recovery recovery) {
		InvokeOptions options = InvokeOptions.debounce(Duration.ofHours(1));
		UUID old = invoke("old", options);
		advanceAndRun(Duration.ofHours(1));
		recovery.one(this.jobs, old);
		invoke("new", options);
		database.clock().advance(Duration.ofHours(1));
		repairAndRun();
		assertThat(this.effects).containsExactly("new");
	}

	@ParameterizedTest
	@EnumSource
	void olderSnapshotCannotRecoverAJobThatWasRedriven(Recovery recovery) {
		UUID dead = enqueueAndRun("call");
		assertThatExceptionOfType(ConcurrencyFailureException.class)
			.isThrownBy(() -> database.transaction().executeWithoutResult((status) -> {
				database.jdbc().execute("set transaction isolation level repeatable read");
				job(dead);
				CompletableFuture.runAsync(() -> this.jobs.redrive(dead, "other", ADA)).join();
				recovery.all(this.jobs);
			}));
		repairAndRun();
		assertThat(this.effects).containsExactly("call");
	}

	private UUID invoke(String payload, InvokeOptions options) {
		return Objects.requireNonNull(this.node.conductor().invoke("call", payload, options));
	}

	private void assertReplaced(Recovery recovery, UUID old, UUID newer) {
		assertThatExceptionOfType(NotADeadLetterException.class).isThrownBy(() -> recovery.one(this.jobs, old))
			.returns(newer, NotADeadLetterException::newerJob);
		assertThat(recovery.all(this.jobs)).isZero();
	}

}
