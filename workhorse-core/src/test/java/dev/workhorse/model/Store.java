package dev.workhorse.model;

import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;

import javax.sql.DataSource;

import dev.workhorse.internal.worker.claim.ClaimSwitches;
import dev.workhorse.payload.Jackson2PayloadCodec;
import dev.workhorse.payload.PayloadCodec;
import dev.workhorse.runtime.JobStore;
import dev.workhorse.runtime.JobStores;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.runtime.WorkhorseBuilder;
import dev.workhorse.testsupport.TestDatabase;
import org.jspecify.annotations.Nullable;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.RowMapperResultSetExtractor;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/** The database of a test run, with a clock that only steps move. */
final class Store implements AutoCloseable {

	// A sequence is cheap to set, ignores rollbacks, and never gives the same time twice.
	private static final String CLOCK = """
			create sequence model_clock increment 10;
			create or replace function workhorse.clock() returns timestamptz language sql volatile as $$
			  select timestamptz 'epoch' + nextval('public.model_clock') * interval '1 microsecond'
			$$""";

	// Claims break ties at random. Even with a seed, the result would depend on where
	// rows are stored.
	private static final String NO_CHANCE = "create function public.random() returns float8 language sql as 'select 0'";

	// Each pause of a part needs a rank of its own, and no step depends on which it gets.
	private static final String RANDOM_RANKS = "alter function workhorse.store_part_pause set search_path = pg_catalog";

	// Only one thread runs at a time, so a wait for a lock would never end.
	private static final String SETTINGS = """
			set enable_seqscan = off; set enable_bitmapscan = off; set jit = off; set lock_timeout = '10s';
			set plan_cache_mode = force_generic_plan; set synchronous_commit = off; set search_path = public, pg_catalog""";

	private static final String TABLES = """
			select 'workhorse.' || tablename from pg_tables
			where schemaname = 'workhorse' and tablename !~ 'changelog|key_secret'""";

	private static final String READ = """
			select job.id, job.type, job.payload, job.redrive_of, job.occurrence ->> 'name' as schedule,
			  cast(job.options ->> 'failureOf' as uuid) as failure_of, job.queue, job.priority,
			  concat(run.state, outcome.state) as state, coalesce(run.attempt, outcome.attempt) as attempts
			from workhorse.job
			left join workhorse.job_run as run on run.job_id = job.id
			left join workhorse.job_outcome as outcome on outcome.job_id = job.id
			order by job.id""";

	private static final String SET_CLOCK = "select setval('model_clock', ?)";

	private static final int RESETS_PER_VACUUM = 40;

	private final TestDatabase database = TestDatabase.create("core",
			(dataSource) -> Workhorse.builder(dataSource).build().prepareSchema());

	private final DataSource callers = pool(1);

	// separate, because nodes end the sessions of handlers and their plans are then lost
	private final DataSource handlers = pool(20);

	private final DataSource application = new DelegatingDataSource(this.callers) {

		@Override
		public DataSource getTargetDataSource() {
			return (HandlerThread.isCurrent()) ? Store.this.handlers : Store.this.callers;
		}

	};

	private final DataSource worker = pool(1);

	private final JdbcTemplate jdbc = new JdbcTemplate(this.worker);

	private final List<String> tables = this.jdbc.queryForList(TABLES, String.class);

	private final PayloadCodec codec = new Jackson2PayloadCodec();

	private int resets;

	private @Nullable JobStores declared;

	Store() {
		this.jdbc.execute(CLOCK);
		this.jdbc.execute(NO_CHANCE);
		this.jdbc.execute(RANDOM_RANKS);
		this.tables.forEach((table) -> this.jdbc.execute("alter table " + table + " set (autovacuum_enabled = off)"));
	}

	private DataSource pool(int size) {
		return this.database.newDataSource((config) -> {
			config.setMaximumPoolSize(size);
			config.setMinimumIdle(Math.min(size, 4));
			config.setMaxLifetime(0);
			config.setConnectionInitSql(SETTINGS);
		});
	}

	/**
	 * Make this the current one of two stores that every node serves.
	 */
	void declareBeside(Store neighbour) {
		this.declared = new Declared(
				List.of(JobStore.named("modelled"), JobStore.named("neighbour").inDatabase(neighbour.handlers)));
	}

	ClaimSwitches logClaimSwitches() {
		return ClaimSwitches.logIn(this.jdbc);
	}

	WorkhorseBuilder builder() {
		WorkhorseBuilder builder = Workhorse.builder(this.application).workerDataSource(this.worker).codec(this.codec);
		return (this.declared != null) ? builder.stores(this.declared) : builder;
	}

	TransactionTemplate transaction() {
		return new TransactionTemplate(new JdbcTransactionManager(this.application));
	}

	void emitFromSql(String event, int payload) {
		new JdbcTemplate(this.application).queryForList("select workhorse.emit(?, to_jsonb(?))", event, payload);
	}

	void reset() {
		this.jdbc
			.execute(this.tables.stream().map((table) -> "delete from " + table + ";").collect(Collectors.joining()));
		if (++this.resets % RESETS_PER_VACUUM == 0) {
			this.jdbc.execute("vacuum " + String.join(", ", this.tables));
		}
	}

	/** Do what a dispatcher does when a job leaves the crash quarantine. */
	void markRecoveredAsBegun(UUID job) {
		this.jdbc.update("update workhorse.job_run set ahead = false where job_id = ? and crashes > 0", job);
	}

	boolean hasEnded(UUID job) {
		return this.jdbc.queryForObject("select exists (select from workhorse.job_outcome where job_id = ?)",
				Boolean.class, job);
	}

	Set<String> pausedQueues() {
		return Set.copyOf(this.jdbc.queryForList("select queue from workhorse.queue_control", String.class));
	}

	List<UUID> parkedJobs() {
		return this.jdbc.queryForList(
				"select job_id from workhorse.job_run where -priority > workhorse.last_claimed_rank() order by job_id",
				UUID.class);
	}

	/** When a job may probe the queue, or null if its breaker is closed. */
	@Nullable Long nextProbe(String queue) {
		return this.jdbc.queryForObject(
				"select cast(extract(epoch from max(probe_at)) * 1000000 as bigint) from workhorse.queue_control where queue = ?",
				Long.class, queue);
	}

	void setClock(long time) {
		this.jdbc.queryForObject(SET_CLOCK, Long.class, time);
	}

	List<Row> read() {
		return read(this.jdbc);
	}

	/** Read within the caller's transaction, if there is one. */
	List<Row> readAsCaller() {
		return read(new JdbcTemplate(this.application));
	}

	private static List<Row> read(JdbcTemplate jdbc) {
		return jdbc.query((connection) -> connection.prepareStatement(READ), (row, index) -> Row.of(row));
	}

	/** Every step ends with both, so they share a round trip. */
	List<Row> readAndSetClock(long time) {
		return this.jdbc.execute(READ + ";" + SET_CLOCK, (PreparedStatement statement) -> {
			statement.setLong(1, time);
			statement.execute();
			return new RowMapperResultSetExtractor<>((row, index) -> Row.of(row)).extractData(statement.getResultSet());
		});
	}

	@Override
	public void close() {
		this.database.close();
	}

	record Row(UUID id, String type, int content, Job.State state, int attempts, @Nullable UUID redriveOf,
			@Nullable String schedule, @Nullable UUID failureOf, String queue, int priority) {

		static Row of(ResultSet row) throws SQLException {
			return new Row((UUID) row.getObject("id"), row.getString("type"), content(row.getString("payload")),
					state(row.getString("state")), row.getInt("attempts"), (UUID) row.getObject("redrive_of"),
					row.getString("schedule"), (UUID) row.getObject("failure_of"), row.getString("queue"),
					row.getInt("priority"));
		}

		private static int content(String payload) {
			return (payload.equals("null")) ? Erasures.NO_CONTENT : Integer.parseInt(payload);
		}

		private static Job.State state(String stored) {
			return switch (stored) {
				case "scheduled", "ready", "waiting" -> Job.State.PENDING;
				case "running" -> Job.State.CLAIMED;
				case "succeeded" -> Job.State.SUCCEEDED;
				case "failed" -> Job.State.FAILED;
				case "superseded" -> Job.State.SUPERSEDED;
				case "cancelled" -> Job.State.CANCELLED;
				default -> throw new Violation("A job is either live or finished", "'" + stored + "'");
			};
		}

	}

	private record Declared(List<JobStore> all) implements JobStores {

		@Override
		public String current() {
			return this.all.get(0).name();
		}

		@Override
		public <T> T callIn(String store, Callable<T> work) throws Exception {
			Violation.expect(current(), store, "store of a handler", store);
			return work.call();
		}

	}

}
