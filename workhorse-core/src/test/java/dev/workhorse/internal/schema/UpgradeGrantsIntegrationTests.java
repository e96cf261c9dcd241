package dev.workhorse.internal.schema;

import java.util.stream.Stream;

import com.zaxxer.hikari.HikariDataSource;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.KeyLimit;
import dev.workhorse.operations.KeyLimits;
import dev.workhorse.operations.MoveOutcome;
import dev.workhorse.released.ReleasedDump;
import dev.workhorse.runtime.SchemaMode;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.TestDatabase;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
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
				String upgrade = SchemaScripts.upgradeInOneTransaction("workhorse", dump.version(),
						JobSchema.VERSION + 1);
				owner.execute("begin;" + upgrade + "commit");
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

	@Test
	void applicationOfVersion8LimitsAKeyAndMovesAJob() throws Exception {
		try (TestDatabase database = ReleasedDump.RELEASE_11.restore()) {
			JdbcTemplate owner = new JdbcTemplate(database.dataSource());
			String role = database.name() + "_app";
			owner.execute("""
					create role %1$s;
					grant usage on schema workhorse to %1$s;
					grant select, insert, update, delete on all tables in schema workhorse to %1$s
					""".formatted(role));
			new SchemaMigrator(database.dataSource(), "workhorse", JobSchema.VERSION).migrate();
			try (HikariDataSource pool = database
				.newDataSource((config) -> config.setConnectionInitSql("set role " + role))) {
				Workhorse node = Workhorse.builder(pool).schemaMode(SchemaMode.VALIDATE).build();
				Audit audit = new Audit("ada", "plan");
				KeyLimits limits = node.jobs().keyLimits();
				assertThat(Stream.of(KeyLimit.none().withConcurrency(1), KeyLimit.none()))
					.allMatch((limit) -> limits.set("mail", "acme", limit, audit).isChanged());
				assertThat(node.jobs().move(node.queue().enqueue("work", 1), "mail", audit))
					.isEqualTo(MoveOutcome.MOVED);
			}
			finally {
				owner.execute("drop owned by %1$s; drop role %1$s".formatted(role));
			}
		}
	}

}
