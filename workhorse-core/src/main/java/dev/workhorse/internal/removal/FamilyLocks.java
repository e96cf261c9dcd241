package dev.workhorse.internal.removal;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Types;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;

import dev.workhorse.internal.sql.SqlArrays;
import dev.workhorse.internal.sql.SqlStatement;
import dev.workhorse.internal.sql.SqlValues;
import dev.workhorse.internal.transaction.Session;

import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;

/**
 * Locks jobs whose personal data is about to be erased, together with the related jobs
 * that may have copied that data (such as children) and all rows that contain it. It
 * takes all locks or none, and waits for a locked job only after releasing all others.
 */
final class FamilyLocks {

	private static final SqlStatement FIND_FAMILY = SqlStatement.load(FamilyLocks.class, "find-family.sql");

	private static final SqlStatement FIND_QUOTING_ANCESTORS = SqlStatement.load(FamilyLocks.class,
			"find-quoting-ancestors.sql");

	private static final SqlStatement TRY_LOCK_JOB_DATA = SqlStatement.load(FamilyLocks.class, "try-lock-job-data.sql");

	private static final SqlStatement AWAIT_JOB_DATA = SqlStatement.load(FamilyLocks.class, "await-job-data.sql");

	private static final SqlStatement END_JOB_TRANSACTIONS = SqlStatement.load(FamilyLocks.class,
			"end-job-transactions.sql");

	/**
	 * How long an erasure waits for a handler's open transaction before it terminates
	 * that transaction.
	 */
	private static final Duration HANDLER_TRANSACTION_GRACE_PERIOD = Duration.ofSeconds(1);

	private final Session session;

	private final JobLocks jobLocks;

	FamilyLocks(Session session) {
		this.session = session;
		this.jobLocks = new JobLocks(session, false);
	}

	/**
	 * Lock the jobs, the related jobs that must be erased with them (such as children),
	 * and the rows that hold their data, until the session's transaction ends.
	 */
	Family lock(List<UUID> jobIds) {
		return this.session.allOrNothing(() -> {
			Family family = findFamily(jobIds);
			while (true) {
				if (this.jobLocks.lockAllOrAwaitHolder(family.withAncestors())
						&& lockDataRowsOrAwaitHolder(family.ids())) {
					// Read the related jobs again, because new ones, such as children,
					// may have been added before the locks were taken. No more can be
					// added now.
					Family current = findFamily(jobIds);
					if (current.equals(family)) {
						return family;
					}
					family = current;
				}
			}
		});
	}

	private boolean lockDataRowsOrAwaitHolder(List<UUID> family) {
		List<MapSqlParameterSource> busy = this.session.jdbc()
			.query(TRY_LOCK_JOB_DATA, idsParameter(family), FamilyLocks::lockedRowParameters);
		if (busy.isEmpty()) {
			return true;
		}
		MapSqlParameterSource row = busy.get(0);
		this.session.rollBackToSavepoint();
		try {
			this.session.withLockTimeout(HANDLER_TRANSACTION_GRACE_PERIOD,
					() -> executeAndCountRows(AWAIT_JOB_DATA, row));
		}
		catch (DataAccessException ex) {
			if (!Session.isLockTimeout(ex)) {
				throw ex;
			}
			this.session.rollBackToSavepoint();
			executeAndCountRows(END_JOB_TRANSACTIONS, row);
			executeAndCountRows(AWAIT_JOB_DATA, row);
		}
		return false;
	}

	private int executeAndCountRows(SqlStatement statement, MapSqlParameterSource values) {
		return this.session.jdbc().query(statement, values, (row, index) -> true).size();
	}

	private Family findFamily(List<UUID> jobIds) {
		List<UUID> ids = this.session.jdbc()
			.query(FIND_FAMILY, idsParameter(jobIds), (row, index) -> row.getObject("id", UUID.class));
		return new Family(ids,
				this.session.jdbc()
					.query(FIND_QUOTING_ANCESTORS, idsParameter(ids),
							(row, index) -> new Ancestor(row.getObject("id", UUID.class),
									Set.copyOf(SqlValues.texts(row, "child_names")))));
	}

	private static MapSqlParameterSource idsParameter(List<UUID> jobIds) {
		return new MapSqlParameterSource("ids", SqlArrays.uuid(jobIds));
	}

	private static MapSqlParameterSource lockedRowParameters(ResultSet row, int index) throws SQLException {
		return new MapSqlParameterSource("id", row.getObject("job_id", UUID.class))
			.addValue("event_id", row.getObject("event_id", UUID.class), Types.OTHER)
			.addValue("wait_name", row.getString("wait_name"), Types.VARCHAR);
	}

	/**
	 * The jobs that an erasure of personal data changes.
	 *
	 * @param ids the selected jobs, and the related jobs that may have copied their data
	 * @param ancestors the other jobs whose stored errors quote an error message of these
	 * jobs
	 */
	record Family(List<UUID> ids, List<Ancestor> ancestors) {

		List<UUID> withAncestors() {
			return Stream.concat(this.ids.stream(), this.ancestors.stream().map(Ancestor::id)).toList();
		}

	}

	/**
	 * A parent or higher ancestor that failed because of its children, and whose error
	 * quotes their messages.
	 *
	 * @param id the job
	 * @param childNames the names of the children whose quoted messages must be erased
	 */
	record Ancestor(UUID id, Set<String> childNames) {
	}

}
