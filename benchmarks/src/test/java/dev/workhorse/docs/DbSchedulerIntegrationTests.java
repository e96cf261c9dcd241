package dev.workhorse.docs;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;

import javax.sql.DataSource;

import com.github.kagkarlsson.scheduler.task.Task;
import com.github.kagkarlsson.scheduler.task.TaskInstance;
import com.github.kagkarlsson.scheduler.task.helper.Tasks;
import com.github.kagkarlsson.scheduler.task.schedule.Schedules;
import com.github.kagkarlsson.scheduler.testhelper.ManualScheduler;
import com.github.kagkarlsson.scheduler.testhelper.SettableClock;
import com.github.kagkarlsson.scheduler.testhelper.TestHelper;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.TestDatabase;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.core.io.ClassPathResource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.init.ResourceDatabasePopulator;
import org.springframework.util.Assert;
import org.springframework.util.SerializationUtils;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Holds what <em>Move from another scheduler</em> says about db-scheduler to
 * db-scheduler.
 */
@Tag(Kind.COMPATIBILITY)
class DbSchedulerIntegrationTests {

	@AutoClose
	private static final TestDatabase database = TestDatabase.create("db_scheduler",
			DbSchedulerIntegrationTests::createTable);

	private static final Instant NOW = Instant.parse("2027-01-01T05:00:00Z");

	private final JdbcTemplate jdbc = new JdbcTemplate(database.dataSource());

	private final List<Long> sent = new ArrayList<>();

	private final Task<Long> send = Tasks.oneTime(DbSchedulerReports.SEND).execute((instance, context) -> {
		this.sent.add(instance.getData());
		Assert.state(instance.getData() > 0, "No mailbox");
	});

	static void createTable(DataSource dataSource) {
		new ResourceDatabasePopulator(new ClassPathResource("dev/workhorse/benchmarks/db-scheduler.sql"))
			.execute(dataSource);
	}

	static ManualScheduler scheduler(DataSource dataSource, Task<?>... tasks) {
		SettableClock clock = new SettableClock();
		clock.set(NOW);
		return TestHelper.createManualScheduler(dataSource, tasks).clock(clock).start();
	}

	@AfterEach
	void emptyTable() {
		this.jdbc.execute("delete from scheduled_tasks");
	}

	@Test
	void instanceIdIsTakenUntilTheExecutionHasEnded() {
		ManualScheduler scheduler = scheduler(database.dataSource(), this.send);
		assertThat(scheduler.scheduleIfNotExists(report(1), NOW)).isTrue();
		assertThat(scheduler.scheduleIfNotExists(report(2), NOW)).isFalse();
		scheduler.runAnyDueExecutions();
		assertThat(this.sent).containsExactly(1L);
		assertThat(scheduler.scheduleIfNotExists(report(3), NOW)).isTrue();
	}

	@Test
	void rescheduleReplacesTheData() {
		ManualScheduler scheduler = scheduler(database.dataSource(), this.send);
		scheduler.scheduleIfNotExists(report(1), NOW.plusSeconds(60));
		scheduler.reschedule(report(1), NOW, 2L);
		scheduler.runAnyDueExecutions();
		assertThat(this.sent).containsExactly(2L);
	}

	@Test
	void failedOneTimeTaskIsTriedEveryFiveMinutesAndMoreOftenThanAJob() {
		ManualScheduler scheduler = scheduler(database.dataSource(), this.send);
		scheduler.scheduleIfNotExists(report(-1), NOW);
		for (int failures = 1; failures <= 26; failures++) {
			scheduler.runAnyDueExecutions();
			scheduler.tick(Duration.ofMinutes(5));
			assertThat(this.sent).hasSize(failures);
			assertThat(scheduler.getScheduledExecution(report(-1)).orElseThrow().getExecutionTime())
				.isEqualTo(scheduler.getClock().now());
		}
	}

	@Test
	void failedRecurringTaskWaitsForItsNextTime() {
		Task<Void> daily = Tasks.recurring("daily", Schedules.cron("0 0 6 * * *", ZoneOffset.UTC))
			.execute((instance, context) -> {
				throw new IllegalStateException("No mailbox");
			});
		ManualScheduler scheduler = scheduler(database.dataSource(), daily);
		scheduler.scheduleIfNotExists(daily.instance("recurring"), NOW);
		scheduler.runAnyDueExecutions();
		assertThat(scheduler.getScheduledExecutions()).singleElement().satisfies((execution) -> {
			assertThat(execution.getConsecutiveFailures()).isOne();
			assertThat(execution.getExecutionTime()).isEqualTo(NOW.plus(Duration.ofHours(1)));
		});
	}

	@Test
	void exampleStoresItsDataWithJavaSerialization() {
		new DbSchedulerReports().request(scheduler(database.dataSource(), this.send), 7);
		assertThat(this.jdbc.queryForObject("select task_data from scheduled_tasks", byte[].class))
			.isEqualTo(SerializationUtils.serialize(7L));
	}

	private static TaskInstance<Long> report(long data) {
		return DbSchedulerReports.SEND.instance("customer-7").data(data).build();
	}

}
