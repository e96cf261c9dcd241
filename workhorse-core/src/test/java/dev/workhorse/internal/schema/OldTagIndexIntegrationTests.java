package dev.workhorse.internal.schema;

import dev.workhorse.CoreDatabase;
import dev.workhorse.testsupport.Kind;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Nodes of schema version 9 find tagged jobs after the upgrade. They have an index for
 * that if an operator has renamed it before, as the changelog says.
 */
@Tag(Kind.SCHEMA)
class OldTagIndexIntegrationTests {

	private static final String OLD_LOOKUP = "select count(*) from %s.job where tags @> array['order:7']";

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.unused();

	private final JdbcTemplate jdbc = database.jdbc();

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void oldNodesFindTheJobsOfATag(boolean renamed) {
		String schema = "renamed_" + renamed;
		new SchemaMigrator(database.dataSource(), schema, 9).migrate();
		this.jdbc.execute("""
				insert into %s.job (id, queue, type, payload, priority, options, created_at, tags)
				select gen_random_uuid(), 'default', 'work', '1', 0, '{}', now(), array['order:' || n]
				from generate_series(1, 1000) as n""".formatted(schema));
		if (renamed) {
			this.jdbc.execute("alter index %s.job_tags_idx rename to job_old_tags_idx".formatted(schema));
		}
		new SchemaMigrator(database.dataSource(), schema, 10).migrate();
		String lookup = OLD_LOOKUP.formatted(schema);
		new TransactionTemplate(new DataSourceTransactionManager(database.dataSource()))
			.executeWithoutResult((status) -> {
				this.jdbc.execute("set local enable_seqscan = off");
				assertThat(this.jdbc.queryForObject(lookup, Long.class)).isOne();
				String plan = String.join("\n", this.jdbc.queryForList("explain " + lookup, String.class));
				assertThat(plan.contains("Index Cond")).as(plan).isEqualTo(renamed);
			});
	}

}
