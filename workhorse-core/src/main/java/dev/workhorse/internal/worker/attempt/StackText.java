package dev.workhorse.internal.worker.attempt;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;

import dev.workhorse.internal.observation.Causes;

/**
 * Formats the stack traces of an error and its causes within a bound.
 * {@code printStackTrace} is not used, because it prints whole messages, which may be
 * huge or throw.
 * <p>
 * Causes keep their messages, which searches need, and their first frames. The root cause
 * is nearest to the fault, and gets an even share of the space. The rest goes to the
 * outer errors first, because they are nearest to the application's code.
 */
final class StackText {

	static final int MAX_LENGTH = 8_000;

	/** How many errors show their frames, besides the root cause. */
	private static final int MAX_OUTER_ERRORS = 5;

	private static final int MIN_FRAMES = 3;

	private static final int MAX_FRAMES = 30;

	private final List<Trace> traces = new ArrayList<>();

	private int remainingLength = MAX_LENGTH;

	private int remainingFrames = MAX_FRAMES * MAX_OUTER_ERRORS;

	private StackText(Throwable error) {
		List<Throwable> chain = new ArrayList<>(Causes.of(error));
		if (chain.size() > MAX_OUTER_ERRORS + 2) {
			chain.subList(MAX_OUTER_ERRORS + 1, chain.size() - 1).clear();
		}
		for (int i = 0; i < chain.size(); i++) {
			String heading = (i == 0) ? error.getClass().getName()
					: "\nCaused by: " + AttemptError.summary(chain.get(i));
			boolean outerOrRoot = i < MAX_OUTER_ERRORS || i == chain.size() - 1;
			this.traces.add(new Trace(heading, (outerOrRoot) ? frames(chain.get(i)) : List.of(), new ArrayList<>()));
			this.remainingLength -= heading.length();
		}
	}

	static String of(Throwable error) {
		return new StackText(error).format();
	}

	private String format() {
		Trace root = this.traces.get(this.traces.size() - 1);
		keepFrames(root, MAX_FRAMES, this.remainingLength / this.traces.size());
		this.traces.forEach((trace) -> keepFrames(trace, MIN_FRAMES, this.remainingLength));
		this.traces.forEach((trace) -> keepFrames(trace, MAX_FRAMES, this.remainingLength));
		return this.traces.stream()
			.map((trace) -> trace.heading() + String.join("", trace.kept()))
			.collect(Collectors.joining());
	}

	/**
	 * Extend a trace down to the given depth, by at most the given number of characters.
	 */
	private void keepFrames(Trace trace, int depth, int maxLength) {
		int length = 0;
		for (int i = trace.kept().size(); i < Math.min(depth, trace.frames().size()); i++) {
			String frame = trace.frames().get(i);
			if (this.remainingFrames == 0 || length + frame.length() > maxLength) {
				break;
			}
			trace.kept().add(frame);
			length += frame.length();
			this.remainingFrames--;
		}
		this.remainingLength -= length;
	}

	private static List<String> frames(Throwable error) {
		try {
			return Arrays.stream(error.getStackTrace()).limit(MAX_FRAMES).map((frame) -> "\n\tat " + frame).toList();
		}
		catch (Throwable ex) {
			return List.of("\n(stack trace truncated by " + ex.getClass().getName() + ")");
		}
	}

	private record Trace(String heading, List<String> frames, List<String> kept) {
	}

}
