package dev.workhorse.internal.sql;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

import com.zaxxer.hikari.HikariDataSource;
import dev.workhorse.CoreDatabase;
import dev.workhorse.EnqueueKeyBusyException;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.Queue;
import dev.workhorse.StoredState;
import dev.workhorse.conductor.InvokeOptions;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.handler.PermanentFailureException;
import dev.workhorse.operations.Audit;
import dev.workhorse.recurring.Recurrence;
import dev.workhorse.runtime.Loops;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.StatementCounter;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.postgresql.jdbc.PgConnection;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Runs each statement of several steps with the driver's settings.
 */
@Tag(Kind.EXHAUSTIVE)
class SeveralStepsIntegrationTests {

	/** More than the driver's default threshold, after which it prepares a statement. */
	private static final int ROUNDS = 7;

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.create();

	@ParameterizedTest
	@ValueSource(strings = { "prepareThreshold=-1", "prepareThreshold=0", "prepareThreshold=5",
			"preferQueryMode=simple", "prepareThreshold=-1&autosave=always" })
	void keysComeBackJobsAreRedrivenAndClaimsStoreResultsWith(String settings) throws Exception {
		String type = database.unique("index");
		try (HikariDataSource pool = pool(settings)) {
			StatementCounter counter = StatementCounter.on(pool);
			Workhorse node = Workhorse.builder(counter.dataSource())
				.codec(CoreDatabase.CODEC)
				.handler(HandlerDefinition.of(type, String.class, (payload, job) -> {
					throw new PermanentFailureException("declined");
				}))
				.handler(HandlerDefinition.of("tick", String.class, (payload, job) -> payload))
				.workOn(type, 1)
				.manual()
				.build();
			node.start();
			node.recurringJobs().put(type, type, "all", Recurrence.every(Duration.ofDays(365)));
			InvokeOptions latest = InvokeOptions.latest("product");
			for (int round = 0; round < ROUNDS; round++) {
				UUID job = node.conductor().invoke(type, "first", latest);
				assertThat(node.conductor().invoke(type, "second", latest)).isEqualTo(job);
				CompletableFuture<UUID> blocked = database.transaction().execute((status) -> {
					database.conductor().invoke(type, "third", latest);
					CompletableFuture<UUID> waiting = CompletableFuture
						.supplyAsync(() -> node.conductor().invoke(type, "last", latest));
					database.awaitLockWaiters(1);
					return waiting;
				});
				assertThat(blocked.get()).isEqualTo(job);
				assertThat(database.payload(job)).isEqualTo("\"last\"");
				StoredState.SUCCEEDED.bringAbout(database.jdbc(), job);
				assertThat(node.conductor().invoke(type, "retained", InvokeOptions.dedupeKey("product")))
					.isEqualTo(job);
				failAndRedriveOccurrence(node, type);
				storeResultWithClaim(node, type);
			}
			node.stop(Duration.ZERO);
			assertThat(statementsOfSeveralSteps()).isNotEmpty()
				.filteredOn((
						statement) -> counter.sql().stream().noneMatch((sent) -> sent.startsWith(statement.sentText())))
				.extracting(SqlStatement::path)
				.isEmpty();
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { "prepareThreshold=-1", "prepareThreshold=0", "preferQueryMode=simple" })
	void busyKeyLeavesTheTransactionUsableWith(String settings) {
		EnqueueOptions key = EnqueueOptions.idempotencyKey(database.unique("busy"));
		try (HikariDataSource pool = pool(settings)) {
			Queue queue = Workhorse.builder(pool).keyWait(Duration.ofMillis(50)).build().queue();
			TransactionTemplate transaction = new TransactionTemplate(new DataSourceTransactionManager(pool));
			database.transaction().executeWithoutResult((holder) -> {
				database.queue().enqueue("busy", "", key);
				CompletableFuture.runAsync(() -> transaction.executeWithoutResult((status) -> {
					assertThatExceptionOfType(EnqueueKeyBusyException.class)
						.isThrownBy(() -> queue.enqueue("busy", "", key));
					assertThat(new JdbcTemplate(pool).queryForObject("select 1", Integer.class)).isOne();
				})).join();
			});
		}
	}

	@Test
	void connectionKeepsItsSettings() throws SQLException {
		try (HikariDataSource pool = pool("prepareThreshold=-1")) {
			SqlStatement steps = SqlStatement.read("steps.sql", (path) -> "select 1; select 2, 3");
			assertThat(new SchemaJdbc(pool, "workhorse").query(steps, new MapSqlParameterSource(),
					(row, index) -> row.getInt(2)))
				.containsExactly(3);
			try (Connection connection = pool.getConnection()) {
				assertThat(connection.unwrap(PgConnection.class)).returns(-1, PgConnection::getPrepareThreshold)
					.returns(true, PgConnection::getForceBinary);
			}
		}
	}

	private static void failAndRedriveOccurrence(Workhorse node, String schedule) {
		Audit audit = new Audit("ada", "mended");
		node.recurringJobs().runNow(schedule, audit);
		UUID dead = node.runNext().orElseThrow().jobId();
		UUID redriven = node.jobs().redrive(dead, dead.toString(), audit).jobId();
		assertThat(node.runNext().orElseThrow().jobId()).isEqualTo(redriven);
	}

	private static void storeResultWithClaim(Workhorse node, String queue) {
		UUID job = node.queue().enqueue("tick", "done", EnqueueOptions.defaults().queue(queue));
		Loops loops = Loops.of(node);
		loops.queue(queue).claim(1).forEach(loops.parts().runner()::run);
		assertThat(loops.claim(queue)).isEmpty();
		assertThat(node.workflows().await(job, String.class, Duration.ofMillis(1))).isEqualTo("done");
		loops.recordResults();
	}

	private static List<SqlStatement> statementsOfSeveralSteps() throws IOException {
		Path resources = Path.of("src/main/resources");
		try (Stream<Path> files = Files.walk(resources.resolve("dev/workhorse/internal"))) {
			return files.map((file) -> resources.relativize(file).toString())
				.filter((path) -> path.endsWith(".sql") && !path.endsWith(".part.sql"))
				.map(SqlStatement::read)
				.filter((statement) -> statement.steps().size() > 1)
				.toList();
		}
	}

	private static HikariDataSource pool(String settings) {
		HikariDataSource pool = new HikariDataSource();
		pool.setJdbcUrl(database.database().jdbcUrl() + "&" + settings);
		pool.setMinimumIdle(0);
		return pool;
	}

}
