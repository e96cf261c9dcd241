package dev.workhorse.released;

import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;

import dev.workhorse.EnqueueOptions;
import dev.workhorse.conductor.Conductor;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.CancelOutcome;
import dev.workhorse.operations.JobDetails;
import dev.workhorse.operations.JobFilter;
import dev.workhorse.operations.JobState;
import dev.workhorse.released.Version8Calls.Invoice;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.Polling;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Checks what only dumps of schema version 8 and later contain.
 */
final class Version8Checks {

	private static final String ANNOTATED = "\"annotated\"";

	private static final String RESOLVED = "\"resolved\"";

	private final Workhorse node;

	private final Function<String, UUID> answers;

	Version8Checks(Workhorse node, Function<String, UUID> answers) {
		this.node = node;
		this.answers = answers;
	}

	void assertKeysAnswerWithoutAnnotationAndResolver() {
		assertThat(repeat("annotated", Map.of("customer", "annotated", "number", 1)))
			.isEqualTo(this.answers.apply("annotated"));
		assertThat(repeat("resolved", Map.of("name", "resolved"))).isEqualTo(this.answers.apply("resolved"));
	}

	void assertPlannedJobIsFoundAndCancelled() {
		Conductor conductor = this.node.conductor();
		assertThat(conductor.findUnfinished("hearing", Version8Calls.CANCELLED)).isEmpty();
		assertThat(conductor.findUnfinished("hearing", Version8Calls.PLANNED)).contains(this.answers.apply("planned"));
		assertThat(conductor.cancel("hearing", Version8Calls.PLANNED, new Audit("operator", "test")))
			.isEqualTo(CancelOutcome.CANCELLED);
		assertThat(jobsOf("hearing")).extracting(JobDetails::state)
			.containsExactly(JobState.CANCELLED, JobState.CANCELLED);
	}

	void assertJobsRanWithTheirKeys() {
		assertThat(List.of("annotated", "annotated-invoke")).map(this::result).containsOnly(ANNOTATED);
		assertThat(List.of("resolved", "resolved-invoke", "resolved-finished")).map(this::result)
			.containsOnly(RESOLVED);
		assertThat(jobsOf("ledger")).extracting(JobDetails::result)
			.containsExactlyInAnyOrder(ANNOTATED, ANNOTATED, ANNOTATED, ANNOTATED, RESOLVED);
		Polling.await("the runs of both schedules")
			.untilAsserted(() -> assertThat(jobsOf("statement")).extracting(JobDetails::result)
				.containsOnly(ANNOTATED, RESOLVED));
	}

	void assertPendingEventsRanInOrder(List<Invoice> booked) {
		assertThat(booked).filteredOn((invoice) -> invoice.customer().equals("annotated"))
			.extracting(Invoice::number)
			.containsExactly(2, 3, 4);
	}

	private UUID repeat(String key, Object payload) {
		return this.node.queue().enqueue("invoice", payload, EnqueueOptions.idempotencyKey(key));
	}

	private String result(String request) {
		return job(this.answers.apply(request)).result();
	}

	private List<JobDetails> jobsOf(String type) {
		return this.node.jobs()
			.list(JobFilter.all().ofType(type), null, 10)
			.items()
			.stream()
			.map((job) -> job(job.id()))
			.toList();
	}

	private JobDetails job(UUID id) {
		return this.node.jobs().find(id).orElseThrow();
	}

}
