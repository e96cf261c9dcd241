package dev.workhorse.internal.operations.attention;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

import javax.sql.DataSource;

import com.fasterxml.jackson.core.type.TypeReference;
import com.zaxxer.hikari.HikariDataSource;
import dev.workhorse.internal.transaction.CallerTransaction;
import dev.workhorse.runtime.Loops;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.Polling;
import dev.workhorse.testsupport.StatementCounter;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

/**
 * Tests for {@link SharedLook}. The database's clock stands still.
 */
@Tag(Kind.EXHAUSTIVE)
class SharedLookIntegrationTests extends AbstractFleetTests {

	private static final Duration MAX_AGE = Duration.ofSeconds(30);

	private static final TypeReference<String> TEXT = new TypeReference<>() {
	};

	private final SharedLook<String> shared = on(this.database.dataSource());

	@Test
	void lookIsReusedWithItsAgeUntilItIsTooOld() {
		look("first");
		this.database.clock().advance(Duration.ofSeconds(29));
		Look<String> reused = this.shared.get(MAX_AGE, () -> "second");
		assertThat(reused.value()).isEqualTo("first");
		assertThat(reused.age()).isGreaterThanOrEqualTo(Duration.ofSeconds(29));
		assertThat(reused.takenAt()).isBeforeOrEqualTo(Instant.now().minusSeconds(29));

		this.database.clock().advance(Duration.ofSeconds(1));

		assertThat(look("third")).isEqualTo("third");
		assertThat(this.shared.get(Duration.ZERO, () -> "live").value()).isEqualTo("live");
	}

	@Test
	void nodeWaitsForTheLookThatAnotherIsTaking() throws Exception {
		CompletableFuture<Void> waits = new CompletableFuture<>();
		CompletableFuture<Void> stored = new CompletableFuture<>();
		AtomicInteger statements = new AtomicInteger();
		SharedLook<String> other = on(StatementCounter.on(this.database.dataSource(), (sql) -> {
			if (sql.contains("shared_look") && statements.incrementAndGet() == 3) {
				waits.complete(null);
				stored.join();
			}
		}).dataSource());
		FutureTask<String> waiting = new FutureTask<>(() -> other.get(MAX_AGE, () -> "second").value());

		this.shared.get(MAX_AGE, () -> {
			new Thread(waiting).start();
			waits.orTimeout(1, TimeUnit.MINUTES).join();
			return "first";
		});
		stored.complete(null);

		assertThat(waiting.get(1, TimeUnit.MINUTES)).isEqualTo("first");
	}

	@Test
	void lookOfAFrozenNodeIsTakenOverAndCannotReplaceTheNewerOne() {
		this.shared.get(MAX_AGE, () -> {
			this.database.clock().advance(Duration.ofSeconds(5));
			assertThat(look("successor")).isEqualTo("successor");
			return "frozen";
		});

		assertThat(look("third")).isEqualTo("successor");
	}

	@Test
	void waitEndsEvenIfTheDatabasesClockDoesNotMove() {
		Look<String> outer = this.shared.get(MAX_AGE,
				() -> this.shared.get(Duration.ofSeconds(1), () -> "own").value());

		assertThat(outer.value()).isEqualTo("own");
	}

	@Test
	void failedLookDelaysNobody() {
		assertThatIllegalStateException().isThrownBy(() -> this.shared.get(MAX_AGE, () -> {
			throw new IllegalStateException("This node's trouble");
		}));

		look("second");

		assertThat(look("third")).isEqualTo("second");
	}

	@Test
	void lookIsReplacedAfterTheClockWasSetBack() {
		look("future");
		this.database.clock().freezeAt(START.minusSeconds(3600));

		look("present");

		assertThat(look("third")).isEqualTo("present");
	}

	@Test
	void nodeLooksByItselfIfItCannotWriteOrCannotReadTheContent() {
		try (HikariDataSource readOnly = connectWith("set default_transaction_read_only = on")) {
			assertThat(on(readOnly).get(MAX_AGE, () -> "own").value()).isEqualTo("own");
		}
		assertThat(look("first")).isEqualTo("first");
		this.database.jdbc().update("update workhorse.shared_look set content = '{}'");
		assertThat(look("second")).isEqualTo("second");
	}

	@Test
	void noWriteWaitsForAStandby() {
		this.database.jdbc().execute("""
				create table commits (operation text, setting text);
				create function note_commit() returns trigger language plpgsql as $$
				begin
				  insert into commits values (tg_op, current_setting('synchronous_commit'));
				  return null;
				end $$;
				create constraint trigger note_commit after insert or update or delete on workhorse.shared_look
				initially deferred for each row execute function note_commit()""");

		try (HikariDataSource synchronous = connectWith("set synchronous_commit = on")) {
			assertThatIllegalStateException().isThrownBy(() -> on(synchronous).get(MAX_AGE, () -> {
				throw new IllegalStateException("This node's trouble");
			}));
			on(synchronous).get(MAX_AGE, () -> "first");
		}

		assertThat(this.database.jdbc().queryForList("select operation || ' ' || setting from commits", String.class))
			.containsOnly("INSERT off", "UPDATE off", "DELETE off");
	}

	@Test
	void anotherDatabaseUserHasItsOwnLook() {
		look("first");
		this.database.jdbc().update("update workhorse.shared_look set role = 'another'");

		assertThat(look("second")).isEqualTo("second");
	}

	@Test
	void cleanUpRemovesLooksThatNobodyUses() {
		look("first");
		Loops node = Loops.of(this.fleet.start(List.of(working("mail"))));
		node.maintain();
		assertThat(this.database.count("shared_look")).isOne();

		this.fleet.jump(Duration.ofMinutes(5));
		node.maintain();

		Polling.await("the removal").until(() -> this.database.count("shared_look") == 0);
	}

	private HikariDataSource connectWith(String setting) {
		return this.database.database().newDataSource((config) -> config.setConnectionInitSql(setting));
	}

	private String look(String result) {
		return this.shared.get(MAX_AGE, () -> result).value();
	}

	private static SharedLook<String> on(DataSource dataSource) {
		return new SharedLook<>(new CallerTransaction(dataSource, "workhorse"), "test", TEXT);
	}

}
