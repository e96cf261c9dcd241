package dev.workhorse.docs.recipes;

import java.net.URI;
import java.util.List;
import java.util.UUID;

import dev.workhorse.operations.JobDetails;
import dev.workhorse.operations.JobState;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.Polling;
import dev.workhorse.testsupport.PostgresServer;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/**
 * The empty database {@code shop}, made as {@code managed.md} says by an administrator
 * who is no superuser. So the shop always runs with the rights of managed PostgreSQL.
 */
final class ShopDatabase {

	private final URI address;

	/**
	 * Create the database, in place of an earlier one.
	 */
	ShopDatabase(PostgresServer server) {
		this.address = URI.create(server.jdbcUrl().substring("jdbc:".length()));
		for (String statement : List.of("drop database if exists shop with (force)", "drop role if exists shop",
				"drop role if exists admin", "create role admin login nosuperuser createdb createrole")) {
			signIn("postgres", "postgres").execute(statement);
		}
		Recipe.of("managed.md", "Run on managed PostgreSQL")
			.block("sql")
			.lines()
			.forEach(signIn("admin", "postgres")::execute);
	}

	int port() {
		return this.address.getPort();
	}

	String jdbcUrl() {
		return jdbcUrl("shop");
	}

	String jdbcUrl(String database) {
		return "jdbc:postgresql://" + this.address.getAuthority() + "/" + database;
	}

	/**
	 * Return the URL for PostgreSQL's own programs.
	 */
	String urlFor(String role) {
		return "postgresql://" + role + "@" + this.address.getAuthority() + "/shop";
	}

	JdbcTemplate signIn(String role, String database) {
		return new JdbcTemplate(new DriverManagerDataSource(jdbcUrl(database), role, "secret"));
	}

	JdbcTemplate jdbc() {
		return signIn("shop", "shop");
	}

	/**
	 * Return a node that is never started, to enqueue and read jobs.
	 */
	Workhorse client() {
		return Workhorse.builder(jdbc().getDataSource()).build();
	}

	static JobDetails await(Workhorse client, UUID job, JobState state) {
		return Polling.await("job %s to be %s".formatted(job, state))
			.until(() -> client.jobs().find(job).orElseThrow(), (details) -> details.state() == state);
	}

}
