package dev.workhorse.internal.worker.lease;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Names what a line of the application has called. The innermost frame does not tell,
 * because a lock in the database and a remote call both end in a socket read.
 */
final class LibraryCall {

	private static final List<KnownCall> KNOWN_CALLS = List.of(
			KnownCall.of("waiting for a database connection", "com.zaxxer.hikari.util.ConcurrentBag"),
			KnownCall.of("in a database call", "org.postgresql.", "com.mysql.", "org.mariadb.", "oracle.jdbc.",
					"com.microsoft.sqlserver.", "org.hibernate.sql.", "org.springframework.jdbc."),
			KnownCall.of("in an HTTP call", "jdk.internal.net.http.", "sun.net.www.http.", "sun.net.www.protocol.http",
					"okhttp3.", "org.apache.hc.", "org.apache.http.", "org.eclipse.jetty.client.", "feign.",
					"org.springframework.http.client.", "org.springframework.web.client."),
			KnownCall.of("in a call to a mail server", "org.eclipse.angus.mail.", "com.sun.mail."));

	/** The first packages of a class's name, which identify its library. */
	private static final String LIBRARY_NAME = "^([^.]+(\\.[^.]+){0,2})\\..*";

	private static final List<String> RUNTIME_PACKAGES = List.of("java.", "javax.", "jdk.", "sun.", "com.sun.",
			"kotlin.");

	private LibraryCall() {
	}

	/**
	 * Name a known kind of call, or else the innermost library, or else the method of the
	 * JDK that the application has called.
	 * @param frames the frames inside the application's line, innermost first
	 */
	static Optional<String> describe(List<StackTraceElement> frames) {
		List<String> classes = frames.stream().map(StackTraceElement::getClassName).toList();
		Optional<String> known = classes.stream().flatMap(LibraryCall::knownCallsOf).findFirst();
		if (known.isPresent() || frames.isEmpty()) {
			return known;
		}
		Optional<String> library = classes.stream()
			.filter((name) -> RUNTIME_PACKAGES.stream().noneMatch(name::startsWith))
			.findFirst()
			.map((name) -> name.replaceFirst(LIBRARY_NAME, "$1"));
		if (classes.stream().anyMatch(LibraryCall::usesNetwork)) {
			return Optional.of("in a network call" + library.map((name) -> " of " + name).orElse(""));
		}
		return Optional.of("in " + library.orElseGet(() -> methodOf(frames.get(frames.size() - 1))));
	}

	private static Stream<String> knownCallsOf(String className) {
		return KNOWN_CALLS.stream()
			.filter((call) -> call.prefixes().stream().anyMatch(className::startsWith))
			.map(KnownCall::text);
	}

	private static boolean usesNetwork(String className) {
		return Stream.of("java.net.Socket", "java.net.Inet", "sun.nio.ch.Socket").anyMatch(className::startsWith);
	}

	/**
	 * Return a frame's class and method, without the package. A lambda gets the name of
	 * the method that contains it.
	 */
	static String methodOf(StackTraceElement frame) {
		String className = frame.getClassName();
		return className.substring(className.lastIndexOf('.') + 1) + "."
				+ frame.getMethodName().replaceFirst("^lambda\\$([^$]+)\\$.*", "$1");
	}

	private record KnownCall(String text, List<String> prefixes) {

		static KnownCall of(String text, String... prefixes) {
			return new KnownCall(text, List.of(prefixes));
		}

	}

}
