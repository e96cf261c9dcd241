package dev.workhorse.internal.operations.attention;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;

import dev.workhorse.internal.sql.SqlStatement;
import dev.workhorse.internal.sql.SqlValues;
import dev.workhorse.internal.transaction.CallerTransaction;

import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;

/**
 * Names the jobs that were in two node crashes. One crash names none, because most nodes
 * die for other reasons. Even after two, a job may only have run on the same nodes as the
 * one that killed them, so this is a warning.
 */
final class CrashIssues {

	private static final SqlStatement FIND_CRASHED = SqlStatement.load(CrashIssues.class, "find-crashed.sql");

	private CrashIssues() {
	}

	static List<Finding> find(CallerTransaction transaction) {
		return transaction.queryMany(FIND_CRASHED,
				new MapSqlParameterSource("max_scanned", StoppedWork.MAX_SCANNED_JOBS), (row, index) -> read(row));
	}

	private static Finding read(ResultSet row) throws SQLException {
		long jobs = row.getLong("jobs");
		String queue = row.getString("queue");
		String type = row.getString("type");
		List<UUID> ids = SqlValues.ids(row, "job_ids");
		String named = ids.stream().map(UUID::toString).collect(Collectors.joining(", "))
				+ ((jobs > ids.size()) ? " and more" : "");
		String summary = "%s × %s %s in two node crashes".formatted(Finding.formatCount(jobs, false), type,
				(jobs == 1) ? "was" : "were");
		return Finding.warning(Kind.CRASHING, summary, NextStep.CRASHING.advice(named, queue))
			.affecting(jobs, false)
			.withQueueTypeAndStart(queue, type, null);
	}

}
