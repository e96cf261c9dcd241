package dev.workhorse.docs.examples;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.UUID;

import dev.workhorse.EnqueueOptions;
import dev.workhorse.RetryPolicy;
import dev.workhorse.docs.examples.InvoiceHandlers.Invoice;
import dev.workhorse.operations.JobDetails;
import dev.workhorse.operations.JobState;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Checks the times and log lines of {@code docs/learning/failures.md}.
 */
class RetryExamplesIntegrationTests extends LearningExamples {

	@ParameterizedTest
	@CsvSource({ "polynomial, 5, PT6M, PT8M", "polynomial, 10, PT4H, PT5H", "polynomial, 15, PT35H, PT40H",
			"polynomial, 25, P20D, P23D", "exponential:PT1S:PT1H, 10, PT0S, PT9M" })
	void lastAttemptComesWhenThePageSays(String policy, int attempts, Duration min, Duration max) {
		UUID id = this.queue.enqueue("mail.send",
				EnqueueOptions.defaults().maxAttempts(attempts).retryPolicy(RetryPolicy.parse(policy)));
		this.jobs.ignoringFailures().runDue();
		assertThat(find(id).state()).isEqualTo(JobState.SCHEDULED);
		this.jobs.ignoringFailures().advance(max);
		JobDetails job = find(id);
		assertThat(job.state()).isEqualTo(JobState.FAILED);
		assertThat(job.errors()).hasSize(attempts);
		assertThat(Duration.between(job.createdAt(), job.finishedAt())).isBetween(min, max);
	}

	@Test
	@ExtendWith(OutputCaptureExtension.class)
	void deadLetterIsLoggedAsAnError(CapturedOutput output) {
		UUID id = this.queue.enqueue("invoice.refund", new Invoice("4711", BigDecimal.ZERO));
		this.jobs.ignoringFailures().runDue();
		assertThat(output).containsPattern("ERROR.*Failed permanently: .*" + id + ".*Nothing to refund");
	}

}
