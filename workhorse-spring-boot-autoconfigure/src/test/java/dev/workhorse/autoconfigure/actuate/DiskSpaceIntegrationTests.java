package dev.workhorse.autoconfigure.actuate;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

import dev.workhorse.EnqueueOptions;
import dev.workhorse.autoconfigure.TestJobStore;
import dev.workhorse.conductor.InvokeOptions;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.handler.HandlerRetention;
import dev.workhorse.handler.PermanentFailureException;
import dev.workhorse.operations.Audit;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.Polling;
import dev.workhorse.testsupport.TestDatabase;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.jdbc.core.JdbcTemplate;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Follows the runbook's steps for a filling disk, with the properties and the SQL that
 * the runbook shows.
 */
@Tag(Kind.DOCS)
class DiskSpaceIntegrationTests {

	private static final Duration HOUR = Duration.ofHours(1);

	private static final EnqueueOptions.Schedulable OPTIONS = EnqueueOptions.defaults();

	private static final EnqueueOptions IDEMPOTENT = EnqueueOptions.idempotencyKey("order-1");

	private static final InvokeOptions DEDUPED = InvokeOptions.dedupeKey("customer-1");

	@AutoClose
	private final TestDatabase database = TestJobStore.migratedDatabase();

	private final JdbcTemplate jdbc = new JdbcTemplate(this.database.dataSource());

	// Never started, so it removes no jobs itself.
	private final Workhorse client = Workhorse.builder(this.database.dataSource()).build();

	@Test
	void shorterRetentionOnOneNodeAndVacuumFullFreeTheDisk() throws Exception {
		try (Deployment nodes = new Deployment(this.database.dataSource())) {
			nodes.deploy(handlers(Duration.ofDays(30)));
			IntStream.range(0, 50).forEach((i) -> enqueue("mail", i + "x".repeat(1_500), OPTIONS));
			UUID cancelled = enqueue("mail", "cancelled", OPTIONS.delay(HOUR));
			this.client.jobs().cancel(cancelled, new Audit("ada", "not wanted"));
			UUID idempotent = enqueue("mail", "once", IDEMPOTENT);
			UUID deduped = this.client.conductor().invoke("mail", "once", DEDUPED);
			UUID deadLetter = enqueue("mail", "invalid", OPTIONS);
			UUID keptForAMonth = enqueue("report", "before the change", OPTIONS);
			awaitNoLiveJob();
			nodes.deploy(handlers(HOUR));
			enqueue("report", "after the change", OPTIONS);
			awaitNoLiveJob();
			nodes.pass(HOUR.multipliedBy(2));
			UUID recent = enqueue("mail", "recent", OPTIONS);
			awaitNoLiveJob();
			assertThat(this.client.conductor().invoke("mail", "once", DEDUPED)).isEqualTo(deduped);
			long size = sizeOfJobTable();

			try (Connection oldSnapshot = takeSnapshot()) {
				List<String> properties = new ArrayList<>(fromRunbook("workhorse\\.retention\\."));
				properties.add("workhorse.retention.interval=200ms");
				nodes.add(List.of(), properties.toArray(String[]::new));
				Polling.await("the clean-up")
					.untilAsserted(() -> assertThat(this.jdbc.queryForList("select id from workhorse.job", UUID.class))
						.containsExactlyInAnyOrder(idempotent, deadLetter, keptForAMonth, recent));
				nodes.stop();
				vacuumFull();
				assertThat(sizeOfJobTable()).as("under an old snapshot").isGreaterThan(size / 2);
				oldSnapshot.rollback();
			}
			Polling.await("smaller files").untilAsserted(() -> {
				vacuumFull();
				assertThat(sizeOfJobTable()).isLessThan(size / 2);
			});

			nodes.deploy(handlers(HOUR));
			assertThat(enqueue("mail", "once", IDEMPOTENT)).isEqualTo(idempotent);
			assertThat(this.client.conductor().invoke("mail", "once", DEDUPED)).isNotEqualTo(deduped);
			awaitNoLiveJob();
		}
	}

	private static List<HandlerDefinition> handlers(Duration retentionOfReports) {
		HandlerDefinition mail = HandlerDefinition.of("mail", String.class, (text, job) -> {
			if (text.equals("invalid")) {
				throw new PermanentFailureException("No such address");
			}
			return null;
		});
		HandlerDefinition report = HandlerDefinition.of("report", String.class, (text, job) -> null)
			.retention(new HandlerRetention(retentionOfReports, null, null));
		return List.of(mail, report);
	}

	/**
	 * Return the runbook's inline code that begins with the given pattern.
	 */
	private static List<String> fromRunbook(String start) throws IOException {
		String runbook = Files.readString(Path.of("../docs/operating/runbook.md"));
		return Pattern.compile("`(" + start + "[^`]+)`")
			.matcher(runbook)
			.results()
			.map((code) -> code.group(1))
			.toList();
	}

	private UUID enqueue(String type, String payload, EnqueueOptions options) {
		return this.client.queue().enqueue(type, payload, options);
	}

	private void awaitNoLiveJob() {
		Polling.await("the end of all jobs")
			.until(() -> this.jdbc.queryForObject("select count(*) = 0 from workhorse.job_run", Boolean.class));
	}

	private Connection takeSnapshot() throws SQLException {
		Connection connection = this.database.dataSource().getConnection();
		connection.setAutoCommit(false);
		try (Statement statement = connection.createStatement()) {
			statement.execute("set transaction isolation level repeatable read; select 1");
		}
		return connection;
	}

	private void vacuumFull() throws IOException {
		this.jdbc.execute(fromRunbook("vacuum full ").get(0));
	}

	private long sizeOfJobTable() {
		return this.jdbc.queryForObject("select pg_relation_size('workhorse.job')", Long.class);
	}

}
