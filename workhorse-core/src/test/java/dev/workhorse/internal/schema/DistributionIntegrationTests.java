package dev.workhorse.internal.schema;

import dev.workhorse.CoreDatabase;
import dev.workhorse.runtime.SchemaMode;
import dev.workhorse.testsupport.Kind;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatNoException;

/**
 * Tests the refusals without the Citus module. Two tables stand in for Citus's catalog.
 */
@Tag(Kind.SCHEMA)
class DistributionIntegrationTests {

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.unused();

	@BeforeEach
	void createCatalog() {
		database.jdbc().execute("""
				drop table if exists pg_dist_schema, pg_dist_partition;
				create table pg_dist_schema as select to_regnamespace('public') as schemaid;
				create table pg_dist_partition as select to_regclass('pg_dist_schema') as logicalrelid
				""");
	}

	@ParameterizedTest
	@EnumSource
	void distributedSchemaIsRefused(SchemaMode mode) {
		database.jdbc().execute("insert into pg_dist_schema values ('workhorse')");
		assertThatExceptionOfType(SchemaException.class).isThrownBy(database.builder().schemaMode(mode).build()::start)
			.withMessageContaining("add dev.workhorse:workhorse-citus");
	}

	@Test
	void distributedTableIsRefused() {
		database.jdbc().execute("insert into pg_dist_partition values ('workhorse.job_run')");
		assertThatExceptionOfType(SchemaException.class).isThrownBy(database.builder().build()::start)
			.withMessageContaining("[job_run]");
	}

	@Test
	void localSchemaBesideDistributedOnesIsAccepted() {
		assertThatNoException().isThrownBy(database.builder().build()::prepareSchema);
	}

}
