package dev.workhorse.internal.setup;

import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import org.slf4j.helpers.FormattingTuple;
import org.slf4j.helpers.MessageFormatter;

/**
 * Collects the set-up warnings of one node. Each warning is logged once and kept for the
 * web page. The texts are stored in every job store of the node, and erasing a job's
 * personal data does not touch them. So they must contain no payloads, keys or secrets,
 * and only names from the code or its configuration.
 */
public final class SetupWarnings {

	/**
	 * The max number of distinct subjects (what a warning is about, such as a job type)
	 * per kind of warning, because subjects may come from requests or stored JSON.
	 * Warnings about further subjects are dropped.
	 */
	static final int MAX_SUBJECTS_PER_KIND = 100;

	static final int MAX_LISTED_PER_KIND = 5;

	static final int MAX_TEXT_LENGTH = 1_000;

	/**
	 * The sequence number of the latest warning that is shared by all nodes in this JVM.
	 */
	private static final AtomicLong lastSharedSequence = new AtomicLong();

	/**
	 * The latest warnings from code that belongs to no particular node, such as a codec.
	 * Each has a sequence number, so that a node lists only those reported after it was
	 * created.
	 */
	private static final Map<Entry, Long> sequenceBySharedWarning = new ConcurrentHashMap<>();

	private final Map<SetupWarning, Map<String, String>> textsByKindAndSubject = new EnumMap<>(SetupWarning.class);

	private final Set<SetupWarnings> includedCollectors = new CopyOnWriteArraySet<>();

	/**
	 * The sequence number of the latest JVM-wide warning when this collector was created.
	 * It lists only later ones.
	 */
	private final long sharedSequenceAtCreation = lastSharedSequence.get();

	private final boolean sharesWithAllNodes;

	public SetupWarnings() {
		this(false);
	}

	private SetupWarnings(boolean sharesWithAllNodes) {
		this.sharesWithAllNodes = sharesWithAllNodes;
	}

	/**
	 * Create a collector for code that belongs to no node, such as a codec. Each of its
	 * warnings is listed by every node that exists in this JVM when the warning is
	 * reported.
	 */
	public static SetupWarnings shared() {
		return new SetupWarnings(true);
	}

	/**
	 * Wrap a message argument so that it is logged, but not stored. Use this for text
	 * that may contain job data or identify a user, such as the name of a step, a
	 * schedule or a tenant's store.
	 */
	public static Object logOnly(@Nullable String argument) {
		return new LogOnly(argument);
	}

	/**
	 * Report a warning, unless it has been reported with the same text.
	 * @param format a format of SLF4J
	 */
	public void report(SetupWarning warning, String format, @Nullable Object... arguments) {
		reportOnce(warning, MessageFormatter.arrayFormat(format, arguments).getMessage(), format, arguments);
	}

	/**
	 * Report a warning, unless it has been reported for the same subject.
	 * @param subject what the warning is about, such as a job type
	 * @param format a format of SLF4J. An exception after its arguments is only logged.
	 */
	public void reportOnce(SetupWarning warning, String subject, String format, @Nullable Object... arguments) {
		FormattingTuple message = MessageFormatter.arrayFormat(format, arguments);
		Object[] storable = Stream.of(arguments).map((each) -> (each instanceof LogOnly) ? "..." : each).toArray();
		String text = shorten(MessageFormatter.arrayFormat(format, storable).getMessage());
		if (add(warning, subject, text)) {
			if (this.sharesWithAllNodes) {
				shareWithAllNodes(new Entry(warning.label(), text));
			}
			LoggerFactory.getLogger(warning.loggerName()).warn(message.getMessage(), message.getThrowable());
		}
	}

	/**
	 * Withdraw the warnings of a kind, except those about the given subjects.
	 */
	public synchronized void retainOnly(SetupWarning warning, Collection<String> subjects) {
		Map<String, String> known = this.textsByKindAndSubject.get(warning);
		if (known != null) {
			known.keySet().retainAll(subjects);
		}
	}

	private static String shorten(String text) {
		return (text.codePointCount(0, text.length()) <= MAX_TEXT_LENGTH) ? text
				: text.substring(0, text.offsetByCodePoints(0, MAX_TEXT_LENGTH - 3)) + "...";
	}

	private synchronized boolean add(SetupWarning warning, String subject, String text) {
		Map<String, String> known = this.textsByKindAndSubject.computeIfAbsent(warning,
				(name) -> new LinkedHashMap<>());
		return known.size() < MAX_SUBJECTS_PER_KIND && known.putIfAbsent(subject, text) == null;
	}

	private static void shareWithAllNodes(Entry entry) {
		long number = lastSharedSequence.incrementAndGet();
		sequenceBySharedWarning.put(entry, number);
		sequenceBySharedWarning.values().removeIf((earlier) -> earlier <= number - 10L * MAX_SUBJECTS_PER_KIND);
	}

	/**
	 * List the warnings of another source too, including those that it reports later.
	 */
	public void include(SetupWarnings other) {
		this.includedCollectors.add(other);
	}

	/**
	 * List the first few messages of each kind of warning whose logger is enabled,
	 * followed by the number of omitted messages.
	 */
	public List<Entry> list() {
		List<Entry> entries = new ArrayList<>();
		for (SetupWarning warning : SetupWarning.values()) {
			if (!LoggerFactory.getLogger(warning.loggerName()).isWarnEnabled()) {
				continue;
			}
			List<String> all = textsFromAllSources(warning).distinct().toList();
			all.stream().limit(MAX_LISTED_PER_KIND).forEach((text) -> entries.add(new Entry(warning.label(), text)));
			if (all.size() > MAX_LISTED_PER_KIND) {
				entries.add(new Entry(warning.label(), "The log has " + (all.size() - MAX_LISTED_PER_KIND) + " more."));
			}
		}
		return entries;
	}

	private Stream<String> textsFromAllSources(SetupWarning warning) {
		return Stream.concat(Stream.concat(textsReportedHere(warning).stream(), jvmWideTexts(warning)),
				this.includedCollectors.stream().flatMap((other) -> other.textsFromAllSources(warning)));
	}

	private synchronized List<String> textsReportedHere(SetupWarning warning) {
		return List.copyOf(this.textsByKindAndSubject.getOrDefault(warning, Map.of()).values());
	}

	private Stream<String> jvmWideTexts(SetupWarning warning) {
		return sequenceBySharedWarning.entrySet()
			.stream()
			.filter((each) -> each.getValue() > this.sharedSequenceAtCreation
					&& each.getKey().name().equals(warning.label()))
			.sorted(Map.Entry.comparingByValue())
			.map((each) -> each.getKey().text());
	}

	/**
	 * A message argument that appears in the log, but is left out of the stored warning.
	 */
	private record LogOnly(@Nullable String argument) {

		@Override
		public String toString() {
			return String.valueOf(this.argument);
		}

	}

	/**
	 * A reported warning.
	 *
	 * @param name the label of a {@link SetupWarning}, possibly of a later release
	 * @param text describes the problem and its fix
	 */
	public record Entry(String name, String text) {

	}

}
