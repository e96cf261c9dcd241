package dev.workhorse.internal.operations.query;

import java.time.Instant;
import java.util.Optional;

import dev.workhorse.internal.api.PrintableText;
import dev.workhorse.internal.sql.SqlStatement;
import dev.workhorse.internal.sql.SqlValues;
import dev.workhorse.internal.transaction.CallerTransaction;
import dev.workhorse.operations.VacuumBlocker;

import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;

/**
 * Finds what prevents PostgreSQL's vacuum from removing dead rows, such as a long
 * transaction.
 */
public final class VacuumBlockers {

	private static final SqlStatement FIND_VACUUM_BLOCKER = SqlStatement.load(VacuumBlockers.class,
			"find-vacuum-blocker.sql");

	private static final SqlStatement MAY_READ_SESSIONS = SqlStatement.load(VacuumBlockers.class,
			"may-read-sessions.sql");

	private final CallerTransaction transaction;

	public VacuumBlockers(CallerTransaction transaction) {
		this.transaction = transaction;
	}

	/**
	 * Whether the database user may look at other sessions.
	 */
	public boolean mayReadSessions() {
		return this.transaction
			.query(MAY_READ_SESSIONS, new MapSqlParameterSource(), (row, index) -> row.getBoolean("allowed"))
			.get(0);
	}

	public Optional<VacuumBlocker> findOldest() {
		if (!mayReadSessions()) {
			return Optional.empty();
		}
		return this.transaction
			.<VacuumBlocker>query(FIND_VACUUM_BLOCKER, new MapSqlParameterSource(),
					(row, index) -> new Found(row.getString("kind"), PrintableText.of(row.getString("description")),
							SqlValues.instant(row, "since")))
			.stream()
			.findFirst();
	}

	private record Found(String kind, String description, Instant since) implements VacuumBlocker {
	}

}
