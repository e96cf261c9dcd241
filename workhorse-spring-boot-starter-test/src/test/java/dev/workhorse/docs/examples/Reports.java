package dev.workhorse.docs.examples;

import java.time.Duration;
import java.time.YearMonth;
import java.util.UUID;

import dev.workhorse.EnqueueOptions;
import dev.workhorse.JobKey;
import dev.workhorse.JobType;
import dev.workhorse.Queue;
import dev.workhorse.handler.JobContext;
import dev.workhorse.handler.JobHandler;
import dev.workhorse.recurring.Recurring;

import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/**
 * Code that has been moved from other schedulers.
 */
@Component
class Reports {

	private final Queue queue;

	private final Outside outside;

	Reports(Queue queue, Outside outside) {
		this.outside = outside;
		this.queue = queue;
	}

	@JobHandler("reports.daily")
	@Recurring(cron = "0 0 6 * * *", zone = "Europe/Berlin")
	void sendDaily(JobContext job) {
		// the same id at every attempt, so the mail goes out once
		mail(job.jobId(), "everybody");
	}

	@JobType("report.send")
	record SendReport(@JobKey long customerId, @JobKey YearMonth month) {
	}

	@Transactional
	void request(long customerId, YearMonth month) {
		this.queue.enqueue(new SendReport(customerId, month));
		String key = "report-reminder-" + customerId + "-" + month;
		this.queue.enqueue("report.remind", customerId, EnqueueOptions.idempotencyKey(key).delay(Duration.ofDays(1)));
	}

	@JobHandler
	void send(SendReport report, JobContext job) {
		mail(job.jobId(), "customer " + report.customerId());
	}

	@JobHandler("report.remind")
	void remind(long customerId, JobContext job) {
		mail(job.jobId(), "customer " + customerId);
	}

	void mail(UUID id, String whom) {
		this.outside.call(id, whom);
	}

}
