package dev.workhorse.production;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import javax.sql.DataSource;

import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.DatabaseClock;
import dev.workhorse.testsupport.OwnPostgresServer;
import dev.workhorse.testsupport.Polling;
import dev.workhorse.testsupport.PostgresServer;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/**
 * A primary, and a standby that has its empty tables and replays nothing more.
 */
final class ReplicatedDatabase implements AutoCloseable {

	final OwnPostgresServer primary = PostgresServer.startOwn(Map.of("fsync", "off"));

	final OwnPostgresServer standby;

	final JdbcTemplate jdbc = new JdbcTemplate(connect(this.primary));

	final DatabaseClock clock;

	ReplicatedDatabase() {
		Workhorse.builder(connect(this.primary)).build().prepareSchema();
		this.clock = DatabaseClock.install(connect(this.primary));
		this.jdbc.execute(LedgerEntry.TABLES + "create table public.sent (text text)");
		this.jdbc.execute("""
				create role reader login password 'reader' in role pg_read_all_data;
				revoke execute on function pg_control_system() from public""");
		this.standby = this.primary.startStandby();
		JdbcTemplate onStandby = new JdbcTemplate(connect(this.standby));
		onStandby.execute("select pg_wal_replay_pause()");
		Polling.await("the pause of the replay")
			.until(() -> onStandby.queryForObject("select pg_get_wal_replay_pause_state()", String.class),
					"paused"::equals);
	}

	static DataSource connect(OwnPostgresServer own) {
		return new DriverManagerDataSource(own.server().jdbcUrl(), own.server().username(), own.server().password());
	}

	String[] properties(String... further) {
		return Stream
			.of(pool("primary", this.primary), pool("replica", this.standby), pool("reports", this.primary),
					List.of(further))
			.flatMap(List::stream)
			.toArray(String[]::new);
	}

	private static List<String> pool(String name, OwnPostgresServer own) {
		PostgresServer server = own.server();
		return Stream
			.of("jdbc-url=" + server.jdbcUrl(), "username=" + server.username(), "password=" + server.password(),
					"minimum-idle=0")
			.map((setting) -> "app." + name + "." + setting)
			.toList();
	}

	long countLiveJobs() {
		return this.jdbc.queryForObject("select count(*) from workhorse.job_run", Long.class);
	}

	/**
	 * Wait until all jobs have ended, and list the entries that end with a text, each
	 * after the name of its schema.
	 */
	List<String> settledEntries(String ending) {
		Polling.await("the end of all jobs").until(this::countLiveJobs, (live) -> live == 0);
		return this.jdbc.queryForList("select entry from all_ledgers where entry like '%' || ?", String.class, ending);
	}

	@Override
	public void close() {
		this.standby.close();
		this.primary.close();
	}

}
