package dev.workhorse.docs;

import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

import dev.workhorse.handler.JobHandler;
import dev.workhorse.recurring.Recurring;

import org.springframework.stereotype.Component;

@Component
class Inbox {

	final List<Instant> fetched = new CopyOnWriteArrayList<>();

	@JobHandler("inbox.fetch")
	@Recurring(fixedDelay = "30s")
	void fetch() {
		importNewMails();
	}

	@JobHandler("inbox.archive")
	@Recurring(fixedDelay = "1h", from = "#{T(java.time.Instant).now().plusSeconds(300)}")
	void archive() {
		moveOldMails();
	}

	private void importNewMails() {
		this.fetched.add(Instant.now());
	}

	private void moveOldMails() {
	}

}
