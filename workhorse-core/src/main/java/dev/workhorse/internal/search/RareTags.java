package dev.workhorse.internal.search;

import java.util.List;
import java.util.UUID;

import dev.workhorse.internal.sql.SqlStatement;
import dev.workhorse.internal.sql.SqlValues;
import dev.workhorse.internal.transaction.CallerTransaction;
import org.jspecify.annotations.Nullable;

import org.springframework.dao.support.DataAccessUtils;
import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;

/**
 * Finds the jobs of a rare tag in the index of tags. That index has no order, so each
 * page needs all jobs of its tag. A common tag is therefore left to a scan.
 */
public final class RareTags {

	private static final SqlStatement FIND_TAGGED_JOBS = SqlStatement.load(RareTags.class, "find-tagged-jobs.sql");

	private RareTags() {
	}

	/**
	 * Return all jobs with a tag, if they are fewer than one scan would read.
	 * @return the ids in no order, or {@code null} if the tag is common or none is given
	 */
	public static @Nullable List<UUID> findJobs(CallerTransaction transaction, @Nullable String tag) {
		if (tag == null) {
			return null;
		}
		MapSqlParameterSource values = new MapSqlParameterSource("tag", tag).addValue("max_jobs",
				JobScanner.MAX_JOBS_PER_SCAN);
		return DataAccessUtils
			.singleResult(transaction.queryMany(FIND_TAGGED_JOBS, values, (row, index) -> SqlValues.ids(row, "ids")));
	}

}
