package dev.workhorse.internal.operations.query;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;

import dev.workhorse.InvalidRequestException;
import dev.workhorse.internal.api.Bounds;
import dev.workhorse.internal.job.BatchScan;
import dev.workhorse.internal.json.HeapShare;
import dev.workhorse.internal.sql.SqlArrays;
import dev.workhorse.internal.sql.SqlStatement;
import dev.workhorse.internal.sql.SqlValues;
import dev.workhorse.internal.transaction.CallerTransaction;
import dev.workhorse.internal.view.HeldStep;
import dev.workhorse.internal.view.QueueTuning;
import dev.workhorse.internal.view.ReachedLimit;
import dev.workhorse.operations.JobHold;
import dev.workhorse.operations.QueueLimits;
import org.jspecify.annotations.Nullable;

import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;

/**
 * Finds the reasons why jobs are not running, such as a pause or a reached limit. It
 * needs at most three statements for any set of jobs.
 */
public final class BlockedReasons {

	/** After this many failed attempts or postponements, a job needs attention. */
	public static final int ATTEMPTS_NEEDING_ATTENTION = 3;

	/**
	 * Lists the reasons why jobs are not running, other than the limits of their queue.
	 */
	private static final SqlStatement FIND_HOLDS = SqlStatement.load(BlockedReasons.class, "find-holds.sql");

	private static final SqlStatement FIND_REACHED_LIMITS = SqlStatement.load(BlockedReasons.class,
			"find-reached-limits.sql");

	private final CallerTransaction transaction;

	private final Function<Set<String>, Map<String, QueueTuning>> limits;

	public BlockedReasons(CallerTransaction transaction, Function<Set<String>, Map<String, QueueTuning>> limits) {
		this.transaction = transaction;
		this.limits = limits;
	}

	public Map<UUID, List<JobHold>> find(Collection<UUID> jobIds) {
		if (jobIds.size() > Bounds.MAX_PAGE) {
			throw new InvalidRequestException("jobIds", "at most %d ids in one call".formatted(Bounds.MAX_PAGE),
					String.valueOf(jobIds.size()));
		}
		Map<UUID, List<JobHold>> reasons = new LinkedHashMap<>();
		jobIds.forEach((id) -> reasons.put(id, new ArrayList<>()));
		for (Row row : (reasons.isEmpty()) ? List.<Row>of() : readReasonRows(reasons.keySet())) {
			if (row.reason() != null) {
				reasons.computeIfAbsent(row.blockedJobId(), (id) -> new ArrayList<>()).add(row.reason());
			}
		}
		reasons.replaceAll((id, found) -> List.copyOf(found));
		return reasons;
	}

	private List<Row> readReasonRows(Set<UUID> jobIds) {
		MapSqlParameterSource values = new MapSqlParameterSource("ids", SqlArrays.uuid(jobIds))
			.addValue("max_scanned", ListedRow.MAX_SCANNED_ROWS)
			.addValue("max_filter_bytes", HeapShare.MAX_PAGE_BYTES / jobIds.size())
			.addValue("max_batch_candidates", BatchScan.MAX_CANDIDATES);
		List<Row> rows = new ArrayList<>(this.transaction.queryMany(FIND_HOLDS, values,
				(row, index) -> Row.read(row, row.getBoolean("ready"), null)));
		Set<String> queues = rows.stream().filter(Row::ready).map(Row::queue).collect(Collectors.toSet());
		if (!queues.isEmpty()) {
			addLimits(values, this.limits.apply(queues));
			rows.addAll(this.transaction.queryMany(FIND_REACHED_LIMITS, values,
					(row, index) -> Row.read(row, true, readLimit(row))));
		}
		return rows;
	}

	private static ReachedLimit readLimit(ResultSet row) throws SQLException {
		Long period = row.getObject("period_ms", Long.class);
		return new ReachedLimit((period != null) ? Duration.ofMillis(period) : null, row.getString("overridden_by"),
				SqlValues.instantOrNull(row, "overridden_until"));
	}

	private static void addLimits(MapSqlParameterSource values, Map<String, QueueTuning> queues) {
		List<QueueLimits> limits = queues.values().stream().map(QueueTuning::effective).toList();
		values.addValue("queues", SqlArrays.text(queues.keySet()))
			.addValue("ordered", SqlArrays.of("boolean", queues.values(), QueueTuning::isOrdered))
			.addValue("concurrency", SqlArrays.of("integer", limits, QueueLimits::concurrency))
			.addValue("total", SqlArrays.of("integer", limits, QueueLimits::totalConcurrency))
			.addValue("per_key", SqlArrays.of("integer", limits, QueueLimits::concurrencyPerKey))
			.addValue("starts", SqlArrays.of("integer", limits, (limit) -> startsPerPeriod(limit.rate())))
			.addValue("period_ms", SqlArrays.of("bigint", limits, (limit) -> periodMillis(limit.rate())))
			.addValue("key_starts", SqlArrays.of("integer", limits, (limit) -> startsPerPeriod(limit.ratePerKey())))
			.addValue("key_period_ms", SqlArrays.of("bigint", limits, (limit) -> periodMillis(limit.ratePerKey())));
	}

	private static @Nullable Integer startsPerPeriod(QueueLimits.@Nullable Rate rate) {
		return (rate != null) ? rate.starts() : null;
	}

	private static @Nullable Long periodMillis(QueueLimits.@Nullable Rate rate) {
		return (rate != null) ? rate.period().toMillis() : null;
	}

	/**
	 * A job that is not running, with one reason why, or {@code null} if none was found.
	 */
	private record Row(UUID blockedJobId, String queue, boolean ready, @Nullable JobHold reason) {

		static Row read(ResultSet row, boolean ready, @Nullable ReachedLimit limit) throws SQLException {
			return new Row(row.getObject("held_id", UUID.class), row.getString("queue"), ready,
					(row.getString("kind") != null) ? Hold.read(row, limit) : null);
		}

	}

	private record Hold(String kind, String queue, @Nullable String name, @Nullable String filter,
			@Nullable String concurrencyKey, @Nullable Integer limit, @Nullable UUID jobId, @Nullable Instant until,
			@Nullable Long count, @Nullable Long total, boolean isGroup, boolean isCapped,
			@Nullable ReachedLimit reachedLimit,
			@Nullable HeldStep heldStep) implements JobHold, ReachedLimit.Source, HeldStep.Source {

		static Hold read(ResultSet row, @Nullable ReachedLimit limit) throws SQLException {
			return new Hold(row.getString("kind"), row.getString("queue"), row.getString("name"),
					row.getString("filter"), row.getString("concurrency_key"), row.getObject("max", Integer.class),
					row.getObject("job_id", UUID.class), SqlValues.instantOrNull(row, "until"),
					row.getObject("count", Long.class), row.getObject("total", Long.class), row.getBoolean("is_group"),
					row.getBoolean("capped"), limit,
					("held".equals(row.getString("kind"))) ? HeldStep.read(row) : null);
		}

	}

}
