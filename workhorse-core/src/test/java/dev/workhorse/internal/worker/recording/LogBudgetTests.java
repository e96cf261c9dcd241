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
		assertThat(lines).isEqualTo(Math.min(topics, LogBudget.MAX_LINES));
		NodeClock.advance(LogBudget.WINDOW);
		List<String> summaries = this.budget.endWindow(false);
		assertThat(summaries).hasSizeLessThanOrEqualTo(LogBudget.MAX_SUMMARIES + 1);
		long counted = summaries.stream()
			.mapToLong((line) -> Long.parseLong(line.replaceAll(".*: | more.*", "")))
			.sum();
		assertThat(lines + counted).isEqualTo(100_000);
	}

	@Test
	void topicThatFoundNoRoomGetsItsLineInTheNextWindow() {
		IntStream.range(0, LogBudget.MAX_LINES).forEach((i) -> this.budget.admit("type " + i, ""));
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
