package dev.workhorse.internal.worker.attempt;

import java.io.IOException;
import java.util.Collections;

import dev.workhorse.internal.json.JsonText;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link AttemptError}.
 */
class AttemptErrorTests {

	private static final StackTraceElement FRAME = new StackTraceElement(
			"org.springframework.web.client.DefaultRestClient$DefaultRequestBodyUriSpec", "exchangeInternal",
			"DefaultRestClient.java", 586);

	@ParameterizedTest
	@ValueSource(ints = { 3, 6, 40 })
	void longStackLosesFramesAndKeepsItsRootCause(int wrappers) {
		Throwable error = withFrames(new IOException("Certificate has expired"));
		for (int i = 0; i < wrappers; i++) {
			error = withFrames(new IllegalStateException("x".repeat(600), error));
		}
		assertThat(stack(error)).hasSizeBetween(7_800, 8_000)
			.startsWith("java.lang.IllegalStateException\n\tat " + FRAME)
			.contains("Caused by: java.io.IOException: Certificate has expired\n\tat " + FRAME);
	}

	@Test
	void shortStackKeepsThirtyFramesOfEachCause() {
		assertThat(stack(withFrames(new IllegalStateException(withFrames(new IOException())))).lines()).hasSize(62);
	}

	@Test
	void shortStackKeepsTheFramesOfFiveErrorsAndOfTheRootCause() {
		Throwable error = null;
		for (int i = 0; i < 7; i++) {
			error = new IllegalStateException("Failed", error);
			error.setStackTrace(new StackTraceElement[] { FRAME });
		}
		assertThat(stack(error).lines().filter((line) -> line.startsWith("\tat "))).hasSize(6);
	}

	@Test
	void errorThatHidesItsFramesKeepsItsCause() {
		assertThat(stack(new IllegalStateException(new IOException("Reset")) {

			@Override
			public StackTraceElement[] getStackTrace() {
				throw new UnsupportedOperationException();
			}

		})).contains("truncated by java.lang.UnsupportedOperationException", "java.io.IOException: Reset");
	}

	private static Throwable withFrames(Throwable error) {
		error.setStackTrace(Collections.nCopies(50, FRAME).toArray(StackTraceElement[]::new));
		return error;
	}

	private static String stack(Throwable error) {
		return JsonText.read(AttemptError.json(error)).get("stack").asText();
	}

}
