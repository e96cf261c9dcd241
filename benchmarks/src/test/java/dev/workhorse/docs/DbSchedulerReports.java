package dev.workhorse.docs;

import java.time.Instant;
import java.time.ZoneId;

import com.github.kagkarlsson.scheduler.SchedulerClient;
import com.github.kagkarlsson.scheduler.task.Task;
import com.github.kagkarlsson.scheduler.task.TaskDescriptor;
import com.github.kagkarlsson.scheduler.task.TaskInstance;
import com.github.kagkarlsson.scheduler.task.helper.Tasks;
import com.github.kagkarlsson.scheduler.task.schedule.Schedules;

import org.springframework.context.annotation.Bean;

/**
 * Work that db-scheduler runs.
 */
class DbSchedulerReports {

	static final TaskDescriptor<Long> SEND = TaskDescriptor.of("report.send", Long.class);

	@Bean
	Task<Long> sendReport() {
		return Tasks.oneTime(SEND).execute((instance, context) -> mail("customer " + instance.getData()));
	}

	@Bean
	Task<Void> sendDaily() {
		return Tasks.recurring("reports.daily", Schedules.cron("0 0 6 * * *", ZoneId.of("Europe/Berlin")))
			.execute((instance, context) -> mail("everybody"));
	}

	void request(SchedulerClient scheduler, long customerId) {
		TaskInstance<Long> report = SEND.instance("customer-" + customerId).data(customerId).build();
		scheduler.scheduleIfNotExists(report, Instant.now());
	}

	void mail(String whom) {
	}

}
