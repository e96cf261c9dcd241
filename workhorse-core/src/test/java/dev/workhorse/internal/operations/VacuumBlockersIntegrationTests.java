package dev.workhorse.internal.operations;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import dev.workhorse.internal.operations.attention.NextStep;
import dev.workhorse.operations.Issue;
import dev.workhorse.operations.Jobs;
import dev.workhorse.operations.VacuumBlocker;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.OwnPostgresServer;
import dev.workhorse.testsupport.Polling;
import dev.workhorse.testsupport.PostgresServer;
import dev.workhorse.testsupport.TestDatabase;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.postgresql.PGConnection;

import org.springframework.jdbc.core.JdbcTemplate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

/**
 * Runs on a server of its own, because any open transaction of a server can be the
 * answer.
 */
@Tag(Kind.PROCESS)
class VacuumBlockersIntegrationTests {

	private static final String SNAPSHOT = "begin isolation level repeatable read; select 1";

	private static OwnPostgresServer primary;

	private static OwnPostgresServer standby;

	private static TestDatabase database;

	private static JdbcTemplate jdbc;

	private static Jobs jobs;

	@BeforeAll
	static void start() throws SQLException {
		primary = PostgresServer.startOwn(Map.of("max_prepared_transactions", "1", "wal_receiver_status_interval", "1s",
				"wal_retrieve_retry_interval", "100ms", "max_standby_streaming_delay", "0", "autovacuum", "off"));
		standby = primary.startStandby();
		// not on the command line, which would win over a later change
		setOnStandby("hot_standby_feedback = on");
		database = TestDatabase.createOn(primary.server(), "vacuum",
				(dataSource) -> Workhorse.builder(dataSource).build().prepareSchema());
		jdbc = new JdbcTemplate(database.dataSource());
		jdbc.execute("create role application login in role pg_read_all_data");
		jobs = Workhorse
			.builder(database.newDataSource(
					(config) -> config.setJdbcUrl(database.jdbcUrl().replace("user=postgres", "user=application"))))
			.build()
			.jobs();
	}

	@AfterAll
	static void stop() {
		database.close();
		standby.close();
		primary.close();
	}

	@BeforeEach
	void beginWithoutCountsOrASlot() throws SQLException {
		leaveSlot();
		dropSlot();
		jdbc.update("delete from workhorse.activity");
	}

	@Test
	void snapshotOfAnotherUserIsNamedOnceItMissesCountsOfFiveMinutesAgo() throws SQLException {
		storeCounts(30);
		awaitNoBlocker();
		try (Connection report = open(database.jdbcUrl() + "&ApplicationName=report", SNAPSHOT)) {
			storeCounts(2);
			assertThat(jobs.vacuumBlocker()).isEmpty();
			storeCounts(20);
			storeCounts(10);
			VacuumBlocker blocker = awaitBlocker("session");
			assertThat(blocker.description()).isEqualTo("session %d (user postgres, application report, database %s)",
					pid(report), database.name());
			assertThat(blocker.since()).isCloseTo(Instant.now().minus(Duration.ofMinutes(20)),
					within(2, ChronoUnit.MINUTES));
		}
		awaitNoBlocker();
	}

	@Test
	void otherDatabaseCountsOnlyOnceItHasWrittenAndComesBeforeTheSnapshotsThatItAges() throws SQLException {
		try (Connection other = open(primary.server().jdbcUrl(), SNAPSHOT)) {
			storeCounts(20);
			awaitNoBlocker();
			execute(other, "select pg_current_xact_id()");
			storeCounts(10);
			try (Connection innocent = open(database.jdbcUrl(), SNAPSHOT)) {
				assertThat(awaitBlocker("session").description()).startsWith("session " + pid(other) + " ")
					.doesNotStartWith("session " + pid(innocent) + " ");
			}
		}
	}

	@Test
	void preparedTransactionIsNamedWithItsOwnTime() throws SQLException {
		open(database.jdbcUrl(), "begin; prepare transaction E'forgotten\\n'").close();
		try {
			storeCounts(10);
			VacuumBlocker blocker = awaitBlocker("prepared-transaction");
			assertThat(blocker.description()).startsWith("prepared transaction forgotten").doesNotContain("\n");
			assertThat(blocker.since()).isCloseTo(Instant.now(), within(2, ChronoUnit.MINUTES));
		}
		finally {
			jdbc.execute("rollback prepared E'forgotten\\n'");
		}
	}

	@Test
	void standbyIsNamedAndThenItsSlot() throws SQLException {
		try (Connection report = open(standby.server().jdbcUrl(), SNAPSHOT)) {
			storeCounts(10);
			assertThat(awaitBlocker("standby").description()).startsWith("standby with WAL sender ");
			useSlot();
			assertThat(awaitBlocker("slot").description()).isEqualTo("replication slot reports");
			execute(report, "commit");
			awaitNoBlocker();
		}
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void issueEndsWhenTheSessionFinishesOrIsEnded(boolean finishes) throws SQLException {
		try (Connection report = open(database.jdbcUrl(), SNAPSHOT)) {
			holdBackVacuum(NextStep.VACUUM_SESSION);
			if (finishes) {
				execute(report, "commit");
			}
			else {
				jdbc.execute("select pg_terminate_backend(%d)".formatted(pid(report)));
			}
			assertVacuumWorks();
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { "commit", "rollback" })
	void issueEndsWithThePreparedTransaction(String end) throws SQLException {
		open(database.jdbcUrl(), "begin; prepare transaction 'payment'").close();
		try {
			holdBackVacuum(NextStep.VACUUM_PREPARED_TRANSACTION);
		}
		finally {
			jdbc.execute(end + " prepared 'payment'");
		}
		assertVacuumWorks();
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void issueEndsWithTheQueryOrTheFeedbackOfTheStandby(boolean endsQuery) throws SQLException {
		try (Connection report = open(standby.server().jdbcUrl(), SNAPSHOT)) {
			holdBackVacuum(NextStep.VACUUM_STANDBY);
			if (endsQuery) {
				execute(report, "commit");
			}
			else {
				setOnStandby("hot_standby_feedback = off");
			}
			assertVacuumWorks();
		}
		finally {
			setOnStandby("hot_standby_feedback = on");
		}
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void issueEndsWithTheQueryBehindASlotOrWithAnUnusedSlot(boolean inUse) throws SQLException {
		useSlot();
		try (Connection report = open(standby.server().jdbcUrl(), SNAPSHOT)) {
			holdBackVacuum(NextStep.VACUUM_SLOT);
			if (!inUse) {
				leaveSlot();
			}
			execute(report, "commit");
			if (!inUse) {
				Polling.await("the unused slot").until(() -> nextSteps().contains(NextStep.VACUUM_SLOT.text()));
				dropSlot();
			}
			assertVacuumWorks();
		}
	}

	/**
	 * Leave a dead row that the blocker can still see, and wait for the issue.
	 */
	private static void holdBackVacuum(NextStep step) {
		jdbc.execute("drop table if exists waste; create table waste as select 1 as id");
		jdbc.execute("delete from waste");
		storeCounts(10);
		Polling.await("the issue").until(VacuumBlockersIntegrationTests::nextSteps, List.of(step.text())::equals);
		assertThat(bytesAfterVacuum()).isPositive();
	}

	private static void assertVacuumWorks() {
		Polling.await("the end of the issue").until(VacuumBlockersIntegrationTests::nextSteps, List::isEmpty);
		Polling.await("the vacuum").until(() -> bytesAfterVacuum() == 0);
	}

	private static List<String> nextSteps() {
		return jobs.issues().items().stream().map(Issue::nextStep).toList();
	}

	private static long bytesAfterVacuum() {
		jdbc.execute("vacuum waste");
		return jdbc.queryForObject("select pg_relation_size('waste')", Long.class);
	}

	private static void useSlot() throws SQLException {
		jdbc.execute("select pg_create_physical_replication_slot('reports')");
		setOnStandby("primary_slot_name = reports");
		Polling.await("the slot")
			.until(() -> jdbc.queryForObject("select xmin is not null from pg_replication_slots", Boolean.class));
	}

	private static void leaveSlot() throws SQLException {
		setOnStandby("primary_slot_name = ''");
		Polling.await("the standby without a slot").until(() -> jdbc.queryForObject("""
				select not exists (select from pg_replication_slots where active)
				  and exists (select from pg_stat_replication where backend_xmin is not null)""", Boolean.class));
	}

	private static void dropSlot() {
		jdbc.execute("select pg_drop_replication_slot(slot_name) from pg_replication_slots");
	}

	private static void setOnStandby(String setting) throws SQLException {
		try (Connection admin = open(standby.server().jdbcUrl(), "alter system set " + setting)) {
			execute(admin, "select pg_reload_conf()");
		}
	}

	private static void storeCounts(int minutesAgo) {
		jdbc.update("""
				insert into workhorse.activity (minute, queue, kind, count)
				values (date_trunc('minute', now()) - ? * interval '1 minute', 'default', 'attempt.succeeded', 1)
				""", minutesAgo);
	}

	private static VacuumBlocker awaitBlocker(String kind) {
		return Polling.await("a " + kind)
			.until(VacuumBlockersIntegrationTests::reportedBlocker,
					(found) -> found.filter((blocker) -> blocker.kind().equals(kind)).isPresent())
			.orElseThrow();
	}

	// An issue asks for the blocker only after a cheaper check, which must miss none.
	private static Optional<VacuumBlocker> reportedBlocker() {
		return jobs.issues()
			.items()
			.stream()
			.flatMap((issue) -> issue.details(VacuumBlocker.class).stream())
			.findFirst();
	}

	/** The standby reports its snapshots only once a second. */
	private static void awaitNoBlocker() {
		Polling.await("no blocker").until(() -> jobs.vacuumBlocker().isEmpty());
	}

	private static Connection open(String url, String sql) throws SQLException {
		Connection connection = DriverManager.getConnection(url);
		execute(connection, sql);
		return connection;
	}

	private static void execute(Connection connection, String sql) throws SQLException {
		try (Statement statement = connection.createStatement()) {
			statement.execute(sql);
		}
	}

	private static int pid(Connection connection) throws SQLException {
		return connection.unwrap(PGConnection.class).getBackendPID();
	}

}
