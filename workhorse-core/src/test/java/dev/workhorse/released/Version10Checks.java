package dev.workhorse.released;

import java.util.UUID;
import java.util.function.Function;

import javax.sql.DataSource;

import dev.workhorse.EnqueueIdempotencyConflictException;
import dev.workhorse.conductor.EmitOptions;
import dev.workhorse.internal.event.StoredListeners;
import dev.workhorse.internal.transaction.CallerTransaction;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.Issue;
import dev.workhorse.operations.JobDetails;
import dev.workhorse.operations.JobFilter;
import dev.workhorse.operations.JobSearch;
import dev.workhorse.released.Version10Calls.Visit;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.Polling;
import dev.workhorse.workflow.Question;

import org.springframework.jdbc.core.JdbcTemplate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Checks what only dumps of schema version 10 and later contain.
 */
final class Version10Checks {

	private static final Audit AUDIT = new Audit("operator", "test");

	private final Workhorse node;

	private final Function<String, UUID> answers;

	Version10Checks(Workhorse node, Function<String, UUID> answers) {
		this.node = node;
		this.answers = answers;
	}

	void assertReadable(JdbcTemplate jdbc) {
		assertThat(this.node.jobs().issues().items()).filteredOn((issue) -> issue.kind().equals("held"))
			.extracting(Issue::type)
			.containsExactly("changing");
		assertThat(
				jdbc.queryForObject("select extract(epoch from succeeded) from workhorse.retentions(true)", Long.class))
			.isEqualTo(Version10Calls.RETENTION.toSeconds());
		assertThatExceptionOfType(EnqueueIdempotencyConflictException.class).isThrownBy(() -> this.node.conductor()
			.emit("visited", new Visit("bob", Version10Calls.VISIT.at()), EmitOptions.dedupeKey("visit")));
	}

	static void assertListenerIsKnown(DataSource dataSource) {
		StoredListeners stored = new StoredListeners(new CallerTransaction(dataSource, "workhorse"),
				Visit.class.getClassLoader(), false);
		assertThat(stored.current()).containsExactly(Version10Calls.LISTENER);
	}

	void answerQuestion() {
		Question question = this.node.workflows().question(this.answers.apply("paying")).orElseThrow();
		assertThat(question.content()).contains("500");
		this.node.workflows().answer(question.id(), "approved", AUDIT);
	}

	void assertResults() {
		assertThat(job(this.answers.apply("paying")).result())
			.isEqualTo("\"The card is refused, invoiced by release, true, approved\"");
		assertThat(job(this.answers.apply("changing")).result()).isEqualTo("\"today\"");
		assertThat(job(this.answers.apply("visit")).result()).isEqualTo("\"Europe/Berlin\"");
	}

	/**
	 * Cancel through a node that has no handlers, and so knows only what is stored.
	 */
	void assertCancellationIsUndone(Workhorse webNode) {
		webNode.jobs().cancel(this.answers.apply("reserving"), AUDIT);
		JobSearch failureJobs = JobSearch.of(JobFilter.all().ofType("reserving:failure"));
		UUID failureJob = this.node.jobs().stream(failureJobs).findFirst().orElseThrow().id();
		this.node.start();
		Polling.await()
			.untilAsserted(() -> assertThat(job(failureJob).result()).isEqualTo("\"release undone by today\""));
	}

	private JobDetails job(UUID id) {
		return this.node.jobs().find(id).orElseThrow();
	}

}
