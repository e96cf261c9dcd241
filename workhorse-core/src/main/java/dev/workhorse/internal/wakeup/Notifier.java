package dev.workhorse.internal.wakeup;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;

import dev.workhorse.internal.loop.Loop;
import dev.workhorse.internal.transaction.OwnConnections;

/**
 * Tells other nodes of new work by {@code NOTIFY}, after the commit on a connection of
 * the library's own: a notification inside the caller's transaction would serialise
 * commits. Several for one queue become one.
 */
final class Notifier extends Loop implements WakeUps.Listener {

	/** Stands for events where a queue is named; no queue is called so. */
	static final String EVENTS = "";

	/** Stands for nothing but itself; no queue is called so either. */
	static final String ECHO = " ";

	private static final Duration COALESCE = Duration.ofMillis(5);

	private static final Duration UNTIL_WOKEN = Duration.ofMinutes(1);

	private final OwnConnections connections;

	private final String channel;

	/** The beginning of its messages. */
	final String sender = UUID.randomUUID().toString();

	private final Set<String> pending = ConcurrentHashMap.newKeySet();

	Notifier(OwnConnections connections, String channel) {
		super("notifier");
		this.connections = connections;
		this.channel = channel;
	}

	@Override
	public void onReady(String queue) {
		if (this.pending.add(queue)) {
			wake();
		}
	}

	@Override
	public void onEvent() {
		onReady(EVENTS);
	}

	@Override
	protected Duration round() {
		last();
		LockSupport.parkNanos(COALESCE.toNanos());
		return UNTIL_WOKEN;
	}

	@Override
	protected void last() {
		Set<String> queues = Set.copyOf(this.pending);
		this.pending.removeAll(queues);
		if (queues.isEmpty()) {
			return;
		}
		try (Connection connection = this.connections.getConnection();
				var statement = connection.prepareStatement("select pg_notify(?, ? || unnest(?))")) {
			statement.setString(1, this.channel);
			statement.setString(2, this.sender + " ");
			statement.setArray(3, connection.createArrayOf("text", queues.toArray()));
			statement.execute();
		}
		catch (SQLException | RuntimeException ex) {
			this.logger.debug("Could not notify the other nodes; they will find the jobs by polling", ex);
		}
	}

}
