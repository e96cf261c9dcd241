package dev.workhorse.internal.durable;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.atomic.AtomicBoolean;

import dev.workhorse.CoreDatabase;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.handler.LeaseLostException;
import dev.workhorse.internal.sql.SchemaJdbc;
import dev.workhorse.internal.sql.SqlStatement;
import dev.workhorse.internal.worker.Attempts;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.Polling;
import dev.workhorse.testsupport.StatementCounter;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import org.springframework.dao.DataAccessResourceFailureException;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The effects of each test gather while the writer's thread is busy.
 */
@Tag(Kind.EXHAUSTIVE)
class EffectGroupsIntegrationTests {

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.unused();

	private static final SqlStatement COMMIT_EFFECT = SqlStatement.load(ValueSteps.class, "commit-effect.sql");

	@AutoClose("shutdownNow")
	private final ScheduledThreadPoolExecutor thread = new ScheduledThreadPoolExecutor(1);

	@AutoClose("shutdownNow")
	private final ExecutorService handlers = Executors.newCachedThreadPool();

	private final CompletableFuture<Void> busy = new CompletableFuture<>();

	private final AtomicBoolean failsOnce = new AtomicBoolean();

	private final StatementCounter counter = StatementCounter.on(database.dataSource(), (sql) -> {
		if (this.failsOnce.getAndSet(false)) {
			throw new DataAccessResourceFailureException("The connection is lost");
		}
	});

	private final SchemaJdbc jdbc = new SchemaJdbc(this.counter.dataSource(), "workhorse");

	private final EffectWriter writer = new EffectWriter(this.jdbc, this.thread, null);

	@BeforeEach
	void occupyTheThread() {
		// On Citus, the first statement also looks at the schema.
		this.jdbc.now();
		this.counter.reset();
		this.thread.execute(this.busy::join);
		Polling.await("the busy thread").until(() -> this.thread.getQueue().isEmpty());
	}

	@Test
	void effectsShareAStatementUpToTheSizeOfAGroup() {
		assertStored(storeOrdinary(EffectGroups.MAX_SIZE + 2));
		assertThat(this.counter.statements()).isEqualTo(2);
	}

	@Test
	void largeValueHasAStatementOfItsOwn() {
		List<Future<?>> effects = storeOrdinary(2);
		effects.add(store(claim(), '"' + "x".repeat(EffectGroups.MAX_VALUE_LENGTH) + '"'));
		assertStored(effects);
		assertThat(this.counter.statements()).isEqualTo(2);
	}

	@Test
	void refusedValueFailsOnlyItsOwnEffect() {
		List<Future<?>> others = storeOrdinary(2);
		Future<?> refused = store(claim(), "1e999999");
		others.addAll(storeOrdinary(2));
		assertStored(others);
		assertThat(refused).failsWithin(Polling.TIMEOUT)
			.withThrowableThat()
			.havingRootCause()
			.withMessageContaining("numeric");
	}

	@Test
	void lostLeaseStoresNothingAndLeavesTheGroupWhole() {
		Lease lease = claim();
		Future<?> lost = store(new Lease(lease.jobId(), lease.fence() - 1), "1");
		assertStored(storeOrdinary(3));
		assertThat(lost).failsWithin(Polling.TIMEOUT).withThrowableThat().withCauseInstanceOf(LeaseLostException.class);
		assertThat(storedValues(lease)).isEmpty();
		assertThat(this.counter.statements()).isEqualTo(2);
	}

	@Test
	void lockedJobWaitsAlone() {
		Lease lease = claim();
		Future<?> locked = store(lease, "1");
		List<Future<?>> others = storeOrdinary(3);
		database.transaction().executeWithoutResult((status) -> {
			database.jdbc().queryForList("select from workhorse.job_run where job_id = ? for update", lease.jobId());
			assertStored(others);
			assertThat(locked).isNotDone();
		});
		assertStored(List.of(locked));
	}

	@Test
	void groupThatMeetsAnOutageIsStoredAfterIt() {
		this.failsOnce.set(true);
		assertStored(storeOrdinary(3));
		assertThat(this.failsOnce).isFalse();
	}

	private void assertStored(List<Future<?>> effects) {
		this.busy.complete(null);
		effects.forEach((effect) -> assertThat(effect).succeedsWithin(Polling.TIMEOUT));
	}

	private List<Future<?>> storeOrdinary(int count) {
		List<Future<?>> effects = new ArrayList<>();
		for (int i = 0; i < count; i++) {
			effects.add(store(claim(), "{\"z\":%d,\"a\":null}".formatted(i)));
		}
		return effects;
	}

	/**
	 * Let a handler store an effect, and check that it is committed when the call
	 * returns.
	 */
	private Future<?> store(Lease lease, String value) {
		int waiting = this.thread.getQueue().size();
		Step step = Step.checkpoint("charge", 1, value);
		Effect effect = new Effect("charge", COMMIT_EFFECT, step.values(lease, Map.class), step);
		Future<?> stored = this.handlers.submit(() -> {
			assertThat(this.writer.store(effect, () -> false, () -> null, (cause) -> true)).isNull();
			return assertThat(storedValues(lease)).containsExactly(value);
		});
		Polling.await("the waiting effect").until(() -> this.thread.getQueue().size() > waiting);
		return stored;
	}

	private static List<String> storedValues(Lease lease) {
		return database.jdbc()
			.queryForList("select value_text from workhorse.checkpoint where job_id = ? and value = value_text::jsonb",
					String.class, lease.jobId());
	}

	private static Lease claim() {
		database.queue().enqueue("pay");
		return Attempts.claim(database, "default", HandlerDefinition.of("pay", String.class, (payload, job) -> null))
			.get(0)
			.lease();
	}

}
