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
	 * Shorter than {@link #IDLE_AFTER}, so that other nodes still poll when an
	 * announcement is skipped.
	 */
	private static final Duration ANNOUNCE_INTERVAL = Duration.ofSeconds(1);

	private static final Duration IDLE_AFTER = Duration.ofSeconds(3);

	private final AtomicBoolean resting = new AtomicBoolean();

	private final List<Runnable> alarms = new CopyOnWriteArrayList<>();

	private volatile long activeAt = NodeClock.nanos();

	private volatile long nextAnnouncement = NodeClock.nanos();

	private final WakeUps wakeUps;

	public Idleness(WakeUps wakeUps) {
		this.wakeUps = wakeUps;
	}

	/**
	 * Notify all nodes of a committed change that has no hint of its own.
	 */
	public void announceChange() {
		long now = NodeClock.nanos();
		if (now - this.nextAnnouncement >= 0) {
			this.nextAnnouncement = now + ANNOUNCE_INTERVAL.toNanos();
			this.wakeUps.storeChanged();
		}
	}

	/**
	 * Add an action that ends the long wait of a loop.
	 */
	public void onActive(Runnable alarm) {
		this.alarms.add(alarm);
	}

	/**
	 * Whether a loop may wait long. If so, the next activity runs the alarms.
	 */
	public boolean mayRest() {
		if (duration().compareTo(IDLE_AFTER) < 0) {
			return false;
		}
		this.resting.set(true);
		// activity between the first look and the flag has run no alarm
		return duration().compareTo(IDLE_AFTER) >= 0;
	}

	public Duration duration() {
		return Duration.ofNanos(NodeClock.nanos() - this.activeAt);
	}

	public void noteActivity() {
		this.activeAt = NodeClock.nanos();
		if (this.resting.compareAndSet(true, false)) {
			this.alarms.forEach(Runnable::run);
		}
	}

}
