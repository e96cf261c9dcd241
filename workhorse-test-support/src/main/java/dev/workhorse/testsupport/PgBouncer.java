package dev.workhorse.testsupport;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * A real PgBouncer in transaction mode in front of a test database.
 */
public final class PgBouncer implements AutoCloseable {

	private static final Path PROGRAM = Path.of("/usr/sbin/pgbouncer");

	private static final String SETTINGS = """
			[databases]
			* = host=%s port=%d %s
			[pgbouncer]
			listen_addr = 127.0.0.1
			listen_port = %d
			unix_socket_dir =
			%s
			pool_mode = %s
			default_pool_size = %d
			ignore_startup_parameters = extra_float_digits
			""";

	private final Process process;

	private final String jdbcUrl;

	private PgBouncer(Process process, String jdbcUrl) {
		this.process = process;
		this.jdbcUrl = jdbcUrl;
	}

	/**
	 * Whether this machine has a PgBouncer.
	 */
	public static boolean isInstalled() {
		return Files.isExecutable(PROGRAM);
	}

	/**
	 * Start one.
	 * @param database the database it leads to
	 */
	public static PgBouncer inFrontOf(TestDatabase database) {
		return start(database, "transaction", 2);
	}

	/**
	 * Start one that gives each client a session of its own.
	 * @param database the database behind it
	 * @return the running pooler
	 */
	public static PgBouncer inSessionMode(TestDatabase database) {
		return start(database, "session", 20);
	}

	/**
	 * Start one in transaction mode that signs in to the server as its client has.
	 * @param jdbcUrl the database behind it
	 * @param users the password of each user
	 * @return the running pooler
	 */
	public static PgBouncer inFrontOf(String jdbcUrl, Map<String, String> users) {
		try {
			Path file = Files.createTempFile("pgbouncer", ".txt");
			Files.write(file,
					users.keySet().stream().map((user) -> "\"%s\" \"%s\"".formatted(user, users.get(user))).toList());
			file.toFile().setReadable(true, false);
			return start(jdbcUrl, new Login("", "auth_type = plain\nauth_file = " + file), "transaction", 5);
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	private static PgBouncer start(TestDatabase database, String mode, int sessions) {
		String user = "user=%s password=%s".formatted(database.username(), database.password());
		return start(database.jdbcUrl(), new Login(user, "auth_type = any"), mode, sessions);
	}

	private static PgBouncer start(String jdbcUrl, Login login, String mode, int sessions) {
		URI address = URI.create(jdbcUrl.substring("jdbc:".length()));
		try {
			int port = Ports.reserve();
			Path settings = Files.createTempFile("pgbouncer", ".ini");
			Files.writeString(settings, SETTINGS.formatted(address.getHost(), address.getPort(), login.atServer(), port,
					login.ofClients(), mode, sessions));
			List<String> command = new ArrayList<>(List.of(PROGRAM.toString()));
			if (System.getProperty("user.name").equals("root")) {
				// it refuses to run as root
				settings.toFile().setReadable(true, false);
				command.addAll(List.of("-u", "nobody"));
			}
			command.add(settings.toString());
			Process process = new ProcessBuilder(command).redirectErrorStream(true)
				.redirectOutput(ProcessBuilder.Redirect.DISCARD)
				.start();
			// prepared statements of one client would be run on the sessions of others
			return new PgBouncer(process,
					"jdbc:postgresql://127.0.0.1:%d%s?prepareThreshold=0".formatted(port, address.getPath()));
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	public String jdbcUrl() {
		return this.jdbcUrl;
	}

	@Override
	public void close() {
		this.process.destroy();
		try {
			this.process.waitFor(10, TimeUnit.SECONDS);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
	}

	private record Login(String atServer, String ofClients) {
	}

}
