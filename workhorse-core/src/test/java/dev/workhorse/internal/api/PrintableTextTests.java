package dev.workhorse.internal.api;

import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;

import dev.workhorse.EnqueueIdempotencyConflictException;
import dev.workhorse.EnqueueIdempotencyConflictException.Conflict;
import dev.workhorse.EnqueueKey;
import dev.workhorse.EnqueueKeyBusyException;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.Idempotency;
import dev.workhorse.InvalidRequestException;
import dev.workhorse.conductor.InvokeOptions;
import dev.workhorse.handler.CheckpointReadException;
import dev.workhorse.handler.ChildFailedException;
import dev.workhorse.handler.LeaseLostException;
import dev.workhorse.handler.StepMismatchException;
import dev.workhorse.handler.SwallowedSuspensionException;
import dev.workhorse.handler.WaitTimeoutException;
import dev.workhorse.payload.PayloadException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link PrintableText}, and that what shows text of callers uses it.
 */
class PrintableTextTests {

	private static final String FORGED = "x\r\n2026-01-01 ERROR \u001B[31m\u0085\u2028\u202Ey";

	private static final EnqueueKey KEY = new EnqueueKey(FORGED, "a\nb" + "c".repeat(30) + "\n");

	@ParameterizedTest
	@CsvSource({ "61 0a 62, a\\nb", "0d, \\r", "09, \\t", "1b, \\u001b", "7f, \\u007f", "85, \\u0085", "2028, \\u2028",
			"2029, \\u2029", "202e, \\u202e", "2066, \\u2066", "20, ' '", "5c, \\", "e9, é", "200d, \u200D",
			"d83d de00, 😀" })
	void controlCharactersAreEscapedAndNothingElse(String characters, String shown) {
		StringBuilder text = new StringBuilder();
		Stream.of(characters.split(" ", -1)).forEach((hex) -> text.append((char) Integer.parseInt(hex, 16)));
		assertThat(PrintableText.of(text.toString())).isEqualTo(shown);
	}

	@Test
	void previewIsCutBeforeItIsEscaped() {
		assertThat(KEY.preview()).isEqualTo("a\\nbc…c\\n");
	}

	static Stream<Object> shown() {
		return Stream.of(KEY,
				EnqueueOptions.idempotency(Idempotency.key(KEY.value()).scope(FORGED)).queue(FORGED).tags(FORGED),
				InvokeOptions.dedupeKey(KEY.value()).queue(FORGED),
				new EnqueueIdempotencyConflictException(new Conflict(FORGED, KEY.preview(), "0123456789ab", 33,
						UUID.randomUUID(), List.of("payload"), List.of("/" + FORGED)), 1),
				new EnqueueKeyBusyException("Key " + KEY, Duration.ofSeconds(1)),
				new InvalidRequestException("schema", "an identifier", FORGED),
				new CheckpointReadException(FORGED, "java.lang.String", new IllegalStateException()),
				new ChildFailedException(
						new ChildFailedException.Child(FORGED, UUID.randomUUID(), "failed", "Broken", FORGED)),
				new LeaseLostException(FORGED), new StepMismatchException(FORGED),
				new SwallowedSuspensionException(FORGED, null), new WaitTimeoutException(FORGED),
				new PayloadException(FORGED, null));
	}

	@ParameterizedTest
	@MethodSource("shown")
	void textOfCallersCannotForgeALineOfALog(Object shown) {
		assertThat(shown.toString()).isEqualTo(PrintableText.of(shown.toString()));
	}

}
