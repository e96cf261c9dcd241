package dev.workhorse.testsupport;

import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;

import org.jspecify.annotations.Nullable;
import org.junit.platform.engine.TestTag;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;

/**
 * Records how long the tests of each class and {@link Kind} take in this JVM, for the
 * {@link BuildSummary}. JUnit finds it as a service.
 */
public final class KindTimer implements TestExecutionListener {

	private static final String UNTAGGED = "(no tag)";

	/** A reading is costly, so the end of one class serves as the start of the next. */
	private static final AtomicReference<Duration> recordedCpu = new AtomicReference<>(Duration.ZERO);

	private final Path directory;

	private final Map<String, String> kindsById = new HashMap<>();

	private @Nullable Running running;

	private long startNanos;

	public KindTimer() {
		this(Path.of("target", "surefire-reports"));
	}

	KindTimer(Path directory) {
		this.directory = directory;
	}

	@Override
	public synchronized void executionStarted(TestIdentifier test) {
		// engines have no parent and no tags
		if (test.getParentId().isPresent()) {
			// The invocations of a parameterized class lack the tags of that class.
			String inherited = this.kindsById.getOrDefault(test.getParentId().get(), UNTAGGED);
			String kind = test.getTags().stream().map(TestTag::getName).sorted().findFirst().orElse(inherited);
			this.kindsById.put(test.getUniqueId(), kind);
			switchTo(new Running(kind, test.getUniqueIdObject().getSegments().get(1).getValue()));
		}
	}

	@Override
	public synchronized void testPlanExecutionFinished(TestPlan plan) {
		switchTo(null);
	}

	private void switchTo(@Nullable Running next) {
		if (Objects.equals(this.running, next)) {
			return;
		}
		if (this.running != null) {
			Duration cpu = CpuTime.total();
			new KindTime(this.running.kind(), this.running.testClass(),
					Duration.ofNanos(System.nanoTime() - this.startNanos), cpu.minus(recordedCpu.getAndSet(cpu)))
				.appendTo(this.directory);
		}
		this.running = next;
		this.startNanos = System.nanoTime();
	}

	/**
	 * The tests that the time is charged to.
	 *
	 * @param kind their tag
	 * @param testClass their top-level class
	 */
	private record Running(String kind, String testClass) {
	}

}
