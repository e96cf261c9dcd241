package dev.workhorse.internal.operations.bulk;

import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;

import dev.workhorse.InvalidRequestException;
import dev.workhorse.internal.operations.recovery.Retries;
import dev.workhorse.internal.search.JobScanner;
import dev.workhorse.internal.sql.SqlArrays;
import dev.workhorse.internal.sql.SqlStatement;
import dev.workhorse.internal.transaction.CallerTransaction;
import dev.workhorse.operations.BulkAction;
import dev.workhorse.operations.BulkProgress;
import dev.workhorse.operations.JobSearch;

import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;

/**
 * Counts the jobs of a bulk action and stores their ids, so that the action reaches no
 * job that was accepted or began to match later.
 */
public final class BulkSelection {

	private static final SqlStatement CREATE_BULK_ACTION = SqlStatement.load(BulkSelection.class,
			"create-bulk-action.sql");

	private static final SqlStatement SELECT_BULK_JOBS = SqlStatement.load(BulkSelection.class, "select-bulk-jobs.sql")
		.plannedAnew();

	private static final SqlStatement FIND_BULK_FAMILIES = SqlStatement.load(BulkSelection.class,
			"find-bulk-families.sql");

	private static final SqlStatement COUNT_BULK_RELATIVES = SqlStatement.load(BulkSelection.class,
			"count-bulk-relatives.sql");

	private static final SqlStatement DISCARD_BULK_ACTION = SqlStatement.load(BulkSelection.class,
			"discard-bulk-action.sql");

	private static final String PREPARE = "prepare a bulk action";

	private final CallerTransaction transaction;

	private final JobScanner scanner;

	public BulkSelection(CallerTransaction transaction, JobScanner scanner) {
		this.transaction = transaction;
		this.scanner = scanner;
	}

	public BulkProgress prepare(BulkAction request, JobSearch search) {
		Instant runAt = request.runAt();
		if (runAt != null && !runAt.isAfter(this.transaction.execute((session) -> session.jdbc().now()))) {
			throw new InvalidRequestException("runAt", "in the future", runAt.toString());
		}
		PreparedAction action = new PreparedAction(UUID.randomUUID(), request.kind(), runAt, 0, 0, 0, 0);
		List<UUID> expired = this.transaction.write(PREPARE, CREATE_BULK_ACTION, action.values(),
				(row, index) -> row.getObject("id", UUID.class));
		expired.forEach(this::discard);
		JobScanner.Source source = (action.isOnDeadLetters()) ? JobScanner.Source.DEAD_LETTERS : JobScanner.Source.LIVE;
		this.scanner.forEachStep(search, source, (ids) -> select(action, ids));
		int retriedRelatives = (action.kind() == BulkAction.Kind.RETRY) ? countRetriedRelatives(action) : 0;
		return this.transaction
			.write(PREPARE, COUNT_BULK_RELATIVES, action.values().addValue("retried_relatives", retriedRelatives),
					PreparedAction::read)
			.get(0);
	}

	private void select(PreparedAction action, List<UUID> ids) {
		MapSqlParameterSource values = action.values().addValue("ids", SqlArrays.uuid(ids));
		this.transaction.write(PREPARE, (session) -> session.jdbc().update(SELECT_BULK_JOBS, values));
	}

	private int countRetriedRelatives(PreparedAction action) {
		List<UUID> selected = this.transaction.query(FIND_BULK_FAMILIES, action.values(),
				(row, index) -> row.getObject("job_id", UUID.class));
		Set<UUID> relatives = new HashSet<>();
		for (UUID jobId : selected) {
			if (!relatives.contains(jobId)) {
				relatives
					.addAll(this.transaction.execute((session) -> Retries.relatives(session.jdbc(), List.of(jobId))));
			}
		}
		selected.forEach(relatives::remove);
		return relatives.size();
	}

	public boolean discard(UUID actionId) {
		return this.transaction.change("discard a bulk action", DISCARD_BULK_ACTION,
				new MapSqlParameterSource("id", actionId));
	}

}
