package dev.workhorse.docs;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

import javax.sql.DataSource;

import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.runtime.JobRun;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.DatabaseClock;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.TestDatabase;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.quartz.SchedulerException;
import org.quartz.SimpleScheduleBuilder;
import org.quartz.TriggerBuilder;
import org.quartz.TriggerKey;
import org.quartz.impl.jdbcjobstore.JobStoreTX;

import org.springframework.core.io.ClassPathResource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.init.ResourceDatabasePopulator;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs the queries and the examples of <em>Finish the jobs of your old scheduler</em>
 * against the tables of JobRunr, db-scheduler and Quartz.
 */
@Tag(Kind.COMPATIBILITY)
class StoredJobsIntegrationTests {

	@AutoClose
	private static final TestDatabase database = TestDatabase.create("workhorse",
			(dataSource) -> Workhorse.builder(dataSource).build().prepareSchema());

	private static DatabaseClock clock;

	private final Instant now = Instant.now().truncatedTo(ChronoUnit.SECONDS);

	private final List<Long> reminded = new ArrayList<>();

	private Workhorse workhorse;

	@BeforeAll
	static void createTables() {
		clock = DatabaseClock.install(database.dataSource());
		DbSchedulerIntegrationTests.createTable(database.dataSource());
		new ResourceDatabasePopulator(new ClassPathResource("tables_postgres.sql", JobStoreTX.class))
			.execute(database.dataSource());
	}

	static Stream<OldScheduler> schedulers() throws SchedulerException {
		DataSource dataSource = database.dataSource();
		return Stream.of(new OldScheduler.JobRunr(dataSource), new OldScheduler.DbScheduler(dataSource),
				new OldScheduler.Quartz(dataSource));
	}

	@AfterEach
	void forgetJobs() {
		if (this.workhorse != null) {
			this.workhorse.stop(Duration.ZERO);
		}
		clock.reset();
		new JdbcTemplate(database.dataSource()).execute("truncate workhorse.job cascade");
	}

	@ParameterizedTest
	@MethodSource("schedulers")
	void queryShowsAJobUntilItHasEnded(OldScheduler old) throws Exception {
		assertThat(old.remaining()).isZero();
		old.remind(1, this.now);
		assertThat(old.remaining()).isOne();
		List<Long> whileRunning = new CopyOnWriteArrayList<>();
		old.runJob(() -> whileRunning.add(old.remaining()));
		assertThat(whileRunning).isNotEmpty().containsOnly(1L);
		assertThat(old.remaining()).isZero();
	}

	@ParameterizedTest
	@MethodSource("schedulers")
	void queryShowsAScheduleUntilItIsEnded(OldScheduler old) throws Exception {
		old.recur();
		assertThat(old.remaining()).isPositive();
		old.endSchedule();
		assertThat(old.remaining()).isZero();
	}

	@ParameterizedTest
	@MethodSource("schedulers")
	void remindersThatAreDueInMonthsRunOnceHereAtTheirTimeAndOtherJobsStay(OldScheduler old) throws Exception {
		old.remind(1, inDays(2));
		old.remind(2, inDays(90));
		old.remind(3, inDays(500));
		old.send(4, inDays(90));
		for (int run = 0; run < 2; run++) {
			startCarryOver(old);
			assertThat(runAll()).isEmpty();
			assertThat(old.remaining()).isEqualTo(2);
		}
		assertThat(remindedAt(inDays(90).minusSeconds(1))).isEmpty();
		assertThat(remindedAt(inDays(90))).containsExactly(2L);
		assertThat(remindedAt(inDays(500).minusSeconds(1))).containsExactly(2L);
		assertThat(remindedAt(inDays(500))).containsExactly(2L, 3L);
	}

	@ParameterizedTest
	@MethodSource("schedulers")
	void failureBetweenCopyAndRemovalIsRepairedDaysLater(OldScheduler old) throws Exception {
		old.remind(1, inDays(8));
		Runnable allowChanges = old.refuseChanges();
		try {
			startCarryOver(old);
			assertThat(runAll()).singleElement(InstanceOfAssertFactories.THROWABLE)
				.hasStackTraceContaining("Refused by the test");
			assertThat(old.remaining()).isOne();
		}
		finally {
			allowChanges.run();
		}
		assertThat(remindedAt(inDays(3))).isEmpty();
		assertThat(old.remaining()).isZero();
		assertThat(remindedAt(inDays(8))).containsExactly(1L);
	}

	@ParameterizedTest
	@MethodSource("schedulers")
	void emptySchedulerHasNothingToCarryOver(OldScheduler old) {
		startCarryOver(old);
		assertThat(runAll()).isEmpty();
		assertThat(remindedAt(inDays(500))).isEmpty();
	}

	@Test
	void pausedAndRepeatingTriggersOfQuartzStay() throws SchedulerException {
		try (OldScheduler.Quartz old = new OldScheduler.Quartz(database.dataSource())) {
			old.remind(1, inDays(90));
			TriggerKey paused = TriggerKey.triggerKey("customer-1", "reminders");
			old.scheduler().pauseTrigger(paused);
			old.scheduler()
				.scheduleJob(TriggerBuilder.newTrigger()
					.withIdentity("hourly", "reminders")
					.forJob(old.scheduler().getTrigger(paused).getJobKey())
					.startAt(inDays(90))
					.withSchedule(SimpleScheduleBuilder.repeatHourlyForever())
					.build());
			startCarryOver(old);
			assertThat(remindedAt(inDays(91))).isEmpty();
			assertThat(old.remaining()).isEqualTo(2);
		}
	}

	private void startCarryOver(OldScheduler old) {
		if (this.workhorse == null) {
			this.workhorse = Workhorse.builder(database.dataSource())
				.manual()
				.handler(HandlerDefinition.of("reminders.carry-over", Instant.class, (dueAfter, job) -> {
					old.carryOver(this.workhorse.queue(), dueAfter);
					return null;
				}))
				.handler(HandlerDefinition.of("report.remind", Long.class,
						(customerId, job) -> this.reminded.add(customerId)))
				.build();
			this.workhorse.start();
		}
		new CarryOver(this.workhorse.queue(), null, null, null, null).start();
	}

	/**
	 * Run the jobs that are due, and return their errors.
	 */
	private List<Throwable> runAll() {
		return Stream.generate(this.workhorse::runNext)
			.takeWhile(Optional::isPresent)
			.flatMap((run) -> run.map(JobRun::error).stream())
			.toList();
	}

	private List<Long> remindedAt(Instant time) {
		clock.freezeAt(time);
		assertThat(runAll()).isEmpty();
		return this.reminded;
	}

	private Instant inDays(int days) {
		return this.now.plus(Duration.ofDays(days));
	}

}
