package dev.workhorse.internal.durable;

import com.fasterxml.jackson.databind.node.ObjectNode;
import org.jspecify.annotations.Nullable;

/**
 * Why a job cannot go on with the code that is deployed. Such a job is <em>held</em>: it
 * is postponed without a limit, and uses no attempt.
 *
 * @param reason the label that is stored
 * @param step the step at which the handler was stopped
 * @param unreachedWait the wait that it has not reached again, if that is the reason
 * @param message the cause and its cures
 */
record Hold(String reason, String step, @Nullable String unreachedWait, String message) {

	static Hold atNewStep(String step, String wait, boolean ofEarlierRelease) {
		String cause = "The job is held: it woke from the wait '%s', but its handler takes the new step '%s' before that wait. "
			.formatted(wait, step);
		String cures = "Deploy the code that the job began with, or guard the change with if (job.changed(\"...\")). "
				+ "If the wait does not depend on the steps before it, call job.stepsInAnyOrder() first";
		if (!ofEarlierRelease) {
			return new Hold("new-step", step, wait, cause + cures);
		}
		return new Hold("new-step-after-upgrade", step, wait, cause
				+ "If the handler has caught a failure of that step, the earlier release of Workhorse did not store it; "
				+ "see \"Finish jobs that have caught a failure\" in the manual's page Upgrade. Otherwise: " + cures);
	}

	static Hold atOtherQuestion(String step) {
		return new Hold("other-question", step, null,
				("The job is held: the step '%s' has asked another question than its handler asks now. Deploy the code "
						+ "that asked it, or ask the new one only if job.changed(\"...\"). If the question has a time or "
						+ "another value that changes, put that into a checkpoint, give the question another name, and call "
						+ "job.stepsInAnyOrder() first; it is then asked anew, even if it was answered. If a request can "
						+ "replace the payload, put what it changes into the name")
					.formatted(step));
	}

	static Hold atUnreadableFailure(String step, Exception problem) {
		return new Hold("unreadable-failure", step, null,
				("The job is held: its handler has caught a failure of the step '%s', which cannot be thrown again. "
						+ "Deploy the exception's class as it was, or cancel the job. %s")
					.formatted(step, problem));
	}

	void addTo(ObjectNode error) {
		ObjectNode held = error.putObject("held").put("reason", this.reason).put("step", this.step);
		if (this.unreachedWait != null) {
			held.put("wait", this.unreachedWait);
		}
	}

}
