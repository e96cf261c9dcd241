package dev.workhorse.internal.worker.claim;

import java.util.List;
import java.util.stream.Stream;

import dev.workhorse.internal.worker.AbstractStatementTests;
import dev.workhorse.internal.worker.Call;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * How starts are logged and counted for rates.
 */
class StartLogIntegrationTests extends AbstractStatementTests {

	@Test
	void recentStartsAreThoseOfTheKeyWithinTheSpan() {
		started("q", "a", -10, 0, 1);
		started("q", "a", -9, 1, 2);
		started("q", "a", -1, 3, 4);
		started("q", "b", -9, 0, 50);
		started("q", "b", 0, 50, 50);
		started("other", "a", -9, 0, 70);
		started("other", "a", 0, 70, 70);
		assertThat(select("select * from workhorse.recent_starts('q', 'a', 10000, ?)", NOW).row()).containsExactly(6,
				at(1));
	}

	@Test
	void logStaysInOrderWhenTheClockIsSetBack() {
		started("q", "", 5, 0, 1);
		started("q", "a", 5, 0, 2);
		select("select workhorse.count_starts('q', '{a}', 9, 1000, 9, 1000)");
		assertThat(select("select total from workhorse.last_start('q', '')").value()).isEqualTo(2);
		assertThat(select("select total from workhorse.last_start('q', 'a')").value()).isEqualTo(3);
	}

	@Test
	void lateStartsMoveToNowForTheQueueAndTheGivenKeys() {
		started("q", "", -5, 0, 1);
		started("q", "a", -6, 0, 2);
		started("q", "a", -5, 2, 3);
		started("q", "a", 1, 5, 4);
		started("q", "b", -5, 0, 5);
		started("other", "a", -5, 0, 6);
		postponeStarts();
		assertThat(select("select at from workhorse.start_log order by starts").column()).containsExactly(NOW, at(-6),
				NOW, at(1), at(-5), at(-5));
		assertThat(select("select keep_until from workhorse.start_log where starts = 3").value()).isEqualTo(at(10));
	}

	@Test
	void lateStartsMoveUnderTheLocksOfClaims() {
		assertThat(seenDuring(this::postponeStarts,
				"select pg_try_advisory_xact_lock(workhorse.limit_lock('q', key)) from unnest(array[null, 'a', 'b']) as key")
			.column()).containsExactly(false, false, true);
	}

	@Test
	void ratesOfSchemaVersionOneAreAdoptedAsFarAsTheyAreUsed() {
		execute("""
				insert into workhorse.start_rate (queue, concurrency_key, full_at)
				values ('q', '', ?), ('q', 'over', ?), ('q', 'rested', ?), ('other', '', ?)""", at(5), at(500), at(-50),
				at(5));
		adopt().with("starts_per_key", 3).with("period_ms_per_key", 20_000).run();
		assertThat(select("select concurrency_key || '=' || starts from workhorse.start_log").column())
			.containsExactlyInAnyOrder("=4", "over=3");
		assertThat(select("select queue from workhorse.start_rate").column()).containsExactly("other");
	}

	@Test
	void rateThatThisNodeDoesNotHaveIsDropped() {
		execute("insert into workhorse.start_rate (queue, concurrency_key, full_at) values ('q', 'a', ?)", at(5));
		adopt().run();
		assertThat(this.database.count("start_log") + this.database.count("start_rate")).isZero();
	}

	@Test
	void openKeyHasAReadyJobAndRateLeft() {
		Stream.of("open", "used").forEach((key) -> job("concurrency_key = ?", key));
		job("concurrency_key = 'elsewhere', queue = 'other'");
		started("q", "open", -1, 0, 1);
		started("q", "used", -1, 0, 2);
		assertThat(openKeys().with("keys", List.of("open", "used", "elsewhere", "empty")).run().value("keys"))
			.isEqualTo(List.of("open"));
	}

	@Test
	void keyWhoseStartsHaveExpiredSinceTheLastLookIsChecked() {
		Stream.of("before", "since", "elsewhere", "later")
			.forEach((key) -> job("concurrency_key = ?, run_at = ?", key, at(-99)));
		started("q", "before", -15, 0, 1);
		started("q", "since", -10, 0, 1);
		started("other", "elsewhere", -10, 0, 1);
		started("q", "later", -9, 0, 1);
		assertThat(openKeys().with("since", at(-5)).run().value("keys")).isEqualTo(List.of("since"));
	}

	@Test
	void keyOfAJobThatBecameDueShortlyBeforeTheLastLookIsChecked() {
		job("concurrency_key = 'old', run_at = ?", at(-16));
		job("concurrency_key = 'new', run_at = ?, priority = -1", at(-15));
		assertThat(openKeys().with("since", at(-5)).run().value("keys")).isEqualTo(List.of("new"));
	}

	@Test
	void sliceContinuesAfterItsLastKeyAtAllPriorities() {
		job("concurrency_key = 'a'");
		job("concurrency_key = 'aa', queue = 'other'");
		job("concurrency_key = 'b', priority = 1");
		job("concurrency_key = 'c'");
		assertThat(openKeys().with("after_key", "a").with("slice", 1).run().row("keys", "last_key", "visited"))
			.containsExactly(List.of("b"), "b", 1);
		assertThat(openKeys().with("after_key", "c").with("slice", 5).run().row("last_key", "visited"))
			.containsExactly(null, 1);
	}

	@Test
	void nextExpiryIsThatOfTheQueueOrTheLastOneThatWasRead() {
		started("q", "a", -10, 0, 1);
		started("other", "a", -9, 0, 1);
		started("other", "a", -5, 1, 1);
		assertThat(openKeys().run().value("next_expiry")).isEqualTo(at(5));
		started("q", "a", -7, 1, 1);
		assertThat(openKeys().run().value("next_expiry")).isEqualTo(at(3));
	}

	private void started(String queue, String key, int time, int earlier, int starts) {
		execute("""
				insert into workhorse.start_log (queue, concurrency_key, at, earlier, starts, keep_until)
				values (?, ?, ?, ?, ?, ?)""", queue, key, at(time), earlier, starts, at(time + 10));
	}

	private void postponeStarts() {
		statement("worker/claim/postpone-starts").with("queue", "q")
			.with("keys", List.of("a"))
			.with("since", at(-5))
			.run();
	}

	private Call adopt() {
		return statement("worker/claim/adopt-rates").with("queue", "q").with("starts", 8).with("period_ms", 10_000);
	}

	private Call openKeys() {
		return statement("worker/claim/find-open-keys").with("queue", "q")
			.with("starts", 2)
			.with("span_ms", 10_000)
			.with("keys", List.of())
			.with("since", "infinity")
			.with("after_key", "")
			.with("slice", 0)
			.with("max_keys", 50);
	}

}
