package dev.workhorse.internal.search;

import java.util.List;
import java.util.Map;
import java.util.UUID;

import dev.workhorse.internal.api.SearchCriteria;
import dev.workhorse.internal.key.KeyHasher;
import dev.workhorse.internal.link.LinkQueries;
import dev.workhorse.internal.transaction.CallerTransaction;
import dev.workhorse.operations.Page;
import org.jspecify.annotations.Nullable;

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
	 * Search one portion of the jobs, like {@link JobScanner#readPageOfMatches}.
	 */
	public Findings readPage(SearchCriteria search, @Nullable String after) {
		Page<UUID> found = this.scanner.readPageOfMatches(search, JobScanner.Source.ALL, after);
		String text = search.text();
		if (text == null) {
			return new Findings(found, List.of(), List.of());
		}
		Map<UUID, String> fields = this.scanner.matcher(search, text, WordBounds.EXACT)
			.ownMatchingFieldByJob(found.items());
		List<UUID> exact = List.copyOf(fields.keySet());
		return new Findings(new Page<>(exact, found.next()),
				exact.stream().filter((id) -> JobMatcher.FIELDS_KEPT_ON_REPLACE.contains(fields.get(id))).toList(),
				found.items().stream().filter((id) -> !fields.containsKey(id)).toList());
	}

	/**
	 * The findings in one portion of the jobs.
	 *
	 * @param exact the jobs to erase: those whose own fields contain exactly the search
	 * text, or all matching jobs if the search has no text
	 * @param named those of them whose id, event id or key equals the search text
	 * @param lookalikes the jobs that contain only a similar text, or match only through
	 * an ancestor
	 */
	public record Findings(Page<UUID> exact, List<UUID> named, List<UUID> lookalikes) {
	}

}
