package dev.workhorse.testsupport;

import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

@Tag(Kind.COMPATIBILITY)
class ReleasedListsTests {

	@Test
	void noListIsEditedOrRemoved() throws Exception {
		List<String> checksums = new ArrayList<>();
		try (Stream<Path> files = Files.walk(ReleasedLists.ROOT)) {
			for (Path file : files.filter((each) -> each.toString().endsWith(".txt")).toList()) {
				byte[] hash = MessageDigest.getInstance("SHA-256").digest(Files.readAllBytes(file));
				checksums.add("%s  %s/%s".formatted(HexFormat.of().formatHex(hash), file.getParent().getFileName(),
						file.getFileName()));
			}
		}
		assertThat(checksums)
			.as("The lists of a release never change: restore them. For a new release, append to SHA256SUMS")
			.containsExactlyInAnyOrderElementsOf(Files.readAllLines(ReleasedLists.ROOT.resolve("SHA256SUMS")));
	}

}
