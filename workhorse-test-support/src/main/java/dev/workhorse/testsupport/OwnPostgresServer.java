package dev.workhorse.testsupport;

import java.util.Map;

/**
 * A server that belongs to one test, which may stop it and start it again: data directory
 * and port stay. Never runs in a container. Obtained from
 * {@link PostgresServer#startOwn()}.
 */
public final class OwnPostgresServer implements AutoCloseable {

	private final EmbeddedServer embedded;

	private final PostgresServer server;

	OwnPostgresServer(Map<String, String> config) {
		this(new EmbeddedServer(config));
	}

	OwnPostgresServer(EmbeddedServer embedded) {
		this.embedded = embedded;
		this.server = new PostgresServer("own embedded PostgreSQL", this.embedded.address(), false);
	}

	/**
	 * The address of this server, to create a {@link TestDatabase} on.
	 * @return the server
	 */
	public PostgresServer server() {
		return this.server;
	}

	/**
	 * Shuts the server down ("fast": open connections are cut) and waits until it is
	 * gone. Does nothing when it is stopped already.
	 */
	public void stop() {
		this.embedded.stop();
	}

	/**
	 * Starts the stopped server and waits until it answers. Does nothing when it runs.
	 */
	public void start() {
		this.embedded.start();
	}

	/**
	 * Restarts the server with other settings on its command line.
	 * @param changes the settings to add or replace
	 */
	public void restartWith(Map<String, String> changes) {
		this.embedded.restartWith(changes);
	}

	/**
	 * Kills all processes of the server (SIGKILL), as if its machine had lost power.
	 */
	public void kill() {
		this.embedded.kill();
	}

	/**
	 * Starts a hot standby that follows this server, which stops for a moment. It is
	 * asynchronous until {@code synchronous_standby_names} says otherwise.
	 * @return the running standby, to be closed by the test
	 */
	public OwnPostgresServer startStandby() {
		return new OwnPostgresServer(this.embedded.startStandby());
	}

	/**
	 * Makes a standby the primary, and waits until it is.
	 */
	public void promote() {
		this.server.execute("select pg_promote()");
	}

	/**
	 * Returns the JDBC URL of the administrative database on whichever of two servers is
	 * the primary.
	 * @param other the other server
	 * @return the URL
	 */
	public String jdbcUrlOfPrimary(OwnPostgresServer other) {
		return this.embedded.address().or(other.embedded.address());
	}

	/**
	 * Stops the server and removes its data directory.
	 */
	@Override
	public void close() {
		this.embedded.close();
	}

}
