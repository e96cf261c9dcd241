package dev.workhorse.internal.activity;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

import dev.workhorse.internal.history.HistoryWriter;
import dev.workhorse.internal.loop.Loop;
import dev.workhorse.internal.sql.SchemaJdbc;
import dev.workhorse.internal.sql.SqlArrays;
import dev.workhorse.internal.sql.SqlStatement;
import dev.workhorse.internal.sql.SqlValues;
import dev.workhorse.internal.transaction.CallerTransaction;
import dev.workhorse.internal.view.JobActivity;
import dev.workhorse.observation.WorkhorseListener;
import dev.workhorse.observation.WorkhorseListener.AttemptEnded;
import dev.workhorse.observation.WorkhorseListener.AttemptStarted;
import dev.workhorse.observation.WorkhorseListener.EnqueueDecided;
import org.jspecify.annotations.Nullable;

import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;

/**
 * Counts the requests and attempts on this node, and adds these counts to the totals in
 * the database once a minute. Also reads the totals of the last hour.
 */
public final class PostgresActivity extends Loop implements WorkhorseListener {

	private static final SqlStatement ADD_ACTIVITY = SqlStatement.load(PostgresActivity.class, "add-activity.sql");

	private static final SqlStatement FIND_ACTIVITY = SqlStatement.load(PostgresActivity.class, "find-activity.sql");

	private static final long MINUTE_MILLIS = 60_000;

	/**
	 * The max number of counters in memory. Beyond it, new queues are counted under the
	 * name "other" until the counts are stored.
	 */
	private static final int MAX_COUNTERS = 20_000;

	private final SchemaJdbc jdbc;

	private final CallerTransaction transaction;

	private final HistoryWriter history;

	/**
	 * The counts of this node that are not stored yet.
	 */
	private final Map<Counter, Long> counts = new ConcurrentHashMap<>();

	/**
	 * Create the background loop that stores this node's counts once a minute.
	 * @param jdbc stores the counts
	 * @param transaction reads the counts for callers
	 * @param history keeps further counts for the job history, and is flushed whenever
	 * this loop stores its own
	 */
	public PostgresActivity(SchemaJdbc jdbc, CallerTransaction transaction, HistoryWriter history) {
		super("activity");
		this.jdbc = jdbc;
		this.transaction = transaction;
		this.history = history;
	}

	@Override
	public void onEnqueue(EnqueueDecided decided) {
		add(new Counter(decided.queue(), "request." + decided.mode().label() + "." + decided.outcome().label()), 1);
	}

	@Override
	public void onInvoke(EnqueueDecided decided) {
		onEnqueue(decided);
	}

	@Override
	public void onAttemptStart(AttemptStarted started) {
		add(new Counter(started.queue(), "waited." + bucketUpperBoundMillis(started.waited())), 1);
		add(new Counter(started.queue(), ActivityReader.LONGEST_WAIT_COUNTER_KIND),
				Math.max(1, started.waited().toMillis()));
	}

	@Override
	public void onAttemptEnd(AttemptEnded ended) {
		add(new Counter(ended.queue(), "attempt." + ended.outcome().label()), 1);
	}

	/**
	 * Return the upper bound, in milliseconds, of the histogram bucket for a wait. The
	 * bounds grow by a factor of the square root of two.
	 */
	static long bucketUpperBoundMillis(Duration waited) {
		double millis = Math.max(1, waited.toMillis());
		return Math.round(Math.pow(2, Math.ceil(2 * Math.log(millis) / Math.log(2)) / 2));
	}

	private void add(Counter counter, long more) {
		boolean fits = this.counts.size() < MAX_COUNTERS || this.counts.containsKey(counter);
		this.counts.merge((fits) ? counter : new Counter("other", counter.kind()), more,
				(counter.isMaximum()) ? Long::max : Long::sum);
	}

	@Override
	public void start() {
		start(untilMinuteIsOver());
	}

	@Override
	protected Duration round() {
		store();
		return untilMinuteIsOver();
	}

	@Override
	protected void last() {
		store();
	}

	private static Duration untilMinuteIsOver() {
		return Duration.ofMillis(MINUTE_MILLIS - System.currentTimeMillis() % MINUTE_MILLIS);
	}

	/**
	 * Store the counts since the last call. If that fails, the counts are kept for the
	 * next call.
	 */
	void store() {
		this.history.store();
		Map<Counter, Long> taken = Map.copyOf(this.counts);
		if (taken.isEmpty()) {
			return;
		}
		this.jdbc.update(ADD_ACTIVITY,
				new MapSqlParameterSource().addValue("queues", SqlArrays.of("text", taken.keySet(), Counter::queue))
					.addValue("kinds", SqlArrays.of("text", taken.keySet(), Counter::kind))
					.addValue("maximum_kind", ActivityReader.LONGEST_WAIT_COUNTER_KIND)
					.addValue("counts", SqlArrays.bigint(taken.values())));
		taken.forEach((counter, count) -> this.counts.computeIfPresent(counter,
				(same, now) -> counter.remainder(now, count)));
	}

	/**
	 * Read the activity of the last hour. Counts that this node has not stored yet are
	 * added to the current minute.
	 */
	public JobActivity lastHour() {
		return this.transaction
			.execute((session) -> session.jdbc().extract(FIND_ACTIVITY, new MapSqlParameterSource(), this::read));
	}

	private JobActivity read(ResultSet rows) throws SQLException {
		ActivityReader reader = new ActivityReader();
		// The query returns at least one row, even for an hour without activity.
		rows.next();
		Instant began = SqlValues.instant(rows, "began");
		do {
			if (rows.getString("kind") != null) {
				reader.add(rows.getInt("minute_no"), rows.getString("queue"), rows.getString("kind"),
						rows.getLong("count"));
			}
		}
		while (rows.next());
		this.counts
			.forEach((counter, count) -> reader.add(JobActivity.MINUTES, counter.queue(), counter.kind(), count));
		return reader.since(began);
	}

	/**
	 * Identifies a counter.
	 *
	 * @param queue the queue
	 * @param kind {@code request.<mode>.<outcome>}, {@code waited.<milliseconds>} or
	 * {@code attempt.<end>}
	 */
	record Counter(String queue, String kind) {

		boolean isMaximum() {
			return this.kind.equals(ActivityReader.LONGEST_WAIT_COUNTER_KIND);
		}

		/**
		 * Return the part of a counter's value that is not stored yet, or {@code null} if
		 * all of it is stored.
		 */
		@Nullable Long remainder(long now, long stored) {
			if (now <= stored) {
				return null;
			}
			return (isMaximum()) ? now : now - stored;
		}

	}

}
