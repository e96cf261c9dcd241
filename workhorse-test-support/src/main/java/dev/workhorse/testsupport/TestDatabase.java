package dev.workhorse.testsupport;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.Collectors;

import javax.sql.DataSource;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import org.jspecify.annotations.Nullable;

import org.springframework.jdbc.datasource.DelegatingDataSource;

/**
 * A database that belongs to one test class: a copy of a template that is migrated once
 * per JVM. Names carry a random run id, so that JVMs can share one server.
 */
public final class TestDatabase implements AutoCloseable {

	private static final String RUN = "wh_" + UUID.randomUUID().toString().substring(0, 8);

	private static final AtomicInteger SEQUENCE = new AtomicInteger();

	private static final Map<TemplateKey, String> TEMPLATES = new ConcurrentHashMap<>();

	private static final Set<TestDatabase> OPEN = ConcurrentHashMap.newKeySet();

	/** At most one database for each template, waiting for its next class. */
	private static final Map<String, ReusedDatabase> IDLE = new ConcurrentHashMap<>();

	private final PostgresServer server;

	private final String name;

	private final List<HikariDataSource> pools = new CopyOnWriteArrayList<>();

	private @Nullable DataSource dataSource;

	private Runnable disposal;

	private TestDatabase(PostgresServer server, String name) {
		this.server = server;
		this.name = name;
		this.disposal = () -> drop(server, name);
		OPEN.add(this);
	}

	/**
	 * Borrows a database on the shared server, which an earlier class may have used. It
	 * has the schema and the rows of the template, but its statistics, dead rows and
	 * plans can differ.
	 * @param templateName names the template within this JVM
	 * @param migration fills the template; runs once per JVM and template name
	 * @return the database, to be closed by the test
	 */
	public static TestDatabase borrow(String templateName, Consumer<DataSource> migration) {
		PostgresServer server = PostgresServer.shared();
		ReusedDatabase reused = Objects.requireNonNullElseGet(IDLE.remove(templateName), () -> {
			String name = copyTemplate(server, templateName, migration);
			dropAtExit(server, name);
			return new ReusedDatabase(name, pool(server.jdbcUrl(name), name));
		});
		TestDatabase database = new TestDatabase(server, reused.name());
		database.dataSource = database.whileOpen(reused.pool());
		database.disposal = () -> {
			if (!reused.restore() || IDLE.putIfAbsent(templateName, reused) != null) {
				reused.pool().close();
				drop(server, reused.name());
			}
		};
		return database;
	}

	/**
	 * Keeps a node that its test has not stopped away from the jobs of the next class.
	 */
	private DataSource whileOpen(DataSource pool) {
		return new DelegatingDataSource(pool) {

			@Override
			public Connection getConnection() throws SQLException {
				if (!OPEN.contains(TestDatabase.this)) {
					throw new SQLException("The test database " + TestDatabase.this.name + " has been closed");
				}
				return super.getConnection();
			}

		};
	}

	/**
	 * Creates a database on the shared server.
	 * @param templateName names the template within this JVM: lower-case letters, digits
	 * and underscores
	 * @param migration fills the template; runs once per JVM and template name
	 * @return the database, to be closed by the test
	 */
	public static TestDatabase create(String templateName, Consumer<DataSource> migration) {
		return createOn(PostgresServer.shared(), templateName, migration);
	}

	/**
	 * Creates a database on the given server.
	 * @param server the server
	 * @param templateName names the template within this JVM and server
	 * @param migration fills the template; runs once per JVM, server and template name
	 * @return the database, to be closed by the test
	 */
	public static TestDatabase createOn(PostgresServer server, String templateName, Consumer<DataSource> migration) {
		return new TestDatabase(server, copyTemplate(server, templateName, migration));
	}

	private static String copyTemplate(PostgresServer server, String templateName, Consumer<DataSource> migration) {
		String template = TEMPLATES.computeIfAbsent(new TemplateKey(server, templateName),
				(key) -> createTemplate(key, migration));
		String name = RUN + "_" + SEQUENCE.incrementAndGet();
		server.execute("create database " + name + " template " + template);
		return name;
	}

	/**
	 * Counts the jobs and outcomes in each open database, as a measure of progress.
	 */
	static Map<String, String> countJobs() {
		return OPEN.stream().collect(Collectors.toMap(TestDatabase::name, TestDatabase::countOwnJobs));
	}

	private String countOwnJobs() {
		try (Connection connection = newConnection(); Statement statement = connection.createStatement()) {
			// The test may have locked a table.
			statement.setQueryTimeout(2);
			ResultSet counts = statement.executeQuery(
					"""
							select concat((select count(*) from workhorse.job), '/', (select count(*) from workhorse.job_outcome))
							""");
			counts.next();
			return counts.getString(1);
		}
		catch (SQLException ex) {
			return "unknown";
		}
	}

	private static String createTemplate(TemplateKey key, Consumer<DataSource> migration) {
		String template = RUN + "_t" + SEQUENCE.incrementAndGet() + "_" + key.name();
		PostgresServer server = key.server();
		server.execute("create database " + template);
		dropAtExit(server, template);
		try (HikariDataSource dataSource = new HikariDataSource(pool(server.jdbcUrl(template), "template"))) {
			migration.accept(dataSource);
		}
		return template;
	}

	private static HikariConfig pool(String jdbcUrl, String poolName) {
		HikariConfig config = new HikariConfig();
		config.setJdbcUrl(jdbcUrl);
		config.setPoolName(poolName);
		config.setMaximumPoolSize(20);
		// with none, HikariCP now and then leaves one of several callers without a
		// connection until another gives one back: seen once in 400 bursts
		config.setMinimumIdle(5);
		return config;
	}

	private static void dropAtExit(PostgresServer server, String database) {
		if (server.outlivesJvm()) {
			Runtime.getRuntime().addShutdownHook(new Thread(() -> drop(server, database), "drop-" + database));
		}
	}

	private static void drop(PostgresServer server, String database) {
		server.execute("drop database if exists " + database + " with (force)");
	}

	public String name() {
		return this.name;
	}

	/**
	 * Returns the URL of this database; user and password are part of it.
	 * @return the JDBC URL
	 */
	public String jdbcUrl() {
		return this.server.jdbcUrl(this.name);
	}

	public String username() {
		return this.server.username();
	}

	public String password() {
		return this.server.password();
	}

	/**
	 * Returns the pool of this database: up to 20 connections, auto-commit.
	 * @return the same pool on every call
	 */
	public synchronized DataSource dataSource() {
		if (this.dataSource == null) {
			this.dataSource = newDataSource((config) -> {
			});
		}
		return this.dataSource;
	}

	/**
	 * Opens another pool, closed together with this database.
	 * @param customizer changes the settings of the pool
	 * @return a new pool
	 */
	public HikariDataSource newDataSource(Consumer<HikariConfig> customizer) {
		HikariConfig config = pool(jdbcUrl(), this.name + "-" + (this.pools.size() + 1));
		customizer.accept(config);
		HikariDataSource pool = new HikariDataSource(config);
		this.pools.add(pool);
		return pool;
	}

	/**
	 * Opens a connection outside any pool.
	 * @return the connection, to be closed by the test
	 * @throws SQLException if the server cannot be reached
	 */
	public Connection newConnection() throws SQLException {
		return DriverManager.getConnection(jdbcUrl());
	}

	/**
	 * Closes the pools, cuts all other connections and drops or returns the database.
	 */
	@Override
	public void close() {
		if (OPEN.remove(this)) {
			this.pools.forEach(HikariDataSource::close);
			this.disposal.run();
		}
	}

	@Override
	public String toString() {
		return this.name + " on " + this.server;
	}

	/**
	 * Identifies a template.
	 *
	 * @param server where it is
	 * @param name what the test calls it
	 */
	private record TemplateKey(PostgresServer server, String name) {

		TemplateKey {
			if (!name.matches("[a-z0-9_]{1,30}")) {
				throw new IllegalArgumentException("Template names are [a-z0-9_]{1,30}, not '" + name + "'");
			}
		}

	}

}
