package dev.workhorse.benchmarks;

import java.util.List;

import org.springframework.jdbc.core.JdbcTemplate;

/**
 * A copy of the stored jobs, for workloads whose setup takes longer than what they
 * measure.
 *
 * @param database has the jobs and the copy
 * @param schema the schema of the copy
 */
record SavedJobs(BenchmarkDatabase database, String schema) {

	private static final List<String> TABLES = List.of("job", "job_run", "job_outcome", "job_event", "job_waiter",
			"job_link");

	private static final String WRITABLE_COLUMNS = """
			select string_agg(quote_ident(column_name), ', ')
			from information_schema.columns
			where table_schema = 'workhorse' and table_name = ? and is_generated = 'NEVER'
			""";

	static SavedJobs save(BenchmarkDatabase database, String schema) {
		database.jdbc().execute("drop schema if exists %1$s cascade; create schema %1$s".formatted(schema));
		for (String table : TABLES) {
			database.jdbc().execute("create table %1$s.%2$s as table workhorse.%2$s".formatted(schema, table));
		}
		return new SavedJobs(database, schema);
	}

	/**
	 * Replace the stored jobs by the copy.
	 */
	void restore() {
		JdbcTemplate jdbc = this.database.jdbc();
		this.database.truncate();
		for (String table : TABLES) {
			jdbc.execute("""
					insert into workhorse.%2$s (%3$s) overriding system value select %3$s from %1$s.%2$s;
					analyze workhorse.%2$s
					""".formatted(this.schema, table, jdbc.queryForObject(WRITABLE_COLUMNS, String.class, table)));
		}
	}

}
