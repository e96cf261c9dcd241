package dev.workhorse.released;

import java.util.List;
import java.util.UUID;
import java.util.function.Function;

import dev.workhorse.EnqueueOptions;
import dev.workhorse.operations.JobDetails;
import dev.workhorse.operations.JobState;
import dev.workhorse.operations.Jobs;
import dev.workhorse.operations.KeyLimits.Entry;
import dev.workhorse.operations.TimelineEntry;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.DatabaseClock;
import dev.workhorse.testsupport.Polling;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

/**
 * Checks what only dumps of schema version 9 and later contain.
 */
final class Version9Checks {

	private final Workhorse node;

	private final Jobs jobs;

	private final Function<String, UUID> answers;

	Version9Checks(Workhorse node, Function<String, UUID> answers) {
		this.node = node;
		this.jobs = node.jobs();
		this.answers = answers;
	}

	void assertJobsAreMoved() {
		assertThat(job("moved").queue()).isEqualTo("default");
		assertThat(job("moved").priority()).isEqualTo(80);
		assertThat(this.jobs.timeline(this.answers.apply("moved"))).extracting(TimelineEntry::kind)
			.contains("moved", "priority-changed");
		assertThat(job("moved-invoke").queue()).isEqualTo("default");
	}

	void assertCountedActionsContinue(UUID changeOfPriority, UUID move) {
		assertThat(this.jobs.completeBulk(changeOfPriority, Version9Calls.AUDIT).applied()).isOne();
		assertThat(this.jobs.completeBulk(move, Version9Calls.AUDIT).applied()).isOne();
		assertThat(job("to-move").queue()).isEqualTo("default");
		assertThat(job("to-move").priority()).isEqualTo(60);
	}

	void assertKeyLimitsAreReadable() {
		assertThat(this.jobs.keyLimits().stream()).allMatch((entry) -> entry.audit().equals(Version9Calls.AUDIT))
			.extracting(Entry::queue, Entry::concurrencyKey, Entry::isOverride, Entry::limit,
					(entry) -> entry.until() != null)
			.containsExactlyInAnyOrder(tuple("default", "slowed", false, Version9Calls.PLAN, false),
					tuple("default", "slowed", true, Version9Calls.SLOW, true),
					tuple("limited", "overridden", true, Version9Calls.SLOW, false));
	}

	void assertOverrideHoldsJobsUntilItEnds(DatabaseClock clock) {
		List<UUID> slowed = List.of(enqueue("slowed"), enqueue("slowed"), enqueue("slowed"));
		UUID other = enqueue("other");
		this.node.start();
		awaitSuccess(other);
		Polling.await()
			.untilAsserted(() -> assertThat(slowed).map(this::state)
				.containsExactlyInAnyOrder(JobState.SUCCEEDED, JobState.READY, JobState.READY));
		// At the rate of the override, only one more job could start by then.
		clock.advance(StoredRequests.HOUR.plusMinutes(30));
		slowed.forEach(this::awaitSuccess);
	}

	private UUID enqueue(String concurrencyKey) {
		return this.node.queue().enqueue("echo", "new", EnqueueOptions.withoutKey().concurrencyKey(concurrencyKey));
	}

	private void awaitSuccess(UUID id) {
		Polling.await().until(() -> state(id) == JobState.SUCCEEDED);
	}

	private JobState state(UUID id) {
		return this.jobs.find(id).orElseThrow().state();
	}

	private JobDetails job(String request) {
		return this.jobs.find(this.answers.apply(request)).orElseThrow();
	}

}
