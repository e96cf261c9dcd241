package dev.workhorse.internal.worker.attempt;

import java.io.IOException;
import java.util.Collections;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.workhorse.internal.json.JsonText;
import dev.workhorse.internal.sql.StorableText;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The bounds of what {@link AttemptNotes} and {@link AttemptError} keep of an attempt.
 */
class AttemptNotesTests {

	@ParameterizedTest
	@CsvSource({ "101, 1, 100", "9, 1000, 8", "8, 5000, 7" })
	void oldestLinesAreDroppedFirst(int lines, int length, int kept) {
		AttemptNotes notes = new AttemptNotes();
		Collections.nCopies(lines, "a".repeat(length)).forEach(notes::log);
		ObjectNode error = JsonNodeFactory.instance.objectNode();
		notes.addTo(error);
		assertThat(error.get("log")).hasSize(kept);
		assertThat(error.get("droppedLines").asInt()).isOne();
	}

	@Test
	void textLosesNulAndHalvesOfSurrogatePairs() {
		assertThat(StorableText.of("\0a😀😀", 5)).isEqualTo("\uFFFDa😀\uFFFD…");
	}

	@Test
	void stackKeepsFewFramesAndCauses() {
		Throwable error = null;
		for (int i = 0; i < 9; i++) {
			error = new IOException("cause", error);
			error.setStackTrace(Collections.nCopies(40, new StackTraceElement("A", "b", null, -1))
				.toArray(StackTraceElement[]::new));
		}
		assertThat(JsonText.read(AttemptError.json(error))
			.get("stack")
			.asText()
			.lines()
			.filter((line) -> line.startsWith("\tat "))).hasSize(5 * 30);
	}

}
