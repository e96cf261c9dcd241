package dev.workhorse.autoconfigure.internal.endpoint.workflow;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;

import dev.workhorse.autoconfigure.internal.endpoint.response.BlockedReasons;
import dev.workhorse.autoconfigure.internal.endpoint.response.Previews;
import dev.workhorse.autoconfigure.internal.endpoint.route.Parameters;
import dev.workhorse.autoconfigure.internal.endpoint.route.Route;
import dev.workhorse.autoconfigure.internal.endpoint.route.RouteRequest;
import dev.workhorse.autoconfigure.internal.endpoint.route.ValueMasker;
import dev.workhorse.internal.view.OperatorJobs;
import dev.workhorse.internal.view.OperatorWorkflows;
import dev.workhorse.internal.view.WorkflowGraph;
import dev.workhorse.operations.Excerpt;
import dev.workhorse.operations.JobSearch;
import dev.workhorse.operations.SearchHit;
import dev.workhorse.workflow.WorkflowJob;
import dev.workhorse.workflow.WorkflowSummary;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.actuate.endpoint.OperationResponseBody;

/**
 * Lists the workflows in progress, and shows the graph of one. Sensitive values in error
 * messages are hidden by the same rules as in job payloads.
 */
public final class WorkflowRoutes {

	private final OperatorWorkflows workflows;

	private final OperatorJobs jobs;

	public WorkflowRoutes(OperatorWorkflows workflows, OperatorJobs jobs) {
		this.workflows = workflows;
		this.jobs = jobs;
	}

	public List<Route> routes() {
		return List.of(
				Route.get("workflows").reading(Parameters.PAGE_SIZE).httpOnly().to(this::listWorkflowsInProgress),
				Route.get("workflows/{id}").httpOnly().to(this::showGraph));
	}

	private Summaries listWorkflowsInProgress(RouteRequest request) {
		Excerpt<WorkflowSummary> found = this.workflows.inProgress(request.pageSize());
		Map<UUID, SearchHit> hits = findJobsById(
				found.items().stream().map((workflow) -> workflow.job().id()).toList());
		return new Summaries(found.items()
			.stream()
			.map((workflow) -> Summary.of(workflow, hits.get(workflow.job().id()), request.masker()))
			.toList(), found.capped());
	}

	private Map<UUID, SearchHit> findJobsById(List<UUID> ids) {
		return (ids.isEmpty()) ? Map.of()
				: this.jobs.search(JobSearch.all().among(ids), null, ids.size())
					.hits()
					.stream()
					.collect(Collectors.toMap(SearchHit::id, (hit) -> hit));
	}

	private @Nullable Graph showGraph(RouteRequest request) {
		return this.workflows.graph(request.id())
			.map((graph) -> new Graph(graph.nodes().stream().map((node) -> Node.of(node, request.masker())).toList(),
					graph.isCapped()))
			.orElse(null);
	}

	private record Summaries(List<Summary> items, boolean capped) implements OperationResponseBody {
	}

	/**
	 * One workflow in the JSON list of workflows: the job that represents it, that job's
	 * tags and preview, whether it needs an operator ({@code stuck}), and a job that it
	 * waits for.
	 */
	private record Summary(@Nullable Job job, List<String> tags, Map<String, String> preview, boolean stuck,
			@Nullable Job awaited) {

		static Summary of(WorkflowSummary workflow, @Nullable SearchHit hit, ValueMasker values) {
			return new Summary(Job.of(workflow.job(), values), (hit != null) ? hit.tags() : List.of(),
					(hit != null) ? Previews.of(hit, values) : Map.of(), workflow.isStuck(),
					Job.of(workflow.awaited(), values));
		}

	}

	private record Graph(List<Node> nodes, boolean capped) implements OperationResponseBody {
	}

	/**
	 * A node of the workflow graph in the JSON response: one job, or several collapsed
	 * jobs. {@code stage} is its depth in the graph, {@code parts} has its jobs by state,
	 * {@code steps} is the length of a collapsed chain of jobs, and {@code hasGivenJob}
	 * says whether it contains the job that the request named.
	 */
	private record Node(int stage, List<Edge> edges, List<JobsInState> parts, @Nullable String type,
			@Nullable UUID groupId, @Nullable UUID parentId, int steps, boolean hasGivenJob) {

		static Node of(WorkflowGraph.Node node, ValueMasker values) {
			List<Edge> edges = node.edges().stream().map((edge) -> new Edge(edge.from(), edge.kind())).toList();
			List<JobsInState> parts = node.parts()
				.stream()
				.map((part) -> new JobsInState(part.state(), part.jobs(), Job.of(part.first(), values)))
				.toList();
			return new Node(node.stage(), edges, parts, node.type(), node.groupId(), node.parentId(), node.steps(),
					node.hasGivenJob());
		}

	}

	/**
	 * An incoming edge of a node in the workflow graph. {@code from} is the index of the
	 * source node, which is a parent or a prerequisite.
	 */
	private record Edge(int from, String kind) {
	}

	/**
	 * The number of jobs of one graph node that are in a state, with the first of them as
	 * an example.
	 */
	private record JobsInState(String state, long jobs, @Nullable Job first) {
	}

	private record Job(UUID id, String queue, String type, String state, Instant createdAt,
			List<BlockedReasons.BlockedReason> holds, @Nullable String errorType, @Nullable Object errorMessage) {

		static @Nullable Job of(@Nullable WorkflowJob job, ValueMasker values) {
			if (job == null) {
				return null;
			}
			return new Job(job.id(), job.queue(), job.type(), job.state().label(), job.createdAt(),
					BlockedReasons.describe(job.holds(), values), job.errorType(),
					values.maskText("error.message", job.errorMessage()));
		}

	}

}
