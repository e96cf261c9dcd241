package dev.workhorse.internal.recurring;

import java.sql.Connection;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

import dev.workhorse.CoreDatabase;
import dev.workhorse.recurring.Recurrence;
import dev.workhorse.testsupport.Polling;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A head start changes when the work is done, and nothing that others can see.
 */
class EarlyStartIntegrationTests {

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.create();

	private static final Instant DUE = Instant.parse("2026-12-01T01:00:00Z");

	private static final Duration EARLY = Duration.ofMillis(20);

	private final Dispatchers dispatchers = new Dispatchers(database);

	@Test
	void jobIsReadyWhenItsTimeComesDuringTheTransaction() throws Exception {
		RecurringDispatcher node = declare("on time");
		try (Connection blocker = database.database().newConnection(); Statement lock = blocker.createStatement()) {
			blocker.setAutoCommit(false);
			lock.execute("lock table workhorse.follow_up in share mode");
			CompletableFuture<List<DueJob>> early = CompletableFuture.supplyAsync(() -> node.dispatchBeforeDue(EARLY));
			Polling.await("the job is inserted")
				.until(() -> database.jdbc()
					.queryForObject(
							"select count(*) > 0 from pg_stat_activity where datname = current_database() and wait_event_type = 'Lock'",
							Boolean.class));
			database.clock().freezeAt(DUE);
			blocker.rollback();
			assertThat(early.get()).hasSize(1);
		}
		assertThat(this.dispatchers.planned("on time")).containsExactly(DUE);
		assertThat(database.jdbc()
			.queryForObject("select state from workhorse.job_run where job_id = ?", String.class,
					this.dispatchers.last("on time")))
			.isEqualTo("ready");
	}

	@Test
	void nothingIsCommittedBeforeItsTime() {
		RecurringDispatcher node = declare("stopped clock");
		assertThat(node.dispatchBeforeDue(EARLY)).isEmpty();
		assertThat(this.dispatchers.planned("stopped clock")).isEmpty();
		database.clock().freezeAt(DUE);
		node.round();
		assertThat(this.dispatchers.planned("stopped clock")).containsExactly(DUE);
	}

	@Test
	void scheduleWithALiveJobIsLeftToTheUsualRound() {
		RecurringDispatcher node = declare("busy");
		database.clock().freezeAt(DUE);
		node.round();
		Instant next = DUE.plus(Duration.ofHours(1));
		database.clock().freezeAt(next);
		assertThat(node.dispatchBeforeDue(EARLY)).isEmpty();
		node.round();
		assertThat(this.dispatchers.planned("busy")).containsExactly(DUE, next);
	}

	@Test
	void roundThatComesTooEarlyStillExpectsTheOccurrence() {
		RecurringDispatcher node = declare("too early");
		database.clock().freezeAt(DUE.minusSeconds(10));
		node.start();
		try {
			Polling.await("the first round")
				.until(() -> node.overdue().toSeconds() < -20 && node.overdue().toSeconds() > -60);
			node.wakeForRunDueIn(Duration.ZERO);
			long secondsToWait = Polling.await("the wait after the early round")
				.until(() -> -node.overdue().toSeconds(), (seconds) -> seconds > 1 && seconds < 60);
			assertThat(secondsToWait).as("seconds until the next round").isLessThan(11);
		}
		finally {
			node.stop(System.nanoTime() + Polling.TIMEOUT.toNanos());
		}
	}

	private RecurringDispatcher declare(String name) {
		database.clock().freezeAt(DUE.minus(EARLY));
		return this.dispatchers.start(Map.of(name, Recurrence.cron("@hourly")));
	}

}
