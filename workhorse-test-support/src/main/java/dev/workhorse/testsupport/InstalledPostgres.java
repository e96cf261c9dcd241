package dev.workhorse.testsupport;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

import io.zonky.test.db.postgres.embedded.PgBinaryResolver;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.apache.commons.compress.archivers.tar.TarConstants;
import org.apache.commons.compress.compressors.xz.XZCompressorOutputStream;

/**
 * The PostgreSQL of Debian's packages. The embedded binaries have no clients, and
 * {@code pg_dump} refuses a server that is newer than itself. So a test that dumps a
 * database uses the installed server, too.
 */
public final class InstalledPostgres implements PgBinaryResolver {

	static final InstalledPostgres BINARIES = new InstalledPostgres();

	private static final List<String> SERVER_PROGRAMS = List.of("initdb", "pg_ctl", "postgres");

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
		return IntStream.rangeClosed(15, 18)
			.mapToObj((version) -> Path.of("/usr/lib/postgresql/" + version + "/bin"))
			.filter((directory) -> Files.isExecutable(directory.resolve("initdb")))
			.findFirst();
	}

	/**
	 * The wrapper of the embedded binaries takes only an archive, so it gets one of
	 * links.
	 */
	@Override
	public InputStream getPgBinary(String system, String hardware) throws IOException {
		ByteArrayOutputStream bytes = new ByteArrayOutputStream();
		try (TarArchiveOutputStream archive = new TarArchiveOutputStream(new XZCompressorOutputStream(bytes))) {
			archive.putArchiveEntry(entry("bin/", TarConstants.LF_DIR));
			archive.closeArchiveEntry();
			for (String program : SERVER_PROGRAMS) {
				TarArchiveEntry link = entry("bin/" + program, TarConstants.LF_SYMLINK);
				link.setLinkName(programs().resolve(program).toString());
				archive.putArchiveEntry(link);
				archive.closeArchiveEntry();
			}
		}
		return new ByteArrayInputStream(bytes.toByteArray());
	}

	// Without a time, because the wrapper makes a directory for each distinct archive.
	private static TarArchiveEntry entry(String name, byte kind) {
		TarArchiveEntry entry = new TarArchiveEntry(name, kind);
		entry.setModTime(0);
		return entry;
	}

}
