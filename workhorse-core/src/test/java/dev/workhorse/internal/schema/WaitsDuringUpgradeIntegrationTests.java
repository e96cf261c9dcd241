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

	private static final String STORE_EVENTS = """
			insert into workhorse.event (id, name, payload, emitted_at, dispatched_at)
			select gen_random_uuid(), 'paid', jsonb_build_object('order', n), now(), now()
			from generate_series(1, 2000) as n;
			analyze workhorse.event""";

	private static final String WAIT_AFTER_EACH_STATEMENT = """
			create table public.wait (statement text, rows_read bigint);
			create function public.rows_read() returns bigint language sql as $$
			  select pg_stat_get_xact_tuples_returned(relation) + pg_stat_get_xact_tuples_fetched(relation)
			  from to_regclass('workhorse.event') as relation
			$$;
			create function public.wait() returns event_trigger language plpgsql as $$
			declare
			  before bigint := public.rows_read();
			begin
			  perform workhorse.first_event(gen_random_uuid(), 'paid', '{"/order": -1}', '-infinity');
			  insert into public.wait values (left(current_query(), 100), public.rows_read() - before);
			end
			$$;
			create event trigger wait on ddl_command_end execute function public.wait()""";

	@Test
	void waitNeverReadsAllEvents() throws Exception {
		try (TestDatabase database = ReleasedDump.VERSION_9.restore()) {
			JdbcTemplate jdbc = new JdbcTemplate(database.dataSource());
			jdbc.execute(STORE_EVENTS);
			jdbc.execute(WAIT_AFTER_EACH_STATEMENT);
			new JobSchema(database.dataSource(), "workhorse").migrate();
			assertThat(jdbc.queryForObject("select count(*) from public.wait where rows_read > 0", Integer.class))
				.isGreaterThan(50);
			assertThat(jdbc.queryForList("select statement from public.wait where rows_read > 100", String.class))
				.isEmpty();
		}
	}

}
