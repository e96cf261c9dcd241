package dev.workhorse.workflow;

import java.util.List;
import java.util.UUID;

import org.jspecify.annotations.Nullable;

/**
 * The jobs that are connected as parents, children, prerequisites or members. Similar
 * jobs and long chains are collapsed into single nodes, so the graph has at most 30
 * stages of 8 nodes. Do not implement this interface or those inside it: later versions
 * may add methods.
 */
public interface WorkflowGraph {

	/**
	 * Return the nodes, ordered by stage.
	 * @return the nodes
	 */
	List<Node> nodes();

	/**
	 * Return whether the workflow is too large to read, so that the jobs farthest from
	 * the given one are missing.
	 * @return whether jobs are missing
	 */
	boolean isCapped();

	/**
	 * A node of the graph: one job, or several jobs that were collapsed into one node.
	 */
	interface Node {

		/**
		 * Return the stage, which is the node's depth in the graph, starting at 0. A node
		 * has a later stage than its prerequisites and its parent.
		 * @return the stage
		 */
		int stage();

		/**
		 * Return the edges that lead to this node.
		 * @return the incoming edges
		 */
		List<Edge> edges();

		/**
		 * Return the node's jobs, grouped by state. The states that need attention come
		 * first.
		 * @return the jobs by state
		 */
		List<Part> parts();

		/**
		 * Return the type of all jobs in this node.
		 * @return the type, or {@code null} if they differ or were removed
		 */
		@Nullable String type();

		/**
		 * Return the callback of a group that all jobs in this node are members of.
		 * @return the callback, or {@code null}
		 */
		@Nullable UUID groupId();

		/**
		 * Return the parent of all jobs in this node.
		 * @return the parent, or {@code null}
		 */
		@Nullable UUID parentId();

		/**
		 * Return how many steps of a chain were collapsed into the node.
		 * @return the steps, 1 unless it is a chain
		 */
		int steps();

		/**
		 * Return whether this node contains the job whose id you passed to
		 * {@link Workflows#graph}.
		 * @return whether it contains that job
		 */
		boolean hasGivenJob();

	}

	/**
	 * An edge that points to a node from its prerequisite or its parent.
	 */
	interface Edge {

		/**
		 * Return the index of the edge's source node in {@link WorkflowGraph#nodes()}.
		 * @return the index of the prerequisite or parent
		 */
		int from();

		/**
		 * Return {@code child}, or the label of a {@link LinkKind}.
		 * @return the kind of edge
		 */
		String kind();

	}

	/**
	 * The jobs of a node that are in one state.
	 */
	interface Part {

		/**
		 * Return the label of a job state, {@code retrying} for jobs that wait for their
		 * next attempt, or {@code removed}.
		 * @return the state
		 */
		String state();

		/**
		 * Return how many jobs are in that state.
		 * @return the number of jobs
		 */
		long jobs();

		/**
		 * Return the first of the jobs.
		 * @return the first job, or {@code null} if it was removed
		 */
		@Nullable WorkflowJob first();

	}

}
