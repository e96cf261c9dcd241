package dev.workhorse.internal.worker.claim;

import java.util.List;

import dev.workhorse.internal.worker.AbstractStatementTests;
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

}
