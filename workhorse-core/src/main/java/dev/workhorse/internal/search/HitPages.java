package dev.workhorse.internal.search;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Spliterator;
import java.util.UUID;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

import dev.workhorse.internal.api.Bounds;
import dev.workhorse.internal.api.SearchCriteria;
import dev.workhorse.internal.search.JobScanner.ScanResult;
import dev.workhorse.internal.transaction.CallerTransaction;
import dev.workhorse.operations.SearchHit;
import org.jspecify.annotations.Nullable;

/**
 * Reads the pages of a stream of hits. A scan can find many pages of jobs, so the next
 * pages take their ids from it, and only check that those jobs still match.
 */
final class HitPages {

	/** Many callers want only the first few hits. */
	private static final int FIRST_PAGE_SIZE = 100;

	private final CallerTransaction transaction;

	private final JobScanner scanner;

	private final SearchCriteria search;

	HitPages(CallerTransaction transaction, JobScanner scanner, SearchCriteria search) {
		this.transaction = transaction;
		this.scanner = scanner;
		this.search = search;
	}

	Stream<SearchHit> stream() {
		return StreamSupport
			.stream(() -> Stream.iterate(scan(null, FIRST_PAGE_SIZE), Objects::nonNull, this::next).spliterator(),
					Spliterator.ORDERED | Spliterator.IMMUTABLE, false)
			.flatMap((page) -> page.hits().stream());
	}

	private @Nullable HitPage next(HitPage page) {
		if (!page.laterIds().isEmpty()) {
			return checkAgain(page.laterIds(), page.nextScanAfter());
		}
		return (page.nextScanAfter() != null) ? scan(page.nextScanAfter(), Bounds.MAX_PAGE) : null;
	}

	private HitPage scan(@Nullable UUID after, int max) {
		ScanResult scan = this.scanner.scanForStream(this.search, after);
		List<UUID> ids = scan.ids();
		if (ids.size() <= max) {
			return new HitPage(describe(ids, scan), List.of(), scan.lastId());
		}
		// Even a complete scan is continued, because jobs can arrive while its pages are
		// read.
		return new HitPage(describe(ids.subList(0, max), scan), ids.subList(max, ids.size()),
				Objects.requireNonNullElse(scan.lastId(), ids.get(ids.size() - 1)));
	}

	private HitPage checkAgain(List<UUID> ids, @Nullable UUID nextScanAfter) {
		List<UUID> page = ids.subList(0, Math.min(ids.size(), Bounds.MAX_PAGE));
		ScanResult scan = this.scanner.checkAgain(this.search, page);
		int checked = (scan.lastId() != null) ? page.indexOf(scan.lastId()) + 1 : page.size();
		return new HitPage(describe(scan.ids(), scan), ids.subList(checked, ids.size()), nextScanAfter);
	}

	private List<SearchHit> describe(List<UUID> ids, ScanResult scan) {
		return FoundHit.describe(this.transaction, ids, scan.matches(), Map.of());
	}

	/**
	 * A page, and where the next one comes from.
	 *
	 * @param hits the jobs of the page
	 * @param laterIds the jobs that the same scan has found for later pages
	 * @param nextScanAfter the cursor of the next scan, or {@code null} if none follows
	 */
	private record HitPage(List<SearchHit> hits, List<UUID> laterIds, @Nullable UUID nextScanAfter) {
	}

}
