package dev.workhorse.released;

import java.util.List;
import java.util.UUID;
import java.util.function.Function;

import dev.workhorse.EnqueueIdempotencyConflictException;
import dev.workhorse.internal.operations.reports.Internals;
import dev.workhorse.internal.view.OperatorJobs;
import dev.workhorse.internal.view.OperatorWorkflows;
import dev.workhorse.internal.view.QueueTuning;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.FailedAttempt;
import dev.workhorse.operations.JobDetails;
import dev.workhorse.operations.JobState;
import dev.workhorse.operations.QueueLimits;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.workflow.LinkedJob;
import dev.workhorse.workflow.SignalOutcome;
import dev.workhorse.workflow.SignalWait;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Checks what only dumps of schema version 2 and later contain.
 */
final class Version2Checks {

	private static final Audit AUDIT = new Audit("operator", "test");

	private final Workhorse node;

	private final Function<String, UUID> answers;

	Version2Checks(Workhorse node, Function<String, UUID> answers) {
		this.node = node;
		this.answers = answers;
	}

	void assertReadable() {
		OperatorWorkflows workflows = Internals.of(this.node).workflows();
		assertThat(List.of("group", "dependent", "approving")).map(this::job)
			.extracting(JobDetails::state)
			.containsOnly(JobState.WAITING);
		assertThat(workflows.signalWait(id("approving"))).map(SignalWait::signal).contains("decision");
		assertThat(workflows.prerequisites(id("dependent"))).extracting(LinkedJob::jobId)
			.containsExactlyInAnyOrder(id("echo"), id("long"));
		assertThat(workflows.prerequisites(id("group"))).extracting(LinkedJob::state)
			.containsExactlyInAnyOrder(JobState.SUCCEEDED, JobState.WAITING, JobState.RUNNING, JobState.RUNNING);
		OperatorJobs jobs = Internals.of(this.node).jobs();
		assertThat(job("dismissed").isDismissed()).isTrue();
		assertThat(jobs.diagnose(id("dismissed")).orElseThrow().failedAttempts().items()).flatMap(FailedAttempt::log)
			.singleElement()
			.asString()
			.contains("Calling the bank");
		assertThat(jobs.limits("limited").override())
			.isEqualTo(QueueLimits.none().withTotalConcurrency(1).withRate(200, StoredRequests.HOUR));
		assertThat(jobs.limits("limited").changes()).extracting(QueueTuning.Change::audit).containsExactly(AUDIT);
	}

	void assertSignalsAndRetriesAreRepeats() {
		for (String name : List.of("signalled", "signalled-early")) {
			assertThat(Version2Requests.signal(this.node, id(name), "yes")).isEqualTo(SignalOutcome.REPLAYED);
			assertThatExceptionOfType(EnqueueIdempotencyConflictException.class)
				.isThrownBy(() -> Version2Requests.signal(this.node, id(name), "no"));
		}
		assertThat(this.node.jobs().retry(id("retried"), "once", AUDIT).isRepeat()).isTrue();
	}

	void unblockJobs(UUID bulkAction) {
		assertThat(Version2Requests.signal(this.node, id("approving"), "no")).isEqualTo(SignalOutcome.ACCEPTED);
		assertThat(this.node.jobs().completeBulk(bulkAction, AUDIT).applied()).isOne();
	}

	void assertResults() {
		assertResult("approving", "{author=release, by=signal} no");
		assertResult("signalled", "{author=release, by=signal} yes");
		assertResult("signalled-early", "{author=today, by=signal} yes");
		assertResult("retried", "release then today");
		assertResult("shapes", "[Circle[radius=3]]");
		assertResult("group", "group");
		assertThat(this.node.workflows().prerequisites(id("group"))).map((member) -> member.result(String.class))
			.containsExactlyInAnyOrder("member", "release then today", "today 1", "today 2");
	}

	private void assertResult(String request, String text) {
		assertThat(job(request).result()).as(request).isEqualTo('"' + text + '"');
	}

	private JobDetails job(String request) {
		return this.node.jobs().find(id(request)).orElseThrow();
	}

	private UUID id(String request) {
		return this.answers.apply(request);
	}

}
