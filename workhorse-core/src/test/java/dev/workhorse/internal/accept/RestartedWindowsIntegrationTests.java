package dev.workhorse.internal.accept;

import java.time.Duration;
import java.time.Instant;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

import dev.workhorse.CoreDatabase;
import dev.workhorse.Debounce;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.Throttle;
import dev.workhorse.conductor.InvokeOptions;
import dev.workhorse.internal.operations.AbstractStoreTests;
import dev.workhorse.operations.LiveKey;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A request that had to wait for a transaction that rolled back counts from the end of
 * its wait.
 */
class RestartedWindowsIntegrationTests extends AbstractStoreTests {

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.frozenAt(START);

	RestartedWindowsIntegrationTests() {
		super(database);
	}

	private static final Duration WAIT = Duration.ofMinutes(90);

	@Test
	void debouncedJobIsDueWhenItsNewWindowEnds() {
		UUID job = afterAWait(
				() -> enqueue("call", EnqueueOptions.debounce(Debounce.reset("k", HOUR)).concurrencyKey("ada")));
		Instant due = START.plus(WAIT).plus(HOUR);
		assertThat(database.runAt(job)).isEqualTo(due);
		assertThat(positionAfterARetry(job)).isEqualTo(due);
	}

	@Test
	void slotIsTheOneInWhichTheWaitEnded() {
		UUID job = afterAWait(() -> invoke("work", InvokeOptions.debounce(HOUR)));
		assertThat(database.runAt(job)).isEqualTo(START.plus(HOUR.multipliedBy(2)));
	}

	@Test
	void otherJobKeepsItsDueTimeAndPosition() {
		UUID job = afterAWait(
				() -> enqueue("call", EnqueueOptions.throttle(Throttle.key("k", HOUR)).concurrencyKey("ada")));
		assertThat(job(job).key()).returns(START.plus(WAIT).plus(HOUR), LiveKey::expiresAt);
		assertThat(database.runAt(job)).isEqualTo(START);
		assertThat(positionAfterARetry(job)).isEqualTo(START);
	}

	private UUID afterAWait(Supplier<UUID> request) {
		return database.transaction().execute((status) -> {
			assertThat(request.get()).isNotNull();
			CompletableFuture<UUID> waiting = CompletableFuture.supplyAsync(request);
			database.awaitLockWaiters(1);
			CompletableFuture.runAsync(() -> database.clock().advance(WAIT)).join();
			status.setRollbackOnly();
			return waiting;
		}).join();
	}

	private Instant positionAfterARetry(UUID job) {
		advanceAndRun(DAY);
		Recovery.RETRY.one(this.jobs, job);
		return database.runAt(job);
	}

}
