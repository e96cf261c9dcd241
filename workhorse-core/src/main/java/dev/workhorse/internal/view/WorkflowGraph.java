package dev.workhorse.internal.view;

import java.util.List;
import java.util.UUID;

import dev.workhorse.workflow.LinkKind;
import dev.workhorse.workflow.WorkflowJob;
import org.jspecify.annotations.Nullable;

/**
 * The graph of a workflow: the jobs that are connected as parents, children,
 * prerequisites or members of a group. Similar jobs and long chains of jobs are collapsed
 * into single nodes, so the graph has at most 30 stages (levels of depth) of 8 nodes
 * each. Do not implement this interface or those inside it: later versions may add
 * methods.
 */
public interface WorkflowGraph {

	/**
	 * Return the nodes, ordered by stage (their depth in the graph).
	 * @return the nodes
	 */
	List<Node> nodes();

	/**
	 * Return whether the workflow is too large to read, so that the graph omits the jobs
	 * that are farthest from the job whose id you passed to
	 * {@link OperatorWorkflows#graph}.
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
		 * Return the id of the group that all jobs in this node are members of. It is the
		 * id of the group's callback, the job that runs after all members have ended.
		 * @return the id, or {@code null} if the jobs have no group in common
		 */
		@Nullable UUID groupId();

		/**
		 * Return the parent of all jobs in this node.
		 * @return the id of the parent job, or {@code null} if the jobs have no parent in
		 * common
		 */
		@Nullable UUID parentId();

		/**
		 * Return the length of the chain (jobs that each wait for the previous one) that
		 * was collapsed into this node.
		 * @return the length of the chain, or 1 if the node is not a collapsed chain
		 */
		int steps();

		/**
		 * Return whether this node contains the job whose id you passed to
		 * {@link OperatorWorkflows#graph}.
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
		 * Return how the two nodes are related: {@code child} if the edge leads from a
		 * parent to its child, or else the label of the {@link LinkKind} by which the
		 * target depends on the source.
		 * @return the kind of edge
		 */
		String kind();

	}

	/**
	 * The jobs of a node that are in one state.
	 */
	interface Part {

		/**
		 * Return the state that these jobs share: the label of a job state,
		 * {@code retrying} for jobs that wait for their next attempt, or {@code removed}
		 * for jobs that are no longer stored.
		 * @return the state
		 */
		String state();

		/**
		 * Return how many of the node's jobs are in the {@link #state()} of this part.
		 * @return the number of jobs
		 */
		long jobs();

		/**
		 * Return the first of the node's jobs that are in this state, as an example of
		 * them.
		 * @return the first job, or {@code null} if it is no longer stored
		 */
		@Nullable WorkflowJob first();

	}

}
