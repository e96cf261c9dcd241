package dev.workhorse.internal.setup;

import java.time.Duration;
import java.util.List;
import java.util.function.UnaryOperator;

import dev.workhorse.CoreDatabase;
import dev.workhorse.JobType;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.internal.worker.Logs;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.runtime.WorkhorseBuilder;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the warnings about settings of a queue that have no effect.
 */
class QueueWarningsIntegrationTests {

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.create();

	@Test
	void strictBreakerNeedsANumberOfFailures() {
		assertThat(warnings((node) -> node.strictBreaker("mails"))).singleElement()
			.asString()
			.contains("'mails'", "pause-after-failures");
		assertThat(warnings((node) -> node.strictBreaker("mails").pauseAfterFailures("mails", 5))).isEmpty();
	}

	@ParameterizedTest
	@CsvSource({ "mail, mails", "mials, mails", "Mails, mails", "defualt, default", "pdfexport, pdf-export" })
	void limitOnAMisspeltQueueNamesTheRightOne(String misspelt, String right) {
		assertThat(warnings((node) -> node.workOn("pdf-export", 2).limitTotal(misspelt, 1))).singleElement()
			.asString()
			.contains("'%s'".formatted(misspelt), "Did you mean '%s'?".formatted(right));
		assertThat(warnings((node) -> node.workOn("pdf-export", 2).limitTotal(right, 1))).isEmpty();
	}

	@ParameterizedTest
	@ValueSource(strings = { "exports", "slow", "mails2", "mails-b", "mailsB", "mail-dk" })
	void limitOnAQueueThatOnlyRequestsNameIsFine(String queue) {
		assertThat(warnings((node) -> node.workOn("low", 1).workOn("mail-de", 1).limitTotal(queue, 1))).isEmpty();
	}

	@Test
	void similarQueuesAreFineIfTheLimitedOneIsInUseOrBothHaveLimits() {
		assertThat(warnings((node) -> node.workOn("mail", 1).limitTotal("mails", 1))).isEmpty();
		assertThat(warnings((node) -> node.workOn("defaults", 1).limitTotal("default", 1))).isEmpty();
		assertThat(warnings((node) -> node.limitTotal("mail", 1).limitTotal("mails", 1))).isEmpty();
	}

	@Test
	void webNodeIsNotWarned() {
		assertThat(warnings((node) -> node.workerEnabled(false).limitTotal("mail", 1).strictBreaker("mail"))).isEmpty();
	}

	private static List<String> warnings(UnaryOperator<WorkhorseBuilder> settings) {
		try (Logs logs = new Logs()) {
			Workhorse node = settings.apply(database.builder())
				.handler(HandlerDefinition.of("mail.send", Mail.class, (mail, job) -> null))
				.build();
			node.start();
			node.stop(Duration.ZERO);
			return logs.containing("WARN Queue '");
		}
	}

	@JobType(value = "mail.send", queue = "mails")
	record Mail(String to) {
	}

}
