package dev.workhorse.racing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import javax.sql.DataSource;

import dev.workhorse.DeadAttempts;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.OwnPostgresServer;
import dev.workhorse.testsupport.PostgresServer;
import dev.workhorse.testsupport.TestDatabase;
import org.jspecify.annotations.Nullable;

import org.springframework.core.io.ClassPathResource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

/**
 * A PostgreSQL of the test's own, which shares its clock and lets it read the log.
 */
final class Database implements AutoCloseable {

	private static final Pattern DEADLOCK = Pattern.compile("ERROR:  deadlock detected.*?HINT:", Pattern.DOTALL);

	private static final String TABLES = """
			select 'workhorse.' || tablename
			from pg_tables
			where schemaname = 'workhorse' and tablename !~ 'key_secret|changelog|job_statistics|version'
			""";

	private static final int DEAD_ATTEMPTS = 15_000;

	private final OwnPostgresServer server = PostgresServer.startOwn(Map.of("logging_collector", "on", "log_filename",
			"server.log", "log_rotation_size", "0", "log_rotation_age", "0", "lc_messages", "C",
			"track_activity_query_size", "400", "deadlock_timeout", "200ms", "fsync", "off"));

	private final TestDatabase database = TestDatabase.createOn(this.server.server(), "racing", Database::migrate);

	private final Map<String, DataSource> pools = new ConcurrentHashMap<>();

	private final JdbcTemplate jdbc = new JdbcTemplate(pool("test", 2));

	private long logPosition;

	/** The session that holds an old snapshot. */
	private @Nullable SingleConnectionDataSource report;

	private static void migrate(DataSource dataSource) {
		Workhorse.builder(dataSource).build().prepareSchema();
		try {
			new JdbcTemplate(dataSource).execute(
					new ClassPathResource("history.sql", Database.class).getContentAsString(StandardCharsets.UTF_8));
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	JdbcTemplate jdbc() {
		return this.jdbc;
	}

	/**
	 * The application's pool. Each caller gets sessions with the name of its thread, by
	 * which a change is traced to its call.
	 */
	DataSource application() {
		return new DelegatingDataSource(pool("nodes", 40)) {

			@Override
			public Connection getConnection() throws SQLException {
				String thread = Thread.currentThread().getName();
				return (thread.startsWith(Caller.THREAD)) ? pool(thread, 2).getConnection() : super.getConnection();
			}

		};
	}

	private DataSource pool(String name, int size) {
		return this.pools.computeIfAbsent(name, (key) -> this.database.newDataSource((config) -> {
			config.addDataSourceProperty("ApplicationName", name);
			config.setMaximumPoolSize(size);
			config.setMinimumIdle(size / 2);
		}));
	}

	/**
	 * Remove all jobs. It truncates the tables only when an old snapshot begins or ends,
	 * because every session must then plan each statement again.
	 * @param underAnOldSnapshot whether a snapshot is to keep many dead attempts
	 */
	void empty(boolean underAnOldSnapshot) {
		List<String> tables = this.jdbc.queryForList(TABLES, String.class);
		this.jdbc.execute("truncate change, effect, parking, placement");
		if (underAnOldSnapshot == (this.report != null)) {
			deleteRows(tables);
			return;
		}
		this.jdbc.execute("truncate " + String.join(", ", tables));
		if (underAnOldSnapshot) {
			beginReport();
		}
		else {
			endReport();
		}
	}

	private void deleteRows(List<String> tables) {
		String deletes = tables.stream().map("delete from %s;"::formatted).collect(Collectors.joining());
		// no trigger notes these changes
		this.jdbc.execute("do $$ begin set local session_replication_role = replica; lock table %s; %s end $$"
			.formatted(String.join(", ", tables), deletes));
	}

	private void beginReport() {
		this.report = new SingleConnectionDataSource(this.database.jdbcUrl(), true);
		new JdbcTemplate(this.report).execute("begin isolation level repeatable read; select 1");
		DeadAttempts.add(this.jdbc, DEAD_ATTEMPTS);
	}

	private void endReport() {
		// waits for the server, which closing the connection does not
		new JdbcTemplate(this.report).execute("rollback");
		this.report.destroy();
		this.report = null;
	}

	boolean keepsDeadAttempts() {
		return DeadAttempts.areKept(this.jdbc, DEAD_ATTEMPTS);
	}

	List<UUID> liveJobs() {
		return this.jdbc.queryForList("select job_id from workhorse.job_run order by job_id", UUID.class);
	}

	long changes() {
		return this.jdbc.queryForObject("select count(*) from change", Long.class);
	}

	String busySessions() {
		return String.join("\n",
				this.jdbc.queryForList(
						"""
								select concat_ws(' ', pid, application_name, state, 'blocked by', pg_blocking_pids(pid), left(query, 200))
								from pg_stat_activity
								where xact_start is not null and pid <> pg_backend_pid()
								""",
						String.class));
	}

	/** What the held jobs wait for, and what is to wake them. */
	String waiters() {
		return String.join("\n", this.jdbc.queryForList("""
				select concat_ws(' ', 'waiter', to_jsonb(waiter), 'run', to_jsonb(run), 'links', (
				  select jsonb_agg(to_jsonb(link) || to_jsonb(target))
				  from workhorse.job_link as link, workhorse.link_target(link.job_id) as target
				  where link.waiter_id = waiter.job_id
				))
				from workhorse.job_waiter as waiter
				join workhorse.job_run as run using (job_id)
				union all
				select concat('notice ', to_jsonb(notice)) from workhorse.link_notice as notice
				""", String.class));
	}

	/** The deadlocks that the server has logged since the last call. */
	List<String> deadlocks() {
		byte[] log = this.jdbc.queryForObject("select pg_read_binary_file('log/server.log', ?, 100000000)",
				byte[].class, this.logPosition);
		this.logPosition += log.length;
		return DEADLOCK.matcher(new String(log, StandardCharsets.UTF_8)).results().map(MatchResult::group).toList();
	}

	@Override
	public void close() {
		try (this.server) {
			if (this.report != null) {
				endReport();
			}
			this.database.close();
		}
	}

}
