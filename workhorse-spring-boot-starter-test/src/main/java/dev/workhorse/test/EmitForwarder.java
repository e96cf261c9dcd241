package dev.workhorse.test;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.jdbc.core.JdbcTemplate;

/**
 * The application's SQL calls {@code emit} in the schema of production. This supplies a
 * function there that passes the calls on to the schema of a test. It never replaces the
 * function of a real job store.
 */
final class EmitForwarder {

	private static final Logger logger = LoggerFactory.getLogger(JobTester.class);

	private static final String FIND_FACTS = """
			select
			  (select prosrc from pg_proc where pronamespace = to_regnamespace('"%2$s"') and proname = 'emit' limit 1) as body,
			  exists (select from %1$s.subscription) as subscribed,
			  exists (select from pg_proc where strpos(prosrc, '%2$s.emit(') > 0) as called
			""";

	private static final String BODY_START = "begin return ";

	/** Other test processes may share the database, or another role own the schema. */
	private static final String CREATE = """
			do $$ begin
			  perform pg_advisory_xact_lock(hashtextextended('workhorse test emit', 0));
			  if to_regnamespace('"%2$s"') is null then
			    create schema if not exists "%2$s";
			    comment on schema "%2$s" is 'Created by a test of Workhorse';
			  end if;
			  create or replace function "%2$s".emit(event text, payload jsonb, require_subscriber boolean default true)
			  returns uuid language plpgsql as '%3$s';
			exception when insufficient_privilege then
			  null;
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

	private final String productionSchema;

	private final String body;

	private volatile boolean warned;

	EmitForwarder(JdbcTemplate jdbc, String schema, String productionSchema) {
		this.jdbc = jdbc;
		this.schema = schema;
		this.productionSchema = productionSchema;
		this.body = BODY_START + schema + ".emit(event, payload, require_subscriber); end";
	}

	/**
	 * Send calls to this schema from now on. An application without a subscriber or a
	 * function that emits gets nothing in the schema of production.
	 */
	void forward() {
		this.jdbc
			.query(sql(FIND_FACTS),
					(row, index) -> new Facts(row.getString("body"), row.getBoolean("subscribed"),
							row.getBoolean("called")))
			.forEach(this::forward);
	}

	private void forward(Facts facts) {
		boolean real = facts.body() != null && !facts.body().startsWith(BODY_START + OwnSchema.PREFIX);
		if (real && facts.called() && !this.warned) {
			this.warned = true;
			logger.warn(
					"The test database has a real job store, so events from SQL go there and not to JobTester. "
							+ "Use a database without it, or run 'drop function {}.emit' after your migrations",
					this.productionSchema);
		}
		if (!real && (facts.subscribed() || facts.called()) && !this.body.equals(facts.body())) {
			this.jdbc.execute(sql(CREATE));
		}
	}

	/**
	 * Remove the function, unless another test context or a real store has taken it over.
	 */
	void stop() {
		this.jdbc.execute(sql(DROP));
	}

	private String sql(String template) {
		return template.formatted(this.schema, this.productionSchema, this.body);
	}

	private record Facts(@Nullable String body, boolean subscribed, boolean called) {
	}

}
