package dev.workhorse.released;

import java.util.UUID;
import java.util.function.Function;

import dev.workhorse.internal.operations.reports.Internals;
import dev.workhorse.internal.operations.start.StartResult;
import dev.workhorse.internal.view.OperatorJobs;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.JobDetails;
import dev.workhorse.operations.JobFilter;
import dev.workhorse.operations.JobState;
import dev.workhorse.runtime.Workhorse;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Checks what only dumps of schema version 6 and later contain.
 */
final class Version6Checks {

	private static final Audit AUDIT = new Audit("operator", "test");

	private final Workhorse node;

	private final OperatorJobs jobs;

	private final Function<String, UUID> answers;

	Version6Checks(Workhorse node, Function<String, UUID> answers) {
		this.node = node;
		this.jobs = Internals.of(node).jobs();
		this.answers = answers;
	}

	void assertReadable(UUID cancellation) {
		assertThat(this.jobs.lingeringHandlers()).noneMatch((handler) -> handler.type().equals("stuck"));
		assertThat(this.jobs.issues().items()).filteredOn((issue) -> issue.kind().equals("released-handler"))
			.singleElement()
			.satisfies((issue) -> {
				assertThat(issue.type()).isEqualTo("stuck");
				assertThat(issue.nextStep()).contains("Their slots are free again", "Unsafe.park");
			});
		assertThat(this.jobs.proceedBulk(cancellation, AUDIT).askedToStop()).isOne();
	}

	void assertCountedAbortContinues(UUID abort) {
		assertThat(jobOf("overdue").state()).isEqualTo(JobState.RUNNING);
		assertThat(this.jobs.completeBulk(abort, AUDIT).applied()).isOne();
		assertThat(jobOf("overdue").state()).isEqualTo(JobState.READY);
	}

	/**
	 * The aborted job had only one attempt, so it shows that the abort has used none.
	 */
	void assertResults() {
		assertThat(jobOf("stuck").result()).isEqualTo("\"today\"");
	}

	void assertKeysEndWithTheirJobs() {
		assertThat(Version6Calls.enqueueWithTheKeyOfAnEndedJob(this.node).isAccepted()).isTrue();
		assertThat(Version6Calls.accepted().sendTo(this.node).get("unfinished"))
			.isNotEqualTo(this.answers.apply("unfinished"));
	}

	void assertStartByHandIsARepeat() {
		assertThat(Version6Calls.startByHand(this.node).outcome()).isEqualTo(StartResult.Outcome.REPEATED);
	}

	private JobDetails jobOf(String type) {
		return this.jobs.find(this.jobs.list(JobFilter.all().ofType(type), null, 1).items().get(0).id()).orElseThrow();
	}

}
