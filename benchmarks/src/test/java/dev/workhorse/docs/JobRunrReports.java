package dev.workhorse.docs;

import java.time.Duration;
import java.time.Instant;
import java.util.UUID;

import org.jobrunr.jobs.annotations.Recurring;
import org.jobrunr.scheduling.JobScheduler;

/**
 * Work that JobRunr runs.
 */
class JobRunrReports {

	private final JobScheduler scheduler;

	JobRunrReports(JobScheduler scheduler) {
		this.scheduler = scheduler;
	}

	void request(long customerId) {
		UUID id = new UUID(0, customerId);
		this.scheduler.<JobRunrReports>enqueue(id, (reports) -> reports.send(customerId));
		this.scheduler.<JobRunrReports>schedule(Instant.now().plus(Duration.ofDays(1)),
				(reports) -> reports.remind(customerId));
	}

	@Recurring(id = "reports.daily", cron = "0 6 * * *", zoneId = "Europe/Berlin")
	public void sendDaily() {
		mail("everybody");
	}

	public void send(long customerId) {
		mail("customer " + customerId);
	}

	public void remind(long customerId) {
		mail("customer " + customerId);
	}

	void mail(String whom) {
	}

}
