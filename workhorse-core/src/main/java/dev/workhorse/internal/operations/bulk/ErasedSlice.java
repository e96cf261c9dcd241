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
 * The jobs that an erasure handles in one transaction. A job that was replaced since the
 * preview by a request that no longer matches is dropped, and the relatives of its
 * earlier request are erased instead. A removed job stays in the slice, because its id
 * still leads to its relatives.
 */
final class ErasedSlice {

	private static final SqlStatement CHECK_ERASED_JOBS = SqlStatement.load(ErasedSlice.class, "check-erased-jobs.sql");

	private final SchemaJdbc jdbc;

	private final PreparedAction action;

	private final Set<UUID> jobIds;

	private final Set<UUID> remainingRelatives = new LinkedHashSet<>();

	private int removed;

	ErasedSlice(SchemaJdbc jdbc, BulkOperation.Slice slice) {
		this.jdbc = jdbc;
		this.action = slice.action();
		this.jobIds = new LinkedHashSet<>(slice.ids());
	}

	/**
	 * Check the jobs against the erasure's criteria again. Return the jobs that still
	 * match, and the remaining relatives of the others.
	 */
	List<UUID> stillMatching() {
		List<Changed> changed = this.jdbc.query(CHECK_ERASED_JOBS,
				this.action.values().addValue("ids", SqlArrays.uuid(this.jobIds)),
				(row, index) -> new Changed(row.getObject("id", UUID.class), row.getBoolean("removed"),
						row.getString("criteria"), SqlValues.ids(row, "heirs")));
		List<UUID> replaced = changed.stream().filter((job) -> !job.removed()).map(Changed::id).toList();
		this.removed = changed.size() - replaced.size();
		String criteria = (replaced.isEmpty()) ? null : changed.get(0).criteria();
		if (criteria != null) {
			new ErasureCriteria(this.action.id(), criteria).mismatches(this.jdbc, replaced)
				.forEach(this.jobIds::remove);
		}
		changed.stream()
			.filter((job) -> !this.jobIds.contains(job.id()))
			.map(Changed::remainingRelatives)
			.forEach(this.remainingRelatives::addAll);
		return Stream.concat(this.jobIds.stream(), this.remainingRelatives.stream()).toList();
	}

	/**
	 * Count the jobs that still existed and matched at the last check.
	 */
	int applied() {
		return this.jobIds.size() - this.removed;
	}

	private record Changed(UUID id, boolean removed, @Nullable String criteria, List<UUID> remainingRelatives) {
	}

}
