package dev.workhorse.internal.wakeup;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;

import dev.workhorse.internal.loop.NodeClock;

/**
 * Tracks whether one of several job stores has had no work for a while, so that its loops
 * can run less often.
 */
public final class Idleness {

	/**
	 * The min time between two notifications that the job store has changed. It is
	 * shorter than {@link #IDLE_AFTER}, so when a notification is skipped, the previous
	 * one still keeps the other nodes from treating the store as idle.
	 */
	private static final Duration MIN_CHANGE_NOTIFICATION_INTERVAL = Duration.ofSeconds(1);

	private static final Duration IDLE_AFTER = Duration.ofSeconds(3);

	private final AtomicBoolean loopsSlowedDown = new AtomicBoolean();

	private final List<Runnable> wakeActions = new CopyOnWriteArrayList<>();

	private volatile long lastActiveAt = NodeClock.nanos();

	private volatile long nextChangeNotificationNanos = NodeClock.nanos();

	private final WakeUps wakeUps;

	public Idleness(WakeUps wakeUps) {
		this.wakeUps = wakeUps;
	}

	/**
	 * Tell all nodes that the job store has changed, so that they poll it at the regular
	 * interval again. Use this for committed changes that send no more specific
	 * notification.
	 */
	public void announceChange() {
		long now = NodeClock.nanos();
		if (now - this.nextChangeNotificationNanos >= 0) {
			this.nextChangeNotificationNanos = now + MIN_CHANGE_NOTIFICATION_INTERVAL.toNanos();
			this.wakeUps.storeChanged();
		}
	}

	/**
	 * Add an action that wakes a slowed-down loop when the store becomes active again.
	 */
	public void onActive(Runnable wakeAction) {
		this.wakeActions.add(wakeAction);
	}

	/**
	 * Whether the store is idle, so that a loop may lengthen its wait. If so, the next
	 * activity runs the actions that were added with {@link #onActive}.
	 */
	public boolean maySlowDownPolling() {
		if (duration().compareTo(IDLE_AFTER) < 0) {
			return false;
		}
		this.loopsSlowedDown.set(true);
		// Check again, because activity just before the flag was set has woken no loop.
		return duration().compareTo(IDLE_AFTER) >= 0;
	}

	public Duration duration() {
		return Duration.ofNanos(NodeClock.nanos() - this.lastActiveAt);
	}

	public void noteActivity() {
		this.lastActiveAt = NodeClock.nanos();
		if (this.loopsSlowedDown.compareAndSet(true, false)) {
			this.wakeActions.forEach(Runnable::run);
		}
	}

}
