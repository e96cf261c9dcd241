package dev.workhorse.internal.search;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;

import dev.workhorse.internal.key.KeyHasher;
import dev.workhorse.internal.link.LinkQueries;
import dev.workhorse.internal.transaction.CallerTransaction;
import dev.workhorse.operations.JobSearch;

/**
 * For an erasure of personal data, separates the jobs that match its search exactly, and
 * will be erased, from those that only contain a similar text.
 */
public final class ErasureScanner {

	private final JobScanner scanner;

	public ErasureScanner(CallerTransaction transaction, KeyHasher hasher) {
		this.scanner = new JobScanner(transaction, hasher, LinkQueries.MAX_TRAVERSED_WORKFLOW_ROWS, WordBounds.WIDE);
	}

	/**
	 * Find all jobs for an erasure of personal data, and pass them on in batches.
	 * @param selected takes the jobs to erase: those whose own fields contain exactly the
	 * search text, or all matching jobs if the search has no text
	 * @param unselected takes the jobs that contain only a similar text, or match only
	 * through an ancestor
	 * @return the selected jobs whose id, event id or key equals the search text
	 */
	public List<UUID> partitionByExactMatch(JobSearch search, Consumer<List<UUID>> selected,
			Consumer<List<UUID>> unselected) {
		String text = search.text();
		if (text == null) {
			this.scanner.forEachPageOfMatches(search, JobScanner.Source.ALL, selected);
			return List.of();
		}
		List<UUID> named = new ArrayList<>();
		this.scanner.forEachPageOfMatches(search, JobScanner.Source.ALL, (found) -> {
			Map<UUID, String> fields = this.scanner.matcher(search, text, WordBounds.EXACT)
				.ownMatchingFieldByJob(found);
			Set<UUID> exact = fields.keySet();
			exact.stream()
				.filter((id) -> JobMatcher.FIELDS_KEPT_ON_REPLACE.contains(fields.get(id)))
				.forEach(named::add);
			selected.accept(List.copyOf(exact));
			if (exact.size() < found.size()) {
				unselected.accept(found.stream().filter((id) -> !exact.contains(id)).toList());
			}
		});
		return named;
	}

}
