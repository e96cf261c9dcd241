package dev.workhorse.testsupport;

import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A real Pgpool-II in front of a primary and its standby. If it balances load, the
 * standby gets all reads.
 */
public final class Pgpool implements AutoCloseable {

	private static final String SETTINGS = """
			backend_clustering_mode = 'streaming_replication'
			listen_addresses = '127.0.0.1'
			port = %1$d
			pcp_listen_addresses = ''
			pcp_port = %1$d
			unix_socket_directories = '%2$s'
			pcp_socket_dir = '%2$s/pcp'
			logdir = '%2$s'
			pid_file_name = '%2$s/pid'
			pool_passwd = ''
			sr_check_user = '%3$s'
			backend_hostname0 = '127.0.0.1'
			backend_port0 = %4$d
			backend_weight0 = 0
			backend_hostname1 = '127.0.0.1'
			backend_port1 = %5$d
			backend_weight1 = 1
			%6$s
			""";

	private final int port = Ports.reserve();

	private final Path directory;

	private final Process process;

	/**
	 * Start one.
	 * @param directory an empty directory for its files
	 * @param primary the primary
	 * @param standby its standby
	 * @param settings further lines of {@code pgpool.conf}
	 * @throws IOException if it cannot be started
	 */
	public Pgpool(Path directory, PostgresServer primary, PostgresServer standby, String settings) throws IOException {
		Files.createDirectory(directory.resolve("pcp"));
		Files.createFile(directory.resolve("pcp.conf"));
		Files.writeString(directory.resolve("pgpool.conf"),
				SETTINGS.formatted(this.port, directory, primary.username(), port(primary), port(standby), settings));
		this.directory = directory;
		this.process = run("-n");
	}

	/**
	 * Whether this machine has a Pgpool-II on its {@code PATH} or in {@code /usr/sbin}.
	 */
	public static boolean isInstalled() {
		return program().isPresent();
	}

	private static Optional<Path> program() {
		return Stream.of((System.getenv("PATH") + File.pathSeparator + "/usr/sbin").split(File.pathSeparator, -1))
			.map((folder) -> Path.of(folder, "pgpool"))
			.filter(Files::isExecutable)
			.findFirst();
	}

	private static int port(PostgresServer server) {
		return URI.create(server.jdbcUrl().substring("jdbc:".length())).getPort();
	}

	/**
	 * Lead a URL through this pooler, and wait until it answers.
	 * @param direct the URL of a database on the primary
	 * @return the same with the pooler's address
	 */
	public String jdbcUrl(String direct) {
		String url = direct.replaceFirst("//[^/]*/", "//127.0.0.1:" + this.port + "/");
		Polling.await("Pgpool-II").ignoreExceptions().until(() -> {
			try (Connection connection = DriverManager.getConnection(url)) {
				return !connection.isClosed();
			}
		});
		return url;
	}

	@Override
	public void close() throws IOException {
		// A plain signal would make it wait for its clients.
		run("-m", "fast", "stop").onExit().join();
		this.process.onExit().join();
	}

	private Process run(String... arguments) throws IOException {
		List<String> command = new ArrayList<>(List.of(program().orElseThrow().toString(), "-f",
				this.directory.resolve("pgpool.conf").toString(), "-F", this.directory.resolve("pcp.conf").toString()));
		command.addAll(List.of(arguments));
		return new ProcessBuilder(command).redirectErrorStream(true)
			.redirectOutput(ProcessBuilder.Redirect.appendTo(this.directory.resolve("log").toFile()))
			.start();
	}

}
