package dev.workhorse.internal.observation;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;

import dev.workhorse.internal.loop.NodeClock;

/**
 * Counts repeated messages, so that each is logged in full only once an hour.
 */
public final class Repeats {

	private static final Duration LOG_INTERVAL = Duration.ofHours(1);

	private static final int MAX_MESSAGES = 1_000;

	/** When each message was last logged in full, by the {@link NodeClock}. */
	private final Map<String, Repeat> repeatsByMessage = new LinkedHashMap<>() {

		@Override
		protected boolean removeEldestEntry(Map.Entry<String, Repeat> eldest) {
			return size() > MAX_MESSAGES;
		}

	};

	/**
	 * Count an occurrence of a message.
	 * @return 0 if the message should be logged in full now, otherwise the number of
	 * repeats since it last was
	 */
	public synchronized int count(String name) {
		long now = NodeClock.nanos();
		Repeat last = this.repeatsByMessage.get(name);
		if (last != null && now - last.since() < LOG_INTERVAL.toNanos()) {
			this.repeatsByMessage.put(name, new Repeat(last.since(), last.times() + 1));
			return last.times() + 1;
		}
		// Remove the entry first, so that it moves to the end of the eviction order.
		this.repeatsByMessage.remove(name);
		this.repeatsByMessage.put(name, new Repeat(now, 0));
		return 0;
	}

	/**
	 * When a message was last logged in full, and how often it has occurred again since.
	 */
	private record Repeat(long since, int times) {

	}

}
