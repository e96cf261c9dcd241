package dev.workhorse.chaos;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

import javax.sql.DataSource;

import org.springframework.core.NestedExceptionUtils;
import org.springframework.jdbc.core.JdbcTemplate;

/**
 * What callers asked for and what they were told.
 */
final class Requests {

	private static final String STORE = """
			insert into request (kind, subject, version, style, lasting, answer, outcome) values (?, ?, ?, ?, ?, ?, ?)
			""";

	private final List<Object[]> rows = Collections.synchronizedList(new ArrayList<>());

	private final Map<String, AtomicInteger> counts = new ConcurrentHashMap<>();

	private final Map<String, AtomicInteger> unexpected = new ConcurrentHashMap<>();

	/**
	 * Remember a request.
	 * @param answer null if it was lost, so that nobody knows what became of the request
	 */
	void add(String kind, Work work, Style style, Answer answer) {
		UUID id = (answer != null) ? answer.id() : null;
		String outcome = (answer != null) ? answer.outcome() : null;
		this.rows
			.add(new Object[] { kind, work.subject(), work.version(), style.name(), style.isLasting(), id, outcome });
		count(this.counts, kind + " " + ((outcome != null) ? outcome : "lost"));
	}

	/**
	 * Remember an exception that no broken connection explains.
	 */
	void addUnexpected(String kind, Style style, RuntimeException ex) {
		if (this.unexpected.isEmpty()) {
			ex.printStackTrace(System.out);
		}
		String cause = NestedExceptionUtils.getMostSpecificCause(ex).toString().replaceAll("[0-9a-f-]{36}|\\d+", "…");
		count(this.unexpected, "%s, %s: %s: %s".formatted(kind, style, ex.getClass().getSimpleName(), cause));
	}

	private static void count(Map<String, AtomicInteger> counts, String name) {
		counts.computeIfAbsent(name, (each) -> new AtomicInteger()).incrementAndGet();
	}

	/**
	 * The exceptions that no broken connection explains, and how often each came.
	 */
	Map<String, AtomicInteger> unexpected() {
		return this.unexpected;
	}

	/**
	 * How many requests there were.
	 */
	int count() {
		return this.rows.size();
	}

	int count(String kind, String outcome) {
		return this.counts.getOrDefault(kind + " " + outcome, new AtomicInteger()).get();
	}

	void store(DataSource dataSource) {
		new JdbcTemplate(dataSource).batchUpdate(STORE, this.rows);
	}

	@Override
	public String toString() {
		return new TreeMap<>(this.counts).toString();
	}

}
