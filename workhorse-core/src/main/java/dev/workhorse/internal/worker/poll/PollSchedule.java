package dev.workhorse.internal.worker.poll;

import java.time.Duration;
import java.util.Collections;
import java.util.List;

import dev.workhorse.internal.loop.NodeClock;
import dev.workhorse.internal.wakeup.Idleness;
import org.jspecify.annotations.Nullable;

/**
 * Decides when a node polls a job store: at a fixed interval, and less often while one of
 * several stores is idle. Times are in terms of {@link NodeClock}.
 */
final class PollSchedule {

	private final Duration interval;

	/** When the last poll that succeeded began. */
	private volatile @Nullable Long polledAt;

	private volatile long nextPollAt = NodeClock.nanos();

	private @Nullable Idleness idleness;

	private Duration idleInterval = Duration.ZERO;

	PollSchedule(Duration interval) {
		this.interval = interval;
	}

	Duration interval() {
		return this.interval;
	}

	void slowDownWhileIdle(Idleness idleness, int factor) {
		this.idleness = idleness;
		this.idleInterval = this.interval.multipliedBy(factor);
	}

	boolean isDue(long now) {
		return now - this.nextPollAt >= 0;
	}

	void makeDue() {
		this.nextPollAt = NodeClock.nanos();
	}

	void onPolled(long began) {
		this.polledAt = began;
		this.nextPollAt = began + this.interval.toNanos();
	}

	void onWorkFound() {
		if (this.idleness != null) {
			this.idleness.noteActivity();
			// Notify the other nodes. The one that has the handler or a free thread for
			// this work may be polling rarely, because it believes that the job store is
			// idle.
			this.idleness.announceChange();
		}
	}

	@Nullable Duration sincePoll() {
		Long last = this.polledAt;
		return (last != null) ? Duration.ofNanos(NodeClock.nanos() - last) : null;
	}

	/**
	 * How long to wait for the next poll.
	 * @param nextOccurrence how long until a recurring job is due; an idle store polls by
	 * then
	 */
	Duration untilPoll(@Nullable Duration nextOccurrence) {
		Duration regular = Duration.ofNanos(Math.max(0, this.nextPollAt - NodeClock.nanos()));
		if (this.idleness == null || !this.idleness.maySlowDownPolling()) {
			return regular;
		}
		return (nextOccurrence != null && nextOccurrence.compareTo(this.idleInterval) < 0)
				? Collections.max(List.of(regular, nextOccurrence)) : this.idleInterval;
	}

}
