package dev.workhorse.internal.worker.pause;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

import dev.workhorse.CoreDatabase;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.EnqueueRequest;
import dev.workhorse.EnqueueResult;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.PartPauses;
import dev.workhorse.operations.QueuePart;
import dev.workhorse.testsupport.ChildJvm;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.Polling;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * One worker is killed with {@code kill -9} when it has parked a part of a backlog, and
 * another when it has returned a part. Triggers hold their statements at those points.
 */
@Tag(Kind.PROCESS)
class ParkingUnderKillIntegrationTests {

	private static final Audit ADA = new Audit("ada", "harmful");

	private static final List<QueuePart> PARTS = List.of(QueuePart.ofType("default", "harmful"),
			QueuePart.ofType("ordered", "harmful"));

	/** A statement parks or returns up to about 1,000 jobs. */
	private static final int BACKLOG = 1_300;

	private static final int KEYS = 20;

	private static final int JOBS_PER_KEY = 35;

	private static final String PARKED = "job_run where -priority > workhorse.last_claimed_rank()";

	private static final String TRAPS = """
			create function trap() returns trigger language plpgsql as $$
			begin
			  perform pg_advisory_xact_lock_shared(cast(tg_argv[0] as bigint));
			  return new;
			end
			$$;
			create trigger parking before update on workhorse.job_run for each row
			when (new.job_id = '%s' and new.priority < old.priority) execute function trap(1);
			create trigger returning_job before update on workhorse.job_run for each row
			when (new.job_id = '%s' and new.priority > old.priority) execute function trap(2);
			create trigger claiming before update on workhorse.job_run for each row
			when (new.state = 'running') execute function trap(3)""";

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.unused();

	private final List<String> accepted = new ArrayList<>();

	@Test
	void noPausedJobStartsAndAllRunOnceAndInOrderAfterTheResume() throws SQLException {
		PartPauses pauses = database.jobs().partPauses();
		PARTS.forEach((part) -> pauses.pause(part, ADA));
		List<UUID> backlog = enqueueBacklog();
		enqueueOrderedKeys();
		database.queue().enqueue("other", "behind the backlog");
		database.jdbc().execute(TRAPS.formatted(backlog.get(1_200), backlog.get(1_100)));

		try (Connection connection = database.database().newConnection()) {
			JdbcTemplate traps = new JdbcTemplate(new SingleConnectionDataSource(connection, true));
			traps.execute("select pg_advisory_lock(1)");
			try (ChildJvm worker = start()) {
				killInTrap(worker, 1, traps);
				assertThat(runs(worker)).isEmpty();
			}
			assertThat(database.count(PARKED + " and queue = 'default'")).isBetween(1L, BACKLOG - 1L);

			try (ChildJvm worker = start()) {
				Polling.await("the job behind the backlog").until(() -> database.count("job_outcome") > 0);
				worker.awaitLine("ran behind the backlog");
				// Claims wait, too, so that the kill interrupts no handler.
				traps.execute("select pg_advisory_lock(2), pg_advisory_lock(3)");
				database.transaction()
					.executeWithoutResult((status) -> PARTS.forEach((part) -> pauses.resume(part, ADA)));
				killInTrap(worker, 2, traps);
				assertThat(runs(worker)).containsExactly("behind the backlog");
			}
			assertThat(database.count("part_pause")).isZero();
			assertThat(database.count(PARKED + " and queue = 'default'")).isBetween(1L, BACKLOG - 1L);
		}

		try (ChildJvm worker = start()) {
			Polling.await("all jobs").until(() -> database.count("job_run"), (left) -> left == 0);
			List<String> runs = Polling.await("their lines")
				.until(() -> runs(worker), (lines) -> lines.size() >= this.accepted.size());
			assertThat(runs.stream().sorted()).isEqualTo(this.accepted.stream().sorted().toList());
			for (int key = 0; key < KEYS; key++) {
				assertThat(ofKey(runs, key)).isEqualTo(ofKey(this.accepted, key));
			}
		}
		assertThat(database.count("job_outcome where state <> 'succeeded' or attempt <> 1")).isZero();
		database.checkInvariants();
	}

	private List<UUID> enqueueBacklog() {
		List<EnqueueRequest> requests = new ArrayList<>();
		for (int i = 0; i < BACKLOG; i++) {
			requests.add(request("harmful", "backlog " + i, EnqueueOptions.defaults()));
		}
		return List.of(requests.subList(0, 1_000), requests.subList(1_000, BACKLOG))
			.stream()
			.flatMap((batch) -> database.queue().enqueueAll(batch).stream())
			.map(EnqueueResult::jobId)
			.toList();
	}

	/** Each key begins with a paused job, and has jobs of another type behind it. */
	private void enqueueOrderedKeys() {
		List<EnqueueRequest> requests = new ArrayList<>();
		for (int i = 0; i < JOBS_PER_KEY; i++) {
			for (int key = 0; key < KEYS; key++) {
				requests.add(request((i % 7 == 6) ? "other" : "harmful", "key " + key + ": " + i,
						EnqueueOptions.defaults().queue("ordered").concurrencyKey("key " + key)));
			}
		}
		database.queue().enqueueAll(requests);
	}

	private EnqueueRequest request(String type, String payload, EnqueueOptions options) {
		this.accepted.add(payload);
		return new EnqueueRequest(type, payload, options);
	}

	private static void killInTrap(ChildJvm worker, int trap, JdbcTemplate traps) {
		Polling.await("a statement in trap " + trap).until(() -> traps.queryForObject("""
				select count(*) > 0
				from pg_locks
				join pg_database on pg_database.oid = pg_locks.database
				where datname = current_database() and locktype = 'advisory' and objid = ? and not granted
				""", Boolean.class, trap));
		worker.kill9();
		// The server would notice the kill only after the statement has committed.
		Polling.await("the end of the worker's sessions").until(() -> traps.queryForList("""
				select pg_terminate_backend(pid)
				from pg_stat_activity
				where datname = current_database() and application_name = ?
				""", ParkingWorker.SESSIONS).isEmpty());
		traps.execute("select pg_advisory_unlock_all()");
	}

	private static List<String> runs(ChildJvm worker) {
		return worker.lines()
			.stream()
			.filter((line) -> line.startsWith("ran "))
			.map((line) -> line.substring(4))
			.toList();
	}

	private static List<String> ofKey(List<String> payloads, int key) {
		return payloads.stream().filter((payload) -> payload.startsWith("key " + key + ":")).toList();
	}

	private static ChildJvm start() {
		return ChildJvm.of(ParkingWorker.class)
			.jvmArgs("-Xmx256m", "-XX:TieredStopAtLevel=1")
			.args(database.database().jdbcUrl())
			.start();
	}

}
