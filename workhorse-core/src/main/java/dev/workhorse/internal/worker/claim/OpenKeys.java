package dev.workhorse.internal.worker.claim;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.util.Collections;
import java.util.List;
import java.util.Objects;

import dev.workhorse.internal.loop.NodeClock;
import dev.workhorse.internal.sql.SchemaJdbc;
import dev.workhorse.internal.sql.SqlArrays;
import dev.workhorse.internal.sql.SqlStatement;
import dev.workhorse.internal.sql.SqlValues;
import dev.workhorse.internal.worker.claim.QueueSettings.Rate;
import org.jspecify.annotations.Nullable;

import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;

/**
 * Tracks the few keys that may start a job while most keys of a queue have used up their
 * rate, so that claims need not visit them all. After one pass over all keys, it follows
 * expiring starts and new jobs. One slice of keys a second finds what these miss, such as
 * a job that appeared with an old due time.
 */
final class OpenKeys {

	/** With fewer keys, visiting them all is cheap enough. */
	static final int MIN_KEYS = 200;

	private static final SqlStatement FIND_OPEN_KEYS = SqlStatement.load(OpenKeys.class, "find-open-keys.sql");

	/** A claim locks all open keys. */
	private static final int MAX_OPEN = 50;

	private static final int SLICE = 1_000;

	private static final Duration SLICE_INTERVAL = Duration.ofSeconds(1);

	private final SchemaJdbc jdbc;

	private final Rate rate;

	private List<String> keys = List.of();

	private OffsetDateTime since = OffsetDateTime.MAX;

	/** The end of the last slice, {@code null} before the first key. */
	private @Nullable String afterKey;

	private boolean passedAll;

	private long nextSlice = NodeClock.nanos();

	private Duration untilNext = Duration.ZERO;

	OpenKeys(SchemaJdbc jdbc, Rate rate) {
		this.jdbc = jdbc;
		this.rate = rate;
	}

	List<String> keys() {
		return this.keys;
	}

	/**
	 * How long until a refresh may find another key, unless a job arrives.
	 */
	Duration untilNext() {
		return this.untilNext;
	}

	/**
	 * Bring the keys up to date.
	 * @return {@code false} if tracking no longer pays: many keys are open, or few are
	 * left
	 */
	boolean refresh(String queue) {
		boolean slices = !this.passedAll || NodeClock.nanos() - this.nextSlice >= 0;
		Found found = find(queue, (slices) ? SLICE : 0);
		this.keys = found.keys();
		this.since = found.at();
		if (slices) {
			if (this.afterKey == null && found.visited() < MIN_KEYS) {
				return false;
			}
			this.afterKey = found.lastKey();
			this.passedAll |= this.afterKey == null;
			this.nextSlice = NodeClock.nanos() + SLICE_INTERVAL.toNanos();
		}
		Duration untilSlice = (this.passedAll) ? Duration.ofNanos(this.nextSlice - NodeClock.nanos()) : Duration.ZERO;
		this.untilNext = Collections.min(List.of(untilSlice, found.untilExpiry()));
		return this.keys.size() <= MAX_OPEN;
	}

	private Found find(String queue, int slice) {
		return this.jdbc.queryOne(FIND_OPEN_KEYS,
				new MapSqlParameterSource("queue", queue).addValue("starts", this.rate.starts())
					.addValue("span_ms", this.rate.span().toMillis())
					.addValue("keys", SqlArrays.text(this.keys))
					.addValue("since", this.since)
					.addValue("after_key", Objects.requireNonNullElse(this.afterKey, Turn.BEFORE_ALL_KEYS))
					.addValue("slice", slice)
					.addValue("max_keys", MAX_OPEN + 1),
				Found::read);
	}

	private record Found(List<String> keys, @Nullable String lastKey, int visited, OffsetDateTime at,
			Duration untilExpiry) {

		static Found read(ResultSet row, int index) throws SQLException {
			OffsetDateTime at = row.getObject("at", OffsetDateTime.class);
			OffsetDateTime expiry = row.getObject("next_expiry", OffsetDateTime.class);
			return new Found(SqlValues.texts(row, "keys"), row.getString("last_key"), row.getInt("visited"), at,
					(expiry != null) ? Duration.between(at, expiry) : SlotClaim.UNTIL_WOKEN);
		}

	}

}
