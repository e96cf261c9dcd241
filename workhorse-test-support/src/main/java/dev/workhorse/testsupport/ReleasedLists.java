package dev.workhorse.testsupport;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The lists in {@code .ci/compatibility/api}: what each release offered to programs, one
 * fact per line. With {@code -Dworkhorse.release=<name>}, a check also records the list
 * of a new release. It never overwrites one.
 */
public final class ReleasedLists {

	static final Path ROOT = ReleasedFiles.api();

	/** The only release with exceptions, because the next one contradicts it. */
	private static final String FIRST_RELEASE = "0.1.0";

	private ReleasedLists() {
	}

	/**
	 * Fail if a line of any release is missing today.
	 */
	public static void assertKept(String list, Set<String> today) throws IOException {
		assertKept(list, today, ReleasedLists::missing);
	}

	static void assertKept(String list, Set<String> today, Comparison comparison) throws IOException {
		String newRelease = System.getProperty("workhorse.release");
		if (newRelease != null) {
			Path file = Files.createDirectories(ROOT.resolve(newRelease)).resolve(list + ".txt");
			Files.writeString(file, String.join("\n", new TreeSet<>(today)) + "\n", StandardOpenOption.CREATE_NEW);
		}
		List<String> breaks = new ArrayList<>();
		for (Path file : files(list)) {
			String release = file.getName(ROOT.getNameCount()).toString();
			Set<String> found = comparison.breaks(new TreeSet<>(Files.readAllLines(file)), today);
			if (FIRST_RELEASE.equals(release)) {
				Files.readAllLines(file.resolveSibling("collisions.txt")).forEach(found::remove);
			}
			found.forEach((line) -> breaks.add(release + " " + line));
		}
		if (!breaks.isEmpty()) {
			throw new AssertionError(
					"This change breaks programs written for a release. Keep the released form; see docs/contributing/compatibility.md.\n"
							+ String.join("\n", breaks));
		}
	}

	static Set<String> missing(Set<String> released, Set<String> today) {
		return released.stream()
			.filter((line) -> !today.contains(line))
			.map((line) -> "gone: " + line)
			.collect(Collectors.toCollection(TreeSet::new));
	}

	private static List<Path> files(String list) throws IOException {
		try (Stream<Path> all = Files.walk(ROOT)) {
			List<Path> files = all.filter((file) -> file.endsWith(list + ".txt")).sorted().toList();
			assertThat(files).as("the lists named %s in %s", list, ROOT).isNotEmpty();
			return files;
		}
	}

	/**
	 * Finds the differences that break programs.
	 */
	@FunctionalInterface
	interface Comparison {

		Set<String> breaks(Set<String> released, Set<String> today);

	}

}
