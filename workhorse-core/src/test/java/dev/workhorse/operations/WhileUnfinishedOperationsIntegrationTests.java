package dev.workhorse.operations;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

import dev.workhorse.CoreDatabase;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.EnqueueOutcome;
import dev.workhorse.EnqueueResult;
import dev.workhorse.Idempotency;
import dev.workhorse.KeyMode;
import dev.workhorse.Queue;
import dev.workhorse.StoredState;
import dev.workhorse.internal.maintenance.Maintenance;
import dev.workhorse.internal.maintenance.RetentionSettings;
import dev.workhorse.internal.view.DeadLetterFilter;
import dev.workhorse.internal.view.OperatorJobs;
import dev.workhorse.operations.KeyExplanation.Forecast;
import dev.workhorse.testsupport.StatementCounter;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * What operators and maintenance do with a key that is held while its job is unfinished.
 */
class WhileUnfinishedOperationsIntegrationTests {

	private static final Audit AUDIT = new Audit("ada", "ticket 7");

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.create();

	/** The scope, queue, type and tag of the test's jobs. */
	private final String name = database.unique("exports");

	private final Queue queue = database.queue();

	private final OperatorJobs jobs = database.jobs();

	@ParameterizedTest
	@CsvSource({ "retry, false", "redrive, false", "retry, true", "redrive, true" })
	void recoveredJobHoldsTheKeyAgainEvenIfItWasReleased(String recovery, boolean released) {
		UUID first = request().jobId();
		if (released) {
			this.jobs.releaseKeyOf(first, AUDIT);
		}
		StoredState.FAILED.bringAbout(database.jdbc(), first);
		UUID recovered = recover(recovery, first);
		assertThat(request()).isEqualTo(new EnqueueResult(recovered, EnqueueOutcome.REPLAYED));
		StoredState.SUCCEEDED.bringAbout(database.jdbc(), recovered);
		assertThat(request().isAccepted()).isTrue();
	}

	@ParameterizedTest
	@ValueSource(strings = { "retry", "redrive" })
	void deadLetterIsNotRecoveredOnceANewerJobHasTakenItsKey(String recovery) {
		UUID dead = deadLetter();
		maintain();
		UUID newer = request().jobId();
		assertThatExceptionOfType(NotADeadLetterException.class).isThrownBy(() -> recover(recovery, dead))
			.withMessageContaining(newer.toString());
		StoredState.SUCCEEDED.bringAbout(database.jdbc(), newer);
		database.clock().advance(Duration.ofDays(2));
		maintain();
		assertThat(this.jobs.find(newer)).isEmpty();
		assertThatExceptionOfType(NotADeadLetterException.class).isThrownBy(() -> recover(recovery, dead));
		DeadLetterFilter all = DeadLetterFilter.all().inQueue(this.name);
		assertThat(this.jobs.retryAll(all, this.name, AUDIT, false)).isZero();
		assertThat(this.jobs.redriveAll(all, this.name, AUDIT, false)).isZero();
	}

	@Test
	void deadLetterIsNotRedrivenTwice() {
		UUID dead = deadLetter();
		recover("redrive", dead);
		assertThatExceptionOfType(NotADeadLetterException.class).isThrownBy(() -> recover("redrive", dead));
	}

	@ParameterizedTest
	@ValueSource(strings = { "retry", "redrive" })
	void requestDuringARecoveryGetsTheRecoveredJob(String recovery) {
		UUID dead = deadLetter();
		List<UUID> recovered = new ArrayList<>();
		EnqueueResult result = whileUncommitted(() -> recovered.add(recover(recovery, dead)), this::request).join();
		assertThat(result).isEqualTo(new EnqueueResult(recovered.get(0), EnqueueOutcome.REPLAYED));
	}

	@ParameterizedTest
	@ValueSource(strings = { "retry", "redrive" })
	void recoveryDuringARequestIsRefused(String recovery) {
		UUID dead = deadLetter();
		assertThat(whileUncommitted(this::request, () -> recover(recovery, dead))).failsWithin(Duration.ofMinutes(1))
			.withThrowableThat()
			.withCauseInstanceOf(NotADeadLetterException.class);
	}

	@ParameterizedTest
	@CsvSource({ "cancel, READY", "cancel, IN_RETRY_BACKOFF", "cancel, WAITING", "purge, READY",
			"purge, IN_RETRY_BACKOFF", "erase, READY", "erase, IN_RETRY_BACKOFF" })
	void removingTheJobFreesTheKey(String action, StoredState state) {
		UUID first = request().jobId();
		state.bringAbout(database.jdbc(), first);
		switch (action) {
			case "cancel" -> this.jobs.cancel(first, AUDIT);
			case "purge" -> this.jobs.purge(this.name, AUDIT);
			default ->
				assertThat(this.jobs.erase(JobSearch.all().among(List.of(first)), AUDIT).heldKeys().items()).isEmpty();
		}
		EnqueueResult next = request();
		assertThat(next.isAccepted()).isTrue();
		assertThat(database.payload(next.jobId())).isEqualTo("7");
	}

	@Test
	void erasurePreviewDoesNotClaimThatTheKeyStaysHeld() {
		JobSearch search = JobSearch.all().among(List.of(request().jobId()));
		assertThat(this.jobs.prepareBulk(BulkAction.erase(), search).heldKeys().items()).isEmpty();
	}

	@Test
	void keyDoesNotKeepAFinishedJobFromRetention() {
		UUID first = request().jobId();
		database.clock().advance(Duration.ofDays(400));
		maintain();
		assertThat(request().jobId()).isEqualTo(first);
		StoredState.SUCCEEDED.bringAbout(database.jdbc(), first);
		database.clock().advance(Duration.ofDays(2));
		maintain();
		assertThat(this.jobs.find(first)).isEmpty();
		assertThat(request().isAccepted()).isTrue();
	}

	@Test
	void maintenanceNeitherLooksForTheKeyNorWritesToItsFinishedJob() {
		UUID first = request().jobId();
		StoredState.SUCCEEDED.bringAbout(database.jdbc(), first);
		Map<String, @Nullable Object> before = database.snapshot(first);
		this.queue.enqueue("other", 1,
				EnqueueOptions.idempotency(Idempotency.key(this.name).ttl(Duration.ofMinutes(1))));
		database.clock().advance(Duration.ofHours(1));
		assertThat(maintain().keys()).isOne();
		assertThat(database.snapshot(first)).isEqualTo(before);
		StatementCounter counter = database.countStatements();
		new Maintenance(counter.dataSource(), "workhorse", RetentionSettings.DEFAULTS).run();
		assertThat(counter.sql()).isNotEmpty().noneMatch((sql) -> sql.contains("key_expires_at as at"));
	}

	@Test
	void operatorReleasesTheKeyOfAnUnfinishedJobOnly() {
		UUID first = request().jobId();
		assertThat(this.jobs.release(this.name, "customer-7", AUDIT)).isTrue();
		assertThat(this.jobs.liveKeys(this.name, null, 10).items()).isEmpty();
		EnqueueResult next = request();
		assertThat(next.isAccepted()).isTrue();
		assertThat(this.jobs.find(first).orElseThrow().state()).isEqualTo(JobState.READY);
		StoredState.FAILED.bringAbout(database.jdbc(), next.jobId());
		assertThat(this.jobs.release(this.name, "customer-7", AUDIT)).isFalse();
	}

	@Test
	void lookupsShowTheKeyOnlyWhileItIsHeld() {
		long others = countIdempotencyKeys();
		UUID first = request().jobId();
		KeyExplanation held = this.jobs.explain(this.name, "customer-7");
		LiveKey key = new LiveKey(this.name, held.preview(), held.digest(), "while-unfinished", first, null);
		assertThat(held.holder().live()).isTrue();
		assertThat(held.holder().expiresAt()).isAfter("9999-01-01T00:00:00Z");
		assertThat(held.forecasts()).containsEntry(KeyMode.IDEMPOTENCY, new Forecast("replayed", "conflict"))
			.containsEntry(KeyMode.THROTTLE, new Forecast("conflict", "conflict"));
		assertThat(lookUp(held.digest())).containsOnly(List.of(key));
		assertThat(this.jobs.find(first).orElseThrow().key()).isEqualTo(key);
		assertThat(countIdempotencyKeys()).isEqualTo(others + 1);

		StoredState.SUCCEEDED.bringAbout(database.jdbc(), first);
		KeyExplanation free = this.jobs.explain(this.name, "customer-7");
		assertThat(free.holder().live()).isFalse();
		assertThat(free.holder().expiresAt()).isEqualTo(this.jobs.find(first).orElseThrow().finishedAt());
		assertThat(free.forecasts().values()).containsOnly(new Forecast("accepted", "accepted"));
		assertThat(lookUp(held.digest())).containsOnly(List.of());
		assertThat(countIdempotencyKeys()).isEqualTo(others);
		assertThat(this.jobs.holdsKey(first, "customer-7")).as("no newer job has taken the key over").isTrue();
	}

	@Test
	void jobShowsThatItsKeyExpiredAtItsEndUntilItIsRetried() {
		UUID first = request().jobId();
		StoredState.FAILED.bringAbout(database.jdbc(), first);
		JobDetails failed = this.jobs.find(first).orElseThrow();
		assertThat(failed.key().expiresAt()).isNotNull().isEqualTo(failed.finishedAt());
		recover("retry", first);
		assertThat(this.jobs.find(first).orElseThrow().key().expiresAt()).isNull();
	}

	@Test
	void listPagesThroughKeysOfBothLifetimes() {
		List<UUID> expected = new ArrayList<>();
		for (int i = 0; i < 3; i++) {
			expected.add(0, request("held-" + i).jobId());
			StoredState.SUCCEEDED.bringAbout(database.jdbc(), request("freed-" + i).jobId());
		}
		expected.add(0,
				this.queue.enqueue(this.name, 7, EnqueueOptions.idempotency(Idempotency.key("ttl").scope(this.name))));
		List<UUID> listed = new ArrayList<>();
		String cursor = null;
		do {
			Page<LiveKey> page = this.jobs.liveKeys(this.name, cursor, 1);
			page.items().forEach((key) -> listed.add(key.jobId()));
			cursor = page.next();
		}
		while (cursor != null && listed.size() < 10);
		assertThat(listed).isEqualTo(expected);
	}

	private List<List<LiveKey>> lookUp(String digest) {
		return List.of(this.jobs.liveKeys(this.name, null, 10).items(), this.jobs.findKeys(this.name, "customer-7"),
				this.jobs.findKeysByDigest(digest));
	}

	private long countIdempotencyKeys() {
		return this.jobs.statistics(Duration.ZERO).keys().getOrDefault("idempotency", 0L);
	}

	/**
	 * Start the second call while the transaction of the first is open, and commit once
	 * the second call waits for it.
	 */
	private static <T> CompletableFuture<T> whileUncommitted(Runnable first, Supplier<T> second) {
		return database.transaction().execute((status) -> {
			first.run();
			CompletableFuture<T> result = CompletableFuture.supplyAsync(second);
			database.awaitLockWaiters(1);
			return result;
		});
	}

	private UUID recover(String recovery, UUID dead) {
		if (recovery.equals("redrive")) {
			return this.jobs.redrive(dead, database.unique("request"), AUDIT).jobId();
		}
		this.jobs.retry(dead, database.unique("request"), AUDIT);
		return dead;
	}

	private UUID deadLetter() {
		UUID job = request().jobId();
		StoredState.FAILED.bringAbout(database.jdbc(), job);
		return job;
	}

	private EnqueueResult request() {
		return request("customer-7");
	}

	private EnqueueResult request(String key) {
		return this.queue.enqueueWithResult(this.name, 7,
				EnqueueOptions.whileUnfinished(Idempotency.key(key).scope(this.name)).queue(this.name));
	}

	private static Maintenance.Removed maintain() {
		return new Maintenance(database.dataSource(), "workhorse", RetentionSettings.DEFAULTS).run();
	}

}
