import java.io.FileOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;

import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.LauncherSession;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

import org.springframework.core.NestedExceptionUtils;

/**
 * Runs test classes, and appends the outcome, the name and the error of each test to a
 * file.
 */
public final class RunTests implements TestExecutionListener {

	/**
	 * Tests replace {@code System.out} to assert on it, and must not find the failures of
	 * earlier tests there.
	 */
	private static final PrintStream LOG = System.out;

	private final PrintStream results;

	private final String className;

	private boolean reported;

	private RunTests(PrintStream results, String className) {
		this.results = results;
		this.className = className;
	}

	public static void main(String[] args) throws IOException {
		try (PrintStream results = new PrintStream(new FileOutputStream(args[0], true), true, StandardCharsets.UTF_8);
				LauncherSession session = LauncherFactory.openSession()) {
			List.of(args).subList(1, args.length).forEach((name) -> new RunTests(results, name).run(session));
		}
		System.exit(0);
	}

	/**
	 * Runs one class at a time, because a class that cannot be loaded ends a discovery.
	 */
	private void run(LauncherSession session) {
		try {
			session.getLauncher()
				.execute(LauncherDiscoveryRequestBuilder.request()
					.selectors(DiscoverySelectors.selectClass(this.className))
					.configurationParameter("junit.jupiter.execution.timeout.default", "5m")
					.build(), this);
		}
		catch (RuntimeException | LinkageError ex) {
			fail(this.className, ex);
		}
		if (!this.reported) {
			report("SKIPPED", this.className, "JUnit finds no test in it.");
		}
	}

	@Override
	public void executionSkipped(TestIdentifier test, String reason) {
		report("SKIPPED", name(test), reason);
	}

	@Override
	public void executionFinished(TestIdentifier test, TestExecutionResult result) {
		switch (result.getStatus()) {
			case FAILED -> fail(name(test), result.getThrowable().orElseThrow());
			case ABORTED -> report("SKIPPED", name(test), result.getThrowable().orElseThrow().toString());
			case SUCCESSFUL -> {
				if (test.isTest()) {
					report("PASSED", name(test), "");
				}
			}
		}
	}

	private String name(TestIdentifier test) {
		return (test.getSource().orElse(null) instanceof MethodSource method)
				? method.getClassName() + "#" + method.getMethodName() : this.className;
	}

	private void fail(String test, Throwable error) {
		LOG.println("=== FAILED " + test);
		error.printStackTrace(LOG);
		report("FAILED", test, NestedExceptionUtils.getMostSpecificCause(error).toString());
	}

	private void report(String outcome, String test, String detail) {
		this.reported = true;
		this.results.println(outcome + "\t" + test.replace("dev.workhorse.", "") + "\t" + detail.replaceAll("\\s+", " "));
	}

}
