package dev.workhorse.internal.observation;

import java.io.IOException;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class LoggedErrorTests {

	private static final String HUGE = "x".repeat(1_000_000);

	@Test
	void usualErrorIsLoggedAsItIsEvenIfItContainsItself() {
		Exception error = new IllegalStateException("x".repeat(20_000));
		error.addSuppressed(new IOException("Could not close", error));
		assertThat(LoggedError.of(error)).isSameAs(error);
	}

	@Test
	void copyKeepsTheClassNamesTheStackTracesAndTheRootCause() {
		Throwable root = new IOException(HUGE);
		Throwable error = root;
		for (int i = 0; i < 20; i++) {
			error = new IllegalStateException("Wrapped", error);
		}
		Throwable logged = LoggedError.of(error);
		assertThat(logged).hasMessage("java.lang.IllegalStateException: Wrapped");
		assertThat(Causes.of(logged)).hasSize(10).last().satisfies((copy) -> {
			assertThat(copy.getMessage()).startsWith("java.io.IOException: xxx")
				.endsWith("characters)")
				.hasSizeLessThan(2_100);
			assertThat(copy.getStackTrace()).isEqualTo(root.getStackTrace());
		});
	}

	@Test
	void suppressedErrorsCountWithTheirCausesAndTheirNumber() {
		Exception wrapping = new IllegalStateException();
		wrapping.addSuppressed(new IOException("Could not close", new IOException(HUGE)));
		assertThat(LoggedError.of(wrapping).getSuppressed()).singleElement()
			.satisfies((copy) -> assertThat(copy).hasMessageContaining("Could not close").hasNoCause());
		Exception many = new IllegalStateException();
		IntStream.range(0, 100).forEach((i) -> many.addSuppressed(new IOException("x".repeat(1_000))));
		assertThat(LoggedError.of(many).getSuppressed()).hasSize(5);
	}

	@Test
	void errorWhoseMethodsThrowIsStillCopied() {
		Exception error = new Exception(null, new IOException(HUGE)) {

			@Override
			public String getMessage() {
				throw new IllegalStateException();
			}

			@Override
			public StackTraceElement[] getStackTrace() {
				throw new IllegalStateException();
			}

		};
		assertThat(LoggedError.of(error)).hasMessageEndingWith("no message");
	}

}
