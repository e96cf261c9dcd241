package dev.workhorse.internal.operations.control;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Types;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

import com.fasterxml.jackson.databind.JsonNode;
import dev.workhorse.InvalidRequestException;
import dev.workhorse.internal.api.Bounds;
import dev.workhorse.internal.json.LimitsJson;
import dev.workhorse.internal.sql.AuditValues;
import dev.workhorse.internal.sql.SqlArrays;
import dev.workhorse.internal.sql.SqlStatement;
import dev.workhorse.internal.transaction.CallerTransaction;
import dev.workhorse.internal.view.QueueTuning;
import dev.workhorse.internal.wakeup.WakeUps;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.QueueLimits;

import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;

/**
 * Reads and changes the queue limits that operators have overridden. Nodes pick up a
 * change at their next poll.
 */
public final class QueueOverrides {

	private static final SqlStatement FIND_QUEUE_LIMITS = SqlStatement.load(QueueOverrides.class,
			"find-queue-limits.sql");

	private static final SqlStatement OVERRIDE_QUEUE_LIMITS = SqlStatement.load(QueueOverrides.class,
			"override-queue-limits.sql");

	private static final SqlStatement LIST_OVERRIDDEN_QUEUES = SqlStatement.load(QueueOverrides.class,
			"list-overridden-queues.sql");

	private final CallerTransaction transaction;

	private final WakeUps wakeUps;

	public QueueOverrides(CallerTransaction transaction, WakeUps wakeUps) {
		this.transaction = transaction;
		this.wakeUps = wakeUps;
	}

	public QueueTuning find(String queue) {
		return find(Set.of(Bounds.name("queue", queue))).values().iterator().next();
	}

	public Map<String, QueueTuning> find(Set<String> queues) {
		Map<String, QueueTuning> found = new HashMap<>();
		this.transaction
			.query(FIND_QUEUE_LIMITS, new MapSqlParameterSource("queues", SqlArrays.text(queues)),
					(row, index) -> Map.entry(row.getString("queue"), Tuning.read(row)))
			.forEach((queue) -> found.put(queue.getKey(), queue.getValue()));
		return found;
	}

	public List<String> overriddenQueues() {
		return this.transaction.query(LIST_OVERRIDDEN_QUEUES, new MapSqlParameterSource(),
				(row, index) -> row.getString("queue"));
	}

	public boolean override(String queue, QueueLimits limits, Audit audit) {
		Integer perKey = limits.concurrencyPerKey();
		if (perKey != null && perKey > 1 && find(queue).isOrdered()) {
			throw new InvalidRequestException("concurrencyPerKey", "1 or unset in an ordered queue", perKey.toString());
		}
		String json = (limits.equals(QueueLimits.none())) ? null : LimitsJson.write(limits).toString();
		boolean changed = this.transaction.writeAndReportIfChanged("override the limits of a queue",
				OVERRIDE_QUEUE_LIMITS,
				AuditValues.of(audit)
					.addValue("queue", Bounds.name("queue", queue))
					.addValue("limits", json, Types.VARCHAR));
		this.transaction.afterCommit(this.wakeUps::revokeClaimsAhead);
		return changed;
	}

	/**
	 * The configured limits of a queue, and an operator's override of them.
	 *
	 * @param configured the limits from the configuration
	 * @param isOrdered whether the jobs of each concurrency key run one at a time, in
	 * order
	 * @param override the limits that an operator has set
	 * @param changes the latest overrides and resets, newest first
	 */
	private record Tuning(QueueLimits configured, boolean isOrdered, QueueLimits override,
			List<QueueTuning.Change> changes) implements QueueTuning {
		static Tuning read(ResultSet row) throws SQLException {
			JsonNode configured = LimitsJson.parse(row.getString("configured"));
			List<QueueTuning.Change> changes = new ArrayList<>();
			for (JsonNode change : LimitsJson.parse(row.getString("changes"))) {
				changes.add(new StoredChange(OffsetDateTime.parse(change.path("at").asText()).toInstant(),
						new Audit(change.path("by").asText(), change.path("reason").asText()),
						LimitsJson.read(change.path("limits"))));
			}
			return new Tuning(LimitsJson.read(configured), configured.path("ordered").asBoolean(),
					LimitsJson.read(LimitsJson.parse(row.getString("limits"))), List.copyOf(changes));
		}

		@Override
		public QueueLimits effective() {
			QueueLimits limits = this.override.orElse(this.configured);
			return (this.isOrdered) ? limits.withConcurrencyPerKey(1) : limits;
		}
	}

	/**
	 * One override or reset of a queue's limits by an operator.
	 *
	 * @param at the time of the change
	 * @param audit the actor and the reason
	 * @param limits the override after the change
	 */
	private record StoredChange(Instant at, Audit audit, QueueLimits limits) implements QueueTuning.Change {
	}

}
