package dev.workhorse.internal.operations.bulk;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;

import dev.workhorse.internal.search.ErasureCriteria;
import dev.workhorse.internal.sql.SchemaJdbc;
import dev.workhorse.internal.sql.SqlArrays;
import dev.workhorse.internal.sql.SqlStatement;
import dev.workhorse.internal.sql.SqlValues;
import org.jspecify.annotations.Nullable;

/**
 * The jobs whose data a bulk erasure blanks in one transaction. If a newer request has
 * replaced a job's content since the preview, and no longer matches the erasure's
 * criteria, the job is left out. The related jobs that its earlier request created, such
 * as children, are erased instead. A job that was deleted meanwhile stays in the list,
 * because its related jobs can still be found by its id.
 */
final class ErasedSlice {

	private static final SqlStatement CHECK_ERASED_JOBS = SqlStatement.load(ErasedSlice.class, "check-erased-jobs.sql");

	private final SchemaJdbc jdbc;

	private final PreparedAction action;

	private final Set<UUID> jobIds;

	private final Set<UUID> relativesOfReplacedJobs = new LinkedHashSet<>();

	private int deletedJobCount;

	ErasedSlice(SchemaJdbc jdbc, BulkOperation.Slice slice) {
		this.jdbc = jdbc;
		this.action = slice.action();
		this.jobIds = new LinkedHashSet<>(slice.ids());
	}

	/**
	 * Check again whether the jobs match the criteria of the data erasure. Return the
	 * jobs that still match. For each other job, return the related jobs, such as
	 * children, that it created before its content was replaced.
	 */
	List<UUID> findJobsToErase() {
		List<ChangedJob> changed = this.jdbc.query(CHECK_ERASED_JOBS,
				this.action.values().addValue("ids", SqlArrays.uuid(this.jobIds)),
				(row, index) -> new ChangedJob(row.getObject("id", UUID.class), row.getBoolean("removed"),
						row.getString("criteria"), SqlValues.ids(row, "heirs")));
		List<UUID> replaced = changed.stream().filter((job) -> !job.removed()).map(ChangedJob::id).toList();
		this.deletedJobCount = changed.size() - replaced.size();
		String criteria = (replaced.isEmpty()) ? null : changed.get(0).criteria();
		if (criteria != null) {
			new ErasureCriteria(this.action.id(), criteria).findJobsNoLongerMatching(this.jdbc, replaced)
				.forEach(this.jobIds::remove);
		}
		changed.stream()
			.filter((job) -> !this.jobIds.contains(job.id()))
			.map(ChangedJob::remainingRelatives)
			.forEach(this.relativesOfReplacedJobs::addAll);
		return Stream.concat(this.jobIds.stream(), this.relativesOfReplacedJobs.stream()).toList();
	}

	/**
	 * Count the jobs that still existed, and still matched the erasure's criteria, when
	 * {@link #findJobsToErase} was last called.
	 */
	int matchingJobCount() {
		return this.jobIds.size() - this.deletedJobCount;
	}

	private record ChangedJob(UUID id, boolean removed, @Nullable String criteria, List<UUID> remainingRelatives) {
	}

}
