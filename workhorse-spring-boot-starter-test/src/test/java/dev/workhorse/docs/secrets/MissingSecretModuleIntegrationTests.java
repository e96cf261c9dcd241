package dev.workhorse.docs.secrets;

import java.util.Map;
import java.util.UUID;

import dev.workhorse.Queue;
import dev.workhorse.operations.Jobs;
import dev.workhorse.payload.Jackson2PayloadCodec;
import dev.workhorse.payload.PayloadCodec;
import dev.workhorse.test.AutoConfigureWorkhorse;
import dev.workhorse.test.JobFailedException;
import dev.workhorse.test.JobTester;
import dev.workhorse.testsupport.Kind;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.jdbc.test.autoconfigure.JdbcTest;
import org.springframework.test.context.ContextConfiguration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatRuntimeException;

/**
 * An application that has left out the module of {@code docs/recipes/encryption.md}.
 */
@JdbcTest
@AutoConfigureWorkhorse(strict = true)
@ContextConfiguration(classes = SecretPayouts.class)
@Tag(Kind.DOCS)
class MissingSecretModuleIntegrationTests {

	@Autowired
	private Queue queue;

	@Autowired
	private JobTester tester;

	@Test
	void secretIsNotStored() {
		assertThatRuntimeException()
			.isThrownBy(() -> this.queue.enqueue(new SecretPayouts.Payout(7, new Secret("plain"))))
			.withStackTraceContaining("Add SecretModule");
		assertThat(this.tester).hasEnqueuedNothing();
	}

	@Test
	void handlerDoesNotTakeTheCiphertextForTheValue() {
		this.queue.enqueue("payout.send", Map.of("id", 7, "iban", "AXkq3Zt0"));
		assertThatExceptionOfType(JobFailedException.class).isThrownBy(this.tester::runDue)
			.withStackTraceContaining("Add SecretModule");
	}

	@Test
	void jackson2RefusesSecretsToo() {
		PayloadCodec codec = new Jackson2PayloadCodec();
		assertThatRuntimeException().isThrownBy(() -> codec.write(new Secret("plain")))
			.withStackTraceContaining("Add SecretModule");
		assertThatRuntimeException().isThrownBy(() -> codec.read("\"AXkq3Zt0\"", Secret.class))
			.withStackTraceContaining("Add SecretModule");
	}

	@Test
	void recordWithoutTheGuardsIsStoredAsPlainText(@Autowired Jobs jobs) {
		UUID id = this.queue.enqueue("account.check", new Unguarded("plain"));
		assertThat(jobs.find(id).orElseThrow().payload()).contains("plain");
	}

	record Unguarded(String value) {
	}

}
