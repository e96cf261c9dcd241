package dev.workhorse.internal.worker.claim;

import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

import dev.workhorse.internal.json.JsonText;
import dev.workhorse.internal.worker.AbstractStatementTests;
import dev.workhorse.internal.worker.claim.ConcurrencyKeyScanCursor.Slice;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests {@code search_keys} in a queue whose keys may run two jobs, and start two in ten
 * seconds.
 */
class SearchKeysIntegrationTests extends AbstractStatementTests {

	@Test
	void openKeyHasAReadyJobOfAHandledTypeAndCapacityLeft() {
		Stream.of("open", "used", "full").forEach((key) -> job("concurrency_key = ?", key));
		job("concurrency_key = 'elsewhere', queue = 'other'");
		job("concurrency_key = 'foreign', type = 'unknown'");
		Stream.of("open", "full", "full").forEach((key) -> running("concurrency_key = ?", key));
		started("q", "open", -1, 0, 1);
		started("q", "used", -1, 0, 2);
		KeyReport others = search("keys: [`open`, `full`, `elsewhere`, `foreign`, `empty`]");
		assertThat(others).extracting(KeyReport::keys, KeyReport::rateBlocksKey)
			.containsExactly(List.of("open"), false);
		assertThat(search("keys: [`used`]")).extracting(KeyReport::keys, KeyReport::rateBlocksKey)
			.containsExactly(List.of(), true);
	}

	@Test
	void keysAreSortedAndTooManyAreNone() {
		Stream.of("b", "a").forEach((key) -> job("concurrency_key = ?", key));
		assertThat(search("keys: [`b`, `a`, `b`], max_keys: 2").keys()).containsExactly("a", "b");
		assertThat(search("keys: [`b`, `a`], max_keys: 1").keys()).isNull();
	}

	@Test
	void keyWhoseStartsHaveExpiredSinceTheLastLookIsChecked() {
		Stream.of("before", "since", "elsewhere", "later").forEach((key) -> job("concurrency_key = ?", key));
		started("q", "before", -15, 0, 1);
		started("q", "since", -10, 0, 1);
		started("other", "elsewhere", -10, 0, 1);
		started("q", "later", -9, 0, 1);
		assertThat(search("expired_since: `%s`".formatted(at(-5))).keys()).containsExactly("since");
	}

	@Test
	void keyOfAJobThatHasBecomeDueIsChecked() {
		job("concurrency_key = 'old', run_at = ?", at(-6));
		job("concurrency_key = 'new', run_at = ?, priority = -1", at(-5));
		assertThat(search("due_since: `%s`".formatted(at(-5))).keys()).containsExactly("new");
	}

	@Test
	void knownRanksAreReadBesideThoseThatHaveJobs() {
		Stream.of(-4, 2, 7).forEach((priority) -> job("concurrency_key = 'a', priority = ?", priority));
		assertThat(search("ranks: [-2, 0]").ranks()).containsExactly(-7, -2, 0, 4);
	}

	@Test
	void sliceContinuesAfterItsLastKeyAndThenAtTheNextPriority() {
		job("concurrency_key = 'a', priority = 1");
		job("concurrency_key = 'c', priority = 1");
		job("concurrency_key = 'aa', queue = 'other'");
		job("concurrency_key = 'b'");
		job("concurrency_key = 'd'");
		assertThat(search("after_rank: -1, after_key: `a`, slice: 2")).extracting(KeyReport::keys, KeyReport::slice)
			.containsExactly(List.of("b", "c"), new Slice(2, 0, "b"));
		assertThat(search("after_rank: 0, after_key: `b`, slice: 2").slice()).isEqualTo(new Slice(1, 0, "d"));
	}

	@Test
	void nextExpiryIsThatOfTheQueueOrTheLastOneThatWasRead() {
		started("q", "a", -10, 0, 1);
		started("other", "a", -9, 0, 1);
		started("other", "a", -5, 1, 1);
		assertThat(search("").untilExpiry()).isEqualTo(Duration.ofSeconds(5));
		started("q", "a", -7, 1, 1);
		assertThat(search("").untilExpiry()).isEqualTo(Duration.ofSeconds(3));
	}

	private void started(String queue, String key, int time, int earlier, int starts) {
		execute("""
				insert into workhorse.start_log (queue, concurrency_key, at, earlier, starts, keep_until)
				values (?, ?, ?, ?, ?, ?)""", queue, key, at(time), earlier, starts, at(time + 10));
	}

	/** Search with the given members, whose texts stand in backticks. */
	private KeyReport search(String members) {
		String json = "{%s}".formatted(members.replaceAll("([a-z_]+): ", "`$1`: ").replace('`', '"'));
		return KeyReport.of(JsonText.read(this.database.jdbc().queryForObject("""
				select report
				from workhorse.search_keys(('q', '{}', 1, 2, 2, 10000, false), '{}', '{
				  "types": ["work"], "keys": [], "max_keys": 50, "due_since": "infinity", "expired_since": "infinity",
				  "slice": 0, "after_rank": -32768, "after_key": ""
				}' || cast(? as jsonb))""", String.class, json)));
	}

}
