package dev.workhorse.internal.durable;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.workhorse.handler.ChildFailedException;
import dev.workhorse.handler.ChildFailedException.Child;
import dev.workhorse.internal.json.JsonText;
import dev.workhorse.operations.JobState;

/**
 * Keeps the failures of children that a handler has moved past, so that it takes the same
 * path even if somebody retries such a child. Each wait that met the failure is one try
 * of the child's step. The row lacks the child's message, which an erasure of the child
 * would not find there. Only the handler's thread uses this class.
 */
final class FailedChildren {

	private static final String FAILED = JobState.FAILED.label();

	private final AttemptSteps steps;

	private final Map<String, Integer> failedWaitsByChild = new HashMap<>();

	/** The failures since the last step that was not a wait for children. */
	private final List<Unstored> unstored = new ArrayList<>();

	FailedChildren(AttemptSteps steps) {
		this.steps = steps;
	}

	void beginRun() {
		this.failedWaitsByChild.clear();
		this.unstored.clear();
	}

	/**
	 * Return a child as failed if that is how this wait has found it in an earlier run.
	 */
	AwaitedChild asSeenBefore(AwaitedChild awaited) {
		Child child = awaited.child();
		Step stored = this.steps.storedSteps().findFailure(nextRow(child));
		if (stored == null) {
			return awaited;
		}
		this.steps.rules().replay().pass(stored);
		if (FAILED.equals(child.end()) && !awaited.late()) {
			return awaited;
		}
		String json = Objects.requireNonNull(this.steps.loadValue(stored));
		String errorType = JsonText.read(json).path("errorType").textValue();
		return new AwaitedChild(new Child(child.name(), child.jobId(), FAILED, errorType, null), false, false, null, 0,
				null, true, null, false);
	}

	private String nextRow(Child child) {
		return FailedSteps.rowName(child.name(), this.failedWaitsByChild.getOrDefault(child.name(), 0) + 1);
	}

	/**
	 * Note that a wait throws. A child that ended in another way can never run again.
	 */
	void onThrown(ChildFailedException exception) {
		Child child = exception.child();
		if (!child.end().equals(FAILED)) {
			return;
		}
		String row = nextRow(child);
		this.failedWaitsByChild.merge(child.name(), 1, Integer::sum);
		if (this.steps.storedSteps().contains(row)) {
			this.steps.rules().failedSteps().remember(exception, row);
		}
		else {
			this.unstored.add(new Unstored(row, exception));
		}
	}

	/**
	 * Note that the handler emits, or takes a step other than a wait for children.
	 */
	void moveOn() {
		for (Unstored failure : this.unstored) {
			Child child = failure.exception().child();
			String json = JsonNodeFactory.instance.objectNode()
				.put("type", ChildFailedException.class.getName())
				.put("errorType", child.errorType())
				.toString();
			this.steps.rules().failedSteps().store(child.name(), failure.row(), json, failure.exception());
		}
		this.unstored.clear();
	}

	private record Unstored(String row, ChildFailedException exception) {
	}

}
