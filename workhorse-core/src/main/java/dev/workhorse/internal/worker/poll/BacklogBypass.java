package dev.workhorse.internal.worker.poll;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;

import dev.workhorse.internal.sql.SchemaJdbc;
import dev.workhorse.internal.sql.SqlArrays;
import dev.workhorse.internal.sql.SqlStatement;
import dev.workhorse.internal.sql.SqlValues;
import dev.workhorse.internal.worker.scan.OldSnapshot;
import dev.workhorse.internal.worker.scan.ScanOverlap;
import org.jspecify.annotations.Nullable;

import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;
import org.springframework.util.ConcurrentLruCache;

/**
 * Keeps a backlog of due jobs from holding up those of other queues, or of a higher
 * priority. While the {@link JobPromoter} works through a backlog in the order of due
 * times, each of its rounds also makes one batch of the jobs behind it ready. If that
 * batch is full as well, the next round skips both backlogs, and so on until nothing else
 * is due. So any number of backlogs take turns. Only the promoter's thread uses it.
 */
final class BacklogBypass {

	private static final SqlStatement PROMOTE_PAST_BACKLOGS = SqlStatement.load(BacklogBypass.class,
			"promote-past-backlogs.sql");

	private static final SqlStatement NOTE_BACKLOGS = SqlStatement.load(BacklogBypass.class, "note-backlogs.sql");

	/**
	 * How often a scan reads the whole backlog again, to find the jobs that were locked,
	 * or committed long after their due time.
	 */
	private static final Duration FULL_SCAN_INTERVAL = Duration.ofSeconds(30);

	private static final Duration NOTE_INTERVAL = Duration.ofSeconds(5);

	private static final int MAX_CURSORS = 100;

	private final SchemaJdbc jdbc;

	private final StoreDispatchers dispatchers;

	/**
	 * Where the next scan begins, by the backlogs that it skips. A scan that skips others
	 * cannot begin there, because it would miss the jobs that this one has skipped.
	 */
	private final ConcurrentLruCache<Map<String, Integer>, ScanOverlap> cursors;

	/**
	 * The backlogs that have had their turn, {@code null} once a scan has found no more.
	 */
	private @Nullable DueBacklog served;

	BacklogBypass(SchemaJdbc jdbc, StoreDispatchers dispatchers, OldSnapshot snapshot) {
		this.jdbc = jdbc;
		this.dispatchers = dispatchers;
		this.cursors = new ConcurrentLruCache<>(MAX_CURSORS, (skipped) -> new ScanOverlap(snapshot));
	}

	/**
	 * Make the next due jobs behind a backlog ready, and wake their queues.
	 * @param first the backlog that this round has met, {@code null} if there is none
	 */
	void promotePast(@Nullable DueBacklog first) {
		if (first == null) {
			this.served = null;
			return;
		}
		note(first.priorities().keySet(), first.reached());
		DueBacklog skipped = (this.served != null) ? this.served : first;
		ScanOverlap cursor = this.cursors.get(skipped.priorities());
		Batch batch = cursor.scan(FULL_SCAN_INTERVAL, (since) -> promote(skipped, since));
		batch.queues().forEach((queue) -> this.dispatchers.wake(queue, batch.promotedSince()));
		DueBacklog next = batch.backlog();
		if (next == null) {
			this.served = null;
			return;
		}
		cursor.rewindNextScanTo(next.reached());
		this.served = skipped.followedBy(next);
		// The urgent jobs of a skipped queue do not show how far its other jobs have got.
		note(next.priorities().keySet().stream().filter((queue) -> !skipped.priorities().containsKey(queue)).toList(),
				next.reached());
	}

	private Batch promote(DueBacklog skipped, Instant since) {
		List<Map.Entry<String, Integer>> backlogs = List.copyOf(skipped.priorities().entrySet());
		MapSqlParameterSource values = new MapSqlParameterSource("max_jobs", PostgresPromotions.MAX_JOBS_PER_STATEMENT)
			.addValue("since", ScanOverlap.toSqlTimestamp(Collections.max(List.of(since, skipped.reached()))))
			.addValue("queues", SqlArrays.of("text", backlogs, Map.Entry::getKey))
			.addValue("priorities", SqlArrays.of("integer", backlogs, Map.Entry::getValue));
		return this.jdbc.queryOne(PROMOTE_PAST_BACKLOGS, values, Batch::read);
	}

	private void note(Collection<String> queues, Instant reached) {
		this.jdbc.update(NOTE_BACKLOGS,
				new MapSqlParameterSource("queues", SqlArrays.text(queues))
					.addValue("reached", ScanOverlap.toSqlTimestamp(reached))
					.addValue("interval_ms", NOTE_INTERVAL.toMillis()));
	}

	private record Batch(List<String> queues, Instant promotedSince, @Nullable DueBacklog backlog) {

		static Batch read(ResultSet row, int index) throws SQLException {
			return new Batch(SqlValues.texts(row, "queues"), SqlValues.instant(row, "promoted_since"),
					DueBacklog.read(row));
		}

	}

}
