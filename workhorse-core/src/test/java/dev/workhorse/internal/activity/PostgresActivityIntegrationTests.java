package dev.workhorse.internal.activity;

import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.UUID;

import dev.workhorse.CoreDatabase;
import dev.workhorse.internal.history.HistoryCounter;
import dev.workhorse.internal.history.HistoryWriter;
import dev.workhorse.internal.maintenance.Maintenance;
import dev.workhorse.internal.maintenance.RetentionSettings;
import dev.workhorse.internal.sql.SchemaJdbc;
import dev.workhorse.internal.transaction.CallerTransaction;
import dev.workhorse.internal.view.JobActivity;
import dev.workhorse.observation.AttemptOutcome;
import dev.workhorse.observation.RequestMode;
import dev.workhorse.observation.RequestOutcome;
import dev.workhorse.observation.WorkhorseListener.AttemptEnded;
import dev.workhorse.observation.WorkhorseListener.AttemptStarted;
import dev.workhorse.observation.WorkhorseListener.EnqueueDecided;
import dev.workhorse.testsupport.Kind;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The counts of the last hour, which outlive the nodes that took them.
 */
class PostgresActivityIntegrationTests {

	private static final UUID JOB = UUID.randomUUID();

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.frozenAt(Instant.parse("2026-12-17T12:00:01Z"));

	@Test
	@Tag(Kind.COST)
	void countersBeyondTheCapShareOneQueueWithoutLosingCounts() {
		PostgresActivity activity = activity();
		for (int queue = 0; queue < 20_005; queue++) {
			activity.onAttemptEnd(new AttemptEnded(JOB, "q" + queue, "send", 1, AttemptOutcome.FAILED, Duration.ZERO));
		}
		JobActivity hour = activity.lastHour();
		assertThat(hour.queues().get("other").failed()).endsWith(5L);
		assertThat(hour.total().failed()).endsWith(20_005L);
	}

	@Test
	void countsOfAllNodesBelongToTheMinuteThatIsOver() {
		PostgresActivity one = activity();
		PostgresActivity other = activity();
		one.onEnqueue(new EnqueueDecided(JOB, RequestMode.IDEMPOTENCY, RequestOutcome.ACCEPTED, "mail", "send"));
		other.onEnqueue(new EnqueueDecided(JOB, RequestMode.IDEMPOTENCY, RequestOutcome.ACCEPTED, "mail", "send"));
		other.onEnqueue(new EnqueueDecided(JOB, RequestMode.IDEMPOTENCY, RequestOutcome.REPLAYED, "mail", "send"));
		other.onEnqueue(new EnqueueDecided(JOB, RequestMode.IDEMPOTENCY, RequestOutcome.CONFLICT, "mail", "send"));
		other.onAttemptEnd(new AttemptEnded(JOB, "default", "send", 1, AttemptOutcome.FAILED, Duration.ZERO));
		one.store();
		other.store();
		other.store();

		JobActivity hour = activity().lastHour();
		assertThat(hour.from()).isEqualTo("2026-12-17T11:00:00Z");
		assertThat(hour.total().accepted()).hasSize(JobActivity.MINUTES + 1).endsWith(2L, 0L);
		assertThat(hour.queues().get("mail").repeated()).endsWith(1L, 0L);
		assertThat(hour.queues().get("default").failed()).endsWith(1L, 0L);
		assertThat(hour.requests())
			.isEqualTo(Map.of("idempotency", Map.of("accepted", 2L, "replayed", 1L, "conflict", 1L)));
	}

	@Test
	void countsThatAreNotStoredYetBelongToTheCurrentMinute() {
		database.clock().advance(Duration.ofHours(3));
		PostgresActivity counts = activity();
		counts.onAttemptEnd(new AttemptEnded(JOB, "default", "send", 1, AttemptOutcome.SUCCEEDED, Duration.ZERO));
		assertThat(counts.lastHour().total().succeeded()).endsWith(0L, 1L);
	}

	@Test
	void countsOfLaterMinutesAreLeftOutAfterTheClockWasSetBack() {
		database.clock().advance(Duration.ofHours(-3));
		PostgresActivity counts = activity();
		for (int minute = 0; minute < 3; minute++) {
			counts.onAttemptEnd(new AttemptEnded(JOB, "default", "send", 1, AttemptOutcome.SUCCEEDED, Duration.ZERO));
			counts.store();
			database.clock().advance(Duration.ofMinutes(1));
		}
		database.clock().advance(Duration.ofMinutes(-3));
		assertThat(counts.lastHour().total().succeeded()).endsWith(0L, 1L, 1L);
	}

	@Test
	void waitIsTheTimeWithinWhichNinetyFiveOfAHundredStarted() {
		database.clock().advance(Duration.ofHours(6));
		PostgresActivity counts = activity();
		for (int i = 0; i < 100; i++) {
			Duration waited = Duration.ofMillis((i < 95) ? 7 : 900);
			counts.onAttemptStart(new AttemptStarted(JOB, "default", "send", 1, waited));
		}
		assertThat(counts.lastHour().total().waited()).endsWith(null, 8L);
	}

	@Test
	void waitNeverExceedsTheLongestOfAllNodes() {
		for (int minutes : new int[] { 18, 20, 19 }) {
			PostgresActivity node = activity();
			AttemptStarted started = new AttemptStarted(JOB, "default", "send", 1, Duration.ofMinutes(minutes));
			node.onAttemptStart(started);
			node.onAttemptStart(started);
			node.store();
		}
		assertThat(activity().lastHour().total().waited()).endsWith(Duration.ofMinutes(20).toMillis(), (Long) null);
	}

	@Test
	void countsAreRemovedAfterTwoHours() {
		database.clock().advance(Duration.ofHours(9));
		PostgresActivity counts = activity();
		counts.onAttemptEnd(new AttemptEnded(JOB, "default", "send", 1, AttemptOutcome.SUCCEEDED, Duration.ZERO));
		counts.store();
		Maintenance maintenance = new Maintenance(database.dataSource(), "workhorse", RetentionSettings.DEFAULTS);
		maintenance.run();
		assertThat(database.count("activity")).isOne();
		database.clock().advance(Duration.ofHours(2));
		maintenance.run();
		assertThat(database.count("activity")).isZero();
	}

	private static PostgresActivity activity() {
		SchemaJdbc jdbc = new SchemaJdbc(database.dataSource(), "workhorse");
		return new PostgresActivity(jdbc, new CallerTransaction(database.dataSource(), "workhorse"),
				new HistoryWriter(jdbc, new HistoryCounter()));
	}

}
