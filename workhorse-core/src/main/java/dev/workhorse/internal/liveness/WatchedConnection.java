package dev.workhorse.internal.liveness;

import java.time.Instant;

import org.jspecify.annotations.Nullable;

/**
 * Records what is known of the session behind one connection. It does not refer to the
 * connection, so that a discarded one can be collected.
 */
final class WatchedConnection {

	private final String url;

	private final int pid;

	/** The start of the server that has been seen to have the session. */
	private @Nullable Instant seenOnServer;

	private boolean checked;

	WatchedConnection(String url, int pid) {
		this.url = url;
		this.pid = pid;
	}

	boolean hasUrl(String other) {
		return this.url.equals(other);
	}

	/**
	 * Note whether a primary has the session.
	 */
	void check(ServerSessions sessions) {
		this.checked = true;
		if (this.seenOnServer == null && sessions.pids().contains(this.pid)) {
			this.seenOnServer = sessions.serverStart();
		}
	}

	/**
	 * Whether the session has been seen, and has gone since. Another server may have a
	 * session with the same process id.
	 */
	boolean hasGoneFrom(ServerSessions sessions) {
		return this.seenOnServer != null
				&& !(this.seenOnServer.equals(sessions.serverStart()) && sessions.pids().contains(this.pid));
	}

	/**
	 * Whether this is the first check, and it misses the session.
	 */
	boolean isNewAndMissingFrom(ServerSessions sessions) {
		return !this.checked && !sessions.pids().contains(this.pid);
	}

	/**
	 * Whether no check has found the session, as behind a pooler.
	 */
	boolean isInvisible() {
		return this.checked && this.seenOnServer == null;
	}

}
