package dev.workhorse.internal.worker.attempt;

import java.io.IOException;
import java.util.Collections;
import java.util.concurrent.CompletionException;

import dev.workhorse.internal.json.JsonText;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link AttemptError}.
 */
class AttemptErrorTests {

	private static final StackTraceElement FRAME = new StackTraceElement(
			"org.springframework.web.client.DefaultRestClient$DefaultRequestBodyUriSpec", "exchangeInternal",
			"DefaultRestClient.java", 586);

	private static final StackTraceElement OWN_FRAME = new StackTraceElement("com.example.Payments", "charge",
			"Payments.java", 42);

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

	@ParameterizedTest
	@CsvSource(useHeadersInDisplayName = true, textBlock = """
			causes, error with the line, its depth
			3,      0,                   22
			6,      0,                   29
			40,     0,                   29
			2,      1,                   8
			3,      3,                   12
			""")
	void longStackKeepsTheLineOfTheApplication(int causes, int position, int depth) {
		Throwable error = null;
		for (int i = causes; i >= 0; i--) {
			error = withFrames(new IllegalStateException("Error " + i, error));
			if (i == position) {
				putOwnFrame(error, depth);
			}
		}
		assertThat(stack(error)).hasSizeLessThanOrEqualTo(8_000)
			.contains(OWN_FRAME.toString(), "Error 2\n\tat ", "Error " + causes + "\n\tat ");
	}

	@Test
	void wrapperWithFewFramesLeavesItsSpaceToTheErrorThatItWraps() {
		Throwable wrapped = withFrames(new IOException(withFrames(new IOException(withFrames(new IOException())))));
		putOwnFrame(wrapped, 25);
		Throwable wrapper = new CompletionException(wrapped);
		wrapper.setStackTrace(new StackTraceElement[] { FRAME, FRAME, FRAME, FRAME, FRAME });
		assertThat(stack(wrapper)).contains(OWN_FRAME.toString());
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

	private static void putOwnFrame(Throwable error, int depth) {
		StackTraceElement[] frames = error.getStackTrace();
		frames[depth] = OWN_FRAME;
		error.setStackTrace(frames);
	}

	private static String stack(Throwable error) {
		return JsonText.read(AttemptError.json(error)).get("stack").asText();
	}

}
