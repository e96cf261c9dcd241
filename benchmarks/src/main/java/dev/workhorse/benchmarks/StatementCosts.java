package dev.workhorse.benchmarks;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

import javax.sql.DataSource;

import org.postgresql.PGConnection;

import org.springframework.jdbc.datasource.DelegatingDataSource;

/**
 * The server's CPU time for each statement: all that its session spends until the next
 * one is prepared. Unlike the time in {@code pg_stat_statements}, that includes setting
 * the plan up, the network, and the commit of a statement outside a transaction.
 */
final class StatementCosts {

	private static final int SHOWN_CHARACTERS = 100;

	/** The latest statement of each session, by its process id. */
	private final Map<Integer, Begun> latest = new HashMap<>();

	private final Map<String, Cost> costs = new HashMap<>();

	private final int shown;

	/**
	 * Create an instance.
	 * @param shown how many statements to print; with 0, nothing is watched
	 */
	StatementCosts(int shown) {
		this.shown = shown;
	}

	DataSource watch(DataSource pool) {
		if (this.shown == 0) {
			return pool;
		}
		return new DelegatingDataSource(pool) {

			@Override
			public Connection getConnection() throws SQLException {
				return watch(super.getConnection());
			}

		};
	}

	private Connection watch(Connection connection) throws SQLException {
		int session = connection.unwrap(PGConnection.class).getBackendPID();
		return (Connection) Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] { Connection.class },
				(proxy, method, arguments) -> {
					switch (method.getName()) {
						case "prepareStatement" -> begin(session, (String) arguments[0]);
						case "createStatement", "commit", "rollback" -> begin(session, method.getName());
						default -> {
						}
					}
					try {
						return method.invoke(connection, arguments);
					}
					catch (InvocationTargetException ex) {
						throw ex.getTargetException();
					}
				});
	}

	private synchronized void begin(int session, String statement) {
		Duration now = ProcessorTime.ofProcess(session);
		Begun previous = this.latest.put(session, new Begun(statement, now));
		if (previous != null) {
			this.costs.merge(previous.statement(), new Cost(1, now.minus(previous.time())), Cost::plus);
		}
	}

	synchronized void reset() {
		this.latest.clear();
		this.costs.clear();
	}

	/**
	 * Print the statements that have cost most.
	 * @param jobs what the sums are divided by
	 */
	synchronized void print(String title, double jobs) {
		if (this.shown == 0) {
			return;
		}
		StatementNames names = new StatementNames();
		List<Map.Entry<String, Cost>> dearest = this.costs.entrySet()
			.stream()
			.collect(Collectors.toMap((entry) -> names.of(entry.getKey()), Map.Entry::getValue, Cost::plus))
			.entrySet()
			.stream()
			.sorted((first, second) -> second.getValue().time().compareTo(first.getValue().time()))
			.limit(this.shown)
			.toList();
		System.out.printf("%n%s, for each job%n   calls   CPU µs  statement%n", title);
		for (Map.Entry<String, Cost> entry : dearest) {
			String name = entry.getKey();
			System.out.printf(Locale.ROOT, "%8.3f %8.0f  %s%n", entry.getValue().calls() / jobs,
					entry.getValue().time().toNanos() / 1e3 / jobs,
					name.substring(0, Math.min(name.length(), SHOWN_CHARACTERS)));
		}
	}

	/**
	 * A statement that a session has begun.
	 *
	 * @param statement its text
	 * @param time the session's CPU time until then
	 */
	private record Begun(String statement, Duration time) {

	}

	private record Cost(long calls, Duration time) {

		Cost plus(Cost other) {
			return new Cost(this.calls + other.calls, this.time.plus(other.time));
		}

	}

}
