package dev.workhorse.docs;

import java.time.Duration;

import dev.workhorse.EnqueueIdempotencyConflictException;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.EnqueueResult;
import dev.workhorse.Idempotency;
import dev.workhorse.Queue;
import dev.workhorse.handler.JobHandler;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.http.HttpStatus;
import org.springframework.http.ProblemDetail;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RestController;

@RestController
class GitHubWebhooks {

	private static final Logger logger = LoggerFactory.getLogger(GitHubWebhooks.class);

	private final Queue queue;

	GitHubWebhooks(Queue queue) {
		this.queue = queue;
	}

	// tag::accept[]
	@PostMapping("/webhooks/github")
	EnqueueResult receive(@RequestHeader("X-GitHub-Delivery") String delivery, @RequestBody Push push) {
		// hold the key for longer than the sender can redeliver
		Idempotency once = Idempotency.key(delivery).scope("github").ttl(Duration.ofDays(7));
		return this.queue.enqueueWithResult("github.push", push, EnqueueOptions.idempotency(once));
	}

	@JobHandler("github.push")
	void build(Push push) {
		logger.info("Building {} at {}", push.ref(), push.after());
	}

	// end::accept[]
	// tag::conflict[]
	@ExceptionHandler
	ProblemDetail refuse(EnqueueIdempotencyConflictException ex) {
		logger.warn("A delivery came again with other content: {}", ex.getMessage());
		return ProblemDetail.forStatusAndDetail(HttpStatus.CONFLICT, "This delivery was accepted with other content.");
	}
	// end::conflict[]

	// tag::accept[]
	record Push(String ref, String after) {
	}
	// end::accept[]

}
