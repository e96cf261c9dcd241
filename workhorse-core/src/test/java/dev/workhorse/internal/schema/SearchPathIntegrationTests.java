package dev.workhorse.internal.schema;

import java.time.Instant;
import java.util.UUID;

import com.zaxxer.hikari.HikariDataSource;
import dev.workhorse.CoreDatabase;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.OnEachLiquibase;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import org.springframework.jdbc.core.JdbcTemplate;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * An application whose {@code search_path} finds functions of its own before those of
 * PostgreSQL, as some do to move the time in tests.
 */
@Tag(Kind.SCHEMA)
@OnEachLiquibase
class SearchPathIntegrationTests {

	private static final String STRANGER = """
			create schema stranger;
			create function stranger.clock_timestamp() returns timestamptz language sql
				as $$ select timestamptz '2001-01-01 00:00Z' $$;
			create function stranger.replace(text, text, text) returns text language sql as $$ select 'x' $$;
			create function stranger.substr(text, int) returns text language sql as $$ select 'x' $$;
			create function stranger.string_to_array(text, text) returns text[] language sql
				as $$ select '{x}'::text[] $$;
			create function stranger.same(jsonb, jsonb) returns boolean language sql as $$ select true $$;
			create operator stranger.= (leftarg = jsonb, rightarg = jsonb, function = stranger.same);
			""";

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.unused();

	private static HikariDataSource pool;

	private final JdbcTemplate jdbc = new JdbcTemplate(pool);

	@BeforeAll
	static void createStranger() {
		database.jdbc().execute(STRANGER);
		pool = database.database()
			.newDataSource((config) -> config.setConnectionInitSql("set search_path = stranger, pg_catalog"));
	}

	@Test
	void timeIsThatOfPostgres() {
		UUID job = Workhorse.builder(pool).build().queue().enqueue("type", 1);
		assertThat(database.runAt(job)).isAfter(Instant.parse("2001-01-02T00:00:00Z"));
	}

	@Test
	void filtersMatchAsEver() {
		assertThat(matches("{\"a\": {\"b\": 1}}", "{\"/a/b\": 1}")).isTrue();
		assertThat(matches("{\"a\": {\"b\": 1}}", "{\"/a/b\": 2}")).isFalse();
	}

	private Boolean matches(String payload, String filter) {
		return this.jdbc.queryForObject("select workhorse.matches(cast(? as jsonb), cast(? as jsonb))", Boolean.class,
				payload, filter);
	}

}
