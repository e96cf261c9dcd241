package dev.workhorse.chaos;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import com.zaxxer.hikari.HikariDataSource;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.Invariants;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.internal.operations.reports.Internals;
import dev.workhorse.internal.worker.Logs;
import dev.workhorse.operations.JobDetails;
import dev.workhorse.operations.JobState;
import dev.workhorse.recurring.Recurrence;
import dev.workhorse.runtime.Loops;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.DatabaseClock;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.OwnPostgresServer;
import dev.workhorse.testsupport.Polling;
import dev.workhorse.testsupport.PostgresServer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/**
 * Tests with a database that answers but cannot write for a while.
 */
@Tag(Kind.PROCESS)
class UnwritableDatabaseIntegrationTests {

	/** Does not fit into a page that has room, even compressed. */
	private static final String LARGE = IntStream.range(0, 10_000)
		.mapToObj((i) -> Integer.toHexString(Integer.hashCode(i * 0x9E3779B9)))
		.collect(Collectors.joining());

	private static final OwnPostgresServer server = PostgresServer.startOwn(Map.of("fsync", "off"));

	private final JdbcTemplate admin = new JdbcTemplate(new DriverManagerDataSource(server.server().jdbcUrl()));

	private final AtomicInteger begun = new AtomicInteger();

	private final AtomicInteger ended = new AtomicInteger();

	private final CountDownLatch end = new CountDownLatch(1);

	@AfterAll
	static void close() {
		server.close();
	}

	@Test
	void readOnlyDatabaseRefusesRequestsAndGoesOnWhenItMayWriteAgain() {
		this.admin.execute("create database closed");
		try {
			check("closed", () -> setReadOnly(true), "read-only transaction", () -> setReadOnly(false));
		}
		finally {
			setReadOnly(false);
		}
	}

	@Test
	void readOnlyDatabaseCostsEachLoopAFewLinesWithoutAStack() {
		this.admin.execute("create database quiet");
		try (HikariDataSource pool = Pools.pool(server.server().jdbcUrl("quiet"), Nature.WILD, 10)) {
			Workhorse node = Workhorse.builder(pool)
				.handler(HandlerDefinition.of("sync", String.class, (payload, job) -> null)
					.recurring(Recurrence.every(Duration.ofSeconds(10))))
				.build();
			node.prepareSchema();
			DatabaseClock.install(pool);
			node.start();
			Loops loops = Loops.of(node);
			try (Logs logs = new Logs()) {
				setReadOnly(true);
				for (int i = 0; i < 8; i++) {
					new JdbcTemplate(pool).execute("""
							begin read write;
							update workhorse_test.clock_offset set shift = shift + interval '30 seconds';
							commit""");
					loops.advanceAndRun(Duration.ofSeconds(30));
				}
				assertThat(logs.containing("read-only transaction")).isNotEmpty();
				assertThat(logs.containing("")).hasSizeLessThan(50);
				assertThat(logs.traces()).isEmpty();
			}
			finally {
				setReadOnly(false);
				node.stop(Duration.ZERO);
			}
		}
	}

	private void setReadOnly(boolean readOnly) {
		this.admin.execute("alter system set default_transaction_read_only = " + readOnly);
		this.admin.execute("select pg_reload_conf()");
		// The server reloads later. It signals all open sessions before it starts a new
		// one.
		Polling.await("the reload")
			.until(() -> readOnly == this.admin
				.queryForObject("select current_setting('default_transaction_read_only')::boolean", Boolean.class));
	}

	@Test
	void fullDiskRefusesRequestsAndGoesOnWhenThereIsRoomAgain(@TempDir Path disk) throws Exception {
		assumeTrue(run("mount", "-t", "tmpfs", "-o", "size=48m,mode=0700", "tmpfs", disk.toString()),
				"needs the right to mount a small file system");
		try {
			Path tablespace = Files.createDirectory(disk.resolve("tablespace"));
			Path ballast = disk.resolve("ballast");
			this.admin.execute("create tablespace small location '%s'".formatted(tablespace));
			this.admin.execute("create database full_disk tablespace small");
			check("full_disk", () -> fill(ballast), "No space left on device", () -> delete(ballast));
			this.admin.execute("drop database full_disk with (force)");
			this.admin.execute("drop tablespace small");
		}
		finally {
			run("umount", "--lazy", disk.toString());
		}
	}

	private static void fill(Path ballast) {
		try (OutputStream output = Files.newOutputStream(ballast)) {
			while (true) {
				output.write(new byte[4096]);
			}
		}
		catch (IOException ex) {
			// the disk is full
		}
	}

	private static void delete(Path file) {
		try {
			Files.delete(file);
		}
		catch (IOException ex) {
			throw new IllegalStateException(ex);
		}
	}

	private static boolean run(String... command) throws IOException, InterruptedException {
		return new ProcessBuilder(command).start().waitFor() == 0;
	}

	private void check(String database, Runnable close, String message, Runnable open) {
		try (HikariDataSource pool = Pools.pool(server.server().jdbcUrl(database), Nature.WILD, 10)) {
			Workhorse node = Workhorse.builder(pool)
				.lease(Nature.WILD.lease())
				.pollInterval(Duration.ofMillis(50))
				.workOn("default", 4)
				.handler(HandlerDefinition.of("ends meanwhile", String.class, (payload, job) -> {
					this.begun.incrementAndGet();
					this.end.await();
					this.ended.incrementAndGet();
					return payload;
				}))
				.handler(HandlerDefinition.of("later", String.class, (payload, job) -> null))
				.build();
			node.prepareSchema();
			node.start();
			try {
				List<UUID> running = Stream.generate(() -> node.queue().enqueue("ends meanwhile", LARGE))
					.limit(4)
					.toList();
				Polling.await("all run").until(() -> this.begun.get() == 4);
				close.run();
				this.end.countDown();
				Polling.await("all handlers have ended").until(() -> this.ended.get() == 4);
				List<UUID> accepted = new ArrayList<>(running);
				DataAccessException refusal = Polling.await("refusal")
					.until(() -> refusal(node, accepted), (ex) -> ex != null);
				assertThat(refusal).hasMessageContaining(message);
				assertThat(running).allSatisfy(
						(job) -> assertThat(node.jobs().find(job).orElseThrow().state()).isEqualTo(JobState.RUNNING));
				open.run();
				accepted.add(Polling.await("an answer").until(() -> accept(node), (id) -> id != null));
				assertThat(accepted).allSatisfy((job) -> assertThat(await(node, job)).returns(1, JobDetails::attempt));
				assertThat(this.begun).hasValue(4);
				Polling.await("the node works").until(() -> Internals.of(node).workerStatus().working());
				Invariants.check(pool);
			}
			finally {
				node.stop(Duration.ZERO);
			}
		}
	}

	/**
	 * Enqueue until that is refused: a full disk has room in pages that it has already.
	 */
	private static DataAccessException refusal(Workhorse node, List<UUID> accepted) {
		return catchThrowableOfType(DataAccessException.class,
				() -> accepted.add(node.queue().enqueue("later", LARGE)));
	}

	private static UUID accept(Workhorse node) {
		try {
			return node.queue().enqueue("later", LARGE, EnqueueOptions.idempotencyKey("again"));
		}
		catch (DataAccessException ex) {
			return null;
		}
	}

	private static JobDetails await(Workhorse node, UUID job) {
		return Polling.await("end of " + job)
			.until(() -> node.jobs().find(job).orElseThrow(), (details) -> details.state() == JobState.SUCCEEDED);
	}

}
