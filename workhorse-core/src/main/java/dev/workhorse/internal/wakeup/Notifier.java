package dev.workhorse.internal.wakeup;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;

import dev.workhorse.internal.loop.Loop;
import dev.workhorse.internal.transaction.OwnConnections;

/**
 * Notifies other nodes of new work. It sends {@code NOTIFY} after the commit, on
 * Workhorse's own connection, because a notification inside the caller's transaction
 * would serialize commits. Equal hints are sent once.
 */
public final class Notifier extends Loop {

	private static final Duration COALESCE = Duration.ofMillis(5);

	private static final Duration UNTIL_WOKEN = Duration.ofMinutes(1);

	private final OwnConnections connections;

	/** Identifies this node at the start of each message. */
	final String sender = UUID.randomUUID().toString();

	private final Set<Message> pending = ConcurrentHashMap.newKeySet();

	Notifier(OwnConnections connections) {
		super("notifier");
		this.connections = connections;
	}

	void send(String channel, Hint hint) {
		if (this.pending.add(new Message(channel, hint))) {
			wake();
		}
	}

	@Override
	protected Duration round() {
		last();
		LockSupport.parkNanos(COALESCE.toNanos());
		return UNTIL_WOKEN;
	}

	@Override
	protected void last() {
		List<Message> hints = List.copyOf(this.pending);
		hints.forEach(this.pending::remove);
		if (hints.isEmpty()) {
			return;
		}
		try (Connection connection = this.connections.getConnection();
				var statement = connection
					.prepareStatement("select pg_notify(unnest(cast(? as text[])), unnest(cast(? as text[])))")) {
			statement.setArray(1, connection.createArrayOf("text", hints.stream().map(Message::channel).toArray()));
			statement.setArray(2, connection.createArrayOf("text",
					hints.stream().map((each) -> each.hint().message(this.sender)).toArray()));
			statement.execute();
		}
		catch (SQLException | RuntimeException ex) {
			this.logger.debug("Could not notify the other nodes; they will find the jobs by polling", ex);
		}
	}

	private record Message(String channel, Hint hint) {
	}

}
