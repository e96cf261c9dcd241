package dev.workhorse.internal.operations.query;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;

import dev.workhorse.internal.link.LinkQueries;
import dev.workhorse.internal.operations.query.WorkflowLayout.MergedNode;
import dev.workhorse.internal.operations.query.WorkflowLayout.Vertex;
import dev.workhorse.internal.sql.SqlStatement;
import dev.workhorse.internal.transaction.CallerTransaction;
import dev.workhorse.internal.view.WorkflowGraph;
import dev.workhorse.operations.JobHold;
import dev.workhorse.workflow.WorkflowJob;
import org.jspecify.annotations.Nullable;

import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;

/**
 * Reads the {@link WorkflowGraph} of a job.
 */
public final class WorkflowGraphs {

	private static final SqlStatement READ_WORKFLOW = SqlStatement.load(WorkflowGraphs.class, "read-workflow.sql");

	/**
	 * The max rows of one graph, which limits its memory to about 20 MB.
	 */
	private static final int MAX_ROWS = 50_000;

	private static final List<String> STATES_WORST_FIRST = List.of("failed", "retrying", "running", "ready",
			"scheduled", "waiting", "cancelled", "removed", "succeeded");

	private final WorkflowJobs jobs;

	/**
	 * The max number of jobs and dependencies to visit when reading one workflow's graph.
	 */
	private final int maxWalkedJobsAndLinks;

	private final int maxRows;

	public WorkflowGraphs(CallerTransaction transaction,
			Function<Collection<UUID>, Map<UUID, List<JobHold>>> blockedReasons) {
		this(transaction, blockedReasons, LinkQueries.MAX_TRAVERSED_WORKFLOW_ROWS, MAX_ROWS);
	}

	public WorkflowGraphs(CallerTransaction transaction,
			Function<Collection<UUID>, Map<UUID, List<JobHold>>> blockedReasons, int maxWalkedJobsAndLinks,
			int maxRows) {
		this.jobs = new WorkflowJobs(transaction, blockedReasons);
		this.maxWalkedJobsAndLinks = maxWalkedJobsAndLinks;
		this.maxRows = maxRows;
	}

	public Optional<WorkflowGraph> find(UUID jobId) {
		MapSqlParameterSource values = new MapSqlParameterSource("workflow_id", Objects.requireNonNull(jobId, "jobId"))
			.addValue("max_walked", this.maxWalkedJobsAndLinks)
			.addValue("max_rows", this.maxRows);
		WorkflowLayout layout = new WorkflowLayout();
		List<Boolean> capped = this.jobs.query(READ_WORKFLOW, values, (row, index) -> {
			addEdgeOrVertex(layout, row);
			return row.getBoolean("capped") || index + 1 == this.maxRows;
		});
		return (capped.isEmpty()) ? Optional.empty()
				: Optional.of(new Graph(toGraphNodes(layout.computeNodes()), capped.contains(true)));
	}

	private static void addEdgeOrVertex(WorkflowLayout layout, ResultSet row) throws SQLException {
		UUID id = row.getObject("id", UUID.class);
		String kind = row.getString("kind");
		if (kind != null) {
			layout.addEdge(id, row.getObject("to_id", UUID.class), kind);
		}
		else {
			layout.add(new Vertex(id, row.getString("type"), row.getString("state"), row.getLong("jobs"),
					row.getBoolean("has_start")));
		}
	}

	private List<WorkflowGraph.Node> toGraphNodes(List<MergedNode> folds) {
		Map<Vertex, Integer> indexes = new HashMap<>();
		for (int i = 0; i < folds.size(); i++) {
			for (Vertex vertex : folds.get(i).vertices()) {
				indexes.put(vertex, i);
			}
		}
		Map<UUID, WorkflowJob> firsts = this.jobs.describe(folds.stream()
			.flatMap((fold) -> groupVerticesByState(fold).stream())
			.map((part) -> part.get(0).id)
			.toList());
		List<WorkflowGraph.Node> nodes = new ArrayList<>();
		for (MergedNode fold : folds) {
			List<WorkflowGraph.Part> parts = groupVerticesByState(fold).stream()
				.map((part) -> part(part, firsts))
				.toList();
			nodes.add(new Node(fold.stage(), incomingEdges(fold, nodes.size(), indexes), parts,
					fold.common((vertex) -> vertex.type), fold.common((vertex) -> vertex.groupId),
					fold.common((vertex) -> vertex.parentId), fold.steps(),
					fold.vertices().stream().anyMatch((vertex) -> vertex.hasStart)));
		}
		return List.copyOf(nodes);
	}

	/**
	 * Summarize the jobs of one graph node that are in the same state.
	 */
	private static WorkflowGraph.Part part(List<Vertex> vertices, Map<UUID, WorkflowJob> firsts) {
		Vertex first = vertices.get(0);
		return new Part(first.state, vertices.stream().mapToLong((vertex) -> vertex.jobs).sum(), firsts.get(first.id));
	}

	private static List<List<Vertex>> groupVerticesByState(MergedNode fold) {
		return fold.vertices()
			.stream()
			.collect(Collectors.groupingBy((vertex) -> vertex.state, LinkedHashMap::new, Collectors.toList()))
			.values()
			.stream()
			.sorted(Comparator.comparing((part) -> STATES_WORST_FIRST.indexOf(part.get(0).state)))
			.toList();
	}

	private static List<WorkflowGraph.Edge> incomingEdges(MergedNode fold, int index, Map<Vertex, Integer> indexes) {
		List<Edge> edges = fold.vertices()
			.stream()
			.flatMap((vertex) -> vertex.incoming.stream())
			.map((edge) -> new Edge(indexes.getOrDefault(edge.from(), index), edge.kind()))
			.filter((edge) -> edge.from() != index)
			.distinct()
			.sorted(Comparator.comparingInt(Edge::from))
			.toList();
		return List.copyOf(edges);
	}

	private record Graph(List<WorkflowGraph.Node> nodes, boolean isCapped) implements WorkflowGraph {
	}

	/**
	 * A node of the drawn workflow graph, which stands for one or more similar jobs.
	 */
	private record Node(int stage, List<WorkflowGraph.Edge> edges, List<WorkflowGraph.Part> parts,
			@Nullable String type, @Nullable UUID groupId, @Nullable UUID parentId, int steps,
			boolean hasGivenJob) implements WorkflowGraph.Node {
	}

	private record Edge(int from, String kind) implements WorkflowGraph.Edge {
	}

	/**
	 * The jobs of one graph node that are in the same state: their number, and the first
	 * of them.
	 */
	private record Part(String state, long jobs, @Nullable WorkflowJob first) implements WorkflowGraph.Part {
	}

}
