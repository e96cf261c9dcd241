package dev.workhorse.docs;

import java.util.TimeZone;

import org.quartz.CronScheduleBuilder;
import org.quartz.Job;
import org.quartz.JobBuilder;
import org.quartz.JobDetail;
import org.quartz.JobExecutionContext;
import org.quartz.Scheduler;
import org.quartz.SchedulerException;
import org.quartz.Trigger;
import org.quartz.TriggerBuilder;

import org.springframework.context.annotation.Bean;

/**
 * Work that Quartz runs.
 */
class QuartzReports {

	static class SendReport implements Job {

		@Override
		public void execute(JobExecutionContext context) {
			mail("customer " + context.getMergedJobDataMap().getLong("customer"));
		}

	}

	void request(Scheduler scheduler, long customerId) throws SchedulerException {
		JobDetail job = JobBuilder.newJob(SendReport.class)
			.withIdentity("customer-" + customerId, "reports")
			.usingJobData("customer", customerId)
			.build();
		scheduler.scheduleJob(job, TriggerBuilder.newTrigger().startNow().build());
	}

	@Bean
	JobDetail dailyReport() {
		return JobBuilder.newJob(SendDaily.class).withIdentity("reports.daily").storeDurably().build();
	}

	@Bean
	Trigger everyMorning(JobDetail dailyReport) {
		CronScheduleBuilder schedule = CronScheduleBuilder.cronSchedule("0 0 6 * * ?")
			.inTimeZone(TimeZone.getTimeZone("Europe/Berlin"));
		return TriggerBuilder.newTrigger().forJob(dailyReport).withSchedule(schedule).build();
	}

	static class SendDaily implements Job {

		@Override
		public void execute(JobExecutionContext context) {
			mail("everybody");
		}

	}

	static void mail(String whom) {
	}

}
