package dev.workhorse.released;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.ReleasedFiles;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Released SQL and the data that releases wrote never change.
 */
@Tag(Kind.COMPATIBILITY)
class ReleasedFilesTests {

	static List<String> checksums() throws IOException {
		return Files.readAllLines(ReleasedFiles.data().resolve("SHA256SUMS"));
	}

	@ParameterizedTest
	@MethodSource("checksums")
	void releasedFileIsUnchanged(String line) {
		String[] checksumAndFile = line.split(" +", 2);
		assertThat(Path.of(checksumAndFile[1]))
			.as("A released file has changed. Restore it, and put the change into the next upgrade (docs/contributing/schema.md)")
			.hasDigest("SHA-256", checksumAndFile[0]);
	}

}
