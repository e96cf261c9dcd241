package dev.workhorse.internal.operations.bulk;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;

import dev.workhorse.internal.operations.recovery.Retries;
import dev.workhorse.internal.sql.SchemaJdbc;
import dev.workhorse.internal.transaction.Session;

/**
 * Retries dead letters under their existing ids, together with related jobs, such as
 * parents and dependents, that failed with them.
 *
 * @param retries changes the jobs
 */
record BulkRetry(Retries retries) implements BulkOperation {

	@Override
	public Effect effect() {
		return Effect.RECOVERS;
	}

	@Override
	public Changes apply(Session session, Slice slice) {
		Retries.SliceResult result = this.retries.retrySlice(session, slice.ids(),
				this.retries.request(slice.requestId(), slice.audit()));
		Set<UUID> applied = new HashSet<>(result.retried());
		applied.addAll(result.repeated());
		applied.retainAll(Set.copyOf(slice.ids()));
		return new Changes(applied.size(), result.retried().size());
	}

	@Override
	public List<UUID> relatedDeadLetters(SchemaJdbc jdbc, List<UUID> jobIds) {
		return Retries.relatedDeadLetters(jdbc, jobIds);
	}

}
