package dev.workhorse.internal.worker.claim;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;

import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.internal.job.BatchScan;
import dev.workhorse.internal.job.RunOptions;
import dev.workhorse.internal.sql.SchemaJdbc;
import dev.workhorse.internal.sql.SqlArrays;
import dev.workhorse.internal.sql.SqlStatement;
import dev.workhorse.internal.worker.attempt.Attempt;

import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;

/**
 * The ready jobs of one type at the front of a queue.
 *
 * @param maxSizes the largest batch that each of them may join, in the order of claims
 * @param longestWait how long the oldest has been due
 * @param cutShort whether the search stopped early in a backlog of other types
 */
record BatchCandidates(List<Integer> maxSizes, Duration longestWait, boolean cutShort) {

	private static final SqlStatement FIND_BATCH_CANDIDATES = SqlStatement.load(BatchCandidates.class,
			"find-batch-candidates.sql");

	/**
	 * Find enough candidates for one batch.
	 * @param types all job types of this node
	 */
	static BatchCandidates find(SchemaJdbc jdbc, String queue, Collection<String> types, HandlerDefinition handler) {
		MapSqlParameterSource values = new MapSqlParameterSource("queue", queue)
			.addValue("types", SqlArrays.text(types))
			.addValue("type", handler.type())
			.addValue("max_jobs", Objects.requireNonNull(handler.batching()).size())
			.addValue("looked", BatchScan.MAX_CANDIDATES);
		return jdbc.extract(FIND_BATCH_CANDIDATES, values, (rows) -> read(rows, handler));
	}

	private static BatchCandidates read(ResultSet rows, HandlerDefinition handler) throws SQLException {
		List<Integer> maxSizes = new ArrayList<>();
		long longestWait = 0;
		while (rows.next()) {
			if (!rows.getBoolean("matches")) {
				return new BatchCandidates(maxSizes, Duration.ofMillis(longestWait), true);
			}
			String options = rows.getString("options");
			int maxAttempts = (options != null) ? Attempt.maxAttempts(handler, RunOptions.parse(options))
					: Integer.MAX_VALUE;
			maxSizes.add(Batch.maxBatchSizeFor(handler, rows.getInt("attempt"), maxAttempts, rows.getInt("crashes")));
			longestWait = Math.max(longestWait, rows.getLong("overdue_ms"));
		}
		return new BatchCandidates(maxSizes, Duration.ofMillis(longestWait), false);
	}

	/**
	 * Count the candidates that can join a batch, up to the first that cannot.
	 */
	int countThatFit(Batch batch) {
		int size = batch.attempts().size();
		int limit = size + batch.freeCapacity();
		int count = 0;
		for (int maxSize : this.maxSizes) {
			limit = Math.min(limit, maxSize);
			if (size + count >= limit) {
				break;
			}
			count++;
		}
		return count;
	}

}
