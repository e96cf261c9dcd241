package dev.workhorse.internal.event;

import java.util.Collections;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import dev.workhorse.internal.worker.AbstractStatementTests;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The functions that find the event for a wait, and the waits for an event.
 */
class AwaitedEventsIntegrationTests extends AbstractStatementTests {

	private static final String FILTER = "{\"/id\": 1}";

	private static final String MATCHING = "{\"id\": 1}";

	@ParameterizedTest
	@CsvSource({ "0, true", "8, true", "8, false" })
	void firstEventIsTheEarliestMatchThatTheJobHasNotReceived(int otherEvents, boolean dispatched) {
		UUID job = job();
		others(otherEvents);
		event("paid", MATCHING, -100, dispatched);
		event("sent", MATCHING, -9, dispatched);
		await(job, "earlier", "ended_at = since, event_id = '%s'".formatted(event("paid", MATCHING, -8, dispatched)));
		await(job, "open", "ended_at = null");
		event("paid", MATCHING, -5, dispatched);
		UUID first = event("paid", MATCHING, -7, dispatched);
		await(job(), "foreign", "ended_at = since, event_id = '%s'".formatted(first));
		assertThat(firstEvent(job, FILTER)).isEqualTo(first);
	}

	@ParameterizedTest
	@CsvSource({ "-5, true", "-5, false", "-4, true", "-4, false" })
	void pendingAndDispatchedEventsShareOneOrder(int secondAt, boolean firstIsDispatched) {
		others(8);
		UUID first = event("paid", MATCHING, -5, firstIsDispatched);
		event("paid", MATCHING, secondAt, !firstIsDispatched);
		assertThat(firstEvent(job(), FILTER)).isEqualTo(first);
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void payloadThatOnlyContainsTheValueDoesNotMatch(boolean dispatched) {
		others(8);
		event("paid", "{\"ids\": [1, 2]}", -5, dispatched);
		assertThat(firstEvent(job(), "{\"/ids\": [1]}")).isNull();
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', value = { "{\"/items/0\": 1} | {\"items\": [1]}",
			"{\"/items/0\": 1} | {\"items\": {\"0\": 1}}", "{\"/items/-1\": 1} | {\"items\": [2, 1]}",
			"{\"/a~1b/c~01\": 1} | {\"a/b\": {\"c~1\": 1}}", "{\"/items\": []} | {\"items\": []}",
			"{\"/a\": {\"b\": 1}} | {\"a\": {\"@workhorse:b\": \"int\", \"b\": 1}}",
			"{\"/a\": {\"rather long name\": 1}} | {\"a\": {\"@workhorse:\": \"x\", \"rather long name\": 1}}" })
	void eventAndWaitFindEachOtherByAnyKindOfPointer(String filter, String payload) {
		others(8);
		UUID job = job();
		await(job, "wait", "filter = '%s'".formatted(filter));
		UUID expected = event("paid", payload, -5, true);
		assertThat(firstEvent(job, filter)).isEqualTo(expected);
		assertThat(awaiting(payload)).containsExactly(job);
	}

	/** The index has the values of an array only up to 16 elements. */
	@ParameterizedTest
	@CsvSource(delimiter = '|',
			value = { "{\"/0\": 1} | [1, %s]", "{\"/a/-1\": 1} | {\"a\": [%s, 1]}",
					"{\"/a/0\": null} | {\"a\": [null, %s]}", "{\"/a/0/b\": 1} | {\"a\": [{\"b\": 1}, %s]}",
					"{\"/a/0/0\": 1} | {\"a\": [[1], %s]}", "{\"/a/0/0\": 1} | {\"a\": [[1, %s]]}",
					"{\"/a/0/0\": 1} | {\"a\": [{\"0\": 1}, %s]}", "{\"/a/0\": {}} | {\"a\": [{}, %s]}",
					"{\"/a/0\": 1, \"/a/1\": 0, \"/id\": 2} | {\"a\": [1, %s], \"id\": 2}",
					"{\"/a\": [1, %s]} | {\"a\": [1, %s]}" })
	void waitFindsAValueInAnArrayOfAnyLength(String filter, String payload) {
		others(8);
		int emittedAt = -5;
		for (int otherElements : List.of(1, 15, 16, 200)) {
			String zeros = String.join(", ", Collections.nCopies(otherElements, "0"));
			UUID earliest = event("paid", payload.formatted(zeros), emittedAt--, true);
			assertThat(firstEvent(job(), filter.replace("%s", zeros))).isEqualTo(earliest);
		}
	}

	@Test
	void manyAmbiguousPointersMakeFewPatterns() {
		String filter = IntStream.range(0, 8)
			.mapToObj("\"/m%d/0\": 1"::formatted)
			.collect(Collectors.joining(",", "{", "}"));
		assertThat(select("select cardinality(workhorse.filter_patterns(?, 1))", filter).value()).isEqualTo(27);
	}

	@Test
	void eventFindsTheOpenWaitsOfEverySetOfPointersThatItMatches() {
		List<UUID> jobs = Stream.generate(this::job).limit(7).toList();
		await(jobs.get(0), "wait", "filter = '{}'");
		await(jobs.get(1), "wait", "emitted_from = '%s'".formatted(NOW));
		await(jobs.get(2), "wait", "ended_at = since");
		await(jobs.get(3), "wait", "event = 'sent'");
		await(jobs.get(4), "wait", "emitted_from = '%s'".formatted(at(1)));
		await(jobs.get(5), "wait", "filter = '{\"/id\": 2}'");
		await(jobs.get(6), "wait", "filter = '{\"/missing\": null}'");
		assertThat(awaiting(MATCHING)).containsExactlyInAnyOrder(jobs.get(0), jobs.get(1));
	}

	@Test
	void onlyOpenWaitsOfTheSuspendedAttemptCount() {
		UUID job = job();
		await(job, "earlier", "fence = 6");
		await(job, "ended", "ended_at = since");
		awaitChild(job, "finished", finished("succeeded"));
		await(job(), "foreign", "fence = 7");
		await(job(), "another", "fence = 7");
		assertThat(stillWaits(job)).isEqualTo(false);
		await(job, "open", "fence = 7");
		assertThat(stillWaits(job)).isEqualTo(true);
		event("paid", MATCHING, -5, true);
		assertThat(stillWaits(job)).isEqualTo(false);
	}

	@Test
	void checkOfChildrenBeginsAtTheLastLiveOneAndWrapsAround() {
		UUID job = job();
		awaitChild(job, "a", finished("succeeded"));
		awaitChild(job, "b", job());
		awaitChild(job, "c", finished("succeeded"));
		awaitChild(job, "d", job());
		assertThat(whileLocked("select from workhorse.job_wait for update", () -> stillWaits(job))).isEqualTo(true);
		assertThat(cursors()).containsExactly(null, null, null, null);
		stillWaits(job);
		assertThat(cursors()).containsExactly("b", null, null, null);
		execute("update workhorse.job_wait set check_from = 'c' where name = 'a'");
		stillWaits(job);
		assertThat(cursors().get(0)).isEqualTo("d");
		execute("update workhorse.job_wait set child_id = ? where name = 'd'", finished("succeeded"));
		assertThat(stillWaits(job)).isEqualTo(true);
		assertThat(cursors().get(0)).isEqualTo("b");
	}

	@Test
	void onlyASignalHasASignalName() {
		assertThat(select("""
				select workhorse.signal_name(name)
				from unnest(array['workhorse.signal/1/a/b', 'my.workhorse.signal/1/a', 'workhorse-signal/1/a']) as
				  name""").column()).containsExactly("a/b", null, null);
	}

	@Test
	void cursorMovesOnlyToAChildAndOnlyInTheFirstWaitOfItsJob() {
		UUID job = job();
		UUID other = job();
		awaitChild(other, "a", job());
		awaitChild(other, "0", job());
		awaitChild(job, "a", finished("succeeded"));
		await(job, "b", "ended_at = null");
		stillWaits(job);
		assertThat(cursors()).containsOnlyNulls();
		awaitChild(job, "aa", job());
		whileLocked("select from workhorse.job_wait where name = 'a' and job_id = '%s' for update".formatted(job),
				() -> stillWaits(job));
		assertThat(cursors()).containsOnlyNulls();
		stillWaits(job);
		assertThat(select("select job_id, name from workhorse.job_wait where check_from = 'aa'").row())
			.containsExactly(job, "a");
	}

	private void others(int count) {
		IntStream.range(0, count).forEach((i) -> event("paid", "{}", -50, true));
	}

	private UUID event(String name, String payload, int emittedAt, boolean dispatched) {
		UUID id = newId();
		execute("insert into workhorse.event (id, name, payload, emitted_at, dispatched_at) values (?, ?, ?, ?, ?)", id,
				name, payload, at(emittedAt), (dispatched) ? NOW : null);
		return id;
	}

	private void await(UUID job, String name, String assignments) {
		execute("""
				insert into workhorse.job_wait (job_id, name, kind, seq, fence, since, event, filter, emitted_from)
				values (?, ?, 'event', 1, ?, ?, 'paid', ?, ?)""", job, name, FENCE, NOW, FILTER, at(-50));
		execute("update workhorse.job_wait set %s where job_id = ? and name = ?".formatted(assignments), job, name);
	}

	private void awaitChild(UUID job, String name, UUID child) {
		execute("""
				insert into workhorse.job_wait (job_id, name, kind, seq, fence, since, child_id)
				values (?, ?, 'child', 1, ?, ?, ?)""", job, name, FENCE, NOW, child);
	}

	private Object firstEvent(UUID job, String filter) {
		return select("select workhorse.first_event(?, 'paid', ?, ?)", job, filter, at(-50)).value();
	}

	private List<Object> awaiting(String payload) {
		return select("select * from workhorse.jobs_awaiting('paid', ?, ?)", payload, NOW).column();
	}

	private Object stillWaits(UUID job) {
		return select("select workhorse.still_waits(?, ?)", job, FENCE).value();
	}

	private List<Object> cursors() {
		return select("select check_from from workhorse.job_wait order by name").column();
	}

}
