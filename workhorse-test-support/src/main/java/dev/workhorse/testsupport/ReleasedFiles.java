package dev.workhorse.testsupport;

import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Finds the records of the releases in {@code .ci/compatibility}, from any module.
 */
public final class ReleasedFiles {

	private ReleasedFiles() {
	}

	/**
	 * Return the directory with the lists of what each release offers to programs.
	 */
	static Path api() {
		return find("api");
	}

	/**
	 * Return the directory with the schema and the data that each release has written.
	 */
	public static Path data() {
		return find("data");
	}

	private static Path find(String directory) {
		Path fromModule = Path.of("../.ci/compatibility", directory);
		// some modules are one level deeper
		return (Files.isDirectory(fromModule)) ? fromModule : Path.of("..").resolve(fromModule);
	}

}
