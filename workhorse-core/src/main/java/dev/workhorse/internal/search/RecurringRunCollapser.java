package dev.workhorse.internal.search;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

import dev.workhorse.internal.api.Bounds;
import dev.workhorse.internal.api.SearchCriteria;
import dev.workhorse.internal.sql.SqlArrays;
import dev.workhorse.internal.sql.SqlStatement;
import dev.workhorse.internal.transaction.CallerTransaction;
import dev.workhorse.operations.SearchHit;
import dev.workhorse.operations.SearchStep;
import org.jspecify.annotations.Nullable;

import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;

/**
 * Collapses search results: the runs of one recurring job that have the same state are
 * shown as one row, called a fold. Folds do not count against the page size, so that many
 * recurring jobs cannot crowd out the other jobs.
 */
final class RecurringRunCollapser {

	/**
	 * Finds the runs of recurring jobs that can be collapsed into one row of search
	 * results.
	 */
	private static final SqlStatement FIND_FOLDS = SqlStatement.load(RecurringRunCollapser.class, "find-folds.sql");

	private static final int MAX_COLLAPSED_ROWS = 200;

	private final CallerTransaction transaction;

	/**
	 * Finds the jobs that match a search, using a cheap pre-filter if few do.
	 */
	private final JobSkimmer skimmer;

	RecurringRunCollapser(CallerTransaction transaction, JobScanner scanner) {
		this.transaction = transaction;
		this.skimmer = new JobSkimmer(transaction, scanner);
	}

	SearchStep search(SearchCriteria search, @Nullable String after, int max) {
		PageRows rows = new PageRows(Bounds.page(max));
		JobScanner.ScanResult scan = this.skimmer.scanNextPage(search, after);
		List<UUID> ids = scan.ids();
		// Process the matches in two parts, because the first part usually fills the
		// page, and the rest then needs no query.
		int few = Math.min(ids.size(), max + MAX_COLLAPSED_ROWS);
		boolean tookAll = addToRows(ids.subList(0, few), rows) && addToRows(ids.subList(few, ids.size()), rows);
		return new FoundStep(describe(rows, search, scan), (tookAll) ? scan.lastId() : rows.last, scan.scanned());
	}

	// A group of runs that is collapsed into one row (a fold) is listed at the position
	// of the run that was found first, but shows the data of its newest run.
	private List<SearchHit> describe(PageRows rows, SearchCriteria search, JobScanner.ScanResult scan) {
		List<UUID> shown = new ArrayList<>(rows.ids);
		Map<UUID, List<UUID>> runsByNewest = new HashMap<>();
		for (List<UUID> fold : rows.folds.values()) {
			List<UUID> runs = new ArrayList<>(fold);
			if (search.isOldestFirst()) {
				Collections.reverse(runs);
				shown.set(shown.indexOf(fold.get(0)), runs.get(0));
			}
			runsByNewest.put(runs.get(0), runs);
		}
		return FoundHit.describe(this.transaction, shown, scan.matches(), runsByNewest);
	}

	private boolean addToRows(List<UUID> ids, PageRows rows) {
		if (ids.isEmpty()) {
			return true;
		}
		Map<UUID, String> folds = new HashMap<>();
		this.transaction
			.queryMany(FIND_FOLDS, new MapSqlParameterSource("ids", SqlArrays.uuid(ids)),
					(row, index) -> Map.entry(row.getObject("id", UUID.class), row.getString("fold")))
			.forEach((found) -> folds.put(found.getKey(), found.getValue()));
		for (UUID id : ids) {
			if (!rows.add(id, folds.get(id))) {
				return false;
			}
		}
		return true;
	}

	private static final class PageRows {

		private final int max;

		private final List<UUID> ids = new ArrayList<>();

		private final Map<String, List<UUID>> folds = new HashMap<>();

		private @Nullable UUID last;

		PageRows(int max) {
			this.max = max;
		}

		/**
		 * Add the next job to the page, either as a new row or to the existing row of its
		 * group of collapsed runs ({@code fold}).
		 * @return false if the job needs a new row and the page is full
		 */
		boolean add(UUID id, @Nullable String fold) {
			if (fold == null || !this.folds.containsKey(fold)) {
				if ((fold != null) ? this.folds.size() == MAX_COLLAPSED_ROWS
						: this.ids.size() - this.folds.size() == this.max) {
					return false;
				}
				this.ids.add(id);
			}
			if (fold != null) {
				this.folds.computeIfAbsent(fold, (key) -> new ArrayList<>()).add(id);
			}
			this.last = id;
			return true;
		}

	}

}
