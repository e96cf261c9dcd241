package dev.workhorse.docs;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import javax.sql.DataSource;

import com.github.kagkarlsson.scheduler.task.Task;
import com.github.kagkarlsson.scheduler.task.TaskInstanceId;
import com.github.kagkarlsson.scheduler.task.helper.Tasks;
import com.github.kagkarlsson.scheduler.task.schedule.Schedules;
import com.github.kagkarlsson.scheduler.testhelper.ManualScheduler;
import dev.workhorse.Queue;
import dev.workhorse.testsupport.Polling;
import org.jobrunr.jobs.Job;
import org.jobrunr.jobs.mappers.JobMapper;
import org.jobrunr.jobs.states.StateName;
import org.jobrunr.scheduling.JobScheduler;
import org.jobrunr.server.BackgroundJobServer;
import org.jobrunr.server.BackgroundJobServerConfiguration;
import org.jobrunr.storage.Paging.AmountBasedList;
import org.jobrunr.storage.sql.postgres.PostgresStorageProvider;
import org.jobrunr.utils.mapper.jackson.JacksonJsonMapper;
import org.quartz.JobBuilder;
import org.quartz.JobDetail;
import org.quartz.JobExecutionException;
import org.quartz.Scheduler;
import org.quartz.SchedulerException;
import org.quartz.TriggerBuilder;
import org.quartz.impl.jdbcjobstore.JobStoreTX;
import org.quartz.impl.jdbcjobstore.PostgreSQLDelegate;
import org.quartz.utils.ConnectionProvider;
import org.quartz.utils.DBConnectionManager;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.util.Assert;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Another scheduler on its real tables, as the tests of a move need it.
 */
abstract class OldScheduler implements AutoCloseable {

	private static final Path PAGE = Path.of("../docs/moving.md");

	private final String name;

	private final String table;

	private final JdbcTemplate jdbc;

	OldScheduler(String name, String table, DataSource dataSource) {
		this.name = name;
		this.table = table;
		this.jdbc = new JdbcTemplate(dataSource);
	}

	/**
	 * Store a reminder.
	 */
	abstract void remind(long customerId, Instant due) throws Exception;

	/**
	 * Store a job that is no reminder.
	 */
	abstract void send(long customerId, Instant due) throws Exception;

	/**
	 * Store a schedule.
	 */
	abstract void recur() throws Exception;

	/**
	 * End that schedule as the manual says.
	 */
	abstract void endSchedule() throws Exception;

	/**
	 * Run the only job, which is due, to its end.
	 * @param meanwhile is called while the job is running
	 */
	abstract void runJob(Runnable meanwhile) throws Exception;

	/**
	 * Call the example for this scheduler.
	 */
	abstract void carryOver(Queue queue, Instant dueAfter) throws Exception;

	/**
	 * Run this scheduler's query from the manual.
	 * @return the sum of its column {@code jobs}
	 */
	long remaining() {
		return this.jdbc.queryForList(query()).stream().mapToLong((row) -> (Long) row.get("jobs")).sum();
	}

	private String query() {
		try {
			Matcher block = Pattern.compile("(?s)```sql\n(-- " + this.name + "\n.*?)```")
				.matcher(Files.readString(PAGE));
			Assert.state(block.find(), () -> PAGE + " has no query for " + this.name);
			return block.group(1);
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	/**
	 * Let the database refuse to change or remove stored jobs until the result is run.
	 */
	Runnable refuseChanges() {
		this.jdbc.execute("""
				create or replace function refuse() returns trigger language plpgsql
				as $$ begin raise exception 'Refused by the test'; end $$;
				create trigger refuse before update or delete on %s for each row execute function refuse()"""
			.formatted(this.table));
		return () -> this.jdbc.execute("drop trigger refuse on " + this.table);
	}

	@Override
	public void close() throws SchedulerException {
		this.jdbc.execute("truncate " + this.table + " cascade");
	}

	@Override
	public String toString() {
		return this.name;
	}

	static final class JobRunr extends OldScheduler {

		private final PostgresStorageProvider storage;

		private final JobScheduler scheduler;

		JobRunr(DataSource dataSource) {
			super("JobRunr", "jobrunr_jobs", dataSource);
			this.storage = new PostgresStorageProvider(dataSource);
			this.storage.setJobMapper(new JobMapper(new JacksonJsonMapper()));
			this.scheduler = new JobScheduler(this.storage);
		}

		@Override
		void remind(long customerId, Instant due) {
			this.scheduler.<JobRunrReports>schedule(due, (reports) -> reports.remind(customerId));
		}

		@Override
		void send(long customerId, Instant due) {
			this.scheduler.<JobRunrReports>schedule(due, (reports) -> reports.send(customerId));
		}

		@Override
		void recur() {
			this.scheduler.<JobRunrReports>scheduleRecurrently("daily", "0 6 * * *", (reports) -> reports.sendDaily());
			this.storage.save(this.storage.getRecurringJobs().get(0).toScheduledJob());
		}

		@Override
		void endSchedule() {
			assertThat(remaining()).as("the schedule and its next run").isEqualTo(2);
			this.scheduler.deleteRecurringJob("daily");
			assertThat(remaining()).as("its next run").isOne();
			this.scheduler.delete(scheduledJob().getId());
		}

		private Job scheduledJob() {
			return this.storage.getJobList(StateName.SCHEDULED, AmountBasedList.ascOnScheduledAt(1)).get(0);
		}

		/**
		 * Takes the steps of a server, which would wait five seconds between them.
		 */
		@Override
		void runJob(Runnable meanwhile) {
			Job job = scheduledJob();
			job.enqueue();
			this.storage.save(job);
			meanwhile.run();
			job.startProcessingOn(new BackgroundJobServer(this.storage, new JacksonJsonMapper(), null,
					BackgroundJobServerConfiguration.usingStandardBackgroundJobServerConfiguration()));
			this.storage.save(job);
			meanwhile.run();
			this.storage.save(job.succeeded());
		}

		@Override
		void carryOver(Queue queue, Instant dueAfter) {
			new CarryOver(queue, this.storage, this.scheduler, null, null).fromJobRunr(dueAfter);
		}

		@Override
		public void close() throws SchedulerException {
			this.storage.close();
			super.close();
		}

	}

	static final class DbScheduler extends OldScheduler {

		private Runnable work = () -> {
		};

		private final Task<Long> remind = Tasks.oneTime("report.remind", Long.class)
			.execute((instance, context) -> this.work.run());

		private final ManualScheduler scheduler;

		DbScheduler(DataSource dataSource) {
			super("db-scheduler", "scheduled_tasks", dataSource);
			this.scheduler = DbSchedulerIntegrationTests.scheduler(dataSource, this.remind);
		}

		@Override
		void remind(long customerId, Instant due) {
			this.scheduler.scheduleIfNotExists(this.remind.instance("customer-" + customerId, customerId), due);
		}

		@Override
		void send(long customerId, Instant due) {
			this.scheduler.scheduleIfNotExists(DbSchedulerReports.SEND.instance("send").data(customerId).build(), due);
		}

		@Override
		void recur() {
			Tasks.recurring("daily", Schedules.cron("0 0 6 * * *")).execute((instance, context) -> {
			}).onStartup(this.scheduler, this.scheduler.getClock());
		}

		@Override
		void endSchedule() {
			this.scheduler.cancel(TaskInstanceId.of("daily", "recurring"));
		}

		@Override
		void runJob(Runnable meanwhile) {
			this.work = meanwhile;
			this.scheduler.setTime(Instant.now());
			this.scheduler.runAnyDueExecutions();
		}

		@Override
		void carryOver(Queue queue, Instant dueAfter) {
			new CarryOver(queue, null, null, this.scheduler, null).fromDbScheduler(dueAfter);
		}

	}

	static final class Quartz extends OldScheduler {

		private final Scheduler scheduler;

		Quartz(DataSource dataSource) throws SchedulerException {
			super("Quartz", "qrtz_triggers", dataSource);
			DBConnectionManager.getInstance().addConnectionProvider("test", new ConnectionProvider() {
				@Override
				public Connection getConnection() throws SQLException {
					return dataSource.getConnection();
				}

				@Override
				public void initialize() {
				}

				@Override
				public void shutdown() {
				}
			});
			this.scheduler = QuartzTests.scheduler(Map.of("class", JobStoreTX.class.getName(), "dataSource", "test",
					"driverDelegateClass", PostgreSQLDelegate.class.getName()));
		}

		@Override
		void remind(long customerId, Instant due) throws SchedulerException {
			schedule("reminders", customerId, due);
		}

		@Override
		void send(long customerId, Instant due) throws SchedulerException {
			schedule("reports", customerId, due);
		}

		@Override
		void recur() throws SchedulerException {
			JobDetail job = new QuartzReports().dailyReport();
			this.scheduler.scheduleJob(job, new QuartzReports().everyMorning(job));
		}

		@Override
		void endSchedule() throws SchedulerException {
			this.scheduler.deleteJob(new QuartzReports().dailyReport().getKey());
		}

		Scheduler scheduler() {
			return this.scheduler;
		}

		private void schedule(String group, long customerId, Instant due) throws SchedulerException {
			JobDetail job = JobBuilder.newJob(QuartzReports.SendReport.class)
				.usingJobData("customer", customerId)
				.build();
			this.scheduler.scheduleJob(job,
					TriggerBuilder.newTrigger().withIdentity("customer-" + customerId, group).startAt(due).build());
		}

		/**
		 * Also removes the trigger of the running job, as a move of a schedule does.
		 */
		@Override
		void runJob(Runnable meanwhile) throws SchedulerException {
			AtomicBoolean ran = new AtomicBoolean();
			this.scheduler.setJobFactory((bundle, source) -> (context) -> {
				meanwhile.run();
				try {
					source.unscheduleJob(context.getTrigger().getKey());
				}
				catch (SchedulerException ex) {
					throw new JobExecutionException(ex);
				}
				meanwhile.run();
				ran.set(true);
			});
			this.scheduler.start();
			Polling.await("the job").untilTrue(ran);
			Polling.await("its end").until(() -> remaining() == 0);
		}

		@Override
		void carryOver(Queue queue, Instant dueAfter) throws SchedulerException {
			new CarryOver(queue, null, null, null, this.scheduler).fromQuartz(dueAfter);
		}

		@Override
		public void close() throws SchedulerException {
			this.scheduler.shutdown(true);
			super.close();
		}

	}

}
