package dev.workhorse.docs.inspecting;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.UUID;

import dev.workhorse.Queue;
import dev.workhorse.operations.JobDetails;
import dev.workhorse.operations.JobFilter;
import dev.workhorse.operations.JobSearch;
import dev.workhorse.operations.JobState;
import dev.workhorse.operations.JobSummary;
import dev.workhorse.operations.Jobs;
import dev.workhorse.test.AutoConfigureWorkhorse;
import dev.workhorse.test.JobTester;
import dev.workhorse.testsupport.Kind;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.jdbc.test.autoconfigure.JdbcTest;
import org.springframework.test.context.ContextConfiguration;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The examples of {@code docs/learning/handlers.md}.
 */
@JdbcTest
@AutoConfigureWorkhorse(strict = true)
@ContextConfiguration(classes = { LabelPrinter.class, CustomerJobs.class })
@Tag(Kind.DOCS)
class LifeOfAJobIntegrationTests {

	@Autowired
	private Queue queue;

	@Autowired
	private Jobs jobs;

	@Autowired
	private JobTester tester;

	@Test
	void jobPassesTheStatesOfThePage() throws IOException {
		// tag::enqueue[]
		UUID id = this.queue.enqueue("label.print", 4711);
		// end::enqueue[]
		assertState(id, JobState.READY, 0);
		this.tester.ignoringFailures().runDue();
		assertState(id, JobState.SCHEDULED, 1);
		this.tester.advance(Duration.ofSeconds(10));
		assertState(id, JobState.WAITING, 2);
		this.tester.advance(Duration.ofMinutes(1));
		assertState(id, JobState.SUCCEEDED, 2);
		assertThat(this.jobs.find(id).orElseThrow().result()).isEqualTo("\"label-4711\"");
	}

	@Test
	void failingJobIsFoundAsRetryingAndNotAsFailed() {
		UUID id = this.queue.enqueue("label.print", 4711);
		this.tester.ignoringFailures().runDue();
		assertThat(this.jobs.list(JobFilter.all().in(JobState.FAILED), null, 10).items()).isEmpty();
		assertThat(this.jobs.search(JobSearch.all().retrying(), null, 10).hits()).extracting(JobSummary::id)
			.containsExactly(id);
		assertThat(this.jobs.find(id).orElseThrow().errors()).extracting(JobDetails.AttemptError::message)
			.containsExactly("Out of paper");
	}

	@ParameterizedTest
	@EnumSource
	void diagramHasEveryState(JobState state) throws IOException {
		assertThat(page()).contains("(../images/life-of-a-job.svg)");
		assertThat(Path.of("../docs/images/life-of-a-job.svg")).content().contains(">" + state.label() + "</text>");
	}

	private void assertState(UUID id, JobState state, int attempt) throws IOException {
		assertThat(this.jobs.find(id).orElseThrow()).extracting(JobDetails::state, JobDetails::attempt)
			.containsExactly(state, attempt);
		assertThat(page()).contains("| `%s` | %d |".formatted(state.name(), attempt));
	}

	private static String page() throws IOException {
		return Files.readString(Path.of("../docs/learning/handlers.md"));
	}

}
