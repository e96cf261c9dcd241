package dev.workhorse.internal.operations.control;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

import dev.workhorse.internal.accept.KeyLookup;
import dev.workhorse.internal.accept.KeyedJobs;
import dev.workhorse.internal.removal.JobLocks;
import dev.workhorse.internal.removal.JobRemoval;
import dev.workhorse.internal.removal.JobRemoval.Cancellation;
import dev.workhorse.internal.sql.AuditValues;
import dev.workhorse.internal.sql.SqlStatement;
import dev.workhorse.internal.transaction.CallerTransaction;
import dev.workhorse.internal.transaction.Session;
import dev.workhorse.internal.wakeup.WakeUps;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.CancelOutcome;

import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;

/**
 * Finds and cancels the unfinished jobs of a dedupe key.
 */
public final class KeyedJobControl implements KeyedJobs {

	private static final SqlStatement FIND_UNFINISHED_OF_KEY = SqlStatement.load(KeyedJobControl.class,
			"find-unfinished-of-key.sql");

	private final CallerTransaction transaction;

	private final JobControl control;

	public KeyedJobControl(CallerTransaction transaction, WakeUps wakeUps) {
		this.transaction = transaction;
		this.control = new JobControl(transaction, wakeUps);
	}

	@Override
	public Optional<UUID> findNewest(KeyLookup key) {
		return this.transaction.execute((session) -> findNewestFirst(session, key)).stream().findFirst();
	}

	@Override
	public CancelOutcome cancel(KeyLookup key, Audit audit) {
		String details = AuditValues.json(audit).put("interrupt", false).toString();
		Map<UUID, Cancellation> cancellations = this.transaction.write("cancel a job", (session) -> {
			session.begin();
			JobRemoval removal = new JobRemoval(session.jdbc(), details);
			Map<UUID, Cancellation> cancelled = new HashMap<>();
			lockNewestFirst(session, key).forEach((jobId) -> cancelled.put(jobId, removal.cancel(jobId)));
			return cancelled;
		});
		cancellations.forEach((jobId, cancellation) -> this.control.tellWorkers(jobId, cancellation, false));
		List<CancelOutcome> outcomes = cancellations.values().stream().map(Cancellation::outcome).toList();
		if (outcomes.isEmpty()) {
			return CancelOutcome.NOT_FOUND;
		}
		return (outcomes.contains(CancelOutcome.REQUESTED)) ? CancelOutcome.REQUESTED : CancelOutcome.CANCELLED;
	}

	// Until its holder is locked, a key can pass to another job. So look again after
	// each lock.
	private static List<UUID> lockNewestFirst(Session session, KeyLookup key) {
		List<UUID> locked = List.of();
		List<UUID> found = findNewestFirst(session, key);
		while (!found.isEmpty() && !found.equals(locked)) {
			new JobLocks(session, false).lockOne(found.get(0));
			locked = found;
			found = findNewestFirst(session, key);
		}
		return found;
	}

	private static List<UUID> findNewestFirst(Session session, KeyLookup key) {
		MapSqlParameterSource values = new MapSqlParameterSource("key_hash", key.digest().bytes());
		return session.jdbc().query(FIND_UNFINISHED_OF_KEY, values, (row, index) -> {
			UUID jobId = row.getObject("id", UUID.class);
			String owner = row.getString("customer");
			if (owner != null && key.customer() != null && !owner.equals(key.customer())) {
				throw key.conflictWith(jobId);
			}
			return jobId;
		});
	}

}
