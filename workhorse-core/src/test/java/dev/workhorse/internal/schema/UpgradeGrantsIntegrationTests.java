package dev.workhorse.internal.schema;

import dev.workhorse.released.ReleasedDump;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.TestDatabase;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import org.springframework.jdbc.core.JdbcTemplate;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The role of an application can use what an upgrade adds, without new grants.
 */
@Tag(Kind.SCHEMA)
class UpgradeGrantsIntegrationTests {

	private static final String FIND_BY_PRIVILEGE = """
			select relname
			from pg_class, unnest(array['select', 'insert', 'update', 'delete']) as privilege
			where relnamespace = 'workhorse'::regnamespace and relkind in ('r', 'v')
			  and has_table_privilege(?, oid, privilege) = ?
			""";

	@ParameterizedTest
	@EnumSource(names = { "VERSION_0", "VERSION_1" })
	void applicationGetsTheNewTablesAndAReaderDoesNot(ReleasedDump dump) throws Exception {
		try (TestDatabase database = dump.restore()) {
			JdbcTemplate owner = new JdbcTemplate(database.dataSource());
			String application = database.name() + "_app";
			String reader = database.name() + "_reader";
			owner.execute("""
					create role %1$s;
					grant select, insert, update, delete on all tables in schema workhorse to %1$s;
					create role %2$s;
					grant select on workhorse.job_run to %2$s
					""".formatted(application, reader));
			try {
				new SchemaMigrator(database.dataSource(), "workhorse", JobSchema.VERSION + 1).migrate();
				assertThat(owner.queryForList(FIND_BY_PRIVILEGE, String.class, application, false))
					.as("tables and views whose change set does not call copy_grants")
					.isEmpty();
				assertThat(owner.queryForList(FIND_BY_PRIVILEGE, String.class, reader, true))
					.containsExactly("job_run");
			}
			finally {
				owner.execute("drop owned by %1$s, %2$s; drop role %1$s, %2$s".formatted(application, reader));
			}
		}
	}

}
