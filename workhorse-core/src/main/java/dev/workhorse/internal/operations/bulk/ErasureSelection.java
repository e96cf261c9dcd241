package dev.workhorse.internal.operations.bulk;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Stream;

import dev.workhorse.InvalidRequestException;
import dev.workhorse.internal.removal.JobErasure;
import dev.workhorse.internal.search.JobScanner;
import dev.workhorse.internal.search.ScheduleScanner;
import dev.workhorse.internal.sql.SqlStatement;
import dev.workhorse.internal.sql.SqlValues;
import dev.workhorse.internal.transaction.CallerTransaction;
import dev.workhorse.operations.BulkAction;
import dev.workhorse.operations.BulkProgress;
import dev.workhorse.operations.Consequence;
import dev.workhorse.operations.Excerpt;
import dev.workhorse.operations.JobFilter;
import dev.workhorse.operations.JobSearch;

import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;

/**
 * Prepares an erasure: selects the jobs that match exactly, counts their relatives, and
 * names the recurring jobs that would store the data again.
 */
final class ErasureSelection {

	private static final SqlStatement FIND_DISTANT_RELATIVES = SqlStatement
		.load(ErasureSelection.class, "find-distant-relatives.sql")
		.plannedAnew();

	private static final SqlStatement COUNT_ERASED_RELATIVES = SqlStatement
		.load(ErasureSelection.class, "count-erased-relatives.sql")
		.plannedAnew();

	private static final SqlStatement LIST_EXAMPLES = SqlStatement.load(ErasureSelection.class, "list-examples.sql");

	private static final String NAME = "prepare an erasure";

	private static final int MAX_NAMES = 100;

	private static final int MAX_EXAMPLES = 3;

	private static final int JOBS_AT_ONCE = 100_000;

	private final CallerTransaction transaction;

	private final JobScanner scanner;

	private final BulkSelection selection;

	ErasureSelection(CallerTransaction transaction, JobScanner scanner, BulkSelection selection) {
		this.transaction = transaction;
		this.scanner = scanner;
		this.selection = selection;
	}

	/**
	 * Select and count.
	 * @param listed the jobs that the search lists
	 */
	Count prepare(JobSearch search, JobSource listed) {
		requireCriterion(search);
		this.transaction.execute((session) -> {
			new JobErasure(session).requirePossible();
			return true;
		});
		// Only a list, since there may be many. Maintenance removes it if the count
		// fails.
		PreparedAction unselected = this.selection.create(BulkAction.erase(), NAME);
		PreparedAction action = this.selection.store(BulkAction.erase(), (pages) -> listed.forEachPage((ids) -> {
			List<UUID> exact = this.scanner.exactMatches(search, ids);
			pages.accept(exact);
			if (exact.size() < ids.size()) {
				Set<UUID> selected = Set.copyOf(exact);
				this.selection.add(unselected, ids.stream().filter((id) -> !selected.contains(id)).toList(), NAME);
			}
		}), NAME);
		List<UUID> examples = this.transaction.query(LIST_EXAMPLES, action.values().addValue("max_jobs", MAX_EXAMPLES),
				BulkSteps::id);
		addDistantRelatives(action);
		Count count = count(search, action, unselected, examples);
		this.selection.discard(unselected.id());
		return count;
	}

	private static void requireCriterion(JobSearch search) {
		if (search.filter().equals(JobFilter.all()) && !search.isRetrying()
				&& Stream
					.of(search.text(), search.ids(), search.error(), search.parentId(), search.groupId(),
							search.workflowJobId(), search.recurringJob())
					.allMatch(Objects::isNull)) {
			throw new InvalidRequestException("search",
					"narrowed by at least one criterion for an erasure, such as a tag, a text or ids", "all jobs");
		}
	}

	private void addDistantRelatives(PreparedAction action) {
		MapSqlParameterSource values = action.values().addValue("max_jobs", JOBS_AT_ONCE);
		boolean added = action.total() > 0;
		while (added) {
			List<UUID> distant = this.transaction.queryMany(FIND_DISTANT_RELATIVES, values, BulkSteps::id);
			added = !distant.isEmpty();
			if (added) {
				this.selection.add(action, distant, NAME);
			}
		}
	}

	private Count count(JobSearch search, PreparedAction action, PreparedAction unselected, List<UUID> examples) {
		MapSqlParameterSource values = action.values()
			.addValue("unselected_id", unselected.id())
			.addValue("max_types", BulkSelection.MAX_TYPES)
			.addValue("max_names", MAX_NAMES + 1);
		List<Consequence> consequences = new ArrayList<>(this.selection.withRelatives(action).consequences());
		SortedSet<String> names = new TreeSet<>(new ScheduleScanner(this.transaction).find(search, MAX_NAMES + 1));
		return this.transaction.writeMany(NAME,
				(session) -> session.jdbc().queryOne(COUNT_ERASED_RELATIVES, values, (row, index) -> {
					names.addAll(SqlValues.texts(row, "recurring_jobs"));
					PreparedAction counted = PreparedAction.read(row, index);
					if (counted.relatives() > 0) {
						consequences.add(0, new CountedConsequence("erased", counted.relatives(),
								SqlValues.texts(row, "types"), row.getObject("job_id", UUID.class)));
					}
					return Count.of(counted.with(consequences),
							new Excerpt<>(names.stream().limit(MAX_NAMES).toList(), names.size() > MAX_NAMES),
							row.getLong("lookalikes"), examples);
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
	 * @param consequences what happens to other jobs
	 * @param recurringJobs the recurring jobs
	 * @param lookalikes the number of listed jobs that stay
	 * @param examples a few of the selected jobs
	 */
	record Count(UUID id, BulkAction.Kind kind, long total, long relatives, long applied, long skipped,
			List<Consequence> consequences, Excerpt<String> recurringJobs, long lookalikes,
			List<UUID> examples) implements BulkProgress {

		static Count of(BulkProgress action, Excerpt<String> recurringJobs, long lookalikes, List<UUID> examples) {
			return new Count(action.id(), action.kind(), action.total(), action.relatives(), action.applied(),
					action.skipped(), action.consequences(), recurringJobs, lookalikes, examples);
		}

	}

}
