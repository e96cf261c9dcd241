package dev.workhorse.internal.worker.recording;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import dev.workhorse.internal.loop.NodeClock;

/**
 * Limits the lines of one log level, for each topic (such as one error of one job type)
 * and in total, and counts the lines that it suppresses. The first line of a new topic
 * may exceed the usual total, so an outage cannot hide another bug.
 */
final class LogBudget {

	/**
	 * The period for which log lines are counted against the total limit, and after which
	 * the suppressed lines are summarized.
	 */
	static final Duration WINDOW = Duration.ofMinutes(1);

	static final int MAX_LINES_PER_WINDOW = 30;

	static final int MAX_SUMMARY_LINES = 10;

	/**
	 * The maximum number of topics (kinds of log message) to track. It is also the total
	 * of lines per period up to which the first line of a new topic is still logged.
	 */
	static final int MAX_TOPICS = 1_000;

	/**
	 * After this time, a kind of log message (a topic) that has not been logged counts as
	 * new again. The first line of a new topic is logged even if the usual limit on the
	 * total number of lines is reached.
	 */
	private static final Duration FORGET_TOPIC_AFTER = Duration.ofHours(1);

	/**
	 * How many lines one kind of log message (a topic) may write per
	 * {@code topicLimitPeriod}.
	 */
	private final int linesPerTopic;

	private final Duration topicLimitPeriod;

	/**
	 * The recent line counts, by the kind of log message (topic) joined with the text
	 * that tells its cases apart (variant), such as the fingerprint of an error.
	 */
	private final Map<String, TopicLineCount> lineCountsByTopicVariant = new LinkedHashMap<>() {

		@Override
		protected boolean removeEldestEntry(Map.Entry<String, TopicLineCount> eldest) {
			return size() > MAX_TOPICS;
		}

	};

	private final Map<String, Long> suppressedLinesByTopic = new HashMap<>();

	private long totalSuppressedLines;

	private int linesInWindow;

	private long windowStart = NodeClock.nanos();

	LogBudget(int linesPerTopic, Duration period) {
		this.linesPerTopic = linesPerTopic;
		this.topicLimitPeriod = period;
	}

	/**
	 * Whether a line may be logged now.
	 * @param topic what happened, worded as it should appear in the summary of suppressed
	 * lines
	 * @param variant distinguishes cases of one topic, each of which has its own limit
	 */
	synchronized boolean admit(String topic, String variant) {
		long now = NodeClock.nanos();
		TopicLineCount usage = this.lineCountsByTopicVariant.get(topic + variant);
		boolean first = usage == null || now - usage.since() >= FORGET_TOPIC_AFTER.toNanos();
		if (usage == null || now - usage.since() >= this.topicLimitPeriod.toNanos()) {
			usage = new TopicLineCount(now, 0);
		}
		if (this.linesInWindow < ((first) ? MAX_TOPICS : MAX_LINES_PER_WINDOW) && usage.lines() < this.linesPerTopic) {
			this.linesInWindow++;
			this.lineCountsByTopicVariant.put(topic + variant, new TopicLineCount(usage.since(), usage.lines() + 1));
			return true;
		}
		this.totalSuppressedLines++;
		if (this.suppressedLinesByTopic.size() < MAX_TOPICS || this.suppressedLinesByTopic.containsKey(topic)) {
			this.suppressedLinesByTopic.merge(topic, 1L, Long::sum);
		}
		return false;
	}

	/**
	 * Start a new period for counting log lines, if the current period (window) is over.
	 * @param early whether to begin a new window even if the current one is not over
	 * @return summaries of the suppressed lines, the most frequent first
	 */
	synchronized List<String> endWindow(boolean early) {
		long now = NodeClock.nanos();
		if (!early && now - this.windowStart < WINDOW.toNanos()) {
			return List.of();
		}
		long seconds = Math.max(1, Duration.ofNanos(now - this.windowStart).toSeconds());
		List<Map.Entry<String, Long>> frequent = this.suppressedLinesByTopic.entrySet()
			.stream()
			.sorted(Map.Entry.<String, Long>comparingByValue().reversed())
			.limit(MAX_SUMMARY_LINES)
			.toList();
		List<String> summaries = new ArrayList<>();
		frequent
			.forEach((each) -> summaries.add("%s: %d more in %d s".formatted(each.getKey(), each.getValue(), seconds)));
		long others = this.totalSuppressedLines - frequent.stream().mapToLong(Map.Entry::getValue).sum();
		if (others > 0) {
			summaries.add("Other job types and errors: %d more in %d s".formatted(others, seconds));
		}
		this.suppressedLinesByTopic.clear();
		this.totalSuppressedLines = 0;
		this.linesInWindow = 0;
		this.windowStart = now;
		return summaries;
	}

	/**
	 * How many lines of one kind of log message were written since a time, given in
	 * nanoseconds of the node's clock.
	 */
	private record TopicLineCount(long since, int lines) {
	}

}
