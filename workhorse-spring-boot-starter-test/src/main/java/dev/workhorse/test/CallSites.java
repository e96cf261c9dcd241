package dev.workhorse.test;

import java.lang.StackWalker.Option;
import java.lang.StackWalker.StackFrame;
import java.security.CodeSource;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import dev.workhorse.Queue;
import dev.workhorse.autoconfigure.WorkhorseAutoConfiguration;
import org.jspecify.annotations.Nullable;

/**
 * Finds the line of application code that a handler is currently executing, so that a
 * crash test can report where it killed the handler.
 */
final class CallSites {

	private static final StackWalker STACK = StackWalker.getInstance(Option.RETAIN_CLASS_REFERENCE);

	private static final String CORE_MODULE_LOCATION = codeLocation(Queue.class);

	private static final Set<String> WORKHORSE_LOCATIONS = Stream
		.of(Queue.class, WorkhorseAutoConfiguration.class, ReachedCrashPoint.class)
		.map(CallSites::codeLocation)
		.collect(Collectors.toUnmodifiableSet());

	private final String rootPackage;

	CallSites(Class<?> testClass) {
		this.rootPackage = Stream.of(testClass.getName().split("\\.")).limit(2).collect(Collectors.joining("."));
	}

	Site current() {
		List<StackFrame> frames = STACK
			.walk((all) -> all.takeWhile((frame) -> !CrashableHandlerCall.isHandlerCallFrame(frame)).toList());
		boolean inCore = false;
		String callee = null;
		for (StackFrame frame : frames) {
			if (isApplicationFrame(frame)) {
				return new Site(" at %s:%d".formatted(frame.getFileName(), frame.getLineNumber()),
						(inCore) ? callee + "()" : null);
			}
			callee = frame.getMethodName();
			inCore |= codeLocation(frame.getDeclaringClass()).equals(CORE_MODULE_LOCATION);
		}
		return new Site("", null);
	}

	// Application classes are loaded from a directory, or from the jar of another module
	// with the same root package as the test.
	private boolean isApplicationFrame(StackFrame frame) {
		String codeLocation = codeLocation(frame.getDeclaringClass());
		return frame.getLineNumber() > 0 && !WORKHORSE_LOCATIONS.contains(codeLocation)
				&& ((codeLocation.startsWith("file:") && codeLocation.endsWith("/"))
						|| frame.getClassName().startsWith(this.rootPackage));
	}

	private static String codeLocation(Class<?> type) {
		CodeSource source = type.getProtectionDomain().getCodeSource();
		return (source != null) ? String.valueOf(source.getLocation()) : "";
	}

	/**
	 * The current position of a handler in the application's code.
	 *
	 * @param line the file and line number, formatted like " at Billing.java:21"; empty
	 * outside the application's code
	 * @param workhorseCall the method of Workhorse that this line has called, if any
	 */
	record Site(String line, @Nullable String workhorseCall) {
	}

}
