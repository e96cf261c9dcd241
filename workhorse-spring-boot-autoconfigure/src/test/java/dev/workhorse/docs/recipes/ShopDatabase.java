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

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The empty database {@code shop}, made as {@code database.md} says by an administrator
 * who is no superuser. So the shop always runs with the rights of managed PostgreSQL.
 */
final class ShopDatabase {

	static final String CREATE_TABLES = """
			create table visit (page text);
			create table attachment (id integer primary key, content oid);
			""";

	private final URI address;

	/**
	 * Create the database, in place of an earlier one.
	 */
	ShopDatabase(PostgresServer server) {
		this.address = URI.create(server.jdbcUrl().substring("jdbc:".length()));
		for (String statement : List.of("drop database if exists shop with (force)", "drop role if exists shop",
				"drop role if exists admin", "drop role if exists reader, azure_pg_admin",
				"create role admin login nosuperuser createdb createrole",
				"create role reader login password 'secret'")) {
			signIn("postgres", "postgres").execute(statement);
		}
		Recipe.of("database.md", "Run on managed PostgreSQL")
			.block("sql")
			.lines()
			.forEach(signIn("admin", "postgres")::execute);
	}

	/**
	 * Give the schema {@code public} to the role that owns it on Azure.
	 */
	void imitateAzure() {
		signIn("postgres", "shop")
			.execute("create role azure_pg_admin role admin; alter schema public owner to azure_pg_admin");
	}

	void grantAsOnAzure() {
		signIn("admin", "shop").execute(Recipe.of("database.md", "Run on managed PostgreSQL").inline("grant "));
	}

	/**
	 * Add what an ordinary application has besides its jobs: a table without a primary
	 * key, a large object, and a neighbour. That is {@code reader}, whose default
	 * privileges cover all that is created from now on.
	 */
	void addClutter() {
		jdbc().execute(CREATE_TABLES + """
				insert into visit values ('/'), ('/cart');
				insert into attachment values (1, lo_from_bytea(0, 'invoice'));
				alter default privileges grant usage on schemas to reader;
				alter default privileges grant select on tables to reader;
				alter default privileges grant execute on functions to reader""");
	}

	void assertThatItHasTheClutter(String database) {
		JdbcTemplate jdbc = signIn("shop", database);
		assertThat(jdbc.update("update visit set page = page")).isEqualTo(2);
		assertThat(jdbc.queryForObject("select encode(lo_get(content), 'escape') from attachment", String.class))
			.isEqualTo("invoice");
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
