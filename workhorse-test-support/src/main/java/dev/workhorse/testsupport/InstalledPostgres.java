package dev.workhorse.testsupport;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The PostgreSQL of Debian's packages. The embedded binaries have no clients, and
 * {@code pg_dump} refuses a server that is newer than itself. So a test that dumps a
 * database uses the installed server, too.
 */
public final class InstalledPostgres {

	private InstalledPostgres() {
	}

	public static boolean isInstalled() {
		return find().isPresent();
	}

	/**
	 * Returns the directory that has the server, {@code psql} and {@code pg_dump}.
	 * @return that of the oldest supported version, whose dumps the others can load
	 */
	public static Path programs() {
		return find().orElseThrow();
	}

	private static Optional<Path> find() {
		return IntStream.rangeClosed(15, 19)
			.mapToObj((version) -> Path.of("/usr/lib/postgresql/" + version + "/bin"))
			.filter((directory) -> Files.isExecutable(directory.resolve("initdb")))
			.findFirst();
	}

}
