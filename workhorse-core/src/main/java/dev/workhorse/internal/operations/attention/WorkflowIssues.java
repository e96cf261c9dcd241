package dev.workhorse.internal.operations.attention;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

import dev.workhorse.internal.operations.query.OpenWorkflows;
import dev.workhorse.internal.operations.query.OpenWorkflows.StuckWorkflows;
import dev.workhorse.internal.view.LingeringHandler;
import dev.workhorse.operations.Excerpt;
import dev.workhorse.operations.QueuePause;

/**
 * Finds the workflows that are stuck. A workflow does not count as stuck if it only waits
 * for a postponed or held job, for an intentionally paused queue, or for a handler that
 * still runs after its attempt has ended without a timeout. Those are not failures, and
 * have issues of their own.
 */
final class WorkflowIssues {

	private WorkflowIssues() {
	}

	/**
	 * Find the stuck workflows.
	 * @param lingering the handlers that still run after their attempt has ended
	 * @param retriesFail whether any retrying jobs are already reported as an error; if
	 * not, workflows that only wait for an early retry cause just a warning
	 */
	static Excerpt<Finding> find(OpenWorkflows open, List<Finding> queueIssues, List<LingeringHandler> lingering,
			boolean retriesFail) {
		boolean allReadyServed = queueIssues.stream().allMatch((finding) -> finding.kind().isLate());
		Set<String> outages = queueIssues.stream()
			.filter((finding) -> finding.issue().isError())
			.flatMap((finding) -> finding.issue().details(QueuePause.class).map(QueuePause::queue).stream())
			.collect(Collectors.toSet());
		Set<String> queuesWithTimedOutHandlers = lingering.stream()
			.filter((handler) -> handler.cause().equals("timed-out"))
			.map(LingeringHandler::queue)
			.collect(Collectors.toSet());
		StuckWorkflows stuck = open.findStuck(allReadyServed, (reason) -> switch (reason.kind()) {
			case "postponed", "held" -> true;
			case "lingering-handler" -> !queuesWithTimedOutHandlers.contains(reason.queue());
			case "paused" -> !outages.contains(reason.queue());
			default -> false;
		});
		int workflows = stuck.workflows().items().size();
		boolean capped = stuck.workflows().capped();
		if (workflows == 0) {
			return new Excerpt<>(List.of(), capped);
		}
		String summary = Finding.formatCount(workflows, capped)
				+ ((workflows == 1) ? " workflow is stuck" : " workflows are stuck");
		Finding finding = Finding
			.of(Kind.STUCK_WORKFLOWS, !stuck.onlyRetries() || retriesFail, summary, NextStep.STUCK_WORKFLOWS.advice())
			.affecting(workflows, capped);
		return new Excerpt<>(List.of(finding), capped);
	}

}
