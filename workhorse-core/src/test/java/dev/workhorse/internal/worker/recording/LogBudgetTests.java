package dev.workhorse.internal.worker.recording;

import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;

import dev.workhorse.internal.loop.NodeClock;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link LogBudget}.
 */
class LogBudgetTests {

	private final LogBudget budget = new LogBudget(1, Duration.ofHours(1));

	@ParameterizedTest
	@ValueSource(ints = { 1, 50, 100_000 })
	void outageLogsFewLinesThatCountEveryFailure(int topics) {
		long lines = IntStream.range(0, 100_000).filter((i) -> this.budget.admit("type " + i % topics, "")).count();
		assertThat(lines).isEqualTo(Math.min(topics, LogBudget.MAX_TOPICS));
		NodeClock.advance(LogBudget.WINDOW);
		List<String> summaries = this.budget.endWindow(false);
		assertThat(summaries).hasSizeLessThanOrEqualTo(LogBudget.MAX_SUMMARY_LINES + 1);
		long counted = summaries.stream()
			.mapToLong((line) -> Long.parseLong(line.replaceAll(".*: | more.*", "")))
			.sum();
		assertThat(lines + counted).isEqualTo(100_000);
	}

	@Test
	void firstLineOfATopicIsWrittenAlthoughOthersHaveUsedTheTotal() {
		LogBudget letters = new LogBudget(10, LogBudget.WINDOW);
		assertThat(IntStream.range(0, 36).filter((i) -> letters.admit("type " + i % 3, ""))).hasSize(30);
		assertThat(letters.admit("fourth", "")).isTrue();
		assertThat(letters.admit("fourth", "")).isFalse();
		assertThat(letters.admit("fourth", "another bug")).isTrue();
	}

	@Test
	void topicsThatGoOnShareTheTotalUntilTheyHaveHadNoLineForAnHour() {
		LogBudget letters = new LogBudget(10, LogBudget.WINDOW);
		assertThat(linesAfter(Duration.ZERO, letters)).isEqualTo(50);
		assertThat(linesAfter(LogBudget.WINDOW, letters)).isEqualTo(LogBudget.MAX_LINES_PER_WINDOW);
		assertThat(linesAfter(Duration.ofHours(1), letters)).isEqualTo(50);
	}

	private static long linesAfter(Duration time, LogBudget budget) {
		NodeClock.advance(time);
		budget.endWindow(true);
		return IntStream.range(0, 50).filter((i) -> budget.admit("type " + i, "")).count();
	}

	@Test
	void suppressedTopicGetsItsLineInTheNextWindow() {
		IntStream.range(0, LogBudget.MAX_TOPICS).forEach((i) -> this.budget.admit("type " + i, ""));
		assertThat(this.budget.endWindow(false)).isEmpty();
		assertThat(this.budget.admit("late", "")).isFalse();
		NodeClock.advance(LogBudget.WINDOW);
		assertThat(this.budget.endWindow(false)).hasSize(1);
		assertThat(this.budget.admit("late", "")).isTrue();
	}

	@Test
	void topicGetsItsLineAgainAfterItsPeriod() {
		assertThat(this.budget.admit("mail", "")).isTrue();
		assertThat(this.budget.admit("mail", "")).isFalse();
		NodeClock.advance(Duration.ofHours(1));
		assertThat(this.budget.admit("mail", "")).isTrue();
	}

}
