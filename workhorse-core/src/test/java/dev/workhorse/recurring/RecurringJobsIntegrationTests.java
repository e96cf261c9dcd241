package dev.workhorse.recurring;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import dev.workhorse.CoreDatabase;
import dev.workhorse.InvalidRequestException;
import dev.workhorse.internal.maintenance.Maintenance;
import dev.workhorse.internal.maintenance.RetentionSettings;
import dev.workhorse.internal.recurring.Dispatchers;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.JobState;
import dev.workhorse.operations.Page;
import dev.workhorse.operations.TimelineEntry;
import dev.workhorse.testsupport.DatabaseClock;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Recurring jobs that are made and looked after at run time.
 */
class RecurringJobsIntegrationTests {

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.create();

	private static final DatabaseClock clock = database.clock();

	private static final Instant NOON = Instant.parse("2026-12-01T12:00:00Z");

	private static final Audit ADA = new Audit("ada", "because");

	private static final Recurrence HOURLY = Recurrence.cron("@hourly");

	private final RecurringJobs recurringJobs = database.builder().build().recurringJobs();

	private final Dispatchers dispatchers = new Dispatchers(database);

	private RecurringJob find(String name) {
		return this.recurringJobs.find(name).orElseThrow();
	}

	@Test
	void putJoinsTheTransactionAndKeepsThePlannedTimeWhenRepeated() {
		clock.freezeAt(NOON.plusSeconds(60));
		database.transaction().executeWithoutResult((status) -> {
			this.recurringJobs.put("rolled back", "work", null, HOURLY);
			assertThat(this.recurringJobs.find("rolled back")).isPresent();
			status.setRollbackOnly();
		});
		assertThat(this.recurringJobs.find("rolled back")).isEmpty();
		this.recurringJobs.put("repeated", "work", 1, HOURLY);
		clock.advance(Duration.ofHours(2));
		this.recurringJobs.put("repeated", "work", 2, HOURLY.queue("other"));
		// it is due, which no repeat may change
		assertThat(find("repeated").nextTimes()).startsWith(NOON.plus(Duration.ofHours(1)));
		assertThat(find("repeated").queue()).isEqualTo("other");
		this.dispatchers.run();
		this.recurringJobs.put("repeated", "work", 2, Recurrence.cron("0 30 * * * *").zone(ZoneId.of("Asia/Kolkata")));
		assertThat(find("repeated").nextTimes()).containsExactly(NOON.plus(Duration.ofHours(3)),
				NOON.plus(Duration.ofHours(4)), NOON.plus(Duration.ofHours(5)));
		assertThat(this.recurringJobs.remove("repeated")).isTrue();
		assertThat(this.recurringJobs.remove("repeated")).isFalse();
	}

	@Test
	void cronExpressionHasABoundButALongerStoredOneStillRuns() {
		clock.freezeAt(NOON.plusSeconds(60));
		assertThatExceptionOfType(InvalidRequestException.class)
			.isThrownBy(() -> Recurrence.cron("0,".repeat(5_000_000) + "0 0 * * * *"))
			.withMessageStartingWith("'cron' must be at most 10,000 characters but was 10,000,011 characters;");
		assertThat(Recurrence.cron("0 0 0 " + "L,".repeat(4_990) + "L * *").next(NOON))
			.isEqualTo("2026-12-31T00:00:00Z");
		this.recurringJobs.put("long", "work", null, HOURLY);
		// Each of these distinct steps matches only the second 0.
		String stored = IntStream.range(60, 2_060)
			.mapToObj((step) -> "0/" + step)
			.collect(Collectors.joining(",", "", " 0 * 1-31 * MON-SUN"));
		assertThat(stored).hasSizeGreaterThan(10_000);
		database.jdbc().update("update workhorse.recurring_job set cron = ? where name = 'long'", stored);
		clock.advance(Duration.ofHours(1));
		this.dispatchers.run();
		assertThat(find("long").nextTimes()).startsWith(NOON.plus(Duration.ofHours(2)));
		this.recurringJobs.put("long", "work", null, find("long").recurrence().zone("Europe/Berlin"));
		assertThat(find("long").recurrence().cron()).isEqualTo(stored);
		assertThat(this.recurringJobs.remove("long")).isTrue();
	}

	@Test
	void nameThatANodeDeclaresCannotBeTakenNorRemoved() {
		clock.freezeAt(NOON);
		this.dispatchers.declare("declared", HOURLY);
		assertThatExceptionOfType(InvalidRequestException.class)
			.isThrownBy(() -> this.recurringJobs.put("declared", "work", null, HOURLY))
			.withMessageContaining("'declared'");
		assertThat(this.recurringJobs.remove("declared")).isFalse();
		assertThat(find("declared").isDeclared()).isTrue();
		// its node is gone
		clock.advance(Duration.ofMinutes(3));
		assertThat(find("declared").nextTimes()).isEmpty();
		assertThat(this.recurringJobs.remove("declared")).isTrue();
	}

	@Test
	void runNowRunsOnceAlsoWhilePausedAndIsInTheTimeline() {
		clock.freezeAt(NOON.plusSeconds(60));
		this.recurringJobs.put("by hand", "work", null, HOURLY);
		assertThat(this.recurringJobs.pause("by hand", ADA)).isTrue();
		assertThat(this.recurringJobs.pause("by hand", ADA)).isFalse();
		assertThat(find("by hand").pause().audit()).isEqualTo(ADA);
		assertThat(this.recurringJobs.runNow("by hand", new Audit("bob", "just once"))).isTrue();
		this.dispatchers.run();
		clock.advance(Duration.ofHours(2));
		this.dispatchers.run();
		assertThat(this.dispatchers.planned("by hand")).containsExactly(NOON.plusSeconds(60));
		TimelineEntry accepted = database.builder().build().jobs().timeline(this.dispatchers.last("by hand")).get(0);
		assertThat(accepted.by()).isEqualTo("bob");
		assertThat(accepted.reason()).isEqualTo("just once");
		assertThat(this.recurringJobs.runNow("by hand", ADA)).isTrue();
		assertThat(this.recurringJobs.resume("by hand")).isTrue();
		assertThat(this.recurringJobs.resume("by hand")).isFalse();
		this.dispatchers.end(this.dispatchers.last("by hand"), "succeeded");
		this.dispatchers.run();
		assertThat(this.dispatchers.planned("by hand")).hasSize(2);
		assertThat(find("by hand").nextTimes()).startsWith(NOON.plus(Duration.ofHours(3)));
		assertThat(this.recurringJobs.runNow("nobody", ADA)).isFalse();
	}

	@Test
	void runNowRunsAlthoughThePlannedTimeWasMissedAndIsNotCaughtUpWith() {
		clock.freezeAt(NOON.plusSeconds(60));
		this.recurringJobs.put("missed", "work", null, HOURLY.catchUp(false));
		clock.advance(Duration.ofMinutes(90));
		assertThat(this.recurringJobs.runNow("missed", ADA)).isTrue();
		this.dispatchers.run();
		assertThat(this.dispatchers.planned("missed")).hasSize(1);
	}

	@Test
	void listGoesByNameInPages() {
		clock.freezeAt(NOON);
		for (int i = 0; i < 5; i++) {
			this.recurringJobs.put("page-" + i, "work", null, HOURLY);
		}
		Page<RecurringJob> first = this.recurringJobs.list("page-0", 3);
		assertThat(first.items()).extracting(RecurringJob::name).containsExactly("page-0", "page-1", "page-2");
		Page<RecurringJob> second = this.recurringJobs.list(first.next(), 1);
		assertThat(second.items()).extracting(RecurringJob::name).containsExactly("page-3");
		assertThat(this.recurringJobs.list(second.next(), 1000).items()).extracting(RecurringJob::name)
			.startsWith("page-4");
	}

	@Test
	void scheduleIsUnsuccessfulFromItsFirstFailedRunUntilOneSucceeds() {
		clock.freezeAt(NOON);
		this.recurringJobs.put("troubled", "work", null, HOURLY);
		for (int hour = 1; hour <= 3; hour++) {
			clock.advance(Duration.ofHours(1));
			this.dispatchers.run();
			this.dispatchers.end(this.dispatchers.last("troubled"), (hour == 1) ? "succeeded" : "failed");
		}
		clock.advance(Duration.ofHours(1));
		this.dispatchers.run();
		clock.advance(Duration.ofSeconds(1));
		assertThat(find("troubled").unsuccessfulSince()).isEqualTo(NOON.plus(Duration.ofHours(2)));
		this.dispatchers.end(this.dispatchers.last("troubled"), "succeeded");
		assertThat(find("troubled").unsuccessfulSince()).isNull();
	}

	@Test
	void lastJobOutlivesItsRetentionAndARedriveTakesItsPlace() {
		clock.freezeAt(NOON);
		this.recurringJobs.put("yearly", "work", null, Recurrence.every(Duration.ofDays(365)));
		clock.advance(Duration.ofDays(365));
		this.dispatchers.run();
		UUID job = this.dispatchers.last("yearly");
		this.dispatchers.end(job, "failed");
		clock.advance(Duration.ofDays(100));
		Maintenance maintenance = new Maintenance(database.dataSource(), "workhorse", RetentionSettings.DEFAULTS);
		maintenance.run();
		assertThat(find("yearly").lastJob().state()).isEqualTo(JobState.FAILED);
		UUID again = database.builder().build().jobs().redrive(job, "again", ADA).jobId();
		assertThat(find("yearly").lastJob().id()).isEqualTo(again);
		this.dispatchers.end(again, "succeeded");
		assertThat(find("yearly").unsuccessfulSince()).isNull();
		clock.advance(Duration.ofDays(15));
		maintenance.run();
		assertThat(database.builder().build().jobs().find(job)).isEmpty();
	}

	@Test
	void declarationIsForgottenAfterThirtyDaysUnlessItIsPaused() {
		clock.freezeAt(NOON);
		this.dispatchers.declare("forgotten", HOURLY);
		this.dispatchers.declare("paused", HOURLY);
		this.recurringJobs.pause("paused", ADA);
		Maintenance maintenance = new Maintenance(database.dataSource(), "workhorse", RetentionSettings.DEFAULTS);
		clock.advance(Duration.ofDays(30));
		maintenance.run();
		assertThat(this.recurringJobs.find("forgotten")).isPresent();
		clock.advance(Duration.ofDays(1));
		maintenance.run();
		assertThat(this.recurringJobs.find("forgotten")).isEmpty();
		assertThat(this.recurringJobs.find("paused")).isPresent();
	}

	@Test
	void scheduleWhoseTimesCannotBeFoundIsPausedAndBlocksNoOther() {
		clock.freezeAt(NOON);
		this.recurringJobs.put("broken", "work", null, HOURLY);
		this.recurringJobs.put("sound", "work", null, HOURLY);
		database.jdbc()
			.update("update workhorse.recurring_job set cron = '0 0 0 30 2 *', every_s = null where name = 'broken'");
		clock.advance(Duration.ofHours(1));
		this.dispatchers.run();
		assertThat(this.dispatchers.planned("sound")).hasSize(1);
		assertThat(this.dispatchers.planned("broken")).isEmpty();
		assertThat(database.jdbc()
			.queryForObject("select paused ->> 'by' from workhorse.recurring_job where name = 'broken'", String.class))
			.isEqualTo("workhorse");
		this.recurringJobs.remove("broken");
	}

	@Test
	void zoneThatThisJvmLacksIsLeftToOtherNodes() {
		clock.freezeAt(NOON);
		this.recurringJobs.put("mars", "work", null, HOURLY);
		this.recurringJobs.put("earth", "work", null, HOURLY);
		database.jdbc().update("update workhorse.recurring_job set zone = 'Mars/Olympus' where name = 'mars'");
		clock.advance(Duration.ofHours(1));
		this.dispatchers.run();
		assertThat(this.dispatchers.planned("earth")).hasSize(1);
		assertThat(this.dispatchers.planned("mars")).isEmpty();
		assertThat(find("mars").pause()).isNull();
		assertThat(find("mars").nextTimes()).containsExactly(NOON.plus(Duration.ofHours(1)));
		assertThatExceptionOfType(InvalidRequestException.class).isThrownBy(() -> this.recurringJobs.resume("mars"));
		database.jdbc().update("update workhorse.recurring_job set zone = 'UTC' where name = 'mars'");
		this.dispatchers.run();
		assertThat(this.dispatchers.planned("mars")).hasSize(1);
	}

}
