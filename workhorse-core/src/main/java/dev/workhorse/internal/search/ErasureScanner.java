package dev.workhorse.internal.search;

import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

import dev.workhorse.internal.key.KeyHasher;
import dev.workhorse.internal.link.LinkQueries;
import dev.workhorse.internal.transaction.CallerTransaction;
import dev.workhorse.operations.JobSearch;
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
	 * Find the jobs for an erasure, and pass them on like
	 * {@link JobScanner#readPagesOfMatches}.
	 */
	public @Nullable String readPages(JobSearch search, @Nullable String after, BooleanSupplier timeIsUp,
			Consumer<Page> pages) {
		return this.scanner.readPagesOfMatches(search, JobScanner.Source.ALL, after, timeIsUp,
				(found) -> pages.accept(partition(search, found)));
	}

	private Page partition(JobSearch search, List<UUID> found) {
		String text = search.text();
		if (text == null) {
			return new Page(found, List.of(), List.of());
		}
		Map<UUID, String> fields = this.scanner.matcher(search, text, WordBounds.EXACT).ownMatchingFieldByJob(found);
		List<UUID> exact = List.copyOf(fields.keySet());
		return new Page(exact,
				exact.stream().filter((id) -> JobMatcher.FIELDS_KEPT_ON_REPLACE.contains(fields.get(id))).toList(),
				found.stream().filter((id) -> !fields.containsKey(id)).toList());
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
	public record Page(List<UUID> exact, List<UUID> named, List<UUID> lookalikes) {
	}

}
