package dev.workhorse.internal.accept;

import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

import dev.workhorse.CoreDatabase;
import dev.workhorse.Debounce;
import dev.workhorse.EnqueueKeyBusyException;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.EnqueueOutcome;
import dev.workhorse.EnqueueRequest;
import dev.workhorse.EnqueueResult;
import dev.workhorse.Queue;
import dev.workhorse.conductor.EmitOptions;
import dev.workhorse.conductor.InvokeOptions;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.Race;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * The bounded wait for a key that an open transaction holds.
 */
class KeyWaitIntegrationTests {

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.create();

	private static final Queue unbounded = database.queue();

	private static final Queue bounded = database.builder().keyWait(Duration.ofMillis(50)).build().queue();

	private final String key = database.unique("key-wait");

	@BeforeAll
	static void createTables() {
		database.jdbc().execute("create table business (name text primary key)");
		database.jdbc().execute("""
				create table seen (name text, lock_timeout text);
				create function see() returns trigger language plpgsql as $$
				begin
				  insert into seen values (new.payload #>> '{}', current_setting('lock_timeout'));
				  return new;
				end $$;
				create trigger see after insert on workhorse.job for each row execute function see();
				create trigger see after insert on workhorse.event for each row execute function see();
				""");
	}

	@Test
	void waiterWithoutATransactionIsToldThatTheKeyIsBusy() {
		whileTheKeyIsHeld(() -> {
			assertThatExceptionOfType(EnqueueKeyBusyException.class).isThrownBy(() -> enqueue(bounded))
				.withMessageContainingAll("50 ms", "workhorse.enqueue.key-wait");
			return true;
		});
		assertThat(enqueue(bounded).outcome()).isEqualTo(EnqueueOutcome.ACCEPTED);
	}

	@Test
	void busyKeyLeavesTheTransactionUsableAndItsLockTimeoutAsItWas() {
		UUID other = whileTheKeyIsHeld(() -> database.transaction().execute((status) -> {
			database.jdbc().execute("set local lock_timeout = '7s'");
			database.jdbc().update("insert into business values (?)", "before " + this.key);
			assertThatExceptionOfType(EnqueueKeyBusyException.class).isThrownBy(() -> enqueue(bounded));
			assertThat(lockTimeout()).isEqualTo("7s");
			database.jdbc().update("insert into business values (?)", "after " + this.key);
			return bounded.enqueue("type", 1, EnqueueOptions.idempotencyKey(this.key + "-other"));
		}));
		assertThat(database.jdbc()
			.queryForList("select name from business where name like '%' || ? order by name", String.class, this.key))
			.containsExactly("after " + this.key, "before " + this.key);
		assertThat(
				database.jdbc().queryForObject("select count(*) from workhorse.job where id = ?", Integer.class, other))
			.isOne();
	}

	@Test
	void answerWithinTheBoundRestoresTheLockTimeout() {
		database.transaction().executeWithoutResult((status) -> {
			database.jdbc().execute("set local lock_timeout = '7s'");
			UUID job = enqueue(bounded).jobId();
			assertThat(lockTimeout()).isEqualTo("7s");
			assertThat(enqueue(bounded)).isEqualTo(new EnqueueResult(job, EnqueueOutcome.REPLAYED));
			assertThat(lockTimeout()).isEqualTo("7s");
		});
		enqueue(bounded);
		assertThat(lockTimeout()).isEqualTo("0");
	}

	@Test
	void expiredKeyBeingTakenOverIsBusyToo() {
		enqueue(unbounded);
		database.jdbc()
			.update("update workhorse.job set key_expires_at = now() - interval '1 s' where payload #>> '{}' = ?",
					this.key);
		whileTheKeyIsHeld(() -> database.transaction().execute((status) -> {
			assertThatExceptionOfType(EnqueueKeyBusyException.class).isThrownBy(() -> enqueue(bounded));
			return database.jdbc().queryForObject("select 1", Integer.class);
		}));
		assertThat(enqueue(bounded).outcome()).isEqualTo(EnqueueOutcome.ACCEPTED);
	}

	@ParameterizedTest
	@EnumSource
	void requestOutsideATransactionWaitsHalfAMinuteAndOneWithinItAsLongAsItTakes(Request request) {
		database.jdbc().execute("truncate seen");
		request.make(database.builder().build(), this.key);
		database.transaction()
			.executeWithoutResult((status) -> request.make(database.builder().build(), this.key + "-joined"));
		assertThat(database.jdbc().queryForList("select lock_timeout from seen", String.class)).containsExactly("30s",
				"0");
	}

	@ParameterizedTest
	@EnumSource
	void requestThatWouldWaitForASuspendedTransactionOfItsThreadFailsAtOnce(Request request) {
		Workhorse workhorse = database.builder().build();
		database.transaction().executeWithoutResult((outer) -> {
			request.make(workhorse, this.key);
			for (int propagation : new int[] { TransactionDefinition.PROPAGATION_REQUIRES_NEW,
					TransactionDefinition.PROPAGATION_NOT_SUPPORTED }) {
				TransactionTemplate inner = new TransactionTemplate(
						new DataSourceTransactionManager(database.dataSource()));
				inner.setPropagationBehavior(propagation);
				inner.executeWithoutResult((status) -> {
					assertThatExceptionOfType(EnqueueKeyBusyException.class)
						.isThrownBy(() -> request.make(database.builder().build(), this.key))
						.withMessageContaining("this thread has suspended");
					request.make(workhorse, this.key + "-" + propagation);
				});
			}
			request.make(workhorse, this.key);
		});
		request.make(workhorse, this.key);
		assertThat(database.jdbc()
			.queryForObject("select count(*) from seen where name like ?", Integer.class, "%" + this.key + "%"))
			.isEqualTo(3);
	}

	private <T> T whileTheKeyIsHeld(Supplier<T> action) {
		return database.transaction().execute((status) -> {
			assertThat(enqueue(unbounded).outcome()).isEqualTo(EnqueueOutcome.ACCEPTED);
			status.setRollbackOnly();
			Race.Outcomes<T> outcomes = Race.of(1).run(action::get);
			assertThat(outcomes.failures()).isEmpty();
			return outcomes.values().get(0);
		});
	}

	private EnqueueResult enqueue(Queue queue) {
		return queue.enqueueWithResult("type", this.key, EnqueueOptions.idempotencyKey(this.key));
	}

	private static String lockTimeout() {
		return database.jdbc().queryForObject("select current_setting('lock_timeout')", String.class);
	}

	/**
	 * Requests with a key.
	 */
	@SuppressWarnings("ImmutableEnumChecker") // functions do not change
	enum Request {

		ENQUEUE((workhorse, key) -> workhorse.queue().enqueue("type", key, EnqueueOptions.idempotencyKey(key))),

		DEBOUNCE((workhorse, key) -> workhorse.queue()
			.enqueue("type", key, EnqueueOptions.debounce(Debounce.reset(key, Duration.ofHours(1))))),

		ENQUEUE_ALL((workhorse, key) -> workhorse.queue()
			.enqueueAll(List.of(new EnqueueRequest("type", key, EnqueueOptions.idempotencyKey(key))))),

		INVOKE((workhorse, key) -> workhorse.conductor().invoke("type", key, InvokeOptions.dedupeKey(key))),

		EMIT((workhorse, key) -> workhorse.conductor().emit("event", key, EmitOptions.dedupeKey(key)));

		private final BiConsumer<Workhorse, String> request;

		Request(BiConsumer<Workhorse, String> request) {
			this.request = request;
		}

		private void make(Workhorse workhorse, String key) {
			this.request.accept(workhorse, key);
		}

	}

}
