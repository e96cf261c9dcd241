package dev.workhorse.test.postgres;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

import dev.workhorse.autoconfigure.internal.startup.StartupException;

/**
 * The directory that contains PostgreSQL's binaries, the development database, and the
 * databases of running tests.
 *
 * @param path its real path
 */
record ServerHome(Path path) {

	private static final String MARKER_FILE = "embedded-postgres.txt";

	static ServerHome open(Path directory) throws IOException {
		Path path = Files.createDirectories(directory).toRealPath();
		// Check for an empty directory before checking for the marker file. Another JVM
		// may be setting up the directory concurrently, and it writes the marker file
		// first.
		if (isEmpty(path)) {
			Files.writeString(path.resolve(MARKER_FILE),
					"Workhorse's test starter keeps a PostgreSQL here.\nTo begin again, stop the application and delete this directory.\n");
			Files.writeString(path.resolve(".gitignore"), "*\n");
		}
		else if (!Files.exists(path.resolve(MARKER_FILE))) {
			throw new StartupException("The directory %s for the embedded PostgreSQL has other files".formatted(path),
					"set %s to a new or empty directory".formatted(EmbeddedPostgresLauncher.DIRECTORY_PROPERTY), null);
		}
		return new ServerHome(path);
	}

	private static boolean isEmpty(Path directory) throws IOException {
		try (Stream<Path> files = Files.list(directory)) {
			return files.findAny().isEmpty();
		}
	}

	ServerDirectory lockForDevelopment() throws IOException {
		ServerDirectory directory = ServerDirectory.tryLock(this.path.resolve("development"), false);
		if (directory == null) {
			throw new StartupException(
					"Another running application uses the embedded PostgreSQL in %s".formatted(this.path),
					"stop that application, or set %s to another directory"
						.formatted(EmbeddedPostgresLauncher.DIRECTORY_PROPERTY),
					null);
		}
		return directory;
	}

	/**
	 * Lock the first test directory that is not in use. Reusing directories in this way
	 * cleans up the data that a killed test has left behind.
	 */
	ServerDirectory lockForTest() throws IOException {
		for (int number = 1;; number++) {
			ServerDirectory directory = ServerDirectory.tryLock(this.path.resolve("test-" + number), true);
			if (directory != null) {
				return directory;
			}
		}
	}

}
