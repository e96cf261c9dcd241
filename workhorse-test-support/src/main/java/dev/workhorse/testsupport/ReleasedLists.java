package dev.workhorse.testsupport;

import java.io.IOException;
import java.lang.module.ModuleDescriptor.Version;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The lists in {@code .ci/compatibility/api}: what each release offered to programs, one
 * fact per line. A list has only the changes since the release before. With
 * {@code -Dworkhorse.release=<name>}, a check also records those of a new release. It
 * never overwrites a list.
 */
public final class ReleasedLists {

	static final Path ROOT = ReleasedFiles.api();

	/** The only release with exceptions, because the next one contradicts it. */
	private static final String FIRST_RELEASE = "0.1.0";

	private static final String GONE = "gone: ";

	private final Path root;

	ReleasedLists(Path root) {
		this.root = root;
	}

	/**
	 * Fail if a line of any release is missing today.
	 */
	public static void assertKept(String list, Set<String> today) throws IOException {
		assertKept(list, today, ReleasedLists::missing);
	}

	static void assertKept(String list, Set<String> today, Comparison comparison) throws IOException {
		ReleasedLists lists = new ReleasedLists(ROOT);
		String newRelease = System.getProperty("workhorse.release");
		if (newRelease != null) {
			lists.recordChanges(list, newRelease, today);
		}
		lists.check(list, today, comparison);
	}

	void check(String list, Set<String> today, Comparison comparison) throws IOException {
		List<Path> files = files(list);
		assertThat(files).as("the lists named %s in %s", list, this.root).isNotEmpty();
		Set<String> released = new TreeSet<>();
		List<String> breaks = new ArrayList<>();
		for (Path file : files) {
			applyChanges(file, released);
			String release = releaseOf(file);
			Set<String> found = comparison.breaks(released, today);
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

	void recordChanges(String list, String release, Set<String> today) throws IOException {
		Set<String> released = new TreeSet<>();
		for (Path file : files(list)) {
			applyChanges(file, released);
		}
		Set<String> changes = missing(released, today);
		today.stream().filter((line) -> !released.contains(line)).forEach(changes::add);
		if (!changes.isEmpty()) {
			Path file = Files.createDirectories(this.root.resolve(release)).resolve(list + ".txt");
			Files.writeString(file, String.join("\n", changes) + "\n", StandardOpenOption.CREATE_NEW);
		}
	}

	private static void applyChanges(Path file, Set<String> lines) throws IOException {
		for (String line : Files.readAllLines(file)) {
			if (line.startsWith(GONE)) {
				lines.remove(line.substring(GONE.length()));
			}
			else {
				lines.add(line);
			}
		}
	}

	static Set<String> missing(Set<String> released, Set<String> today) {
		return released.stream()
			.filter((line) -> !today.contains(line))
			.map((line) -> GONE + line)
			.collect(Collectors.toCollection(TreeSet::new));
	}

	private List<Path> files(String list) throws IOException {
		try (Stream<Path> all = Files.walk(this.root)) {
			return all.filter((file) -> file.endsWith(list + ".txt"))
				.sorted(Comparator.comparing((file) -> Version.parse(releaseOf(file))))
				.toList();
		}
	}

	private String releaseOf(Path file) {
		return file.getName(this.root.getNameCount()).toString();
	}

	/**
	 * Finds the differences that break programs.
	 */
	@FunctionalInterface
	interface Comparison {

		Set<String> breaks(Set<String> released, Set<String> today);

	}

}
