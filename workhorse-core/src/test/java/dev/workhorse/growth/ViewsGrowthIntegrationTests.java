package dev.workhorse.growth;

import java.util.UUID;

import dev.workhorse.internal.api.SearchCriteria;
import dev.workhorse.internal.operations.reports.Internals;
import dev.workhorse.internal.view.DeadLetterFilter;
import dev.workhorse.operations.Issue;
import dev.workhorse.operations.JobFilter;
import dev.workhorse.operations.JobSearch;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.workflow.WorkflowSummary;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Sets a budget of blocks for each job that a view of the page reads. Since version 17,
 * PostgreSQL finds an array of ids in one pass over an index. Earlier versions descend
 * for each id, so they have a budget of their own.
 */
@Tag(Kind.COST)
class ViewsGrowthIntegrationTests extends AbstractGrowthTests {

	private static final int SIZE = 3_000;

	/** Does not compress, so each read of it shows as blocks of the TOAST table. */
	private static final String LONG_ERROR = """
			(
			  select jsonb_build_object('type', 'Down', 'message', 'It is down', 'stack', string_agg(md5(n || ''), ''))
			  from generate_series(1, 100) as n
			)""";

	@BeforeEach
	void seedMembers() {
		start((payload, job) -> payload);
		seedJobs("work", SIZE);
	}

	@AfterEach
	void emptyTheOtherTables() {
		sql("truncate workhorse.job_link, workhorse.job_waiter, workhorse.recurring_job");
	}

	@Test
	void pictureAndSearchVisitOneOfManyEqualMembers() {
		UUID group = seedGroup(0);
		seedRuns(0, "true");
		// Holds look up each open member of a group, up to their own bound.
		long holds = blocks(() -> this.node.jobs().diagnose(group));
		assertBudget(1, 18, holds,
				() -> assertThat(Internals.of(this.node).workflows().graph(group).orElseThrow().nodes())
					.extracting((node) -> node.parts().get(0).jobs())
					.containsExactly((long) SIZE, 1L));
		assertBudget(4, 26, 0, () -> this.node.jobs().search(JobSearch.all().inWorkflowOf(group), null, 10));
	}

	@Test
	void pictureVisitsOneOfManyEqualChildren() {
		seedJobs("parent", 1);
		UUID parent = idOf("parent");
		sql("update workhorse.job set parent_id = ?, child_name = payload where type = 'work'", parent);
		seedOutcomes("succeeded", "null", "true");
		sql("insert into workhorse.job_outcome (job_id, state, attempt, finished_at) values (?, 'succeeded', 1, now())",
				parent);
		assertBudget(1, 18, 0, () -> Internals.of(this.node).workflows().graph(parent));
	}

	@Test
	void progressAndSearchReadTheStatesOfMembersTogether() {
		UUID group = seedGroup(0);
		seedRuns(0, "true");
		assertBudget(0.5, 7, 0, () -> assertThat(this.node.workflows().progress(group).pending()).isEqualTo(SIZE));
		assertBudget(4, 10, 0, () -> this.node.jobs().search(JobSearch.all().membersOf(group), null, 10));
	}

	@Test
	void unsuccessfulMembersAreListedWithoutLookingUpThoseThatWereSeenToSucceed() {
		UUID group = seedGroup(SIZE - 1);
		seedOutcomes("succeeded", "null", "cast(payload as integer) < " + SIZE);
		seedRuns(0, "cast(payload as integer) = " + SIZE);
		assertBudget(0.1, 0.1, 0, () -> assertThat(this.node.workflows().unsuccessfulPrerequisites(group)).hasSize(1));
	}

	@Test
	void oneOfManyFailedMembersShowsThatTheirGroupIsStuck() {
		seedGroup(SIZE - 1);
		seedOutcomes("failed", "'{\"type\": \"Down\"}'", "cast(payload as integer) < " + SIZE);
		seedRuns(0, "cast(payload as integer) = " + SIZE);
		// Issues start from the dead letters once there are many waits.
		sql("""
				insert into workhorse.job_wait (job_id, name, seq, kind, fence, since)
				select id, 'pause', 1, 'sleep', 0, now() from workhorse.job limit 200""");
		assertBudget(1, 9, 0,
				() -> assertThat(this.node.workflows().inProgress(10).items()).extracting(WorkflowSummary::isStuck)
					.containsExactly(true));
		assertBudget(5, 15, 0, () -> assertThat(this.node.jobs().issues().items()).extracting(Issue::kind)
			.contains("stuck-workflows"));
	}

	@Test
	void retryingMembersOfAGroupShareOneLookupOfTheirDependent() {
		seedGroup(0);
		seedRuns(1, "true");
		assertBudget(15, 23, 0, () -> assertThat(this.node.workflows().inProgress(10).items()).hasSize(1));
	}

	@Test
	void issuesJudgeOnlyTheFirstRetryingMembersOfAStuckGroup() {
		seedGroup(0);
		seedRuns(1, "true");
		long errors = blocks(() -> Internals.of(this.node).jobs().retryingByError());
		assertBudget(4, 13, errors, () -> assertThat(this.node.jobs().issues().items()).extracting(Issue::kind)
			.contains("stuck-workflows"));
	}

	@Test
	void countsByStateReadTheStatesOfTheirMatchesTogether() {
		seedRuns(0, "true");
		JobSearch search = JobSearch.of(JobFilter.all().ofType("work"));
		// This search looks up every job too, because none of them fills its page.
		long scan = blocks(() -> this.node.jobs().search(search.occurrencesOf("none"), null, 1));
		assertBudget(0.5, 5, scan, () -> Internals.of(this.node).jobs().catalog().count(SearchCriteria.of(search)));
	}

	@Test
	void groupsOfDeadLettersReadEachErrorOnce() {
		seedOutcomes("failed", LONG_ERROR, "true");
		assertBudget(6, 9, 0, () -> Internals.of(this.node).jobs().deadLettersByError(DeadLetterFilter.all()));
		assertBudget(6, 9, 0, () -> this.node.jobs().issues());
	}

	@Test
	void searchByCauseReadsEachErrorOnce() {
		seedOutcomes("failed", LONG_ERROR, "true");
		assertBudget(8, 8, 0, () -> this.node.jobs().search(JobSearch.all().withError("Unknown"), null, 10));
	}

	@Test
	void groupsOfRetryingJobsReadEachErrorOnce() {
		seedRuns(1, "true");
		sql("""
				insert into workhorse.job_event (job_id, at, kind, attempt, details)
				select id, now(), 'attempt-failed', 1, %s from workhorse.job""".formatted(LONG_ERROR));
		assertBudget(8.5, 8.5, 0, () -> Internals.of(this.node).jobs().retryingByError());
	}

	@Test
	void issuesSkipTheLastJobsOfSchedulesThatRanWithinTheHour() {
		seedOutcomes("succeeded", "null", "true");
		sql("""
				insert into workhorse.recurring_job (
				  name, type, queue, payload, priority, options, every_s, zone, overlap, catch_up, next_at, last_at,
				  last_job_id
				)
				select concat('report-', payload), type, queue, payload, 0, options, 3600, 'UTC', false, false,
				  now() + interval '30 minutes', now() - interval '30 minutes', id
				from workhorse.job""");
		assertBudget(0.5, 0.5, 0, () -> this.node.jobs().issues());
	}

	private void assertBudget(double since17, double before17, long besides, Runnable view) {
		sql("""
				vacuum analyze workhorse.job, workhorse.job_run, workhorse.job_outcome, workhorse.job_event,
				  workhorse.job_link, workhorse.job_waiter, workhorse.recurring_job""");
		int version = this.jdbc.queryForObject("select cast(current_setting('server_version_num') as integer)",
				Integer.class);
		double perJob = (double) (blocks(view) - besides) / SIZE;
		System.out.printf("Blocks for each job: %.2f of %.1f%n", perJob, since17);
		assertThat(perJob).isLessThan((version >= 170_000) ? since17 : before17);
	}

	private UUID seedGroup(int checked) {
		seedJobs("callback", 1);
		UUID group = idOf("callback");
		sql("""
				insert into workhorse.job_run (job_id, queue, type, priority, run_at, state, after_id)
				select id, queue, type, 0, 'infinity', 'waiting', id from workhorse.job where id = ?""", group);
		sql("""
				insert into workhorse.job_link (waiter_id, place, job_id, kind, own)
				select ?, cast(payload as integer), id, 'member', true from workhorse.job where type = 'work'""",
				group);
		sql("insert into workhorse.job_waiter (job_id, checked) values (?, ?)", group, checked);
		return group;
	}

	private void seedRuns(int attempt, String condition) {
		sql("""
				insert into workhorse.job_run (job_id, queue, type, priority, run_at, state, attempt, fence)
				select id, queue, type, 0, now() + interval '1 day', 'scheduled', ?, ?
				from workhorse.job
				where type = 'work' and %s""".formatted(condition), attempt, attempt);
	}

	private void seedOutcomes(String state, String error, String condition) {
		sql("""
				insert into workhorse.job_outcome (job_id, state, attempt, finished_at, error)
				select id, ?, 1, clock_timestamp(), %s from workhorse.job where type = 'work' and %s""".formatted(error,
				condition), state);
	}

	private UUID idOf(String type) {
		return this.jdbc.queryForObject("select id from workhorse.job where type = ?", UUID.class, type);
	}

}
