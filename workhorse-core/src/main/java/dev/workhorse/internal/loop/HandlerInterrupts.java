package dev.workhorse.internal.loop;

import java.time.Duration;
import java.util.Map;
import java.util.WeakHashMap;

/**
 * Remembers which handlers Workhorse has interrupted, because that can make a connection
 * pool hang.
 */
public final class HandlerInterrupts {

	/** Those of all nodes, since virtual threads share their carriers within a JVM. */
	public static final HandlerInterrupts SHARED = new HandlerInterrupts();

	private static final Duration RECENT = Duration.ofSeconds(30);

	private final Map<Thread, Long> interruptedAt = new WeakHashMap<>();

	public synchronized void interrupt(Thread handler) {
		handler.interrupt();
		this.interruptedAt.put(handler, NodeClock.nanos());
	}

	/**
	 * Whether a handler was interrupted a moment ago, or has yet to notice its interrupt,
	 * as one that goes on computing.
	 */
	public synchronized boolean areRecent() {
		long now = NodeClock.nanos();
		this.interruptedAt.entrySet()
			.removeIf((each) -> now - each.getValue() > RECENT.toNanos()
					&& !(each.getKey().isAlive() && each.getKey().isInterrupted()));
		return !this.interruptedAt.isEmpty();
	}

}
