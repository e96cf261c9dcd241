package dev.workhorse.internal.worker.poll;

import java.time.Duration;

import dev.workhorse.internal.loop.Loop;
import dev.workhorse.internal.sql.SchemaJdbc;
import dev.workhorse.internal.sql.SqlStatement;
import dev.workhorse.internal.sql.SqlValues;
import dev.workhorse.internal.wakeup.ScanHint;
import dev.workhorse.internal.wakeup.WakeUps;

import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;

/**
 * Creates a job for each subscriber of an event. Every node with a worker runs this loop,
 * whatever its queues and handlers, and skips events that another node has locked. Events
 * with a concurrency key are dispatched by one node at a time. The loop does not poll. It
 * is woken by notifications of new events, and by the {@link JobPromoter} when a poll
 * sees pending events.
 */
public final class EventDispatcher extends Loop {

	private static final SqlStatement DISPATCH_EVENTS = SqlStatement.load(EventDispatcher.class, "dispatch-events.sql");

	/**
	 * The maximum number of events that one statement turns into jobs. Together with
	 * {@link #MAX_SUBSCRIBERS_PER_DISPATCH}, it limits how many payloads the statement
	 * copies.
	 */
	private static final int MAX_EVENTS_PER_STATEMENT = 20;

	private static final int MAX_SUBSCRIBERS_PER_DISPATCH = 20;

	/**
	 * The wait of this loop when it has no work. It is long, because a new event wakes
	 * the loop.
	 */
	private static final Duration UNTIL_WOKEN = Duration.ofHours(1);

	private final SchemaJdbc jdbc;

	private final WakeUps wakeUps;

	public EventDispatcher(SchemaJdbc jdbc, WakeUps wakeUps) {
		super("event-dispatcher");
		this.jdbc = jdbc;
		this.wakeUps = wakeUps;
	}

	public void onEvent() {
		wake();
	}

	@Override
	protected Duration round() {
		MapSqlParameterSource values = new MapSqlParameterSource("max_events", MAX_EVENTS_PER_STATEMENT)
			.addValue("max_subscribers", MAX_SUBSCRIBERS_PER_DISPATCH);
		return this.jdbc.queryOne(DISPATCH_EVENTS, values, (row, index) -> {
			Duration dueFor = Duration.ofMillis(row.getLong("due_for_ms"));
			ScanHint hint = ScanHint.ofNewJobs(Duration.ZERO).agedBy(dueFor);
			SqlValues.texts(row, "queues").forEach((queue) -> this.wakeUps.jobsReadyForAllNodes(queue, hint));
			if (row.getBoolean("awaited")) {
				this.wakeUps.wakePromoterAfter(Duration.ZERO);
			}
			return (row.getBoolean("unfinished") || row.getInt("events") == MAX_EVENTS_PER_STATEMENT) ? Duration.ZERO
					: UNTIL_WOKEN;
		});
	}

}
