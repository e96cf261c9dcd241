package dev.workhorse.internal.operations.capacity;

import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

import dev.workhorse.internal.operations.control.QueueOverrides;
import dev.workhorse.internal.sql.SqlArrays;
import dev.workhorse.internal.sql.SqlStatement;
import dev.workhorse.internal.transaction.CallerTransaction;
import dev.workhorse.internal.view.QueueTuning;

import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;

/**
 * Reads the slots and limits of any number of queues in two statements.
 */
public final class QueueCapacities {

	private static final SqlStatement COUNT_SLOTS = SqlStatement.load(QueueCapacities.class, "count-slots.sql");

	private final CallerTransaction transaction;

	private final QueueOverrides overrides;

	public QueueCapacities(CallerTransaction transaction, QueueOverrides overrides) {
		this.transaction = transaction;
		this.overrides = overrides;
	}

	/**
	 * Return an entry for each queue, even if no node serves it.
	 */
	public Map<String, QueueCapacity> find(Set<String> queues) {
		Map<String, QueueTuning> limits = this.overrides.find(queues);
		MapSqlParameterSource values = new MapSqlParameterSource("queues", SqlArrays.text(queues));
		return this.transaction.queryMany(COUNT_SLOTS, values, (row, index) -> {
			String queue = row.getString("queue");
			return Map.entry(queue, new QueueCapacity(row.getLong("busy"), row.getLong("total"),
					row.getBoolean("runs_batches"), Objects.requireNonNull(limits.get(queue))));
		}).stream().collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
	}

	/**
	 * Return only the limits of each queue, which takes one statement.
	 */
	public Map<String, QueueTuning> limits(Set<String> queues) {
		return this.overrides.find(queues);
	}

	/**
	 * Return the database's time, against which the wait of a queue's jobs is measured.
	 */
	public Instant now() {
		return this.transaction.execute((session) -> session.jdbc().now());
	}

}
