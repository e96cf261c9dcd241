package dev.workhorse.internal.schema;

import dev.workhorse.released.ReleasedDump;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.TestDatabase;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.jdbc.core.JdbcTemplate;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A running node waits for events throughout an upgrade, which takes minutes for a large
 * store.
 */
@Tag(Kind.SCHEMA)
class WaitsDuringUpgradeIntegrationTests {

	/** Their times differ, because a wait sorts all events of one instant by id. */
	private static final String STORE_EVENTS = """
			insert into workhorse.event (id, name, payload, emitted_at, dispatched_at)
			select gen_random_uuid(), 'paid', jsonb_build_object('order', n), now() - n * interval '1 second', now()
			from generate_series(1, 2000) as n;
			analyze workhorse.event""";

	/**
	 * PostgreSQL counts the rows of an index scan for the index, and not for its table.
	 */
	private static final String WAIT_AFTER_EACH_STATEMENT = """
			create table public.wait (statement text, rows_read bigint);
			create function public.rows_read() returns bigint language sql as $$
			  select sum(pg_stat_get_xact_tuples_returned(relation))
			  from (
			    select to_regclass('workhorse.event')
			    union all
			    select indexrelid from pg_index where indrelid = to_regclass('workhorse.event')
			  ) as scanned (relation)
			$$;
			create function public.wait() returns event_trigger language plpgsql as $$
			declare
			  before bigint := public.rows_read();
			begin
			  perform workhorse.first_event(gen_random_uuid(), 'paid', '{"/order": -1}', '-infinity');
			  insert into public.wait values (left(current_query(), 300), public.rows_read() - before);
			end
			$$;
			create event trigger wait on ddl_command_end execute function public.wait()""";

	private static final String FIND_LONG_WAITS = "select statement from public.wait where rows_read > 100";

	@Test
	void waitNeverReadsAllEvents() {
		try (TestDatabase database = ReleasedDump.VERSION_10.restore()) {
			JdbcTemplate jdbc = new JdbcTemplate(database.dataSource());
			jdbc.execute(STORE_EVENTS);
			jdbc.execute(WAIT_AFTER_EACH_STATEMENT);
			new JobSchema(database.dataSource(), "workhorse").migrate();
			assertThat(jdbc.queryForList("select statement from public.wait", String.class))
				.anyMatch((statement) -> statement.contains("schema_version()"));
			assertThat(jdbc.queryForList(FIND_LONG_WAITS, String.class)).isEmpty();

			jdbc.execute("drop index workhorse.event_payload_idx");
			assertThat(jdbc.queryForList(FIND_LONG_WAITS, String.class)).as("without the index").hasSize(1);
		}
	}

}
