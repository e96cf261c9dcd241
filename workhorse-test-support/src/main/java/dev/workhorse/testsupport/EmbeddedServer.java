package dev.workhorse.testsupport;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

import io.zonky.test.db.postgres.embedded.DefaultPostgresBinaryResolver;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import io.zonky.test.db.postgres.embedded.PgBinaryResolver;

/**
 * PostgreSQL from binaries on the class path, or from the directory that
 * {@code WORKHORSE_TEST_POSTGRES_BIN} names, on a data directory of its own. A small
 * shell process holds the reading end of a pipe: when this JVM ends, however it ends, the
 * pipe closes, and the shell stops the server and removes the data directory.
 */
final class EmbeddedServer implements AutoCloseable {

	/**
	 * The binaries' wrapper turns {@code synchronous_commit} off unless told otherwise.
	 */
	private static final Map<String, String> CONFIG = Map.of("max_connections", "200", "synchronous_commit", "on");

	private static final String PROGRAMS_VARIABLE = "WORKHORSE_TEST_POSTGRES_BIN";

	private static final String REAPER = """
			trap '' INT TERM HUP
			cat >/dev/null
			pid=$(head -n 1 "$0/postmaster.pid" 2>/dev/null)
			if [ -n "$pid" ]; then
				kill -QUIT "$pid"
				tries=0
				while [ -e "$0/postmaster.pid" ] && [ $tries -lt 50 ]; do sleep 0.1; tries=$((tries + 1)); done
				kill -KILL "$pid" 2>/dev/null
			fi
			rm -rf "$0"
			""";

	private final int port = Ports.reserve();

	private final Map<String, String> config = new LinkedHashMap<>(CONFIG);

	private final PgBinaryResolver binaries;

	private final Path dataDirectory;

	private final Process reaper;

	private EmbeddedPostgres postgres;

	private boolean running;

	EmbeddedServer(Map<String, String> config) {
		this(defaultBinaries(), config);
	}

	EmbeddedServer(PgBinaryResolver binaries, Map<String, String> config) {
		this(binaries, newDirectory(), config);
	}

	private EmbeddedServer(PgBinaryResolver binaries, Path dataDirectory, Map<String, String> config) {
		this.binaries = binaries;
		this.config.putAll(config);
		this.dataDirectory = dataDirectory;
		try {
			this.reaper = new ProcessBuilder("sh", "-c", REAPER, this.dataDirectory.toString())
				.redirectOutput(ProcessBuilder.Redirect.DISCARD)
				.redirectError(ProcessBuilder.Redirect.DISCARD)
				.start();
			this.postgres = launch();
			this.running = true;
		}
		catch (IOException ex) {
			throw new UncheckedIOException("Embedded PostgreSQL did not start", ex);
		}
	}

	private static PgBinaryResolver defaultBinaries() {
		String programs = System.getenv().getOrDefault(PROGRAMS_VARIABLE, "");
		return (programs.isBlank()) ? DefaultPostgresBinaryResolver.INSTANCE : new LinkedBinaries(Path.of(programs));
	}

	private static Path newDirectory() {
		try {
			return Files.createTempDirectory("workhorse-postgres-");
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	/**
	 * Starts a server on a copy of the data, which follows this one. This one stops while
	 * it is copied.
	 */
	synchronized EmbeddedServer startStandby() {
		stop();
		Path copy = newDirectory();
		try {
			run("cp", "-a", this.dataDirectory + "/.", copy.toString());
			Files.createFile(copy.resolve("standby.signal"));
			Files.writeString(copy.resolve("postgresql.auto.conf"),
					"primary_conninfo = 'host=localhost port=%d user=postgres'%n".formatted(this.port),
					StandardOpenOption.APPEND);
		}
		catch (IOException ex) {
			throw new UncheckedIOException("The data were not copied", ex);
		}
		start();
		return new EmbeddedServer(this.binaries, copy, this.config);
	}

	private EmbeddedPostgres launch() throws IOException {
		EmbeddedPostgres.Builder builder = EmbeddedPostgres.builder()
			.setPgBinaryResolver(this.binaries)
			.setPort(this.port)
			.setDataDirectory(this.dataDirectory)
			.setCleanDataDirectory(false)
			// cached Spring contexts still need the server in their own shutdown hook
			.setRegisterShutdownHook(false)
			.setLocaleConfig("locale", "C")
			.setPGStartupWait(Polling.TIMEOUT);
		this.config.forEach(builder::setServerConfig);
		EmbeddedPostgres started = builder.start();
		postmaster().ifPresent(CpuTime::include);
		return started;
	}

	private Optional<ProcessHandle> postmaster() throws IOException {
		return ProcessHandle.of(Long.parseLong(Files.readAllLines(pidFile()).get(0)));
	}

	private Path pidFile() {
		return this.dataDirectory.resolve("postmaster.pid");
	}

	synchronized void restartWith(Map<String, String> changes) {
		stop();
		this.config.putAll(changes);
		start();
	}

	JdbcAddress address() {
		return JdbcAddress.parse("jdbc:postgresql://localhost:" + this.port + "/postgres",
				Map.of("user", "postgres", "password", "postgres"));
	}

	synchronized void stop() {
		if (!this.running) {
			return;
		}
		this.running = false;
		CpuTime.update();
		try {
			this.postgres.close();
		}
		catch (IOException ex) {
			throw new UncheckedIOException("Embedded PostgreSQL did not stop", ex);
		}
		awaitEnd();
	}

	/**
	 * Kills all processes of the server, as if its machine had lost power.
	 */
	synchronized void kill() {
		Path pidFile = pidFile();
		try {
			ProcessHandle postmaster = postmaster().orElseThrow();
			CpuTime.update();
			List<ProcessHandle> processes = Stream.concat(Stream.of(postmaster), postmaster.descendants()).toList();
			processes.forEach(ProcessHandle::destroyForcibly);
			processes.forEach((process) -> process.onExit().join());
			Files.delete(pidFile);
		}
		catch (IOException ex) {
			throw new UncheckedIOException("Embedded PostgreSQL was not killed", ex);
		}
		stop();
	}

	/** The wrapper waits for five seconds only, and a server may wait for its clients. */
	private void awaitEnd() {
		Path pidFile = pidFile();
		try {
			if (Files.exists(pidFile)) {
				// stop at once, like a crash
				run("kill", "-QUIT", Files.readAllLines(pidFile).get(0));
			}
		}
		catch (IOException ex) {
			// it has ended meanwhile
		}
		Polling.await("end of PostgreSQL").until(() -> !Files.exists(pidFile));
	}

	private static void run(String... command) throws IOException {
		try {
			if (new ProcessBuilder(command).start().waitFor() != 0) {
				throw new IOException("Failed: " + String.join(" ", command));
			}
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
	}

	synchronized void start() {
		if (this.running) {
			return;
		}
		try {
			this.postgres = launch();
			this.running = true;
		}
		catch (IOException ex) {
			throw new UncheckedIOException("Embedded PostgreSQL did not start again", ex);
		}
	}

	@Override
	public void close() {
		stop();
		try {
			this.reaper.getOutputStream().close();
			this.reaper.waitFor();
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
	}

}
