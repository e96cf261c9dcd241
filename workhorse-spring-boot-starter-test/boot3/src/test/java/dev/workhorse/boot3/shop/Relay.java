package dev.workhorse.boot3.shop;

import java.time.Duration;
import java.util.UUID;

import dev.workhorse.EnqueueIdempotencyConflictException;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.EnqueueResult;
import dev.workhorse.Queue;
import dev.workhorse.handler.JobContext;
import dev.workhorse.handler.JobHandler;
import dev.workhorse.payload.PayloadCodec;
import dev.workhorse.workflow.SignalOptions;
import dev.workhorse.workflow.Workflows;

import org.springframework.beans.factory.BeanFactory;
import org.springframework.boot.SpringBootVersion;
import org.springframework.context.Lifecycle;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/**
 * A workflow that stores a {@link Sample} as its payload, step, signal and result, and
 * the calls by which a test makes one node write each of them and another node read it.
 */
@RestController
@RequestMapping("/relay")
class Relay {

	private final Queue queue;

	private final Workflows workflows;

	private final BeanFactory beans;

	Relay(Queue queue, Workflows workflows, BeanFactory beans) {
		this.queue = queue;
		this.workflows = workflows;
		this.beans = beans;
	}

	@JobHandler(value = "relay", maxAttempts = 1)
	Result run(Sample payload, JobContext context) {
		payload.verify("payload");
		String began = context.checkpoint("node", String.class, this::versions);
		context.checkpoint("step", Sample.class, () -> Sample.of("step")).verify("step");
		context.awaitSignal("go", Sample.class, Duration.ofHours(1)).verify("signal");
		return new Result(began, versions(), Sample.of("result"));
	}

	@GetMapping("/versions")
	String versions() {
		return "Boot %s, %s".formatted(SpringBootVersion.getVersion().charAt(0),
				this.beans.getBean(PayloadCodec.class).getClass().getSimpleName());
	}

	@PostMapping("/enqueue/{key}/{text}")
	String enqueue(@PathVariable String key, @PathVariable String text) {
		try {
			EnqueueResult result = this.queue.enqueueWithResult("relay", Sample.of(text),
					EnqueueOptions.idempotencyKey(key));
			return result.outcome() + " " + result.jobId();
		}
		catch (EnqueueIdempotencyConflictException ex) {
			return "CONFLICT " + ex.existingJobId();
		}
	}

	@PostMapping("/signal/{job}")
	String signal(@PathVariable UUID job) {
		return this.workflows.signal(job, "go", Sample.of("signal"), SignalOptions.idempotencyKey("once")).name();
	}

	@GetMapping("/result/{job}")
	String result(@PathVariable UUID job) {
		Result result = this.workflows.await(job, Result.class, Duration.ofMinutes(1));
		result.sample().verify("result");
		return result.began() + " > " + result.ended();
	}

	@PostMapping("/worker/{running}")
	void worker(@PathVariable boolean running) {
		Lifecycle worker = this.beans.getBean("workhorseLifecycle", Lifecycle.class);
		if (running) {
			worker.start();
		}
		else {
			worker.stop();
		}
	}

	@ExceptionHandler
	String failure(RuntimeException ex) {
		return ex.toString();
	}

	record Result(String began, String ended, Sample sample) {

	}

}
