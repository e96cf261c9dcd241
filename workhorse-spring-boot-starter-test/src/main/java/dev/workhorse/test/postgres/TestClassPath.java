package dev.workhorse.test.postgres;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URL;
import java.util.Collections;
import java.util.regex.Pattern;

import dev.workhorse.autoconfigure.internal.startup.StartupException;

/**
 * Distinguishes a build's test class path from that of a packaged application. Checking
 * for a jar is not enough, because container images often run from unpacked directories.
 */
final class TestClassPath {

	/** Where Maven, Gradle, Eclipse and IntelliJ IDEA write test classes. */
	private static final Pattern TEST_CLASSES = Pattern
		.compile(".*/(test-classes|(classes/\\w+|bin)/(test|\\w+Test)|out/test/[^/]+)/");

	private TestClassPath() {
	}

	static void requireTestClasses(ClassLoader classLoader) {
		try {
			if (Collections.list(classLoader.getResources("")).stream().noneMatch(TestClassPath::isTestClasses)) {
				throw new StartupException(
						"EmbeddedPostgresConfiguration is for development and tests, but the class path has no "
								+ "directory of test classes, such as target/test-classes or build/classes/java/test",
						"use it only in src/test, with ./mvnw spring-boot:test-run or ./gradlew bootTestRun. "
								+ "Give a packaged application its PostgreSQL in spring.datasource.url",
						null);
			}
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	static boolean isTestClasses(URL root) {
		return "file".equals(root.getProtocol()) && TEST_CLASSES.matcher(root.getPath()).matches();
	}

}
