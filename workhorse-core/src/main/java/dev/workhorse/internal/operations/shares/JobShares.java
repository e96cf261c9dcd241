package dev.workhorse.internal.operations.shares;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import dev.workhorse.internal.sql.SqlArrays;
import dev.workhorse.internal.sql.SqlStatement;
import dev.workhorse.internal.transaction.CallerTransaction;
import dev.workhorse.internal.view.ErrorGroup;
import dev.workhorse.internal.view.UnhandledType;
import org.jspecify.annotations.Nullable;

import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;

/**
 * Reads the shares of one job store. Each call takes one statement.
 */
public final class JobShares {

	private static final SqlStatement FIND_QUEUE_SHARES = SqlStatement.load(JobShares.class, "find-queue-shares.sql");

	private static final SqlStatement FIND_RUNNING_SHARES = SqlStatement.load(JobShares.class,
			"find-running-shares.sql");

	private static final SqlStatement FIND_FAILURE_SHARES = SqlStatement.load(JobShares.class,
			"find-failure-shares.sql");

	private static final SqlStatement FIND_SLOW_FAILURE_SHARES = SqlStatement.load(JobShares.class,
			"find-slow-failure-shares.sql");

	private static final int MAX_SHARES = 5;

	/** The sample of a backlog: four fifths are its oldest jobs, the rest its newest. */
	private static final int MAX_JOBS_OF_A_QUEUE = 5_000;

	private static final int MIN_JOBS_OF_A_QUEUE = 25;

	/** With over five queues, their samples shrink to this total. */
	private static final int MAX_JOBS_OF_ALL_QUEUES = 25_000;

	/** Failures are sampled among this many retrying jobs. */
	private static final int MAX_RETRYING_JOBS_SCANNED = 10_000;

	/** Failures are sampled among this many of the latest dead letters. */
	private static final int MAX_DEAD_LETTERS_SCANNED = 500;

	/** The sample of a type's failures: its newest jobs, with three failures each. */
	private static final int MAX_FAILING_JOBS_OF_A_TYPE = 100;

	/** The sample of slow failures: this many retrying jobs, and as many dead letters. */
	private static final int MAX_FAILING_JOBS_OF_A_QUEUE = 200;

	private final CallerTransaction transaction;

	public JobShares(CallerTransaction transaction) {
		this.transaction = transaction;
	}

	/**
	 * Return an entry for each queue. The more queues you give, the smaller their
	 * samples.
	 */
	public Map<String, QueueShares> ofQueues(Collection<String> queues) {
		return ofQueues(queues, List.of());
	}

	public Map<String, QueueShares> ofQueues(Collection<String> queues, List<UnhandledType> ignored) {
		if (queues.isEmpty()) {
			return Map.of();
		}
		int size = Math.max(MIN_JOBS_OF_A_QUEUE, Math.min(MAX_JOBS_OF_A_QUEUE, MAX_JOBS_OF_ALL_QUEUES / queues.size()));
		int newest = size / 5;
		Map<String, Shares> found = read(FIND_QUEUE_SHARES,
				new MapSqlParameterSource("queues", SqlArrays.text(queues))
					.addValue("ignored_queues", SqlArrays.of("text", ignored, UnhandledType::queue))
					.addValue("ignored_types", SqlArrays.of("text", ignored, UnhandledType::type))
					.addValue("max_first", size - newest)
					.addValue("max_last", newest));
		Map<String, QueueShares> shares = new HashMap<>();
		queues.forEach((queue) -> shares.put(queue, new QueueShares(found.getOrDefault("ready " + queue, Shares.NONE),
				found.getOrDefault("running " + queue, Shares.NONE))));
		return shares;
	}

	public Shares ofRunningJobs(List<UUID> ids) {
		return read(FIND_RUNNING_SHARES, new MapSqlParameterSource("ids", SqlArrays.uuid(ids))).getOrDefault("",
				Shares.NONE);
	}

	/**
	 * Return the shares of each group's latest failures, in the order of the groups.
	 * @param dead whether the groups have dead letters instead of retrying jobs
	 */
	public List<Shares> ofFailures(List<ErrorGroup> groups, boolean dead) {
		if (groups.isEmpty()) {
			return List.of();
		}
		Map<String, Shares> found = read(FIND_FAILURE_SHARES,
				new MapSqlParameterSource("types", SqlArrays.of("text", groups, ErrorGroup::type))
					.addValue("dead", dead)
					.addValue("max_scanned", (dead) ? MAX_DEAD_LETTERS_SCANNED : MAX_RETRYING_JOBS_SCANNED)
					.addValue("max_jobs", MAX_FAILING_JOBS_OF_A_TYPE));
		return groups.stream()
			.map((group) -> found.getOrDefault(group.type() + " " + group.errorName(), Shares.NONE))
			.toList();
	}

	/**
	 * Return the shares of the slow failures, such as timeouts, for each queue in which
	 * they take most of the slots.
	 */
	public Map<String, Shares> ofSlowFailures(Collection<String> queues, Duration minDuration) {
		if (queues.isEmpty()) {
			return Map.of();
		}
		return read(FIND_SLOW_FAILURE_SHARES,
				new MapSqlParameterSource("queues", SqlArrays.text(queues))
					.addValue("min_duration_ms", minDuration.toMillis())
					.addValue("max_scanned", MAX_RETRYING_JOBS_SCANNED)
					.addValue("max_jobs", MAX_FAILING_JOBS_OF_A_QUEUE));
	}

	private Map<String, Shares> read(SqlStatement statement, MapSqlParameterSource values) {
		return this.transaction.queryMany(statement, values.addValue("max_shares", MAX_SHARES), Row::read)
			.stream()
			.collect(Collectors.groupingBy(Row::subject,
					Collectors.collectingAndThen(Collectors.toList(), JobShares::combine)));
	}

	private static Shares combine(List<Row> rows) {
		Row type = withDimension(rows, "type").findFirst().orElseThrow();
		Row key = withDimension(rows, "key").findFirst().orElseThrow();
		return new Shares(type.total(), type.capped(), shares(rows, "type"), shares(rows, "key"), shares(rows, "node"),
				type.names(), key.names(), key.named());
	}

	private static List<Share> shares(List<Row> rows, String dimension) {
		return withDimension(rows, dimension).map(Row::share).filter(Objects::nonNull).toList();
	}

	private static Stream<Row> withDimension(List<Row> rows, String dimension) {
		return rows.stream().filter((row) -> row.dimension().equals(dimension));
	}

	private record Row(String subject, String dimension, @Nullable Share share, long total, long named, long names,
			boolean capped) {

		static Row read(ResultSet row, int index) throws SQLException {
			String name = row.getString("name");
			Share share = (name != null)
					? new Share(name, row.getLong("jobs"), row.getObject("job_id", UUID.class), row.getString("queue"))
					: null;
			return new Row(row.getString("subject"), row.getString("dimension"), share, row.getLong("total"),
					row.getLong("named"), row.getLong("names"), row.getBoolean("capped"));
		}

	}

}
