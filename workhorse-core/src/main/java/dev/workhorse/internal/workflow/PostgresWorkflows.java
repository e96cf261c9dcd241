package dev.workhorse.internal.workflow;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

import dev.workhorse.EnqueueRequest;
import dev.workhorse.EnqueueResult;
import dev.workhorse.internal.accept.PostgresQueue;
import dev.workhorse.internal.link.LinkQueries;
import dev.workhorse.internal.operations.bulk.BulkEngine;
import dev.workhorse.internal.operations.query.OpenWorkflows;
import dev.workhorse.internal.operations.query.WorkflowGraphs;
import dev.workhorse.internal.view.OperatorWorkflows;
import dev.workhorse.internal.view.SentSignal;
import dev.workhorse.internal.view.WorkflowGraph;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.BulkProgress;
import dev.workhorse.operations.Excerpt;
import dev.workhorse.operations.Page;
import dev.workhorse.workflow.GroupProgress;
import dev.workhorse.workflow.LinkedJob;
import dev.workhorse.workflow.Question;
import dev.workhorse.workflow.SignalOptions;
import dev.workhorse.workflow.SignalOutcome;
import dev.workhorse.workflow.SignalWait;
import dev.workhorse.workflow.WorkflowSummary;
import dev.workhorse.workflow.Workflows;
import org.jspecify.annotations.Nullable;

/**
 * Implements {@link Workflows} for one job store by delegating each call.
 */
public final class PostgresWorkflows implements OperatorWorkflows {

	private final JobResults results;

	private final PostgresSignals signals;

	private final PostgresQuestions questions;

	private final LinkQueries links;

	private final GroupServices groups;

	/**
	 * Lists the workflows (sets of jobs that wait for each other) that are in progress.
	 */
	private final OpenWorkflows openWorkflows;

	private final WorkflowGraphs graphs;

	public PostgresWorkflows(JobResults results, PostgresSignals signals, PostgresQuestions questions,
			LinkQueries links, GroupServices groups, OpenWorkflows open, WorkflowGraphs graphs) {
		this.results = results;
		this.signals = signals;
		this.questions = questions;
		this.links = links;
		this.groups = groups;
		this.openWorkflows = open;
		this.graphs = graphs;
	}

	@Override
	public <T> @Nullable T await(UUID jobId, Class<T> type, Duration timeout) {
		return this.results.await(jobId, type, timeout);
	}

	@Override
	public <T> CompletableFuture<@Nullable T> awaitAsync(UUID jobId, Class<T> type, Duration timeout) {
		return this.results.awaitAsync(jobId, type, timeout);
	}

	@Override
	public Optional<Question> question(UUID jobId) {
		return this.questions.findOpen(jobId);
	}

	@Override
	public SignalOutcome answer(UUID questionId, @Nullable Object answer, Audit audit) {
		return this.questions.answer(questionId, answer, audit);
	}

	@Override
	public SignalOutcome signal(UUID jobId, String name, @Nullable Object payload, SignalOptions options) {
		return this.signals.send(jobId, name, payload, options);
	}

	@Override
	public Page<SignalWait> signalWaits(@Nullable String after, int most) {
		return this.signals.waits().list(after, most);
	}

	@Override
	public Optional<SignalWait> signalWait(UUID jobId) {
		return this.signals.waits().find(jobId);
	}

	@Override
	public Page<SentSignal> sentSignals(UUID jobId, @Nullable String after, int max) {
		return this.signals.sentSignals().list(jobId, after, max);
	}

	@Override
	public EnqueueResult enqueueGroup(EnqueueRequest callback, List<EnqueueRequest> members) {
		return this.groups.queue().enqueueGroup(callback, members);
	}

	@Override
	public GroupProgress progress(UUID jobId) {
		return this.links.progress(jobId);
	}

	@Override
	public Stream<LinkedJob> prerequisites(UUID jobId) {
		return this.links.prerequisites(jobId, true);
	}

	@Override
	public Stream<LinkedJob> unsuccessfulPrerequisites(UUID jobId) {
		return this.links.prerequisites(jobId, false);
	}

	@Override
	public Stream<LinkedJob> dependents(UUID jobId) {
		return this.links.dependents(jobId);
	}

	@Override
	public long cancelMembers(UUID groupId, Audit audit) {
		this.links.requireGroup(groupId);
		return this.groups.cancellation().cancelMembers(groupId, audit);
	}

	@Override
	public BulkProgress prepareCancelMembers(UUID groupId) {
		this.links.requireGroup(groupId);
		return this.groups.cancellation().prepareCancelMembers(groupId);
	}

	@Override
	public Excerpt<WorkflowSummary> inProgress(int max) {
		return this.openWorkflows.list(max);
	}

	@Override
	public Optional<WorkflowGraph> graph(UUID jobId) {
		return this.graphs.find(jobId);
	}

	/**
	 * The collaborators that create and cancel groups.
	 *
	 * @param queue accepts groups
	 * @param cancellation cancels the members of groups
	 */
	public record GroupServices(PostgresQueue queue, BulkEngine cancellation) {
	}

}
