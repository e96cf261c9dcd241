package dev.workhorse.internal.accept;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

import dev.workhorse.CoreDatabase;
import dev.workhorse.Debounce;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.EnqueueOutcome;
import dev.workhorse.EnqueueRequest;
import dev.workhorse.EnqueueResult;
import dev.workhorse.Idempotency;
import dev.workhorse.Queue;
import dev.workhorse.internal.json.HeapShare;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.StatementCounter;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import org.springframework.dao.DataIntegrityViolationException;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * A batch with large payloads is sent in several statements, and still acts as one.
 */
@Tag(Kind.COST)
class LargeBatchesIntegrationTests {

	private static final String LARGE = "x".repeat(1_000_000);

	/** Enough for a second statement. */
	private static final int SIZE = HeapShare.MAX_STATEMENT_BYTES / LARGE.length() + 3;

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.unused();

	private final Queue queue = database.queue();

	@BeforeEach
	void removeJobs() {
		database.jdbc().execute("truncate workhorse.job, workhorse.job_run");
	}

	@Test
	void jobsJoinTheQueueAtOneTimeInTheOrderOfTheList() {
		StatementCounter counter = StatementCounter.on(database.dataSource());
		Queue counted = Workhorse.builder(counter.dataSource()).build().queue();
		List<EnqueueRequest> batch = batch(LARGE, (i) -> EnqueueOptions.idempotency(Idempotency.key("order-" + i)));
		List<UUID> jobs = counted.enqueueAll(batch).stream().map(EnqueueResult::jobId).toList();
		assertThat(counter.sql()).filteredOn((sql) -> sql.contains("insert into workhorse.job ")).hasSize(2);
		assertThat(database.jdbc()
			.queryForList("select job_id from workhorse.job_run order by placed_at, job_id", UUID.class))
			.isEqualTo(jobs);
		assertThat(counted.enqueueAll(batch)).extracting(EnqueueResult::jobId).isEqualTo(jobs);
	}

	@Test
	void batchWithoutKeysLeavesNothingIfItsLastStatementFails() {
		List<EnqueueRequest> batch = new ArrayList<>(batch(LARGE, (i) -> EnqueueOptions.defaults()));
		batch.add(new EnqueueRequest("refused", "x", EnqueueOptions.defaults()));
		database.jdbc().execute("alter table workhorse.job add constraint refusal check (type <> 'refused')");
		try {
			assertThatExceptionOfType(DataIntegrityViolationException.class)
				.isThrownBy(() -> this.queue.enqueueAll(batch));
		}
		finally {
			database.jdbc().execute("alter table workhorse.job drop constraint refusal");
		}
		assertThat(database.count("job")).isZero();
	}

	@Test
	void batchLocksNoRunWhileItWaitsForAKeyOwner() {
		IntFunction<EnqueueOptions> debounced = (i) -> EnqueueOptions
			.debounce(Debounce.reset("lock-" + i, Duration.ofHours(1)));
		this.queue.enqueueAll(batch("small", debounced));
		CompletableFuture<List<EnqueueResult>> replacing = database.transaction().execute((status) -> {
			database.jdbc().execute("select from workhorse.job order by key_hash desc limit 1 for no key update");
			CompletableFuture<List<EnqueueResult>> waiting = CompletableFuture
				.supplyAsync(() -> this.queue.enqueueAll(batch(LARGE, debounced)));
			database.awaitLockWaiters(1);
			assertThat(database.jdbc()
				.queryForList("select job_id from workhorse.job_run for no key update skip locked", UUID.class))
				.hasSize(SIZE);
			return waiting;
		});
		assertThat(replacing.join()).hasSize(SIZE)
			.extracting(EnqueueResult::outcome)
			.containsOnly(EnqueueOutcome.REPLACED);
	}

	private static List<EnqueueRequest> batch(String payload, IntFunction<EnqueueOptions> options) {
		return IntStream.range(0, SIZE)
			.mapToObj((i) -> new EnqueueRequest("large", payload, options.apply(i)))
			.toList();
	}

}
