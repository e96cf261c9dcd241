package dev.workhorse.docs.examples;

import java.time.Duration;
import java.util.UUID;

import dev.workhorse.EnqueueOptions;
import dev.workhorse.JobKey;
import dev.workhorse.JobType;
import dev.workhorse.Queue;
import dev.workhorse.handler.JobContext;
import dev.workhorse.handler.JobFailureHandler;
import dev.workhorse.handler.JobHandler;

import org.springframework.stereotype.Component;

/**
 * Handlers that fail, take long or make a mistake of which the manual warns.
 */
@Component
class FaultyHandlers {

	private final Queue queue;

	FaultyHandlers(Queue queue) {
		this.queue = queue;
	}

	@JobHandler("mail.send")
	void alwaysFail() {
		throw new IllegalStateException("The server is down");
	}

	@JobFailureHandler("mail.send")
	void giveUpSlowly(JobContext job) {
		job.sleep("a day", Duration.ofDays(1));
	}

	@JobHandler("poll")
	UUID enqueueOwnKey() {
		return this.queue.enqueue("poll", EnqueueOptions.whileUnfinished("poll").delay(Duration.ofHours(1)));
	}

	@JobHandler
	void rebuildSlowly(Rebuild rebuild, JobContext job) {
		job.sleep("a day", Duration.ofDays(1));
	}

	@JobType(value = "rebuild", keyWhileUnfinished = true)
	record Rebuild(@JobKey long customer) {
	}

}
