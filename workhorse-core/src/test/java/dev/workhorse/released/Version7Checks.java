package dev.workhorse.released;

import java.util.List;
import java.util.UUID;
import java.util.function.Function;

import dev.workhorse.internal.operations.reports.Internals;
import dev.workhorse.internal.operations.start.StartResult;
import dev.workhorse.internal.view.OperatorJobs;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.JobDetails;
import dev.workhorse.operations.PartPause;
import dev.workhorse.operations.TimelineEntry;
import dev.workhorse.runtime.Workhorse;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

/**
 * Checks what only dumps of schema version 7 and later contain.
 */
final class Version7Checks {

	private static final Audit AUDIT = new Audit("operator", "test");

	private final Workhorse node;

	private final OperatorJobs jobs;

	private final Function<String, UUID> answers;

	Version7Checks(Workhorse node, Function<String, UUID> answers) {
		this.node = node;
		this.jobs = Internals.of(node).jobs();
		this.answers = answers;
	}

	void assertPausesHoldTheirJobs() {
		assertThat(this.jobs.partPauses().list())
			.extracting(PartPause::part, PartPause::source, PartPause::waitingJobs, (pause) -> pause.until() != null)
			.containsExactlyInAnyOrder(tuple(Version7Calls.PAUSED_TYPE, "operator", 1L, false),
					tuple(Version7Calls.PAUSED_KEY, "operator", 1L, true),
					tuple(Version7Calls.KEY_PAUSED_BY_HANDLER, "handler", 0L, true));
		assertThat(this.jobs.oldestReady()).doesNotContainKey("parts");
		assertThat(job("parked-type").priority()).isEqualTo(70);
	}

	void assertCopyIsARepeatAndLinkedToItsDeadLetter() {
		UUID letter = this.answers.apply("copied");
		StartResult repeat = Version7Calls.copy(this.node, letter);
		assertThat(repeat.outcome()).isEqualTo(StartResult.Outcome.REPEATED);
		assertThat(this.jobs.timeline(letter)).filteredOn((entry) -> entry.kind().equals("replaced-by-copy"))
			.extracting(TimelineEntry::reason)
			.singleElement()
			.asString()
			.contains(String.valueOf(repeat.jobId()));
	}

	/**
	 * The other two pauses end by themselves.
	 */
	void resumeType() {
		assertThat(this.jobs.partPauses().resume(Version7Calls.PAUSED_TYPE, AUDIT)).isTrue();
	}

	void assertResults() {
		assertThat(List.of("parked-type", "parked-key", "pausing-key")).map((request) -> job(request).result())
			.containsOnly("\"today\"");
		assertThat(this.jobs.partPauses().list()).isEmpty();
	}

	private JobDetails job(String request) {
		return this.jobs.find(this.answers.apply(request)).orElseThrow();
	}

}
