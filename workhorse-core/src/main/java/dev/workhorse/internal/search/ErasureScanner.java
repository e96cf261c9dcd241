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
 * Decides which stored jobs an erasure selects, and which only contain a similar text.
 */
public final class ErasureScanner {

	private final JobScanner scanner;

	public ErasureScanner(CallerTransaction transaction, KeyHasher hasher) {
		this.scanner = new JobScanner(transaction, hasher, LinkQueries.MAX_WALKED, WordBounds.WIDE);
	}

	/**
	 * Scan to the end.
	 * @param selected takes the jobs of each step that have exactly the text themselves
	 * @param unselected takes the other jobs that a step has found
	 * @return the selected jobs whose id, event or key is the text
	 */
	public List<UUID> scan(JobSearch search, Consumer<List<UUID>> selected, Consumer<List<UUID>> unselected) {
		String text = search.text();
		if (text == null) {
			this.scanner.forEachStep(search, JobScanner.Source.ALL, selected);
			return List.of();
		}
		List<UUID> named = new ArrayList<>();
		this.scanner.forEachStep(search, JobScanner.Source.ALL, (found) -> {
			Map<UUID, String> fields = this.scanner.matcher(search, text, WordBounds.EXACT).ownMatches(found);
			Set<UUID> exact = fields.keySet();
			exact.stream().filter((id) -> JobMatcher.LASTING_FIELDS.contains(fields.get(id))).forEach(named::add);
			selected.accept(List.copyOf(exact));
			if (exact.size() < found.size()) {
				unselected.accept(found.stream().filter((id) -> !exact.contains(id)).toList());
			}
		});
		return named;
	}

}
