package dev.workhorse.test;

import java.lang.reflect.Method;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;

import dev.workhorse.handler.JobContext;
import dev.workhorse.test.ReachedCrashPoint.Kind;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.Extension;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;
import org.junit.jupiter.api.extension.TestTemplateInvocationContext;
import org.junit.jupiter.api.extension.TestTemplateInvocationContextProvider;
import org.junit.platform.commons.support.AnnotationSupport;
import org.opentest4j.TestAbortedException;

import org.springframework.util.Assert;

/**
 * Runs a {@link CrashTest} once to collect its crash points, and then once for each
 * point.
 */
final class CrashTestExtension implements TestTemplateInvocationContextProvider {

	@Override
	public boolean supportsTestTemplate(ExtensionContext context) {
		return AnnotationSupport.isAnnotated(context.getTestMethod(), CrashTest.class);
	}

	@Override
	public Stream<TestTemplateInvocationContext> provideTestTemplateInvocationContexts(ExtensionContext context) {
		CrashTest test = AnnotationSupport.findAnnotation(context.getTestMethod(), CrashTest.class).orElseThrow();
		Assert.isTrue(test.at() >= 0 && test.maxPoints() > 0,
				"In @CrashTest, 'at' must not be negative, and 'maxPoints' must be positive");
		if (test.at() > 0) {
			return Stream.of(new CrashingRun(test.at(), null));
		}
		// The stream is lazy, and JUnit takes the next element only after it has run the
		// previous one. So the first run has collected the crash points by the time that
		// last() decides how many further runs there are.
		PointCollectingRun counting = new PointCollectingRun(test.maxPoints());
		return Stream.iterate(0, (number) -> number <= counting.last(), (number) -> number + 1)
			.map((number) -> (number == 0) ? counting : new CrashingRun(number, counting.points));
	}

	/**
	 * Run the test method.
	 * @return the exception that the test threw, or {@code null}
	 */
	private static @Nullable Throwable failureOf(InvocationInterceptor.Invocation<?> test, CrashRun run) {
		AtomicReference<@Nullable Throwable> failure = new AtomicReference<>();
		run.runWithHookInstalled(() -> {
			try {
				test.proceed();
			}
			catch (Throwable ex) {
				failure.set(ex);
			}
			return 0;
		});
		return failure.get();
	}

	/**
	 * The first run of a crash test, which has no crash and collects the crash points.
	 */
	private static final class PointCollectingRun implements TestTemplateInvocationContext, InvocationInterceptor {

		private final int maxPoints;

		/**
		 * The collected crash points. The list is empty if this run has failed, and
		 * {@code null} if this run was skipped.
		 */
		private volatile @Nullable List<ReachedCrashPoint> points;

		PointCollectingRun(int maxPoints) {
			this.maxPoints = maxPoints;
		}

		// How many runs with a crash to generate: one for each crash point that this
		// first run has collected. An IDE that repeats a single failed run skips the
		// first run. The points are then unknown, so return the maximum, to make sure
		// that the repeated run is among those generated.
		int last() {
			List<ReachedCrashPoint> counted = this.points;
			return (counted != null) ? counted.size() : this.maxPoints;
		}

		@Override
		public String getDisplayName(int index) {
			return "no crash";
		}

		@Override
		public List<Extension> getAdditionalExtensions() {
			this.points = List.of();
			return List.of(this);
		}

		@Override
		public void interceptTestTemplateMethod(Invocation<@Nullable Void> test,
				ReflectiveInvocationContext<Method> method, ExtensionContext context) throws Throwable {
			CrashRun run = new CrashRun(context.getRequiredTestClass(), (passed) -> false);
			Throwable failure = failureOf(test, run);
			if (failure != null) {
				throw failure;
			}
			int count = run.passedPoints().size();
			if (count == 0) {
				throw new AssertionError("This crash test ran no job, so there is nothing to crash. Run jobs with "
						+ "JobTester in the test method, on its thread, and without workers = true");
			}
			if (count > this.maxPoints) {
				throw new AssertionError(("This crash test has %d points, and would run once for each; the limit is "
						+ "%d. Give its jobs less data, or set @CrashTest(maxPoints = %d)")
					.formatted(count, this.maxPoints, count));
			}
			this.points = List.copyOf(run.passedPoints());
		}

	}

	/**
	 * A run of a crash test that kills the handler at one crash point.
	 *
	 * @param number the position of its crash point among all points, starting at 1
	 * @param counted all crash points that the test's first run has collected, or
	 * {@code null} if that run was skipped
	 */
	private record CrashingRun(int number,
			@Nullable List<ReachedCrashPoint> counted) implements TestTemplateInvocationContext, InvocationInterceptor {

		@Override
		public String getDisplayName(int index) {
			return "crash " + this.number + ((this.counted != null) ? ": " + this.counted.get(this.number - 1) : "");
		}

		@Override
		public List<Extension> getAdditionalExtensions() {
			return List.of(this);
		}

		@Override
		public void interceptTestTemplateMethod(Invocation<@Nullable Void> test,
				ReflectiveInvocationContext<Method> method, ExtensionContext context) throws Throwable {
			CrashRun run = new CrashRun(context.getRequiredTestClass(), this::isReached);
			Throwable failure = failureOf(test, run);
			CrashRun.CrashedAttempt crashedAttempt = run.crashedAttempt();
			if (failure instanceof TestAbortedException) {
				throw failure;
			}
			if (crashedAttempt != null && failure != null) {
				AssertionError explained = new AssertionError(
						explain(run.passedPoints(), crashedAttempt.job(), failure), failure);
				explained.addSuppressed(crashedAttempt.stack());
				throw explained;
			}
			if (crashedAttempt == null && !neededFewerStatements(run.passedPoints())) {
				throw new AssertionError(explainMiss(run.passedPoints()), failure);
			}
			if (failure != null) {
				throw failure;
			}
		}

		// Whether the handler has reached the crash point that this run tests. The point
		// is recognized by its code location and how often that was passed, rather than
		// by its position in the list, because jobs may run in another order than in the
		// first run, which collected the points.
		private boolean isReached(List<ReachedCrashPoint> passed) {
			if (this.counted == null) {
				return passed.size() == this.number;
			}
			ReachedCrashPoint point = this.counted.get(this.number - 1);
			return visits(passed, point) == visits(this.counted.subList(0, this.number), point);
		}

		/**
		 * Whether this run missed its crash point for a harmless reason: the point is one
		 * of Workhorse's own SQL statements, and the same line of application code needed
		 * fewer such statements than in the first run, which collected the points.
		 */
		private boolean neededFewerStatements(List<ReachedCrashPoint> passed) {
			if (this.counted == null) {
				return false;
			}
			ReachedCrashPoint point = this.counted.get(this.number - 1);
			return point.kind() == Kind.INTERNAL && passed.stream()
				.anyMatch((other) -> other.jobType().equals(point.jobType()) && other.line().equals(point.line()));
		}

		private static long visits(List<ReachedCrashPoint> points, ReachedCrashPoint point) {
			return points.stream()
				.map(ReachedCrashPoint::identityAcrossRuns)
				.filter(point.identityAcrossRuns()::equals)
				.count();
		}

		private String explain(List<ReachedCrashPoint> passed, JobContext crashedAttempt, Throwable failure) {
			ReachedCrashPoint point = passed.get(passed.size() - 1);
			long visits = visits(passed, point);
			String lastAttempt = (crashedAttempt.attempt() < crashedAttempt.maxAttempts()) ? ""
					: " A crash uses up an attempt, and this was the job's last; raise maxAttempts to let it run again.";
			return "The test fails if the node dies in job %s%s.%s To run only this point, use @CrashTest(at = %d).%n%s"
				.formatted(point.describe(), (visits > 1) ? " (visit %d of this point)".formatted(visits) : "",
						lastAttempt, this.number, (failure instanceof AssertionError) ? failure.getMessage() : failure);
		}

		private String explainMiss(List<ReachedCrashPoint> passed) {
			if (this.counted == null) {
				return "There is no crash point %d, because this test has only %d. Remove 'at' to run them all"
					.formatted(this.number, passed.size());
			}
			return ("This run did not reach point %d, %s, which the first run had passed. Let each run start from the "
					+ "same state: reset tables, fakes and caches before each test")
				.formatted(this.number, this.counted.get(this.number - 1).describe());
		}

	}

}
