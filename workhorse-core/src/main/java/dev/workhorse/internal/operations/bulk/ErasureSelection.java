package dev.workhorse.internal.operations.bulk;

import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.UUID;

import dev.workhorse.internal.removal.JobErasure;
import dev.workhorse.internal.search.ScheduleScanner;
import dev.workhorse.internal.sql.SqlStatement;
import dev.workhorse.internal.sql.SqlValues;
import dev.workhorse.internal.transaction.CallerTransaction;
import dev.workhorse.operations.BulkAction;
import dev.workhorse.operations.BulkProgress;
import dev.workhorse.operations.Consequence;
import dev.workhorse.operations.Excerpt;
import dev.workhorse.operations.JobSearch;

import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;

/**
 * Prepares an erasure: selects its jobs, counts their relatives, and names the recurring
 * jobs that would store the data again.
 */
final class ErasureSelection {

	private static final SqlStatement FIND_DISTANT_RELATIVES = SqlStatement
		.load(ErasureSelection.class, "find-distant-relatives.sql")
		.plannedAnew();

	private static final SqlStatement COUNT_ERASED_RELATIVES = SqlStatement
		.load(ErasureSelection.class, "count-erased-relatives.sql")
		.plannedAnew();

	private static final String NAME = "prepare an erasure";

	private static final int MAX_NAMES = 100;

	private static final int JOBS_AT_ONCE = 100_000;

	private final CallerTransaction transaction;

	private final BulkSelection selection;

	ErasureSelection(CallerTransaction transaction, BulkSelection selection) {
		this.transaction = transaction;
		this.selection = selection;
	}

	Count prepare(JobSearch search, JobSource jobs) {
		this.transaction.execute((session) -> {
			new JobErasure(session).requirePossible();
			return true;
		});
		PreparedAction action = this.selection.store(BulkAction.erase(), jobs, NAME);
		MapSqlParameterSource values = action.values()
			.addValue("max_jobs", JOBS_AT_ONCE)
			.addValue("max_names", MAX_NAMES + 1);
		boolean added = action.total() > 0;
		while (added) {
			List<UUID> distant = this.transaction.queryMany(FIND_DISTANT_RELATIVES, values, BulkSteps::id);
			added = !distant.isEmpty();
			if (added) {
				this.selection.add(action, distant, NAME);
			}
		}
		List<Consequence> consequences = this.selection.withRelatives(action).consequences();
		SortedSet<String> names = new TreeSet<>(new ScheduleScanner(this.transaction).find(search, MAX_NAMES + 1));
		return this.transaction.writeMany(NAME,
				(session) -> session.jdbc().queryOne(COUNT_ERASED_RELATIVES, values, (row, index) -> {
					names.addAll(SqlValues.texts(row, "recurring_jobs"));
					return Count.of(PreparedAction.read(row, index).with(consequences),
							new Excerpt<>(names.stream().limit(MAX_NAMES).toList(), names.size() > MAX_NAMES));
				}));
	}

	/**
	 * An erasure with the names of its recurring jobs. They may be personal data, so they
	 * are not stored.
	 *
	 * @param id the id
	 * @param kind the kind of action
	 * @param total the number of selected jobs
	 * @param relatives the number of jobs that are erased with them
	 * @param applied the number of selected jobs that were erased
	 * @param skipped the number of selected jobs that were no longer stored
	 * @param consequences what happens to other jobs because live ones are cancelled
	 * @param recurringJobs the recurring jobs
	 */
	record Count(UUID id, BulkAction.Kind kind, long total, long relatives, long applied, long skipped,
			List<Consequence> consequences, Excerpt<String> recurringJobs) implements BulkProgress {

		static Count of(BulkProgress action, Excerpt<String> recurringJobs) {
			return new Count(action.id(), action.kind(), action.total(), action.relatives(), action.applied(),
					action.skipped(), action.consequences(), recurringJobs);
		}

	}

}
