package dev.workhorse.released;

import java.time.Duration;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;

import dev.workhorse.internal.operations.reports.Internals;
import dev.workhorse.internal.setup.SetupWarnings;
import dev.workhorse.operations.Issue;
import dev.workhorse.operations.JobDetails;
import dev.workhorse.operations.JobFilter;
import dev.workhorse.operations.JobLog;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.DatabaseClock;

import org.springframework.jdbc.core.JdbcTemplate;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Checks what only dumps of schema version 5 and later contain.
 */
final class Version5Checks {

	private final Workhorse node;

	private final JdbcTemplate jdbc;

	private final Function<String, UUID> answers;

	Version5Checks(Workhorse node, JdbcTemplate jdbc, Function<String, UUID> answers) {
		this.node = node;
		this.jdbc = jdbc;
		this.answers = answers;
	}

	void assertReadable() {
		assertThat(logOf("reporting").lines()).containsExactly("release has reported");
		assertThat(jobOf("reporting").progress()).isNull();
		assertThat(logOf("importing").lines()).containsExactly("release is importing");
		assertThat(jobOf("importing").progress()).isEqualTo("50");
		assertThat(this.node.jobs().history().last(StoredRequests.HOUR).byType().get("booking").errors())
			.containsExactly(Map.entry("dev.workhorse.handler.PermanentFailureException", 2L));
		assertThat(Internals.of(this.node).nodeSetups().list()).singleElement().satisfies((setup) -> {
			assertThat(setup.name()).isEqualTo("release");
			assertThat(setup.warnings()).extracting(SetupWarnings.Entry::name).contains("skipped-months");
		});
		assertThat(this.jdbc.queryForObject(
				"select bool_and(declared_until > workhorse.clock()) from workhorse.subscription", Boolean.class))
			.as("the leases of the subscriptions")
			.isTrue();
		assertThat(this.jdbc.queryForList("select unnest(probed) from workhorse.queue_control", UUID.class))
			.as("the job that opened the breaker")
			.containsExactly(this.answers.apply("broken"));
	}

	/**
	 * Types that have neither a longest run nor a timeout get an hour.
	 */
	void assertJobsHangByTheStoredRunTimeAndTimeout(DatabaseClock clock) {
		this.jdbc.update("update workhorse.worker set alive_until = workhorse.clock() + interval '1 hour'");
		clock.advance(Version5Calls.TIMEOUT.plus(Duration.ofMinutes(6)));
		assertThat(this.node.jobs().issues().items()).filteredOn((issue) -> issue.kind().equals("hanging"))
			.extracting(Issue::type)
			.containsExactlyInAnyOrder("hanging", "overdue");
	}

	void assertResults() {
		assertThat(logOf("importing").lines()).containsExactly("today is importing");
	}

	private JobLog logOf(String type) {
		return this.node.jobs().diagnose(jobOf(type).id()).orElseThrow().log();
	}

	private JobDetails jobOf(String type) {
		UUID id = this.node.jobs().list(JobFilter.all().ofType(type), null, 1).items().get(0).id();
		return this.node.jobs().find(id).orElseThrow();
	}

}
