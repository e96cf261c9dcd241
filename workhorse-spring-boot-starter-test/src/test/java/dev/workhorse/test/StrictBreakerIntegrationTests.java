package dev.workhorse.test;

import java.time.Duration;
import java.util.UUID;

import dev.workhorse.Queue;
import dev.workhorse.operations.JobState;
import dev.workhorse.operations.Jobs;
import dev.workhorse.testsupport.Kind;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.jdbc.test.autoconfigure.JdbcTest;
import org.springframework.test.context.ContextConfiguration;

import static org.assertj.core.api.Assertions.assertThat;

@JdbcTest(properties = { "workhorse.worker.queues.default.pause-after-failures=1",
		"workhorse.worker.queues.default.strict-breaker=true" })
@AutoConfigureWorkhorse
@ContextConfiguration(classes = ScenarioHandlers.class)
@Tag(Kind.EXHAUSTIVE)
class StrictBreakerIntegrationTests {

	@Test
	void onlyTheTypeThatFailedResumesTheQueue(@Autowired Queue queue, @Autowired Jobs jobs,
			@Autowired JobTester tester) {
		queue.enqueue("retry", "x");
		UUID other = queue.enqueue("note", "x");
		tester.ignoringFailures().advance(Duration.ofSeconds(2));
		assertThat(jobs.find(other).orElseThrow().state()).isEqualTo(JobState.SUCCEEDED);
		assertThat(jobs.pauses()).hasSize(1);
		tester.advance(Duration.ofMinutes(1));
		assertThat(jobs.pauses()).isEmpty();
	}

}
