package dev.workhorse.internal.search;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Types;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;

import dev.workhorse.internal.api.SearchCriteria;
import dev.workhorse.internal.sql.SqlArrays;
import dev.workhorse.internal.sql.SqlStatement;
import dev.workhorse.internal.sql.SqlValues;
import dev.workhorse.internal.transaction.CallerTransaction;
import dev.workhorse.internal.view.JobCatalog;

import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;

/**
 * Counts the jobs of a search by state. If one bounded scan covers all jobs of the
 * search, its matches are counted. Otherwise the counter also reads a bounded list of
 * jobs (a pool) from the index of each state, so that the count of a rare state is exact
 * even among a million other jobs. {@link JobScanner} decides what matches.
 */
final class StateCounter {

	private static final SqlStatement GROUP_BY_STATE = SqlStatement.load(StateCounter.class, "group-by-state.sql");

	/**
	 * Maps the name of each index scan in {@code group-by-state.sql} to the states whose
	 * counts may be too low if that scan stops at its row limit. The scans of ready and
	 * running jobs also affect the count of retrying jobs: a postponed job that is due
	 * again counts as retrying, but the scan for retrying jobs ({@code may-retry}) misses
	 * it.
	 */
	private static final Map<String, Set<String>> STATES_BY_INDEX_SCAN = Map.of("ready", Set.of("ready", "retrying"),
			"running", Set.of("running", "ahead", "retrying"), "later", Set.of("scheduled", "waiting"), "behind",
			Set.of("waiting"), "may-retry", Set.of("retrying"), "succeeded", Set.of("succeeded"), "failed",
			Set.of("failed"), "superseded", Set.of("failed"), "cancelled", Set.of("cancelled"));

	private static final int MAX_JOBS_PER_INDEX_SCAN = 10_000;

	/**
	 * If more than {@link #MAX_JOBS_PER_INDEX_SCAN} jobs were read from the index of one
	 * state, their count cannot be exact anyway. Only this many of them are then checked
	 * against the search.
	 */
	private static final int TRUNCATED_SCAN_SAMPLE_SIZE = 1_000;

	private final CallerTransaction transaction;

	private final JobScanner scanner;

	StateCounter(CallerTransaction transaction, JobScanner scanner) {
		this.transaction = transaction;
		this.scanner = scanner;
	}

	JobCatalog.Counts count(SearchCriteria search) {
		if (ScanCriteria.selectsAll(search)) {
			List<StateGroup> pooled = queryStateGroups(search, List.of(), MAX_JOBS_PER_INDEX_SCAN + 1, false);
			return counts(pooled, truncatedIndexScans(pooled));
		}
		JobScanner.ScanResult newest = this.scanner.scanNextPage(search, null);
		Set<UUID> matches = new HashSet<>(newest.ids());
		Set<String> incomplete = new HashSet<>();
		if (newest.lastId() != null && search.workflowJobId() != null) {
			// Report all counts as lower bounds. Checking more jobs from the index of
			// each state would mean walking through the whole workflow again.
			incomplete.addAll(STATES_BY_INDEX_SCAN.keySet());
		}
		else if (newest.lastId() != null) {
			matches.addAll(matchesInStateIndexes(search, incomplete));
		}
		return counts(queryStateGroups(search, matches, 0, false), incomplete);
	}

	/**
	 * Read a bounded list of jobs (a pool) from the index of each state, and return those
	 * that match the search.
	 * @param incomplete receives the names of the pools that may have further matches
	 */
	private Collection<UUID> matchesInStateIndexes(SearchCriteria search, Set<String> incomplete) {
		List<StateGroup> groups = new ArrayList<>(
				queryStateGroups(search, List.of(), MAX_JOBS_PER_INDEX_SCAN + 1, true));
		incomplete.addAll(truncatedIndexScans(groups));
		groups.replaceAll(
				(group) -> (incomplete.contains(group.pool())) ? group.first(TRUNCATED_SCAN_SAMPLE_SIZE) : group);
		groups.sort(Comparator.comparingLong(StateGroup::jobs));
		Set<UUID> candidates = new LinkedHashSet<>();
		groups.forEach((group) -> candidates.addAll(group.ids()));
		if (search.ids() != null) {
			candidates.retainAll(search.ids());
		}
		candidates.retainAll(new HashSet<>(this.scanner.filterByNonTextCriteria(search, candidates)));
		String text = search.text();
		if (text == null) {
			return candidates;
		}
		List<UUID> ids = List.copyOf(candidates);
		TextMatcher.Matches compared = this.scanner.match(search, text,
				ids.subList(0, Math.min(ids.size(), JobScanner.MAX_JOBS_PER_SCAN)));
		Set<UUID> unread = new HashSet<>(ids.subList(compared.examined(), ids.size()));
		groups.stream()
			.filter((group) -> group.ids().stream().anyMatch(unread::contains))
			.forEach((group) -> incomplete.add(group.pool()));
		return compared.jobs().keySet();
	}

	private List<StateGroup> queryStateGroups(SearchCriteria search, Collection<UUID> ids, int maxJobs,
			boolean candidates) {
		MapSqlParameterSource values = new MapSqlParameterSource("ids", SqlArrays.uuid(ids))
			.addValue("queue", search.queue(), Types.VARCHAR)
			.addValue("max_jobs", maxJobs)
			.addValue("candidates", candidates);
		return this.transaction.queryMany(GROUP_BY_STATE, values, StateGroup::read);
	}

	private static Set<String> truncatedIndexScans(List<StateGroup> groups) {
		Map<String, Long> sizes = new HashMap<>();
		groups.forEach((group) -> sizes.merge(group.pool(), group.jobs(), Long::sum));
		return STATES_BY_INDEX_SCAN.keySet()
			.stream()
			.filter((pool) -> sizes.getOrDefault(pool, 0L) > MAX_JOBS_PER_INDEX_SCAN)
			.collect(Collectors.toSet());
	}

	private static StateCounts counts(List<StateGroup> groups, Set<String> incompletePools) {
		Map<String, Long> jobs = new HashMap<>();
		groups.forEach((group) -> jobs.merge(group.label(), group.jobs(), Long::sum));
		Set<String> capped = new HashSet<>();
		STATES_BY_INDEX_SCAN
			.forEach((pool, labels) -> capped.addAll((incompletePools.contains(pool)) ? labels : Set.of()));
		return new StateCounts(jobs, capped);
	}

	/**
	 * A row of {@code group-by-state.sql}: how many of the jobs that were read from one
	 * source ({@code pool}), such as an index, have one state ({@code label}). The ids
	 * are filled in only on request.
	 */
	private record StateGroup(String pool, String label, long jobs, List<UUID> ids) {

		static StateGroup read(ResultSet row, int index) throws SQLException {
			return new StateGroup(row.getString("pool"), row.getString("label"), row.getLong("jobs"),
					SqlValues.ids(row, "ids"));
		}

		StateGroup first(int max) {
			return new StateGroup(this.pool, this.label, this.jobs,
					this.ids.subList(0, Math.min(max, this.ids.size())));
		}

	}

}
