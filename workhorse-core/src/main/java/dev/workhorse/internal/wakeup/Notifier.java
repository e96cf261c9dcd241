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

	private static final Duration COALESCE = Duration.ofMillis(5);

	private static final Duration UNTIL_WOKEN = Duration.ofMinutes(1);

	private final OwnConnections connections;

	private final String channel;

	/** The beginning of its messages. */
	final String sender = UUID.randomUUID().toString();

	private final Set<Hint> pending = ConcurrentHashMap.newKeySet();

	Notifier(OwnConnections connections, String channel) {
		super("notifier");
		this.connections = connections;
		this.channel = channel;
	}

	@Override
	public void onReady(String queue) {
		send(new Hint.Ready(queue));
	}

	void send(Hint hint) {
		if (this.pending.add(hint)) {
			wake();
		}
	}

	@Override
	public void onRecall() {
		send(Hint.RECALL);
	}

	@Override
	public void onEvent() {
		send(Hint.EVENTS);
	}

	@Override
	protected Duration round() {
		last();
		LockSupport.parkNanos(COALESCE.toNanos());
		return UNTIL_WOKEN;
	}

	@Override
	protected void last() {
		Set<Hint> hints = Set.copyOf(this.pending);
		this.pending.removeAll(hints);
		if (hints.isEmpty()) {
			return;
		}
		try (Connection connection = this.connections.getConnection();
				var statement = connection.prepareStatement("select pg_notify(?, ? || unnest(cast(? as text[])))")) {
			statement.setString(1, this.channel);
			statement.setString(2, this.sender + " ");
			statement.setArray(3, connection.createArrayOf("text", hints.stream().map(Hint::text).toArray()));
			statement.execute();
		}
		catch (SQLException | RuntimeException ex) {
			this.logger.debug("Could not notify the other nodes; they will find the jobs by polling", ex);
		}
	}

}
