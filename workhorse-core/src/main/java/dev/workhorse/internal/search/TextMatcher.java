package dev.workhorse.internal.search;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

import dev.workhorse.internal.json.HeapShare;
import dev.workhorse.internal.sql.SchemaJdbc;
import dev.workhorse.internal.sql.SqlArrays;
import dev.workhorse.internal.sql.SqlStatement;
import dev.workhorse.internal.transaction.CallerTransaction;

import org.springframework.jdbc.core.ResultSetExtractor;
import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;

/**
 * Searches a list of jobs for a text. A job also matches if one of its ancestors does:
 * its parent or the job that emitted its event, their parents, and so on. So finding the
 * descendants of a match takes no index and no second pass. One limit on the bytes read
 * covers both the jobs and their ancestors.
 */
final class TextMatcher {

	private static final SqlStatement FIND_ANCESTORS = SqlStatement.load(TextMatcher.class, "find-ancestors.sql");

	private static final SqlStatement READ_SEARCHED_JOBS = SqlStatement.load(TextMatcher.class,
			"read-searched-jobs.sql");

	private static final int MAX_ANCESTOR_LEVELS = 32;

	/** The number of jobs whose ancestors are in memory at once. */
	private static final int JOBS_PER_SLICE = 1_000;

	private final CallerTransaction transaction;

	private final JobMatcher matcher;

	private final boolean searchesPayloads;

	/** The jobs that were read, with the field in which each matches. */
	private final Map<UUID, Optional<String>> matchingFieldByJobId = new HashMap<>();

	private long bytesRead;

	TextMatcher(CallerTransaction transaction, JobMatcher matcher, boolean withPayloads) {
		this.transaction = transaction;
		this.matcher = matcher;
		this.searchesPayloads = withPayloads;
	}

	/**
	 * Search the given jobs in their order. It stops early once the limit on the bytes
	 * read is reached, but always examines at least one job.
	 */
	Matches match(List<UUID> ids) {
		Map<UUID, String> matches = new LinkedHashMap<>();
		int examined = 0;
		while (examined < ids.size() && this.bytesRead < HeapShare.MAX_STATEMENT_BYTES) {
			List<UUID> slice = ids.subList(examined, Math.min(examined + JOBS_PER_SLICE, ids.size()));
			Map<UUID, AncestorLink> links = findAncestorLinks(slice);
			Set<UUID> wanted = new LinkedHashSet<>();
			slice.forEach((id) -> wanted.addAll(jobAndAncestors(id, links)));
			do {
				loadAndMatchJobs(wanted);
			}
			while (!areJobAndAncestorsLoaded(slice.get(0), links));
			for (int i = 0; i < slice.size() && areJobAndAncestorsLoaded(slice.get(i), links); i++) {
				UUID id = slice.get(i);
				matchInJobOrAncestors(id, links).ifPresent((match) -> matches.put(id, match));
				examined++;
			}
		}
		return new Matches(matches, examined);
	}

	/**
	 * Return the jobs whose own fields contain the text, ignoring their ancestors, each
	 * with the matching field. Reads all given jobs, even beyond the limit on the bytes
	 * read.
	 */
	Map<UUID, String> ownMatchingFieldByJob(List<UUID> ids) {
		Set<UUID> wanted = new LinkedHashSet<>(ids);
		while (!this.matchingFieldByJobId.keySet().containsAll(wanted)) {
			loadAndMatchJobs(wanted);
		}
		Map<UUID, String> matches = new LinkedHashMap<>();
		ids.forEach((id) -> ownMatchingField(id).ifPresent((field) -> matches.put(id, field)));
		return matches;
	}

	private Map<UUID, AncestorLink> findAncestorLinks(List<UUID> ids) {
		MapSqlParameterSource values = new MapSqlParameterSource("ids", SqlArrays.uuid(ids)).addValue("max_levels",
				MAX_ANCESTOR_LEVELS);
		Map<UUID, AncestorLink> links = new HashMap<>();
		this.transaction.query(FIND_ANCESTORS, values, AncestorLink::read)
			.forEach((link) -> links.put(link.id(), link));
		return links;
	}

	// The job, followed by its ancestors.
	private static List<UUID> jobAndAncestors(UUID id, Map<UUID, AncestorLink> links) {
		List<UUID> lineage = new ArrayList<>(List.of(id));
		for (AncestorLink link = links.get(id); link != null
				&& lineage.size() <= MAX_ANCESTOR_LEVELS; link = links.get(link.ancestorId())) {
			lineage.add(link.ancestorId());
		}
		return lineage;
	}

	private boolean areJobAndAncestorsLoaded(UUID id, Map<UUID, AncestorLink> links) {
		return this.matchingFieldByJobId.keySet().containsAll(jobAndAncestors(id, links));
	}

	// Reads as many of the unread jobs as one statement may return.
	private void loadAndMatchJobs(Set<UUID> wanted) {
		List<UUID> ids = wanted.stream().filter((id) -> !this.matchingFieldByJobId.containsKey(id)).toList();
		this.bytesRead += this.transaction
			.execute((session) -> readJobs(session.jdbc(), ids, this.searchesPayloads, (rows) -> {
				long total = 0;
				while (rows.next()) {
					UUID id = ids.get(rows.getInt("row_no") - 1);
					this.matchingFieldByJobId.put(id, Optional.ofNullable(this.matcher.findMatchingField(id, rows)));
					total = Math.max(total, rows.getLong("total_bytes"));
				}
				return total;
			}));
	}

	/**
	 * Run {@code read-searched-jobs.sql}.
	 */
	static <T> T readJobs(SchemaJdbc jdbc, List<UUID> ids, boolean withPayloads, ResultSetExtractor<T> rows) {
		MapSqlParameterSource values = new MapSqlParameterSource("ids", SqlArrays.uuid(ids))
			.addValue("with_payloads", withPayloads)
			.addValue("max_bytes", HeapShare.MAX_STATEMENT_BYTES);
		return jdbc.extract(READ_SEARCHED_JOBS, values, rows);
	}

	private Optional<String> matchInJobOrAncestors(UUID id, Map<UUID, AncestorLink> links) {
		Optional<String> own = ownMatchingField(id);
		AncestorLink link = links.get(id);
		if (own.isPresent() || link == null) {
			return own;
		}
		boolean inherited = jobAndAncestors(id, links).stream()
			.anyMatch((ancestor) -> ownMatchingField(ancestor).isPresent());
		return (inherited) ? Optional.of((link.isChild()) ? "parent" : "emitter") : Optional.empty();
	}

	private Optional<String> ownMatchingField(UUID id) {
		return this.matchingFieldByJobId.getOrDefault(id, Optional.empty());
	}

	/**
	 * The result of searching a list of jobs for a text.
	 *
	 * @param jobs for each matching job, the field in which the text was found, in the
	 * given order
	 * @param examined how many of the given jobs were compared
	 */
	record Matches(Map<UUID, String> jobs, int examined) {
	}

	private record AncestorLink(UUID id, UUID ancestorId, boolean isChild) {
		static AncestorLink read(ResultSet row, int index) throws SQLException {
			return new AncestorLink(row.getObject("id", UUID.class), row.getObject("ancestor_id", UUID.class),
					row.getBoolean("is_child"));
		}
	}

}
