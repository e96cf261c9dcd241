package dev.workhorse.internal.worker.call;

import java.time.Duration;
import java.util.List;

import dev.workhorse.PrintableText;
import dev.workhorse.internal.sql.DatabaseFailure;
import dev.workhorse.internal.worker.attempt.Attempt;
import dev.workhorse.internal.worker.attempt.AttemptResult;
import dev.workhorse.internal.worker.attempt.Setback;
import dev.workhorse.internal.worker.pause.QueuePauses;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells a queue how the calls of its handlers ended, before their results are recorded.
 * One call of a batch handler counts once, and as a success if any item succeeded.
 */
final class CallReports {

	private static final Logger logger = LoggerFactory.getLogger(CallReports.class);

	private final QueuePauses pauses;

	CallReports(QueuePauses pauses) {
		this.pauses = pauses;
	}

	/**
	 * Report a call whose handler has returned, on its thread and outside its
	 * transaction.
	 * @param first the first attempt of the call
	 * @param anySucceeded whether any attempt succeeded
	 * @param results the results that are still to be recorded
	 */
	void returned(Attempt first, boolean anySucceeded, List<AttemptResult> results) {
		// A failure handler runs in the queue of its dead letter, and succeeds while the
		// provider is down.
		boolean succeeded = anySucceeded && first.definition().failedType() == null;
		if (succeeded) {
			this.pauses.onSuccess(first.queue());
		}
		else {
			countFailure(results);
		}
		try {
			pauseIfRequested(results);
			if (first.isProbe() && (succeeded || results.stream().allMatch((result) -> result.setback() == null))) {
				this.pauses.endProbe(first.queue(), first.lease(), succeeded);
			}
		}
		catch (RuntimeException ex) {
			logger.warn("Could not update the pause of queue '{}'; the next job tries again: {}",
					PrintableText.of(first.queue()), DatabaseFailure.cause(ex));
		}
	}

	/**
	 * Report a call that has not succeeded. This never waits for the database.
	 */
	void countFailure(List<AttemptResult> results) {
		for (AttemptResult result : results) {
			Setback setback = result.setback();
			if (setback != null && setback.isFailure()) {
				this.pauses.onFailure(result.attempt().queue(), setback.errorType(), result.attempt().sinceClaim());
				return;
			}
		}
	}

	private void pauseIfRequested(List<AttemptResult> results) {
		Attempt requester = null;
		Duration longest = Duration.ZERO;
		for (AttemptResult result : results) {
			Duration pause = (result.setback() != null) ? result.setback().pause() : null;
			if (pause != null && pause.compareTo(longest) > 0) {
				requester = result.attempt();
				longest = pause;
			}
		}
		if (requester != null) {
			this.pauses.pause(requester.queue(), longest, requester.type(), requester.jobId());
		}
	}

}
