package dev.workhorse.docs;

import org.springframework.scheduling.annotation.Scheduled;

/**
 * Work that Spring's own scheduler runs.
 */
class ScheduledReports {

	@Scheduled(cron = "0 0 6 * * *", zone = "Europe/Berlin")
	void sendDaily() {
		mail("everybody");
	}

	void mail(String whom) {
	}

}
