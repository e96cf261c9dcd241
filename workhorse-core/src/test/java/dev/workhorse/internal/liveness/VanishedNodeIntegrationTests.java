package dev.workhorse.internal.liveness;

import java.sql.SQLException;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;

import dev.workhorse.CoreDatabase;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.internal.worker.Logs;
import dev.workhorse.internal.worker.Nodes;
import dev.workhorse.operations.JobState;
import dev.workhorse.recurring.Recurrence;
import dev.workhorse.runtime.Loops;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.Polling;
import dev.workhorse.testsupport.TestDatabase;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that the others go on when a node vanishes in the middle of a transaction. The
 * server's timer cannot be moved, so several nodes vanish in one test.
 */
@Tag(Kind.PROCESS)
class VanishedNodeIntegrationTests {

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.create();

	@AutoClose
	private final Logs logs = new Logs();

	@Test
	void schedulesStartsAndTakeoversGoOnAndTheLogNamesTheRest() throws SQLException {
		TestDatabase server = database.database();
		try (Nodes nodes = new Nodes(database);
				VanishingNode scheduling = new VanishingNode(server, server.jdbcUrl(),
						"as given (name, next_at, planned");
				VanishingNode reporting = new VanishingNode(server, server.jdbcUrl(), "job_progress as progress");
				VanishingNode enqueuing = new VanishingNode(server, server.jdbcUrl(), "workhorse.job")) {
			UUID job = database.queue().enqueue("import", "file");
			nodes.start(reporting, (builder) -> builder.lease(Nodes.LEASE)
				.handler(HandlerDefinition.of("import", String.class, (payload, context) -> {
					context.progress("half");
					reporting.awaitVanishing();
					return null;
				})));
			reporting.awaitVanishing();
			nodes.start(scheduling, (builder) -> builder.handler(tick(new AtomicInteger())));
			scheduling.awaitVanishing();
			Workhorse caller = Workhorse.builder(enqueuing).build();
			new Thread(() -> new TransactionTemplate(new JdbcTransactionManager(enqueuing))
				.executeWithoutResult((status) -> caller.queue().enqueue("mail", "hello"))).start();
			enqueuing.awaitVanishing();

			AtomicInteger ticks = new AtomicInteger();
			CompletableFuture<Workhorse> start = CompletableFuture
				.supplyAsync(() -> nodes.start((builder) -> builder.handler(tick(ticks))
					.handler(HandlerDefinition.of("import", String.class, (payload, context) -> null))));
			Polling.await("the start of another node").until(start::isDone);
			Polling.await("occurrences").until(() -> ticks.get() > 0);
			assertThat(nodes.await(job, JobState.SUCCEEDED).attempt()).isGreaterThan(1);
			Polling.await("the application's transaction in the log").until(() -> {
				Loops.of(start.join()).step(LostSessions.class);
				return !this.logs.containing("holds locks in schema 'workhorse'").isEmpty();
			});
		}
	}

	private static HandlerDefinition tick(AtomicInteger ticks) {
		return HandlerDefinition.of("tick", Void.class, (payload, context) -> ticks.incrementAndGet())
			.recurring(Recurrence.cron("* * * * * *"));
	}

}
