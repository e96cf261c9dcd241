package dev.workhorse.internal.operations.shares;

import java.util.List;

import dev.workhorse.internal.sql.SqlStatement;
import dev.workhorse.internal.sql.SqlValues;
import dev.workhorse.internal.transaction.CallerTransaction;
import dev.workhorse.operations.Excerpt;

import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;

/**
 * Finds the queues in which a concurrency key must be paused to stop its jobs, and what
 * such pauses would miss.
 */
public final class KeyQueues {

	private static final SqlStatement LIST_KEY_QUEUES = SqlStatement.load(KeyQueues.class, "list-key-queues.sql");

	/** As many as operators can have pauses of keys. */
	private static final int MAX_QUEUES = 1_000;

	private static final int MAX_JOBS_OF_A_SAMPLE = 2_000;

	private final CallerTransaction transaction;

	public KeyQueues(CallerTransaction transaction) {
		this.transaction = transaction;
	}

	/**
	 * List the queues. They are the same for every key, because its next job may go into
	 * any of them.
	 */
	public Excerpt<KeyQueue> list() {
		List<KeyQueue> queues = this.transaction.queryMany(LIST_KEY_QUEUES,
				new MapSqlParameterSource("max_queues", MAX_QUEUES + 1).addValue("max_jobs", MAX_JOBS_OF_A_SAMPLE),
				(row, index) -> new KeyQueue(row.getString("queue"), SqlValues.texts(row, "types_without_key")));
		return new Excerpt<>(queues.stream().limit(MAX_QUEUES).toList(), queues.size() > MAX_QUEUES);
	}

	/**
	 * A queue in which to pause a key.
	 *
	 * @param queue its name
	 * @param typesWithoutKey the types of the sampled jobs that no such pause would stop
	 */
	public record KeyQueue(String queue, List<String> typesWithoutKey) {
	}

}
