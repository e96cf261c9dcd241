package dev.workhorse.internal.operations.capacity;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Types;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;

import dev.workhorse.internal.api.Bounds;
import dev.workhorse.internal.operations.control.StoredKeyLimit;
import dev.workhorse.internal.sql.SqlStatement;
import dev.workhorse.internal.transaction.CallerTransaction;
import dev.workhorse.operations.Excerpt;
import dev.workhorse.operations.KeyLimits;
import org.jspecify.annotations.Nullable;

import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;

/**
 * Finds the overrides of the limits of concurrency keys, without reading the keys that
 * have none.
 */
public final class KeyOverrides {

	private static final SqlStatement LIST_KEY_OVERRIDES = SqlStatement.load(KeyOverrides.class,
			"list-key-overrides.sql");

	private static final SqlStatement FIND_KEY_OVERRIDE = SqlStatement.load(KeyOverrides.class,
			"find-key-override.sql");

	private static final SqlStatement FIND_OVERRIDE_OF_KEY = SqlStatement.load(KeyOverrides.class,
			"find-override-of-key.sql");

	private static final int MAX_SCANNED = 10_000;

	private final CallerTransaction transaction;

	public KeyOverrides(CallerTransaction transaction) {
		this.transaction = transaction;
	}

	/**
	 * List overrides, latest first. The result is capped if there are too many to sort
	 * them all; those that end first are then left out.
	 * @param queue the queue, or {@code null} for all
	 * @param after the position of the last override of the previous page
	 */
	public Excerpt<KeyOverride> list(@Nullable String queue, @Nullable Position after, int max) {
		MapSqlParameterSource values = new MapSqlParameterSource("max_scanned", MAX_SCANNED).addValue("max_rows", max)
			.addValue("queue", (queue != null) ? Bounds.name("queue", queue) : null, Types.VARCHAR)
			.addValue("after_at", (after != null) ? Bounds.time("after", after.at()).toString() : null, Types.VARCHAR)
			.addValue("after_id", (after != null) ? after.id().toString() : null, Types.VARCHAR);
		List<Listed> rows = this.transaction.queryMany(LIST_KEY_OVERRIDES, values, Listed::read);
		return new Excerpt<>(rows.stream().map(Listed::override).filter(Objects::nonNull).toList(),
				rows.get(0).capped());
	}

	public Optional<KeyOverride> find(UUID id) {
		return findOne(FIND_KEY_OVERRIDE, new MapSqlParameterSource("id", id.toString()));
	}

	public Optional<KeyOverride> find(String queue, String concurrencyKey) {
		return findOne(FIND_OVERRIDE_OF_KEY, new MapSqlParameterSource("queue", queue).addValue("key", concurrencyKey));
	}

	private Optional<KeyOverride> findOne(SqlStatement statement, MapSqlParameterSource values) {
		return this.transaction.queryMany(statement, values, KeyOverride::read).stream().findFirst();
	}

	/**
	 * An override that has not ended.
	 *
	 * @param id names it without its key; an override that replaces it has another
	 * @param entry its key, limits and audit entry
	 */
	public record KeyOverride(UUID id, KeyLimits.Entry entry) {

		static KeyOverride read(ResultSet row, int index) throws SQLException {
			return new KeyOverride(row.getObject("id", UUID.class), StoredKeyLimit.read(row, index));
		}

	}

	/**
	 * A position in the list.
	 *
	 * @param at when an override was made
	 * @param id its id
	 */
	public record Position(Instant at, UUID id) {
	}

	/**
	 * A row of {@code list-key-overrides.sql}.
	 */
	private record Listed(@Nullable KeyOverride override, boolean capped) {

		static Listed read(ResultSet row, int index) throws SQLException {
			return new Listed((row.getString("queue") != null) ? KeyOverride.read(row, index) : null,
					row.getBoolean("capped"));
		}

	}

}
