package dev.workhorse.internal.loop;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import dev.workhorse.testsupport.Kind;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Compares the table of loops in {@code docs/architecture.md} with the code.
 */
@Tag(Kind.LINT)
class LoopTableTests {

	private static final Pattern SUBCLASS = Pattern.compile("class (\\w+) extends Loop\\b");

	private static final Pattern CLASS_NAME = Pattern.compile("(\\w+)`(?:,| \\|)");

	@Test
	void tableListsEveryLoopAndNoOther() throws IOException {
		List<String> loops = new ArrayList<>();
		try (Stream<Path> files = Files.walk(Path.of("src/main/java"))) {
			for (Path file : files.filter(Files::isRegularFile).toList()) {
				SUBCLASS.matcher(Files.readString(file)).results().forEach((match) -> loops.add(match.group(1)));
			}
		}
		Stream<String> listed = Files.readAllLines(Path.of("../docs/architecture.md"))
			.stream()
			.dropWhile((line) -> !line.startsWith("| loop |"))
			.takeWhile((line) -> line.startsWith("|"))
			.flatMap((row) -> CLASS_NAME.matcher(row.substring(0, row.indexOf('|', 1) + 1)).results())
			.map((match) -> match.group(1));
		assertThat(listed).isNotEmpty().containsExactlyInAnyOrderElementsOf(loops);
	}

}
