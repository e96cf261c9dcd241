package dev.workhorse.benchmarks;

import java.util.List;
import java.util.Locale;

import org.springframework.jdbc.core.JdbcTemplate;

/**
 * The statements that clients have sent since the last reset, most frequent first. Those
 * within functions count towards their caller.
 *
 * @param kinds one entry for each text
 */
record Statements(List<Kind> kinds) {

	/** The statements of the measurement itself are left out. */
	private static final String READ = """
			select query, calls, total_exec_time, shared_blks_hit + shared_blks_read as blocks
			from pg_stat_statements
			where query not like '%pg_stat_statements%' and query <> 'select pg_backend_pid()'
			  and (? or dbid = (select oid from pg_database where datname = current_database()))
			order by calls desc
			""";

	private static final int SHOWN_CHARACTERS = 100;

	static void reset(JdbcTemplate jdbc) {
		jdbc.execute("select pg_stat_statements_reset()");
	}

	static void resetInDatabase(JdbcTemplate jdbc) {
		jdbc.execute("select pg_stat_statements_reset(0, oid, 0) from pg_database where datname = current_database()");
	}

	static Statements read(JdbcTemplate jdbc) {
		return read(jdbc, true);
	}

	static Statements readInDatabase(JdbcTemplate jdbc) {
		return read(jdbc, false);
	}

	private static Statements read(JdbcTemplate jdbc, boolean wholeServer) {
		return new Statements(jdbc.query(READ, (row, number) -> new Kind(row.getString("query"), row.getLong("calls"),
				row.getDouble("total_exec_time"), row.getLong("blocks")), wholeServer));
	}

	long calls() {
		return this.kinds.stream().mapToLong(Kind::calls).sum();
	}

	long blocks() {
		return this.kinds.stream().mapToLong(Kind::blocks).sum();
	}

	long claims() {
		return ofClaims().calls();
	}

	long blocksOfClaims() {
		return ofClaims().blocks();
	}

	private Statements ofClaims() {
		StatementNames names = new StatementNames();
		return new Statements(this.kinds.stream()
			.filter((kind) -> names.of(kind.text()).matches("claim-.*|record-and-claim.sql|find-ready-job.sql"))
			.toList());
	}

	/**
	 * Print the most frequent statements.
	 * @param title the case and the unit
	 * @param units what the sums are divided by
	 * @param max how many to print
	 */
	void print(String title, double units, int max) {
		if (max > 0) {
			StatementNames names = new StatementNames();
			System.out.printf("%n%s%n   calls  exec ms   blocks  statement%n", title);
			this.kinds.stream().limit(max).forEach((kind) -> System.out.println(kind.line(names, units)));
		}
	}

	/**
	 * The sums of one statement.
	 *
	 * @param text its text, as the server has normalized it
	 * @param calls how often it ran
	 * @param millis how long it ran, without planning
	 * @param blocks how many blocks it read
	 */
	record Kind(String text, long calls, double millis, long blocks) {

		private String line(StatementNames names, double units) {
			String name = names.of(this.text);
			return String.format(Locale.ROOT, "%8.2f %8.3f %8.0f  %s", this.calls / units, this.millis / units,
					this.blocks / units, name.substring(0, Math.min(name.length(), SHOWN_CHARACTERS)));
		}

	}

}
