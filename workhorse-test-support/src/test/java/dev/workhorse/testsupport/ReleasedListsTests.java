package dev.workhorse.testsupport;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

@Tag(Kind.COMPATIBILITY)
class ReleasedListsTests {

	@TempDir
	private Path root;

	private ReleasedLists lists;

	@BeforeEach
	void recordARelease() throws IOException {
		this.lists = new ReleasedLists(this.root);
		this.lists.recordChanges("api", "0.9.0", Set.of("cancel()", "enqueue()"));
	}

	@Test
	void releaseRecordsOnlyItsChanges() throws IOException {
		this.lists.recordChanges("api", "0.10.0", Set.of("enqueue()", "retry()"));
		assertThat(this.root.resolve("0.10.0/api.txt")).hasContent("gone: cancel()\nretry()\n");
		this.lists.recordChanges("api", "0.11.0", Set.of("enqueue()", "retry()"));
		assertThat(this.root.resolve("0.11.0")).doesNotExist();
	}

	@Test
	void wholeListsAreRebuiltInTheOrderOfVersions() throws IOException {
		this.lists.recordChanges("api", "0.10.0", Set.of("enqueue()", "retry()"));
		List<Set<String>> rebuilt = new ArrayList<>();
		this.lists.check("api", Set.of(), (released, today) -> {
			rebuilt.add(Set.copyOf(released));
			return Set.of();
		});
		assertThat(rebuilt).isEqualTo(List.of(Set.of("cancel()", "enqueue()"), Set.of("enqueue()", "retry()")));
	}

	@Test
	void removedMethodFailsEvenIfALaterReleaseRecordedItsRemoval() throws IOException {
		Set<String> today = Set.of("enqueue()");
		this.lists.recordChanges("api", "0.10.0", today);
		assertThatExceptionOfType(AssertionError.class)
			.isThrownBy(() -> this.lists.check("api", today, PublicApi::breaks))
			.withMessageEndingWith("0.9.0 gone: cancel()");
	}

	@Test
	void unknownListFails() {
		assertThatExceptionOfType(AssertionError.class)
			.isThrownBy(() -> this.lists.check("routes", Set.of(), ReleasedLists::missing))
			.withMessageContaining("the lists named routes");
	}

	@Test
	void listIsNotOverwritten() {
		assertThatExceptionOfType(FileAlreadyExistsException.class)
			.isThrownBy(() -> this.lists.recordChanges("api", "0.9.0", Set.of("retry()")));
	}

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
