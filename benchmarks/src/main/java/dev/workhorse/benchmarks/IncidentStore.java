package dev.workhorse.benchmarks;

import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/**
 * A database of its own on the benchmarks' server. It keeps no connection open, so that
 * it can be the template of another.
 */
final class IncidentStore implements AutoCloseable {

	private static final AtomicInteger NUMBERS = new AtomicInteger();

	private final String name = "incident_" + NUMBERS.incrementAndGet();

	private final BenchmarkDatabase server;

	private final String url;

	private final JdbcTemplate jdbc;

	private IncidentStore(BenchmarkDatabase server, String options) {
		server.jdbc().execute("create database " + this.name + " " + options);
		this.server = server;
		this.url = server.jdbcUrl().replaceFirst("/\\w+\\?", "/" + this.name + "?");
		this.jdbc = new JdbcTemplate(new DriverManagerDataSource(this.url));
	}

	static IncidentStore empty(BenchmarkDatabase server) {
		IncidentStore store = new IncidentStore(server, "");
		store.jdbc.execute("create extension pg_stat_statements");
		return store;
	}

	IncidentStore copy() {
		// Since version 15, PostgreSQL writes the whole copy to its log by default.
		boolean hasStrategies = number("select current_setting('server_version_num')") >= 150_000;
		return new IncidentStore(this.server, "template " + this.name + ((hasStrategies) ? " strategy file_copy" : ""));
	}

	String url() {
		return this.url;
	}

	JdbcTemplate jdbc() {
		return this.jdbc;
	}

	long number(String query, Object... values) {
		return Objects.requireNonNull(this.jdbc.queryForObject(query, Long.class, values));
	}

	@Override
	public void close() {
		this.server.jdbc().execute("drop database " + this.name + " with (force)");
	}

}
