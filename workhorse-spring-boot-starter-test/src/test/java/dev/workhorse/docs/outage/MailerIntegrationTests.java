package dev.workhorse.docs.outage;

import java.time.Duration;
import java.time.Instant;
import java.util.UUID;

import dev.workhorse.EnqueueOptions;
import dev.workhorse.Queue;
import dev.workhorse.docs.outage.Mailer.Mail;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.JobDetails;
import dev.workhorse.operations.Jobs;
import dev.workhorse.operations.QueuePause;
import dev.workhorse.test.AutoConfigureWorkhorse;
import dev.workhorse.test.JobFailedException;
import dev.workhorse.test.JobTester;
import dev.workhorse.testsupport.Kind;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.jdbc.test.autoconfigure.JdbcTest;
import org.springframework.test.context.ContextConfiguration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

/**
 * The examples of {@code docs/operating/runbook.md}, in a test without workers.
 */
@JdbcTest(properties = "workhorse.worker.queues.mail.pause-after-failures=20")
@AutoConfigureWorkhorse(strict = true)
@ContextConfiguration(classes = Mailer.class)
@Tag(Kind.DOCS)
class MailerIntegrationTests {

	@Autowired
	private JobTester tester;

	@Autowired
	private Queue queue;

	@Autowired
	private Jobs jobs;

	private Mailer.Provider provider;

	@BeforeEach
	void enqueue(@Autowired Mailer mailer) {
		this.provider = mailer.provider;
		this.provider.calls.clear();
		this.provider.retryAfter = Duration.ofMinutes(1);
		for (int i = 0; i < 30; i++) {
			this.queue.enqueue("mail.send", new Mail("user" + i), EnqueueOptions.defaults().queue("mail"));
		}
	}

	@Test
	void busyProviderCostsNoAttempt() {
		this.provider.status = 429;
		assertThat(this.tester.advance(Duration.ofMinutes(1))).isEqualTo(60);
		this.provider.status = 200;
		assertThat(this.tester.advance(Duration.ofMinutes(1))).isEqualTo(30);
		assertThat(this.jobs.countLive()).isEmpty();
	}

	@Test
	void answerWithoutRetryAfterPostponesTheJob() {
		this.provider.status = 429;
		this.provider.retryAfter = null;
		assertThat(this.tester.advance(Duration.ofSeconds(30))).isEqualTo(60);
	}

	@Test
	void retryAfterThatHasJustPassedMeansNow() {
		this.provider.status = 429;
		this.provider.retryAfter = Duration.ofMillis(-300);
		UUID job = this.queue.enqueue("mail.send", new Mail("ada"), EnqueueOptions.defaults().queue("mail"));
		this.tester.run(job);
		assertThat(this.jobs.find(job).orElseThrow()).extracting(JobDetails::attempt, JobDetails::postponements)
			.containsExactly(0, 1L);
		this.provider.status = 200;
		assertThat(this.tester.runDue()).isEqualTo(31);
	}

	@Test
	void refusedMailIsNoSuccess() {
		this.provider.status = 401;
		assertThatExceptionOfType(JobFailedException.class).isThrownBy(this.tester::runDue);
	}

	@Test
	void handlerPausesTheQueue() {
		this.provider.status = 503;
		assertThat(this.tester.advance(Duration.ofMinutes(3))).isEqualTo(4);
		UUID next = this.queue.enqueue("mail.send", new Mail("ada"), EnqueueOptions.defaults().queue("mail"));
		assertThatIllegalStateException().isThrownBy(() -> this.tester.run(next))
			.withMessageContaining("queue 'mail' is paused by mail.send");
	}

	@Test
	void breakerRidesOutAnOutage() {
		this.provider.status = 500;
		this.tester.ignoringFailures().advance(Duration.ofMinutes(10));
		assertThat(this.jobs.pauses()).extracting(QueuePause::source).containsExactly("breaker");
		this.provider.status = 200;
		this.tester.advance(Duration.ofMinutes(1));
		assertThat(this.jobs.pauses()).isEmpty();
		assertThat(this.provider.calls).as("failures, probes and successes").hasSize(20 + 14 + 30);
		assertThat(this.jobs.countLive()).isEmpty();
	}

	@Test
	void operatorPausesUntilATime() {
		this.provider.status = 200;
		Instant endOfMaintenance = this.tester.now().plusSeconds(90);
		this.jobs.pause("mail", endOfMaintenance, new Audit("ada", "The provider moves its servers"));
		assertThat(this.tester.advance(Duration.ofSeconds(89))).isZero();
		assertThat(this.tester.advance(Duration.ofSeconds(1))).isEqualTo(30);
	}

}
