package dev.workhorse.model;

import java.util.HashMap;
import java.util.Map;

import org.jspecify.annotations.Nullable;

/** One claim of a job, until its handler has returned and its result is recorded. */
final class Claim {

	final String name;

	final Job job;

	/** The job's options when it was claimed. */
	final Options options;

	final Node node;

	final SteppedWorker.Held held;

	final HandlerThread handler = new HandlerThread();

	final long claimedAt;

	/** The limits of its concurrency key when it was claimed. */
	OwnLimits.Limit keyLimit = OwnLimits.Limit.NONE;

	OwnLimits.Limit secondRate = OwnLimits.Limit.NONE;

	long leaseUntil;

	boolean begun;

	/** Whether it was claimed ahead, and no heartbeat has reported that it has begun. */
	boolean ahead;

	/** The same, but a stored step does not end it. */
	boolean awaitsHeartbeat;

	/** Whether its node was dead for a while, so that limits may ignore its handler. */
	boolean presumedDead;

	/** Whether an operator has freed its place, so that limits must ignore it. */
	boolean freed;

	boolean purged;

	final boolean probe;

	/** Whether its failure is to cost no attempt. */
	boolean postpones;

	long postponement;

	/** How long after a failure the job is due again. */
	long delay = Time.minutes(Program.BACKOFF_MINUTES);

	boolean failedAtChild;

	/** Whether its handler has done the work of a checkpoint or an effect. */
	boolean storedValue;

	/** Whether its handler has seen its cancellation, and so may take new steps. */
	boolean cleansUp;

	Deployments.Version version = Deployments.Version.ORIGINAL;

	boolean takesNewStep;

	boolean hasToolValue;

	/** How many failures of its tool the handler has caught. */
	int refusals;

	/** The last of them. */
	Agents.@Nullable Refusal refusal;

	boolean throwsStoredRefusal;

	int nextInstruction;

	final Map<String, Object> uncommittedSteps = new HashMap<>();

	@Nullable Result result;

	DurableSteps.@Nullable Wait wait;

	Claim(Job job, Node node, SteppedWorker.Held held, long now) {
		this.name = job + "#" + job.claims;
		this.job = job;
		this.options = job.options;
		this.node = node;
		this.held = held;
		this.probe = held.isProbe();
		this.claimedAt = now;
		this.leaseUntil = now + Time.minutes(Node.LEASE_MINUTES);
	}

	/** The first result counts: a handler that has timed out cannot change it. */
	void end(Result result) {
		if (this.result == null) {
			this.result = result;
			if (result == Result.FAILED && !this.held.isCancelled() && !this.held.context().isLeaseLost()) {
				this.node.failures++;
				this.postpones = this.probe;
			}
		}
	}

	/** Its handler has committed a new step. */
	void onNewStep() {
		this.ahead = false;
		this.job.onProgress();
	}

	boolean hasLease() {
		return this.job.claim == this;
	}

	/** Whether it has its lease, and has not timed out. */
	boolean ownsJob() {
		return hasLease() && this.result == null;
	}

	boolean awaitsSlot() {
		return !this.begun && !this.node.crashed && !this.held.isReleased();
	}

	boolean countsForLimits() {
		return this.handler.isRunning() && !this.presumedDead && !this.freed;
	}

	@Override
	public String toString() {
		return this.name;
	}

	enum Result {

		SUCCEEDED, FAILED, FAILED_PERMANENTLY, SUSPENDED, RELEASED

	}

}
