package dev.workhorse.test;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.jdbc.core.JdbcTemplate;

/**
 * Creates the SQL function {@code emit}, with which an application publishes events from
 * SQL, in the schema that {@value OwnSchema#EMIT_SCHEMA_PROPERTY} names, as a stub that
 * forwards to the test's own schema. It never replaces the function of a real job store.
 */
final class EmitForwarder {

	private static final Logger logger = LoggerFactory.getLogger(JobTester.class);

	private static final String FIND_EMIT_FUNCTION_BODY = """
			select (select prosrc from pg_proc where oid = to_regprocedure('"%2$s".emit(text, jsonb, boolean)'))
			""";

	private static final String STUB_BODY_PREFIX = "begin return ";

	/**
	 * Creates a stub of the SQL function {@code emit} that forwards events to the test's
	 * schema. It takes an advisory lock, because other test processes may share the
	 * database.
	 */
	private static final String CREATE_STUB = """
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

	private static final String DROP_STUB = """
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

	private final String testSchema;

	private final String emitSchema;

	private final String stubBody;

	private volatile boolean warnedOfNonTestStore;

	EmitForwarder(JdbcTemplate jdbc, String testSchema, String emitSchema) {
		this.jdbc = jdbc;
		this.testSchema = testSchema;
		this.emitSchema = emitSchema;
		this.stubBody = STUB_BODY_PREFIX + testSchema + ".emit(event, payload, require_subscriber); end";
	}

	/**
	 * Create or replace the stub of the SQL function {@code emit}, so that events that
	 * are emitted through it go to this test context's schema from now on.
	 */
	void installStub() {
		String found = this.jdbc.queryForObject(sql(FIND_EMIT_FUNCTION_BODY), String.class);
		if (found != null && !found.startsWith(STUB_BODY_PREFIX + OwnSchema.PREFIX)) {
			warnOfNonTestStore();
		}
		else if (!this.stubBody.equals(found)) {
			this.jdbc.execute(sql(CREATE_STUB));
		}
	}

	private void warnOfNonTestStore() {
		if (!this.warnedOfNonTestStore) {
			this.warnedOfNonTestStore = true;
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
	void dropStub() {
		this.jdbc.execute(sql(DROP_STUB));
	}

	private String sql(String template) {
		return template.formatted(this.testSchema, this.emitSchema, this.stubBody);
	}

}
