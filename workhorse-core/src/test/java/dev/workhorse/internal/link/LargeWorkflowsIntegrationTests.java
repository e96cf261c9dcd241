package dev.workhorse.internal.link;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;

import dev.workhorse.CoreDatabase;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.EnqueueRequest;
import dev.workhorse.RetryPolicy;
import dev.workhorse.internal.operations.query.WorkflowGraphs;
import dev.workhorse.internal.transaction.CallerTransaction;
import dev.workhorse.internal.view.WorkflowGraph;
import dev.workhorse.operations.BulkAction;
import dev.workhorse.operations.Issue;
import dev.workhorse.operations.JobSearch;
import dev.workhorse.operations.SearchHit;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.workflow.LinkedJob;
import org.assertj.core.groups.Tuple;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;
import static org.assertj.core.api.Assertions.tuple;

/**
 * Views read only one of many equal jobs, and still show each job that differs.
 */
@Tag(Kind.EXHAUSTIVE)
class LargeWorkflowsIntegrationTests extends AbstractLinkTests {

	/** More than the 100 from which equal jobs are folded. */
	private static final int MANY = 110;

	private static final String LIVE_NODE = """
			insert into workhorse.worker (
			  version, id, name, queues, types, max_attempts, cancelled_retention_ms, slots, started_at, alive_until,
			  queue_limits
			)
			values ('test', gen_random_uuid(), 'node', '{default}', '{work,join}', '{}', '{}', 1, now(), 'infinity', '{}')""";

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.frozenAt(START);

	LargeWorkflowsIntegrationTests() {
		super(database);
	}

	@Test
	void membersThatDifferInAnyWayAreShown() {
		UUID group = groupOf(many("plain", LATER), new EnqueueRequest("other", 1, LATER),
				request("queue", LATER.queue("ordered")), request("done", NOW), request("bad", NOW.maxAttempts(2)),
				request("linked", LATER));
		List<UUID> members = members(group);
		UUID dependent = this.queue.enqueue("report", 1, NOW.after(members.get(MANY + 4)));
		this.broken.add("bad");
		runDue();
		for (UUID start : List.of(group, members.get(0), members.get(1), dependent)) {
			assertShown(start, Map.of("work scheduled", MANY + 2L, "other scheduled", 1L, "work succeeded", 1L,
					"work retrying", 1L, "report waiting", 1L, "join waiting", 1L));
			assertThat(nodes(start)).filteredOn(WorkflowGraph.Node::hasGivenJob).hasSize(1);
			assertThat(nodes(start).get(0).parts())
				.anySatisfy((part) -> assertThat(part.first().id()).isEqualTo(members.get(0)));
		}
	}

	@Test
	void membersThatAreReachedFromTwoSidesCountOnce() {
		UUID first = this.queue.enqueue("first", 1, LATER);
		UUID second = this.queue.enqueue("second", 1, LATER);
		UUID group = groupOf(many("plain", NOW.after(first)), request("both", NOW.after(first, second)));
		for (UUID start : List.of(group, first, second)) {
			assertShown(start, Map.of("first scheduled", 1L, "second scheduled", 1L, "work waiting", MANY + 1L,
					"join waiting", 1L));
		}
	}

	@Test
	void parentAndChildOfOneMemberAreShown() {
		UUID group = groupOf(many("plain", LATER));
		List<UUID> members = members(group);
		adopt(this.queue.enqueue("parent", 1, LATER), members.get(5));
		adopt(members.get(6), this.queue.enqueue("child", 1, LATER));
		assertShown(group, Map.of("work scheduled", (long) MANY, "parent scheduled", 1L, "child scheduled", 1L,
				"join waiting", 1L));
	}

	@Test
	void memberThatTookOverFromAPrerequisiteLeadsToItsDependent() {
		UUID redriven = enqueueBroken("bad");
		UUID replaced = enqueueBroken("bad");
		this.queue.enqueue("report", 1, LATER.afterEnd(redriven));
		this.queue.enqueue("report", 2, LATER.afterEnd(replaced));
		runDue();
		UUID group = groupOf(many("plain", LATER));
		List<UUID> members = members(group);
		database.jdbc().update("update workhorse.job set redrive_of = ? where id = ?", redriven, members.get(5));
		database.jdbc().update("""
				insert into workhorse.job_event (job_id, at, kind, details)
				values (?, now(), 'redriven', jsonb_build_object('as', cast(? as uuid)))""", redriven, members.get(5));
		database.jdbc().update("update workhorse.job set newer_id = ? where id = ?", members.get(6), replaced);
		assertShown(group, Map.of("work scheduled", (long) MANY, "report scheduled", 2L, "join waiting", 1L));
	}

	@Test
	void redrivenAndRemovedMembersAreShownAndCounted() {
		List<EnqueueRequest> requests = many("bad", NOW);
		requests.addAll(many("gone", LATER));
		UUID group = groupOf(requests, request("open", LATER));
		List<UUID> members = members(group);
		runFailing();
		apply(BulkAction.redrive(), members.subList(5, 6));
		apply(BulkAction.purge(), members.subList(MANY, 2 * MANY));
		assertThat(totals(group)).containsOnly(entry("work failed", MANY - 1L), entry("work ready", 1L),
				entry("null removed", (long) MANY), entry("work scheduled", 1L), entry("join waiting", 1L));
		assertThat(this.workflows.progress(group)).isEqualTo(new GroupCounts(2 * MANY + 1, 2, 0, MANY - 1, 0, MANY));
		assertThat(find(JobSearch.all().membersOf(group))).hasSize(MANY + 1).doesNotContain(members.get(5));
	}

	@Test
	void foldedMembersCountTowardsTheBound() {
		UUID group = groupOf(many("plain", LATER));
		// The callback, the members, and one link for all of them.
		assertThat(List.of(MANY + 3, MANY + 2))
			.extracting((bound) -> graphs(bound).find(group).orElseThrow().isCapped())
			.containsExactly(false, true);
	}

	@Test
	void dependentBeyondTheBoundIsReportedEvenIfThoseBeforeItWereRemoved() {
		UUID root = enqueue("root", LATER);
		List<UUID> removed = List.of(enqueue("a", NOW.after(root)), enqueue("b", NOW.after(root)),
				enqueue("c", NOW.after(root)), enqueue("d", NOW.after(root)));
		enqueue("last", NOW.after(root));
		apply(BulkAction.purge(), removed);
		assertThat(graphs(4).find(root).orElseThrow().isCapped()).isTrue();
	}

	@Test
	void oldestOpenDeadLetterOfAGroupIsItsCause() {
		UUID group = groupOf(Collections.nCopies(4, request("bad", NOW)), request("open", LATER));
		List<UUID> members = members(group);
		runFailing();
		// Ends the group, so that only the report waits.
		this.jobs.cancel(members.get(4), AUDIT);
		UUID other = this.queue.enqueue("report", 1,
				NOW.afterEnd(members.get(0), members.get(1), members.get(2), this.queue.enqueue("open", 1, LATER)));
		runDue();
		apply(BulkAction.redrive(), members.subList(0, 1));
		runDue();
		assertThat(causes()).containsExactly(tuple(other, members.get(1)));
	}

	@Test
	void failedMemberThatWaitedItselfJoinsItsPrerequisiteToTheGroup() {
		UUID root = enqueueBroken("bad");
		UUID group = groupOf(List.of(request("bad", NOW), request("dependent", NOW.after(root))),
				request("open", LATER));
		runDue();
		assertThat(this.workflows.inProgress(10).items()).extracting((workflow) -> workflow.job().id())
			.containsExactly(group);
	}

	@Test
	void eachRetryingMemberIsJudgedByItself() {
		database.jdbc().update(LIVE_NODE);
		EnqueueOptions soon = NOW.maxAttempts(2).retryPolicy(RetryPolicy.fixed(Duration.ofSeconds(5)));
		UUID group = groupOf(Collections.nCopies(20, request("open", LATER)), request("bad", soon),
				request("bad", NOW.maxAttempts(2)), request("open", LATER));
		runFailing();
		assertThat(causes()).containsExactly(tuple(group, members(group).get(21)));
	}

	@Test
	void issuesFindTheOneStuckMemberBehindManyThatRetrySoon() {
		database.jdbc().update(LIVE_NODE);
		EnqueueOptions soon = NOW.maxAttempts(2).retryPolicy(RetryPolicy.fixed(Duration.ofSeconds(5)));
		groupOf(Collections.nCopies(30, request("bad", soon)), request("bad", NOW.maxAttempts(2)),
				request("bad", soon));
		runFailing();
		assertThat(this.jobs.issues().items()).extracting(Issue::kind).contains("stuck-workflows");
	}

	@Test
	void failedRedriveOfAMemberIsTheCauseOfItsGroup() {
		UUID group = groupOf(List.of(request("bad", NOW)), request("open", LATER));
		runFailing();
		apply(BulkAction.redrive(), members(group).subList(0, 1));
		runFailing();
		assertThat(causes()).containsExactly(tuple(group, members(group).get(0)));
	}

	@Test
	void deadLetterWithVeryManyLinksHidesNoOther() {
		UUID group = groupOf(List.of(request("bad", NOW)), request("open", LATER));
		runFailing();
		UUID hub = new UUID(0, 1);
		database.jdbc().update("""
				with job as (
				  insert into workhorse.job (id, queue, type, payload, priority, options, created_at)
				  values (?, 'default', 'work', '1', 0, '{}', now())
				  returning id
				),
				outcome as (
				  insert into workhorse.job_outcome (job_id, state, attempt, finished_at)
				  select id, 'failed', 1, now() from job
				)
				insert into workhorse.job_link (waiter_id, place, job_id, kind, own)
				select gen_random_uuid(), 1, id, 'after', false from job, generate_series(1, 30000)""", hub);
		List<Tuple> causes = causes();
		List.of("job_link where job_id", "job_outcome where job_id", "job where id")
			.forEach((rows) -> database.jdbc().update("delete from workhorse." + rows + " = ?", hub));
		assertThat(causes).containsExactly(tuple(group, members(group).get(0)));
	}

	private List<Tuple> causes() {
		return this.workflows.inProgress(10)
			.items()
			.stream()
			.map((workflow) -> tuple(workflow.job().id(), workflow.awaited().id()))
			.toList();
	}

	private void runFailing() {
		this.broken.add("bad");
		while (this.node.runNext().isPresent()) {
			assertThat(this.ran).isEmpty();
		}
	}

	private static List<EnqueueRequest> many(String payload, EnqueueOptions options) {
		return new ArrayList<>(Collections.nCopies(MANY, request(payload, options)));
	}

	private UUID groupOf(List<EnqueueRequest> members, EnqueueRequest... more) {
		List<EnqueueRequest> all = new ArrayList<>(members);
		all.addAll(List.of(more));
		return group(NOW, all.toArray(EnqueueRequest[]::new)).jobId();
	}

	private List<UUID> members(UUID group) {
		return this.workflows.prerequisites(group).map(LinkedJob::jobId).toList();
	}

	private static void adopt(UUID parent, UUID child) {
		database.jdbc().update("""
				update workhorse.job set parent_id = ?, child_name = 'child', depth = 1, cancel_with_parent = false
				where id = ?""", parent, child);
	}

	private void apply(BulkAction action, List<UUID> ids) {
		this.jobs.completeBulk(this.jobs.prepareBulk(action, JobSearch.all().among(ids)).id(), AUDIT);
	}

	private void assertShown(UUID start, Map<String, Long> expected) {
		assertThat(totals(start)).isEqualTo(expected);
		assertThat(find(JobSearch.all().inWorkflowOf(start))).doesNotHaveDuplicates()
			.hasSize(expected.values().stream().mapToInt(Long::intValue).sum());
	}

	private Map<String, Long> totals(UUID start) {
		Map<String, Long> totals = new TreeMap<>();
		nodes(start).forEach((node) -> node.parts()
			.forEach((part) -> totals.merge(node.type() + " " + part.state(), part.jobs(), Long::sum)));
		return totals;
	}

	private List<WorkflowGraph.Node> nodes(UUID start) {
		return this.workflows.graph(start).orElseThrow().nodes();
	}

	private List<UUID> find(JobSearch search) {
		return this.jobs.search(search, null, 1_000).hits().stream().map(SearchHit::id).toList();
	}

	private WorkflowGraphs graphs(int maxWalked) {
		return new WorkflowGraphs(new CallerTransaction(database.dataSource(), "workhorse"), this.jobs::holds,
				maxWalked, 1_000);
	}

}
