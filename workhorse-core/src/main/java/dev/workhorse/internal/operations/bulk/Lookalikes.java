package dev.workhorse.internal.operations.bulk;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.UUID;

import dev.workhorse.internal.sql.SqlValues;
import dev.workhorse.operations.Excerpt;

/**
 * The jobs that an action leaves out because they only have a text that is similar to the
 * searched one.
 *
 * @param jobs how many they are
 * @param newest the ids of the newest
 */
record Lookalikes(long jobs, Excerpt<UUID> newest) {

	static final int MAX_LISTED = 100;

	static final Lookalikes NONE = new Lookalikes(0, new Excerpt<>(List.of(), false));

	static Lookalikes read(ResultSet row, int index) throws SQLException {
		long jobs = row.getLong("lookalikes");
		List<UUID> newest = SqlValues.ids(row, "lookalike_ids").stream().limit(MAX_LISTED).toList();
		return new Lookalikes(jobs, new Excerpt<>(newest, jobs > MAX_LISTED));
	}

}
