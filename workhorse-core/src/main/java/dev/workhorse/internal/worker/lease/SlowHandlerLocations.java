package dev.workhorse.internal.worker.lease;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.workhorse.internal.api.PrintableText;
import dev.workhorse.internal.handler.CurrentCall;
import dev.workhorse.internal.worker.attempt.Attempt;
import org.jspecify.annotations.Nullable;

/**
 * Finds the line of code at which each slow handler of this node currently is, so that
 * any node can show it to operators. Such a location is made only from class names,
 * method names and line numbers, and is only displayed.
 */
final class SlowHandlerLocations {

	/** A handler is reported as slow once it has run this long. */
	static final Duration REPORT_AFTER = Duration.ofSeconds(30);

	/** The number of stacks is limited, because reading one pauses its thread. */
	private static final int MAX_STACK_TRACES_TO_READ = 50;

	private static final int MAX_LOCATION_LENGTH = 200;

	private static final List<String> FRAMEWORK_PACKAGES = List.of("java.", "jdk.", "sun.", "kotlin.",
			"org.springframework.", "dev.workhorse.");

	private SlowHandlerLocations() {
	}

	/**
	 * Count the given attempts by queue, job type and the code location of their handler.
	 * The location is read only for the oldest handler calls, and is empty for the
	 * others.
	 * @return the counts as JSON text, {@code null} for no attempts
	 */
	static @Nullable String countByLocationAsJson(List<Attempt> attempts) {
		if (attempts.isEmpty()) {
			return null;
		}
		IdentityHashMap<List<Attempt>, String> places = new IdentityHashMap<>();
		Map<CallGroupKey, List<Attempt>> groups = new LinkedHashMap<>();
		for (Attempt attempt : oldestFirst(attempts)) {
			String place = places.computeIfAbsent(attempt.thread().attemptsInHandlerCall(),
					(call) -> (places.size() < MAX_STACK_TRACES_TO_READ) ? codeLocation(attempt.thread().stack()) : "");
			groups
				.computeIfAbsent(new CallGroupKey(attempt.queue(), attempt.type(), place), (group) -> new ArrayList<>())
				.add(attempt);
		}
		ArrayNode json = JsonNodeFactory.instance.arrayNode();
		groups.forEach((group, members) -> json.addObject()
			.put("queue", group.queue())
			.put("type", group.type())
			.put("place", group.place())
			.put("jobs", members.size())
			.put("replaced",
					members.stream().filter((attempt) -> attempt.thread().isReplacedByAnotherThread()).count()));
		return json.toString();
	}

	// The ages are read once, because they must not change during the sort.
	private static List<Attempt> oldestFirst(List<Attempt> attempts) {
		return attempts.stream()
			.map((attempt) -> Map.entry(attempt, attempt.sinceClaim()))
			.sorted(Map.Entry.comparingByValue(Comparator.reverseOrder()))
			.map(Map.Entry::getKey)
			.toList();
	}

	/**
	 * Name the innermost line in the handler's own packages, and what it has called, as
	 * in {@code Provider.render:75, in an HTTP call}.
	 */
	static String codeLocation(StackTraceElement[] stack) {
		List<StackTraceElement> frames = Arrays.stream(stack)
			.takeWhile((frame) -> !frame.getClassName().equals(CurrentCall.class.getName()))
			.toList();
		String own = applicationPackagePrefix(frames);
		// Skip generated classes, such as proxies, because they have no line numbers.
		List<StackTraceElement> written = frames.stream()
			.filter((frame) -> !frame.getClassName().contains("$$"))
			.toList();
		for (int depth = 0; depth < written.size(); depth++) {
			if (written.get(depth).getClassName().startsWith(own)) {
				return describe(written.get(depth), written.subList(0, depth));
			}
		}
		return "";
	}

	/**
	 * Return the application's package prefix, such as {@code com.example.}. It is taken
	 * from the outermost application class on the stack, which is the handler or its
	 * proxy, because aspects from libraries are further in.
	 */
	private static String applicationPackagePrefix(List<StackTraceElement> frames) {
		return frames.stream()
			.map(StackTraceElement::getClassName)
			.filter((name) -> FRAMEWORK_PACKAGES.stream().noneMatch(name::startsWith))
			.reduce((inner, outer) -> outer)
			.map((name) -> name.replaceFirst("^(([^.]+\\.){1,2}).*", "$1"))
			.orElse("");
	}

	private static String describe(StackTraceElement line, List<StackTraceElement> called) {
		String text = LibraryCall.methodOf(line) + ((line.getLineNumber() > 0) ? ":" + line.getLineNumber() : "")
				+ LibraryCall.describe(called).map((call) -> ", " + call).orElse("");
		return PrintableText.of(text.substring(0, Math.min(text.length(), MAX_LOCATION_LENGTH)));
	}

	/**
	 * The key by which slow handlers are counted: their queue, their job type and the
	 * code location that they are executing.
	 */
	private record CallGroupKey(String queue, String type, String place) {
	}

}
