package dev.workhorse.test;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;

/**
 * Catches the failures of crash tests that are marked with {@link Fails}, and checks
 * after their class that exactly the expected runs have failed.
 */
final class Verdicts implements InvocationInterceptor, AfterAllCallback {

	private final Map<Method, List<Failure>> failures = new LinkedHashMap<>();

	@Override
	public void interceptTestTemplateMethod(Invocation<Void> test, ReflectiveInvocationContext<Method> method,
			ExtensionContext context) throws Throwable {
		if (!method.getExecutable().isAnnotationPresent(Fails.class)) {
			test.proceed();
			return;
		}
		List<Failure> ofMethod = this.failures.computeIfAbsent(method.getExecutable(), (key) -> new ArrayList<>());
		try {
			test.proceed();
		}
		catch (AssertionError ex) {
			ofMethod.add(new Failure(context.getDisplayName().replaceAll("^crash \\d+: '.*?' | at \\S+:\\d+$", ""),
					ex.getMessage() + suppressedFrames(ex)));
		}
	}

	private static List<StackTraceElement> suppressedFrames(Throwable failure) {
		return Stream.of(failure.getSuppressed()).flatMap((each) -> Stream.of(each.getStackTrace())).toList();
	}

	@Override
	public void afterAll(ExtensionContext context) {
		SoftAssertions softly = new SoftAssertions();
		this.failures.forEach((method, seen) -> {
			Fails expected = method.getAnnotation(Fails.class);
			softly.assertThat(seen.stream().map(Failure::run)).as(method.getName()).containsExactly(expected.value());
			seen.stream()
				.limit(1)
				.forEach((first) -> softly.assertThat(first.message()).containsPattern(expected.saying()));
		});
		this.failures.clear();
		softly.assertAll();
	}

	/**
	 * Names the runs that must fail, without their numbers, job types and lines.
	 */
	@Retention(RetentionPolicy.RUNTIME)
	@interface Fails {

		String[] value();

		/** A pattern in the first failure's message, or in the stack of its crash. */
		String saying() default "";

	}

	private record Failure(String run, String message) {
	}

}
