package dev.workhorse.internal.search;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

import dev.workhorse.internal.json.HeapShare;
import dev.workhorse.internal.sql.SchemaJdbc;
import dev.workhorse.internal.sql.SqlArrays;
import dev.workhorse.internal.sql.SqlStatement;
import dev.workhorse.internal.transaction.CallerTransaction;
import org.jspecify.annotations.Nullable;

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
	static final int JOBS_PER_SLICE = 1_000;

	private final CallerTransaction transaction;

	private final JobMatcher matcher;

	private final boolean searchesPayloads;

	/** The jobs that were read, whether or not the search has got to them. */
	private final Map<UUID, ReadJob> readJobsById = new HashMap<>();

	private final Set<UUID> jobsWithoutAncestor = new HashSet<>();

	/**
	 * The jobs that count towards the limit on the bytes read, with the field in which
	 * each matches.
	 */
	private final Map<UUID, Optional<String>> matchingFieldByJobId = new HashMap<>();

	private long bytesRead;

	TextMatcher(CallerTransaction transaction, JobMatcher matcher, boolean withPayloads) {
		this.transaction = transaction;
		this.matcher = matcher;
		this.searchesPayloads = withPayloads;
	}

	/**
	 * Take a row of {@code scan-texts.sql}, so that its job need not be looked up.
	 */
	void remember(UUID id, ResultSet row) throws SQLException {
		if (!row.getBoolean("has_ancestor")) {
			this.jobsWithoutAncestor.add(id);
		}
		if (!this.searchesPayloads || row.getBoolean("has_payload")) {
			long bytes = row.getLong("other_bytes") + row.getLong("payload_bytes");
			this.readJobsById.put(id, new ReadJob(this.matcher.findMatchingField(id, row), bytes));
		}
	}

	boolean searchesPayloads() {
		return this.searchesPayloads;
	}

	boolean hasReachedByteLimit() {
		return this.bytesRead >= HeapShare.MAX_STATEMENT_BYTES;
	}

	/**
	 * Search the given jobs in their order. It stops early once the limit on the bytes
	 * read is reached, but always examines at least one job.
	 */
	Matches match(List<UUID> ids) {
		Map<UUID, String> matches = new LinkedHashMap<>();
		int examined = 0;
		while (examined < ids.size() && !hasReachedByteLimit()) {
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
		List<UUID> unknown = ids.stream().filter((id) -> !this.jobsWithoutAncestor.contains(id)).toList();
		if (unknown.isEmpty()) {
			return Map.of();
		}
		MapSqlParameterSource values = new MapSqlParameterSource("ids", SqlArrays.uuid(unknown)).addValue("max_levels",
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

	// Takes as many of the missing jobs as one statement may return. Those that a
	// scan has read count too, so a search stops at the same job however it reads.
	private void loadAndMatchJobs(Set<UUID> wanted) {
		List<UUID> ids = wanted.stream().filter((id) -> !this.matchingFieldByJobId.containsKey(id)).toList();
		lookUp(ids.stream().filter((id) -> !this.readJobsById.containsKey(id)).toList());
		long bytes = 0;
		for (int i = 0; i < ids.size() && bytes < HeapShare.MAX_STATEMENT_BYTES; i++) {
			ReadJob job = Objects.requireNonNull(this.readJobsById.get(ids.get(i)));
			this.matchingFieldByJobId.put(ids.get(i), Optional.ofNullable(job.matchingField()));
			bytes += job.bytes();
		}
		this.bytesRead += bytes;
	}

	private void lookUp(List<UUID> ids) {
		if (ids.isEmpty()) {
			return;
		}
		this.transaction.execute((session) -> readJobs(session.jdbc(), ids, this.searchesPayloads, (rows) -> {
			long total = 0;
			while (rows.next()) {
				UUID id = ids.get(rows.getInt("row_no") - 1);
				long bytes = rows.getLong("total_bytes") - total;
				this.readJobsById.put(id, new ReadJob(this.matcher.findMatchingField(id, rows), bytes));
				total += bytes;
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

	private record ReadJob(@Nullable String matchingField, long bytes) {
	}

	private record AncestorLink(UUID id, UUID ancestorId, boolean isChild) {
		static AncestorLink read(ResultSet row, int index) throws SQLException {
			return new AncestorLink(row.getObject("id", UUID.class), row.getObject("ancestor_id", UUID.class),
					row.getBoolean("is_child"));
		}
	}

}
