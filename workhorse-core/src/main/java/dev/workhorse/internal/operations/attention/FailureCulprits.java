package dev.workhorse.internal.operations.attention;

import java.time.Instant;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;

import dev.workhorse.internal.operations.attention.Culprit.Dimension;
import dev.workhorse.internal.operations.attention.Culprit.Measure;
import dev.workhorse.internal.operations.shares.JobShares;
import dev.workhorse.internal.operations.shares.Share;
import dev.workhorse.internal.operations.shares.Shares;
import dev.workhorse.internal.sql.SqlStatement;
import dev.workhorse.internal.transaction.CallerTransaction;
import dev.workhorse.operations.ErrorGroup;
import dev.workhorse.operations.HangingJobs;
import dev.workhorse.operations.Issue;
import dev.workhorse.operations.Jobs;
import dev.workhorse.operations.WorkerNode;

import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;
import org.springframework.util.function.SingletonSupplier;

/**
 * Names the concurrency key or node that has most of the failures or hanging jobs of an
 * issue, and fits the advice to it. It never changes which issues there are.
 */
final class FailureCulprits {

	private static final SqlStatement FIND_PAUSED_JOB = SqlStatement.load(FailureCulprits.class, "find-paused-job.sql");

	/**
	 * How many issues of each sort are examined, worst first.
	 */
	private static final int MAX_ISSUES_EXAMINED = 10;

	/**
	 * Nodes share the work unevenly, so a node needs nearly all the failures.
	 */
	private static final double MIN_FRACTION_OF_A_NODE = 0.9;

	private final CallerTransaction transaction;

	private final JobShares shares;

	private final RecentSuccesses successes;

	private final SingletonSupplier<List<WorkerNode>> liveNodes;

	FailureCulprits(CallerTransaction transaction, Jobs jobs) {
		this.transaction = transaction;
		this.shares = new JobShares(transaction);
		this.successes = new RecentSuccesses(transaction);
		this.liveNodes = SingletonSupplier.of(() -> jobs.workers().stream().filter(WorkerNode::alive).toList());
	}

	List<Issue> addTo(List<Issue> worstFirst) {
		IdentityHashMap<Issue, Issue> explained = new IdentityHashMap<>();
		for (String kind : List.of("retrying", "failed")) {
			List<FoundIssue> failing = select(worstFirst, (issue) -> issue.kind().equals(kind) && issue.jobs() > 1);
			List<ErrorGroup> groups = failing.stream()
				.map((issue) -> issue.details(ErrorGroup.class).orElseThrow())
				.toList();
			List<Shares> samples = this.shares.ofFailures(groups, kind.equals("failed"));
			for (int i = 0; i < failing.size(); i++) {
				ErrorGroup group = groups.get(i);
				explained.put(failing.get(i),
						explain(failing.get(i), Measure.FAILURES, samples.get(i), group.latestAt()));
			}
		}
		for (FoundIssue issue : select(worstFirst, (each) -> each.details(HangingJobs.class).isPresent())) {
			HangingJobs hanging = issue.details(HangingJobs.class).orElseThrow();
			explained.put(issue,
					explain(issue, Measure.HANGING, this.shares.ofRunningJobs(hanging.jobIds()), hanging.startedBy()));
		}
		return worstFirst.stream().map((issue) -> explained.getOrDefault(issue, issue)).toList();
	}

	private static List<FoundIssue> select(List<Issue> issues, Predicate<Issue> condition) {
		return issues.stream().filter(condition).limit(MAX_ISSUES_EXAMINED).map(FoundIssue.class::cast).toList();
	}

	/**
	 * Add the culprit, if there is one.
	 * @param latestAt when the latest of the attempts failed, or began to hang
	 */
	private FoundIssue explain(FoundIssue issue, Measure measure, Shares sample, Instant latestAt) {
		Optional<Culprit> key = Culprit.find(Dimension.KEY, measure, sample);
		// A large customer also has most of the failures of a broken node.
		Optional<Culprit> node = Culprit.find(Dimension.NODE, measure, sample)
			.filter((found) -> found.fraction() >= MIN_FRACTION_OF_A_NODE
					&& found.fraction() > key.map(Culprit::fraction).orElse(0.0))
			.filter((found) -> otherNodesSucceed(found, Objects.requireNonNullElse(issue.since(), latestAt), latestAt));
		if (node.isPresent()) {
			return advise(issue, adviceForNode(issue.advice(), node.get().share().name(), latestAt))
				.withSource(node.get());
		}
		if (key.isPresent()) {
			return advise(issue, adviceForKey(issue.advice(), key.get().share())).withSource(key.get());
		}
		return (issue.type() != null) ? issue
				: issue.withSource(Culprit.find(Dimension.TYPE, measure, sample).orElse(null));
	}

	private static FoundIssue advise(FoundIssue issue, Advice advice) {
		return issue.withAdvice(advice.because(issue.advice().facts()));
	}

	// A success stores no node. But if the type succeeds, and another node has had the
	// chance to fail, too, the provider is not simply down.
	private boolean otherNodesSucceed(Culprit node, Instant firstAt, Instant latestAt) {
		Share failing = node.share();
		String type = node.sample().types().get(0).name();
		boolean hasPeer = this.liveNodes.obtain()
			.stream()
			.anyMatch((peer) -> !peer.name().equals(failing.name()) && !peer.startedAt().isAfter(latestAt)
					&& peer.types().contains(type) && peer.queues().contains(failing.queue()));
		return hasPeer && this.successes.succeededNear(failing.jobId(), type, firstAt);
	}

	// A node that is rolled back may return under the same name.
	private Advice adviceForNode(Advice usual, String name, Instant latestAt) {
		boolean stillRuns = this.liveNodes.obtain()
			.stream()
			.anyMatch((node) -> node.name().equals(name) && !node.startedAt().isAfter(latestAt));
		return switch (usual.kind()) {
			case RETRYING, FAILED -> ((stillRuns) ? NextStep.SICK_NODE : NextStep.SICK_NODE_GONE).advice(name);
			case HANGING, BLOCKED -> (stillRuns) ? NextStep.SICK_NODE.advice(name) : usual;
			default -> usual;
		};
	}

	private Advice adviceForKey(Advice usual, Share key) {
		return switch (usual.kind()) {
			case RETRYING -> ((isPaused(key)) ? NextStep.FAILING_KEY_PAUSED : NextStep.FAILING_KEY).advice();
			case HANGING, BLOCKED -> (isPaused(key)) ? usual : NextStep.HANGING_KEY.advice();
			default -> usual;
		};
	}

	private boolean isPaused(Share key) {
		MapSqlParameterSource values = new MapSqlParameterSource("job_id", key.jobId());
		return !this.transaction.queryMany(FIND_PAUSED_JOB, values, (row, index) -> true).isEmpty();
	}

}
