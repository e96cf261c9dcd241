package dev.workhorse.test;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.jdbc.core.JdbcTemplate;

/**
 * Creates the SQL function {@code emit} in the schema that
 * {@value OwnSchema#EMIT_SCHEMA_PROPERTY} names, as a stub that forwards to the test's
 * own schema. It never replaces the function of a real job store.
 */
final class EmitForwarder {

	private static final Logger logger = LoggerFactory.getLogger(JobTester.class);

	private static final String FIND_BODY = """
			select (select prosrc from pg_proc where oid = to_regprocedure('"%2$s".emit(text, jsonb, boolean)'))
			""";

	private static final String BODY_START = "begin return ";

	/**
	 * Creates the stub of the SQL function {@code emit} under an advisory lock, because
	 * other test processes may share the database.
	 */
	private static final String CREATE = """
			do $$ begin
			  perform pg_advisory_xact_lock(hashtextextended('workhorse test emit', 0));
			  if to_regnamespace('"%2$s"') is null then
			    create schema if not exists "%2$s";
			    comment on schema "%2$s" is 'Created by a test of Workhorse';
			  end if;
			  create or replace function "%2$s".emit(event text, payload jsonb, require_subscriber boolean default true)
			  returns uuid language plpgsql as '%3$s';
			end $$
			""";

	private static final String DROP = """
			do $$ begin
			  if (select prosrc from pg_proc where oid = to_regprocedure('"%2$s".emit(text, jsonb, boolean)')) = '%3$s' then
			    drop function "%2$s".emit(text, jsonb, boolean);
			    if obj_description(to_regnamespace('"%2$s"'), 'pg_namespace') = 'Created by a test of Workhorse'
			      and not exists (select from pg_depend where refobjid = to_regnamespace('"%2$s"'))
			    then
			      drop schema "%2$s";
			    end if;
			  end if;
			end $$
			""";

	private final JdbcTemplate jdbc;

	private final String schema;

	private final String emitSchema;

	private final String body;

	private volatile boolean warned;

	EmitForwarder(JdbcTemplate jdbc, String schema, String emitSchema) {
		this.jdbc = jdbc;
		this.schema = schema;
		this.emitSchema = emitSchema;
		this.body = BODY_START + schema + ".emit(event, payload, require_subscriber); end";
	}

	/**
	 * Create or replace the stub of the SQL function {@code emit}, so that events that
	 * are emitted through it go to this test context's schema from now on.
	 */
	void forward() {
		String found = this.jdbc.queryForObject(sql(FIND_BODY), String.class);
		if (found != null && !found.startsWith(BODY_START + OwnSchema.PREFIX)) {
			warnOfRealStore();
		}
		else if (!this.body.equals(found)) {
			this.jdbc.execute(sql(CREATE));
		}
	}

	private void warnOfRealStore() {
		if (!this.warned) {
			this.warned = true;
			logger.warn(
					"The test database has a real job store, so events from SQL go there and not to JobTester. "
							+ "Use a database without it, or run 'drop function {}.emit' after your migrations",
					this.emitSchema);
		}
	}

	/**
	 * Drop the stub of the SQL function {@code emit}, unless another test context or a
	 * real job store has replaced it.
	 */
	void stop() {
		this.jdbc.execute(sql(DROP));
	}

	private String sql(String template) {
		return template.formatted(this.schema, this.emitSchema, this.body);
	}

}
