package dev.workhorse.docs.inspecting;

import java.time.Duration;

import dev.workhorse.handler.JobContext;
import dev.workhorse.handler.JobHandler;

import org.springframework.stereotype.Component;

// tag::printer[]
@Component
class LabelPrinter {

	@JobHandler(value = "label.print", maxAttempts = 3, retryPolicy = "fixed:10s")
	String print(long orderId, JobContext job) {
		if (job.attempt() == 1) {
			throw new IllegalStateException("Out of paper");
		}
		job.sleep("dry", Duration.ofMinutes(1));
		return "label-" + orderId;
	}

}
// end::printer[]
