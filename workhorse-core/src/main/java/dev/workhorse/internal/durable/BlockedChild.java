package dev.workhorse.internal.durable;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.UUID;

import dev.workhorse.handler.PermanentFailureException;

/**
 * A child that cannot start while its parent, or an ancestor, owns the child's
 * concurrency key in an ordered queue.
 *
 * @param name the name of the child
 * @param queue the ordered queue
 * @param keyOwnerId the job that owns the key
 * @param keyOwnerWaits whether the key owner cannot end before the child does
 */
record BlockedChild(String name, String queue, UUID keyOwnerId, boolean keyOwnerWaits) {

	/**
	 * How long to wait before checking again whether the ancestor that holds the child's
	 * concurrency key now waits for the child, which would be a deadlock.
	 */
	static final Duration DEADLOCK_RECHECK_DELAY = Duration.ofSeconds(10);

	static BlockedChild read(ResultSet row, int index) throws SQLException {
		return new BlockedChild(row.getString("child_name"), row.getString("queue"),
				row.getObject("holder_id", UUID.class), row.getBoolean("waits"));
	}

	void throwIfDeadlocked() {
		if (this.keyOwnerWaits) {
			throw new PermanentFailureException(("Cannot wait for child '%s': it cannot start until job %s ends, which "
					+ "holds its concurrency key in the ordered queue '%s'; give the child another key or queue, "
					+ "or do not wait for it")
				.formatted(this.name, this.keyOwnerId, this.queue));
		}
	}

}
