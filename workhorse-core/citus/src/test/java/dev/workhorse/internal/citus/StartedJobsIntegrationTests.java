package dev.workhorse.internal.citus;

import java.time.Duration;
import java.util.UUID;

import dev.workhorse.EnqueueOptions;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.internal.operations.reports.Internals;
import dev.workhorse.internal.operations.start.StartRequest;
import dev.workhorse.internal.operations.start.StartResult;
import dev.workhorse.internal.operations.start.StartResult.Outcome;
import dev.workhorse.internal.view.DeadLetter;
import dev.workhorse.internal.view.DeadLetterFilter;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.JobState;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.TestDatabase;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Starts and copies jobs as an operator, in a distributed schema. The other tests of this
 * feature need Spring Boot, so {@link ContractTests} cannot run them.
 */
class StartedJobsIntegrationTests {

	private static final DistributedDatabases databases = new DistributedDatabases();

	private static final Audit ADA = new Audit("ada", "by hand");

	private static TestDatabase database;

	private static Workhorse node;

	@BeforeAll
	static void start() {
		database = databases.create((dataSource) -> Workhorse.builder(dataSource).build().prepareSchema());
		node = Workhorse.builder(database.dataSource())
			.manual()
			.handler(HandlerDefinition.of("divide", Integer.class, (divisor, job) -> 6 / divisor))
			.build();
		node.start();
	}

	@AfterAll
	static void stop() {
		node.stop(Duration.ZERO);
		databases.drop(database);
	}

	@Test
	void repeatedRequestFindsTheJobThatItStarted() {
		StartRequest request = new StartRequest("new", "divide", "2", null, false, null, ADA);
		UUID job = create(request);
		assertThat(run(job)).isEqualTo(JobState.SUCCEEDED);
		assertThat(Internals.of(node).jobStarts().start(request)).isEqualTo(new StartResult(Outcome.REPEATED, job));
	}

	@Test
	void copyOfADeadLetterDismissesTheOriginal() {
		UUID original = node.queue().enqueue("divide", 0, EnqueueOptions.defaults().maxAttempts(1));
		assertThat(run(original)).isEqualTo(JobState.FAILED);
		assertThat(Internals.of(node).jobs().deadLetters(DeadLetterFilter.all(), null, 10).items())
			.extracting(DeadLetter::id)
			.containsExactly(original);
		UUID copy = create(new StartRequest("copy", "divide", "3", original, true, null, ADA));
		assertThat(run(copy)).isEqualTo(JobState.SUCCEEDED);
		assertThat(Internals.of(node).jobs().deadLetters(DeadLetterFilter.all(), null, 10).items()).isEmpty();
	}

	private static UUID create(StartRequest request) {
		StartResult result = Internals.of(node).jobStarts().start(request);
		assertThat(result.outcome()).isEqualTo(Outcome.CREATED);
		return result.jobId();
	}

	private static JobState run(UUID job) {
		assertThat(node.run(job)).isPresent();
		return node.jobs().find(job).orElseThrow().state();
	}

}
