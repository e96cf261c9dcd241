package dev.workhorse.internal.loop;

import java.time.Duration;
import java.util.Map;
import java.util.WeakHashMap;

/**
 * Remembers which handler threads Workhorse has interrupted, because an interrupt can
 * make a connection pool hang.
 */
public final class HandlerInterrupts {

	/**
	 * One instance for all nodes of a JVM, because their virtual threads share carrier
	 * threads.
	 */
	public static final HandlerInterrupts SHARED = new HandlerInterrupts();

	private static final Duration TIME_TO_REMEMBER_INTERRUPT = Duration.ofSeconds(30);

	private final Map<Thread, Long> interruptedAt = new WeakHashMap<>();

	/**
	 * Interrupt a handler's thread, and remember when that happened.
	 */
	public synchronized void interrupt(Thread handler) {
		handler.interrupt();
		this.interruptedAt.put(handler, NodeClock.nanos());
	}

	/**
	 * Whether a handler was interrupted recently, or has not yet noticed its interrupt,
	 * for example because it is still computing.
	 */
	public synchronized boolean hasRecentInterrupt() {
		long now = NodeClock.nanos();
		this.interruptedAt.entrySet()
			.removeIf((each) -> now - each.getValue() > TIME_TO_REMEMBER_INTERRUPT.toNanos()
					&& !(each.getKey().isAlive() && each.getKey().isInterrupted()));
		return !this.interruptedAt.isEmpty();
	}

}
