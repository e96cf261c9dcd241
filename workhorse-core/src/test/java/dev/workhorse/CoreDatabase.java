package dev.workhorse;

import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;

import javax.sql.DataSource;

import com.zaxxer.hikari.HikariDataSource;
import dev.workhorse.conductor.Conductor;
import dev.workhorse.internal.operations.reports.Internals;
import dev.workhorse.internal.view.OperatorJobs;
import dev.workhorse.payload.Jackson2PayloadCodec;
import dev.workhorse.payload.PayloadCodec;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.runtime.WorkhorseBuilder;
import dev.workhorse.testsupport.DatabaseClock;
import dev.workhorse.testsupport.DatabaseVariant;
import dev.workhorse.testsupport.Polling;
import dev.workhorse.testsupport.StatementCounter;
import dev.workhorse.testsupport.TestDatabase;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * A migrated database for one test class, which registers it in a static field. Before
 * each test its clock goes back to where it started; after the class it is checked and
 * passed on to the next class.
 */
public final class CoreDatabase implements BeforeEachCallback, AfterEachCallback, AfterAllCallback, AutoCloseable {

	/** A new codec costs more than most tests. */
	public static final PayloadCodec CODEC = new Jackson2PayloadCodec();

	private static final DatabaseVariant VARIANT = DatabaseVariant.find();

	private final TestDatabase database;

	private final @Nullable Instant start;

	private final AtomicInteger names = new AtomicInteger();

	private @Nullable DatabaseClock clock;

	private boolean inTest;

	private boolean countsInEveryTest;

	private CoreDatabase(TestDatabase database, @Nullable Instant start) {
		this.database = database;
		this.start = start;
	}

	/**
	 * Borrows an empty database.
	 * @return a database that shows the real time
	 */
	public static CoreDatabase create() {
		return new CoreDatabase(VARIANT.borrow(CoreDatabase::migrate), null);
	}

	/**
	 * Borrows an empty database.
	 * @param start the time at which the clock stands when a test begins
	 * @return the database
	 */
	public static CoreDatabase frozenAt(Instant start) {
		return new CoreDatabase(VARIANT.borrow(CoreDatabase::migrate), start);
	}

	/**
	 * Copies the migrated template, for a class that depends on statistics, dead rows,
	 * plans or the original {@code clock()}.
	 * @return a database that shows the real time
	 */
	public static CoreDatabase unused() {
		return new CoreDatabase(VARIANT.create(CoreDatabase::migrate), null);
	}

	/**
	 * Copies the migrated template, as {@link #unused()} does.
	 * @param start the time at which the clock stands when a test begins
	 * @return the database
	 */
	public static CoreDatabase unusedAndFrozenAt(Instant start) {
		return new CoreDatabase(VARIANT.create(CoreDatabase::migrate), start);
	}

	private static void migrate(DataSource dataSource) {
		Workhorse.builder(dataSource).build().prepareSchema();
	}

	public TestDatabase database() {
		return this.database;
	}

	public DataSource dataSource() {
		return this.database.dataSource();
	}

	public JdbcTemplate jdbc() {
		return VARIANT.jdbc(this.database);
	}

	/**
	 * A transaction on the pool of this database, as an application would use it.
	 * @return a new template, free to be configured
	 */
	public TransactionTemplate transaction() {
		return new TransactionTemplate(new DataSourceTransactionManager(dataSource()));
	}

	/**
	 * Takes over the clock of the database on first use.
	 * @return the clock
	 */
	public synchronized DatabaseClock clock() {
		if (this.clock == null) {
			this.clock = DatabaseClock.install(dataSource());
		}
		return this.clock;
	}

	/**
	 * Count the statements on this database's pool, and stop its clock. On a busy
	 * machine, an insert can take so long that it seems to have waited for its key, which
	 * costs another statement. A counter in a field stops the clock for every test of its
	 * class.
	 */
	public StatementCounter countStatements() {
		this.countsInEveryTest |= !this.inTest;
		stopClock();
		return StatementCounter.on(dataSource());
	}

	private void stopClock() {
		clock().freezeAt(clock().now());
	}

	public WorkhorseBuilder builder() {
		return Workhorse.builder(dataSource()).codec(CODEC);
	}

	public Queue queue() {
		return builder().build().queue();
	}

	public Conductor conductor() {
		return builder().build().conductor();
	}

	public OperatorJobs jobs() {
		return Internals.of(builder().build()).jobs();
	}

	/**
	 * Keeps plans from depending on the moment at which autovacuum analyzes a table.
	 */
	public void turnAutovacuumOff() {
		JdbcTemplate jdbc = new JdbcTemplate(dataSource());
		jdbc.queryForList("select tablename from pg_tables where schemaname = 'workhorse'", String.class)
			.forEach((table) -> jdbc.execute("alter table workhorse." + table + " set (autovacuum_enabled = off)"));
	}

	/**
	 * A name that no other test of the class has: for a key, a type or a queue.
	 * @param prefix how the name begins
	 * @return the name
	 */
	public String unique(String prefix) {
		return prefix + "-" + this.names.incrementAndGet();
	}

	/**
	 * The stored payload of a job.
	 * @param job the id of the job
	 * @return the payload as PostgreSQL writes it
	 */
	public String payload(UUID job) {
		return Objects.requireNonNull(
				jdbc().queryForObject("select payload::text from workhorse.job where id = ?", String.class, job));
	}

	/**
	 * When a live job is due.
	 * @param job the id of the job
	 * @return the time
	 */
	public Instant runAt(UUID job) {
		return Objects
			.requireNonNull(jdbc().queryForObject("select run_at from workhorse.job_run where job_id = ?",
					OffsetDateTime.class, job))
			.toInstant();
	}

	public long count(String table) {
		Long count = jdbc().queryForObject("select count(*) from workhorse." + table, Long.class);
		return (count != null) ? count : -1;
	}

	/**
	 * A job's row, its run and its outcome as text, to compare before and after.
	 * @param job the id of the job
	 * @return everything stored about the job
	 */
	public Map<String, @Nullable Object> snapshot(UUID job) {
		return jdbc().queryForMap(
				"""
						select
						  (select row_to_json(j)::text || j.xmin::text from workhorse.job as j where j.id = given.id) as job,
						  (select row_to_json(r)::text || r.xmin::text from workhorse.job_run as r where r.job_id = given.id) as run,
						  (select row_to_json(o)::text || o.xmin::text from workhorse.job_outcome as o where o.job_id = given.id)
						    as outcome
						from (select cast(? as uuid) as id) as given
						""",
				job);
	}

	/**
	 * Waits until sessions of this database wait for the locks of others.
	 * @param sessions how many
	 */
	public void awaitLockWaiters(int sessions) {
		// not on a connection of the caller, which may show its transaction an old
		// picture
		try (HikariDataSource observer = this.database.newDataSource((config) -> config.setMaximumPoolSize(1))) {
			JdbcTemplate jdbc = new JdbcTemplate(observer);
			Polling.await(sessions + " sessions waiting for a lock").until(() -> jdbc.queryForObject("""
					select count(*)
					from pg_stat_activity
					where datname = current_database() and wait_event_type = 'Lock'
					""", Integer.class), Integer.valueOf(sessions)::equals);
		}
	}

	public void checkInvariants() {
		Invariants.check(dataSource());
	}

	@Override
	public void beforeEach(ExtensionContext context) {
		if (this.start != null) {
			clock().freezeAt(this.start);
		}
		else if (this.clock != null) {
			this.clock.reset();
		}
		if (this.countsInEveryTest) {
			stopClock();
		}
		this.inTest = true;
	}

	@Override
	public void afterEach(ExtensionContext context) {
		this.inTest = false;
	}

	@Override
	public void afterAll(ExtensionContext context) {
		close();
	}

	@Override
	public void close() {
		try {
			checkInvariants();
		}
		finally {
			VARIANT.drop(this.database);
		}
	}

}
