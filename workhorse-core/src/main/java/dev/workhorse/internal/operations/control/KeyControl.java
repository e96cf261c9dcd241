package dev.workhorse.internal.operations.control;

import java.sql.Types;
import java.util.UUID;

import dev.workhorse.EnqueueKey;
import dev.workhorse.internal.key.KeyHasher;
import dev.workhorse.internal.key.KeySpace;
import dev.workhorse.internal.sql.AuditValues;
import dev.workhorse.internal.sql.SqlStatement;
import dev.workhorse.internal.transaction.CallerTransaction;
import dev.workhorse.operations.Audit;
import org.jspecify.annotations.Nullable;

/**
 * Releases a key for an operator, so that the next request with that key creates a new
 * job.
 */
public final class KeyControl {

	private static final SqlStatement RELEASE_KEY = SqlStatement.load(KeyControl.class, "release-key.sql");

	private final CallerTransaction transaction;

	private final KeyHasher hasher;

	public KeyControl(CallerTransaction transaction, KeyHasher hasher) {
		this.transaction = transaction;
		this.hasher = hasher;
	}

	/**
	 * Release a key. Pass either the job that owns the key, or the key itself.
	 */
	public boolean release(@Nullable UUID jobId, @Nullable EnqueueKey key, Audit audit) {
		byte[] hash = (key != null) ? this.hasher.digest(KeySpace.ENQUEUE, key).bytes() : null;
		return this.transaction.writeAndReportIfChanged("release a key", RELEASE_KEY,
				AuditValues.of(audit).addValue("id", jobId).addValue("key_hash", hash, Types.BINARY));
	}

}
