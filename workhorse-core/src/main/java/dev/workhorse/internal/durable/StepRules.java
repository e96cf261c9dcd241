package dev.workhorse.internal.durable;

import java.util.concurrent.CancellationException;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.workhorse.internal.api.PrintableText;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether the handler of one attempt may take the step that it has reached, so
 * that each of its runs takes the same path.
 */
public final class StepRules {

	private final AttemptSteps steps;

	private final StepRecord storedSteps;

	private final StepOwner attempt;

	private final Halts halts = new Halts();

	private final UndecidedStep undecided = new UndecidedStep(this.halts);

	private final Replay replay;

	private final FailedSteps failedSteps;

	private final FailedChildren failedChildren;

	/** Whether the handler has seen its cancellation, so that its steps clean up. */
	private volatile boolean cleansUp;

	StepRules(DurableExecution durable, AttemptSteps steps, StepRecord storedSteps, StepOwner attempt) {
		this.steps = steps;
		this.storedSteps = storedSteps;
		this.attempt = attempt;
		this.replay = new Replay(durable, steps.scope().lease().jobId(), storedSteps, this.halts);
		this.failedSteps = new FailedSteps(durable, steps);
		this.failedChildren = new FailedChildren(steps);
	}

	public FailedSteps failedSteps() {
		return this.failedSteps;
	}

	public Halts halts() {
		return this.halts;
	}

	Replay replay() {
		return this.replay;
	}

	FailedChildren failedChildren() {
		return this.failedChildren;
	}

	UndecidedStep undecided() {
		return this.undecided;
	}

	/**
	 * Note that the handler's method begins. Advice that retries calls it again.
	 */
	public void beginRun() {
		this.replay.beginRun();
		this.failedSteps.beginRun();
		this.failedChildren.beginRun();
		this.cleansUp = false;
	}

	/**
	 * Note that the handler has been told of its cancellation. Work that only stops early
	 * does not make the next steps a clean-up.
	 */
	public void onCancellationSeen() {
		if (!this.steps.valueSteps().isRunningStepCode()) {
			this.cleansUp = true;
		}
	}

	/**
	 * Look up the step that the handler has reached.
	 * @return the stored step, {@code null} if it is new
	 */
	@Nullable Step find(String name, StepKind kind) {
		Step known = this.storedSteps.findAndCheckKind(name, kind);
		if (known != null) {
			this.replay.reach(known);
			moveOn();
		}
		return known;
	}

	@Nullable Step findOrBeginNew(String name, StepKind kind) {
		Step known = find(name, kind);
		if (known == null) {
			beginNew(name);
		}
		return known;
	}

	/**
	 * Check that the handler may begin a step that is not stored.
	 */
	void beginNew(String name) {
		if (!this.cleansUp && this.attempt.isCancelled()) {
			throw this.halts.halt(new CancellationException(
					"The job was cancelled before the step '%s'".formatted(PrintableText.of(name))));
		}
		if (!this.storedSteps.undoneSteps().contains(name)) {
			this.undecided.haltIfPresent();
		}
		this.replay.checkNewStep(name);
		moveOn();
	}

	/**
	 * Store the failures that the handler has caught since its last step.
	 */
	void moveOn() {
		this.failedSteps.moveOn();
		this.failedChildren.moveOn();
	}

	/**
	 * Check that the handler may await children. A loop that only collects their failures
	 * has not moved past them.
	 */
	void beforeAwaitingChildren() {
		this.undecided.haltIfPresent();
		this.failedSteps.moveOn();
	}

	void beforeEmit() {
		if (!this.steps.valueSteps().isRunningStepCode()) {
			this.halts.refuseStepIfHalted();
			this.undecided.haltIfPresent();
			moveOn();
		}
	}

	void addToErrorJson(Throwable error, ObjectNode stored) {
		this.failedSteps.addToErrorJson(error, stored);
		this.halts.addToErrorJson(error, stored);
		this.replay.addToErrorJson(stored);
	}

}
