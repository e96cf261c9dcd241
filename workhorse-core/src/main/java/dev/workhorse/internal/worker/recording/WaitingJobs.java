package dev.workhorse.internal.worker.recording;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;

import dev.workhorse.internal.durable.Suspension;
import dev.workhorse.internal.observation.Listeners;
import dev.workhorse.internal.wakeup.ScanHint;
import dev.workhorse.internal.wakeup.WakeUps;
import dev.workhorse.internal.worker.attempt.AttemptResult;
import dev.workhorse.internal.worker.attempt.NextJob;
import dev.workhorse.observation.DependentOutcome;

/**
 * Wakes the loops that let a parent or a dependent go on, after a result was recorded. Of
 * a suspension and the end of the awaited child, only the later can make the parent
 * ready. So while this node has yet to record the other one, the promoter need not hurry.
 *
 * @param wakeUps reaches the loops
 * @param listeners are told of released dependents
 * @param ownsAnyOf whether this node has yet to record an attempt of one of the jobs
 */
record WaitingJobs(WakeUps wakeUps, Listeners listeners, Predicate<Set<UUID>> ownsAnyOf) {

	/**
	 * How soon the promoter runs if it probably has only to clean up, so that one round
	 * serves many results.
	 */
	private static final Duration CLEAN_UP_DELAY = Duration.ofMillis(200);

	void onSuspended(AttemptResult result) {
		Suspension suspension = result.attempt().steps().suspension();
		Set<UUID> children = (suspension != null) ? suspension.request().children() : Set.of();
		if (children.isEmpty() || !result.delay().isZero()) {
			this.wakeUps.wakePromoterAfter(result.delay());
		}
		if (!children.isEmpty()) {
			wakePromoterUnlessOwned(children);
		}
	}

	/**
	 * Note that a child has ended, and has left a wake-up request for its parent.
	 */
	void onChildEnded(UUID parentId) {
		wakePromoterUnlessOwned(Set.of(parentId));
	}

	private void wakePromoterUnlessOwned(Set<UUID> jobIds) {
		this.wakeUps.wakePromoterAfter((this.ownsAnyOf.test(jobIds)) ? CLEAN_UP_DELAY : Duration.ZERO);
	}

	void onParentResumed(NextJob parent) {
		announce(parent);
	}

	void onDependentReleased(NextJob dependent) {
		announce(dependent);
		// The end has left a row in link_notice all the same.
		this.wakeUps.wakePromoterAfter(CLEAN_UP_DELAY);
		this.listeners.tell((listener) -> listener.onDependentDecided(dependent.id(), dependent.queue(),
				dependent.type(), DependentOutcome.RELEASED));
	}

	private void announce(NextJob job) {
		if (job.dueMillis() > 0) {
			this.wakeUps.announceDueJob(job.queue(), job.dueMillis());
		}
		else {
			this.wakeUps.jobsReady(job.queue(), List.of(job.type()), ScanHint.ofNewJobs(job.age()).asUrgent());
		}
	}

}
