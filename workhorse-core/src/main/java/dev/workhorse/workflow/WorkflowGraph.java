package dev.workhorse.workflow;

import java.util.List;
import java.util.UUID;

import org.jspecify.annotations.Nullable;

/**
 * The jobs that are connected as parents, children, prerequisites or members. Similar
 * jobs and long chains are folded, so the graph has at most 30 stages of 8 nodes.
 */
public final class WorkflowGraph {

	private final List<Node> nodes;

	private final boolean capped;

	/**
	 * Create an instance, for example in a test double.
	 * @param nodes the nodes
	 * @param capped whether jobs are missing
	 */
	public WorkflowGraph(List<Node> nodes, boolean capped) {
		this.nodes = List.copyOf(nodes);
		this.capped = capped;
	}

	/**
	 * Return the nodes, ordered by stage.
	 * @return the nodes
	 */
	public List<Node> nodes() {
		return this.nodes;
	}

	/**
	 * Return whether the workflow is too large to read, so that the jobs farthest from
	 * the given one are missing.
	 * @return whether jobs are missing
	 */
	public boolean isCapped() {
		return this.capped;
	}

	/**
	 * One job, or several that were folded.
	 */
	public static final class Node {

		private final int stage;

		private final List<Edge> edges;

		private final List<Part> parts;

		private final @Nullable String type;

		private final @Nullable UUID groupId;

		private final @Nullable UUID parentId;

		private final int steps;

		private final boolean hasGivenJob;

		/**
		 * Create an instance, for example in a test double.
		 * @param stage the stage
		 * @param edges the incoming edges
		 * @param parts the jobs by state
		 * @param type the type, or {@code null} if they differ or were removed
		 * @param groupId the callback, or {@code null}
		 * @param parentId the parent, or {@code null}
		 * @param steps the steps, 1 unless it is a chain
		 * @param hasGivenJob whether it contains that job
		 */
		public Node(int stage, List<Edge> edges, List<Part> parts, @Nullable String type, @Nullable UUID groupId,
				@Nullable UUID parentId, int steps, boolean hasGivenJob) {
			this.stage = stage;
			this.edges = List.copyOf(edges);
			this.parts = List.copyOf(parts);
			this.type = type;
			this.groupId = groupId;
			this.parentId = parentId;
			this.steps = steps;
			this.hasGivenJob = hasGivenJob;
		}

		/**
		 * Return the stage, starting at 0. A node comes after its prerequisites and its
		 * parent.
		 * @return the stage
		 */
		public int stage() {
			return this.stage;
		}

		/**
		 * Return the edges that lead to this node.
		 * @return the incoming edges
		 */
		public List<Edge> edges() {
			return this.edges;
		}

		/**
		 * Return the jobs by state, those that need attention first.
		 * @return the jobs by state
		 */
		public List<Part> parts() {
			return this.parts;
		}

		/**
		 * Return the type of all its jobs.
		 * @return the type, or {@code null} if they differ or were removed
		 */
		public @Nullable String type() {
			return this.type;
		}

		/**
		 * Return the callback of a group that all its jobs are members of.
		 * @return the callback, or {@code null}
		 */
		public @Nullable UUID groupId() {
			return this.groupId;
		}

		/**
		 * Return the parent of all its jobs.
		 * @return the parent, or {@code null}
		 */
		public @Nullable UUID parentId() {
			return this.parentId;
		}

		/**
		 * Return how many steps of a chain were folded into the node.
		 * @return the steps, 1 unless it is a chain
		 */
		public int steps() {
			return this.steps;
		}

		/**
		 * Return whether it contains the job that you asked for.
		 * @return whether it contains that job
		 */
		public boolean hasGivenJob() {
			return this.hasGivenJob;
		}

	}

	/**
	 * Leads to a node from its prerequisite or its parent.
	 */
	public static final class Edge {

		private final int from;

		private final String kind;

		/**
		 * Create an instance, for example in a test double.
		 * @param from the index of the prerequisite or parent
		 * @param kind the kind of edge
		 */
		public Edge(int from, String kind) {
			this.from = from;
			this.kind = kind;
		}

		/**
		 * Return the index of that node in {@link WorkflowGraph#nodes()}.
		 * @return the index of the prerequisite or parent
		 */
		public int from() {
			return this.from;
		}

		/**
		 * Return {@code child}, or the label of a {@link LinkKind}.
		 * @return the kind of edge
		 */
		public String kind() {
			return this.kind;
		}

	}

	/**
	 * The jobs of a node that are in one state.
	 */
	public static final class Part {

		private final String state;

		private final long jobs;

		private final @Nullable WorkflowJob first;

		/**
		 * Create an instance, for example in a test double.
		 * @param state the state
		 * @param jobs the number of jobs
		 * @param first the first job, or {@code null} if it was removed
		 */
		public Part(String state, long jobs, @Nullable WorkflowJob first) {
			this.state = state;
			this.jobs = jobs;
			this.first = first;
		}

		/**
		 * Return the label of a job state, {@code retrying} for jobs that wait for their
		 * next attempt, or {@code removed}.
		 * @return the state
		 */
		public String state() {
			return this.state;
		}

		/**
		 * Return how many jobs are in that state.
		 * @return the number of jobs
		 */
		public long jobs() {
			return this.jobs;
		}

		/**
		 * Return the first of the jobs.
		 * @return the first job, or {@code null} if it was removed
		 */
		public @Nullable WorkflowJob first() {
			return this.first;
		}

	}

}
